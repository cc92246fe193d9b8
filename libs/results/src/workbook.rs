//! Puts the workbook of a checked list together. The columns are found while the cars are added, so that each sheet can then be
//! written row by row.

use std::io::{self, Seek, Write};
use std::thread;

use rust_xlsxwriter::{Workbook, Worksheet, XlsxError};
use tempfile::SpooledTempFile;
use tongguan_answer::{Caveats, PriceView};
use tongguan_language::Language;

use crate::answers::AnswersWriter;
use crate::cars::find_memory_limit;
use crate::overview::OverviewWriter;
use crate::prices::{SellerColumns, write_prices};
use crate::{AnsweredCar, AnsweredCars};

type SheetWriter<'a> = &'a (dyn Fn(&mut Worksheet) -> Result<(), XlsxError> + Sync);

/// The workbook of answers. Cars may have different markets; each market of any car gets its columns.
pub struct AnswersWorkbook {
    language: Language,
    price_view: Option<PriceView>,
    cars: AnsweredCars,
    answers: AnswersWriter,
    overview: OverviewWriter,
    seller_columns: SellerColumns,
    caveats: Caveats,
}

impl AnswersWorkbook {
    /// `price_view` says who will read it, if the cars are priced with a cost sheet. If the cars take more bytes than
    /// `memory_limit`, they and the sheets go to temporary files.
    pub fn new(language: Language, price_view: Option<PriceView>, memory_limit: usize) -> Self {
        Self {
            language,
            price_view,
            cars: AnsweredCars::with_memory_limit(memory_limit),
            answers: AnswersWriter::new(language),
            overview: OverviewWriter::new(language),
            seller_columns: SellerColumns::default(),
            caveats: Caveats::new(language),
        }
    }

    /// Adds the next row.
    pub fn add(&mut self, car: AnsweredCar) -> io::Result<()> {
        self.answers.add(&car);
        self.overview.add(&car);
        if let Ok(answer) = &car.answer {
            self.seller_columns.add(answer, self.language);
            self.caveats.add(answer);
        }
        self.cars.push(car)
    }

    /// Like [`Self::write`], into a file that stays in memory while it is small. The file is ready to be read.
    pub fn write_temporary_file(
        self,
        headings: &[String],
        notes: &[String],
    ) -> Result<SpooledTempFile, XlsxError> {
        let mut file = SpooledTempFile::new(find_memory_limit());
        self.write(headings, notes, &mut file)?;
        file.rewind()?;
        Ok(file)
    }

    /// Writes the file, with the user's own headings and the notes on the list as a whole.
    ///
    /// A buyer's workbook has only the prices, because the user's own cells and the notes on them have the purchase price.
    pub fn write(
        mut self,
        headings: &[String],
        notes: &[String],
        output: impl Write + Send,
    ) -> Result<(), XlsxError> {
        self.answers.reserve_user_columns(headings.len());
        let Self { cars, answers, .. } = &self;
        let caveats = self.caveats.to_sentences();

        let prices = |sheet: &mut _| {
            write_prices(sheet, cars, &self.seller_columns, &caveats, self.language)
        };
        let rows = |sheet: &mut _| answers.write_cars(sheet, headings, cars);
        let summary = |sheet: &mut _| answers.write_summary(sheet, cars.count(), &caveats);
        let list_notes = |sheet: &mut _| answers.write_notes(sheet, notes);
        let overview = |sheet: &mut _| self.overview.write(sheet, cars, &caveats);

        let mut writers: Vec<SheetWriter<'_>> = Vec::new();
        if self.price_view.is_some() {
            writers.push(&prices);
        }
        if self.price_view != Some(PriceView::Buyer) {
            writers.push(&rows);
            writers.push(&summary);
            if !notes.is_empty() {
                writers.push(&list_notes);
            }
            writers.push(&overview);
        }

        let mut workbook = Workbook::new();
        if cars.is_on_disk() {
            write_long_sheets(&mut workbook, &writers)?;
        } else {
            for write in writers {
                write(workbook.add_worksheet())?;
            }
        }
        workbook.save_to_writer(output)
    }
}

/// Writes each sheet on a thread of its own, into a temporary file.
fn write_long_sheets(
    workbook: &mut Workbook,
    writers: &[SheetWriter<'_>],
) -> Result<(), XlsxError> {
    // The usual level takes twice as long, on one core, to save a quarter of the bytes.
    workbook.set_zip_compression_level(2);
    for _ in writers {
        workbook.add_worksheet_with_constant_memory()?;
    }

    let results: Vec<_> = thread::scope(|scope| {
        let sheets = workbook.worksheets_mut().iter_mut().zip(writers);
        let threads: Vec<_> = sheets
            .map(|(sheet, write)| scope.spawn(|| write(sheet)))
            .collect();
        threads
            .into_iter()
            .map(thread::ScopedJoinHandle::join)
            .collect()
    });
    // The library panics if it cannot write a temporary file.
    results.into_iter().try_for_each(|result| {
        result.map_err(|_| io::Error::other("a temporary file cannot be written"))?
    })
}
