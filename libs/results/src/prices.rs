//! The sheet of prices: a row for each car, market and kind of buyer.

use std::collections::BTreeMap;

use rust_xlsxwriter::{Format, Worksheet, XlsxError};
use tongguan_answer::{
    Amount, CarAnswer, CostStage, LandedPrice, MarketAnswer, MarketView, PricedBuyer, Verdict,
    describe_price_gap, format_message, list_priced_buyers, name_incoterms,
};
use tongguan_language::{Language, text};

use super::cells::{heading_format, sanitise_cell_text, write_verdict};
use super::{AnsweredCar, AnsweredCars};

const VERDICT_COLUMN: u16 = 4;
const FIRST_PRICE_COLUMN: u16 = 5;
const NOTES_COLUMN: u16 = 14;
const MESSAGE_COLUMN: u16 = 15;
const FIRST_SELLER_COLUMN: u16 = 16;

/// The columns of the purchase price and of each cost, by their titles.
#[derive(Default)]
pub(super) struct SellerColumns(BTreeMap<String, u16>);

impl SellerColumns {
    pub(super) fn add(&mut self, car: &CarAnswer, language: Language) {
        let buyers = car
            .markets
            .iter()
            .flat_map(|market| list_priced_buyers(car, market, language));
        for (title, _) in buyers.flat_map(|buyer| list_seller_amounts(buyer.price, language)) {
            let next_column = FIRST_SELLER_COLUMN.saturating_add(self.0.len() as u16);
            self.0.entry(title).or_insert(next_column);
        }
    }
}

/// The purchase price and each cost, after the title of its column.
fn list_seller_amounts(price: &LandedPrice, language: Language) -> Vec<(String, &Amount)> {
    let Some(seller) = &price.seller else {
        return Vec::new();
    };

    let purchase = (
        text!(language, "costs-purchase").to_owned(),
        &seller.purchase,
    );
    let costs = seller.lines.iter().map(|line| {
        // Two stages may each have a line of this name.
        let stage = match line.stage() {
            CostStage::Freight => text!(language, "costs-freight"),
            CostStage::Destination => text!(language, "costs-at-destination"),
            _ => text!(language, "costs-fob"),
        };
        (
            text!(language, "lists-labelled", label = stage, text = &line.name),
            &line.amount,
        )
    });
    std::iter::once(purchase)
        .chain(costs)
        .filter_map(|(name, amount)| {
            let amount = amount.as_ref()?;
            Some((format!("{name}, {}", amount.currency), amount))
        })
        .collect()
}

pub(super) fn write_prices(
    sheet: &mut Worksheet,
    cars: &AnsweredCars,
    seller_columns: &SellerColumns,
    caveats: &[String],
    language: Language,
) -> Result<(), XlsxError> {
    sheet.set_name(text!(language, "costs-sheet-prices"))?;
    sheet.write_row_with_format(0, 0, list_titles(language), &heading_format())?;
    sheet.set_column_range_width(0, NOTES_COLUMN, 16)?;
    sheet.set_column_width(1, 40)?;
    sheet.set_column_range_width(NOTES_COLUMN, MESSAGE_COLUMN, 60)?;
    for (title, column) in &seller_columns.0 {
        sheet.write_string_with_format(0, *column, sanitise_cell_text(title), &heading_format())?;
        sheet.set_column_width(*column, 18)?;
    }
    sheet.set_freeze_panes(1, 2)?;
    sheet.set_landscape();
    sheet.set_repeat_rows(0, 0)?;

    let mut writer = PriceWriter {
        sheet,
        language,
        row: 0,
        seller_columns,
        number_format: Format::new().set_num_format("#,##0"),
    };
    for car in cars.read_all() {
        writer.write_car(&car?)?;
    }

    let last_row = writer.row;
    let last_column = MESSAGE_COLUMN + seller_columns.0.len() as u16;
    sheet.autofilter(0, 0, last_row, last_column)?;
    sheet.write_column(last_row + 2, 0, caveats)?;
    Ok(())
}

fn list_titles(language: Language) -> [&'static str; FIRST_SELLER_COLUMN as usize] {
    [
        text!(language, "lists-column-key"),
        text!(language, "lists-column-car"),
        text!(language, "lists-column-market"),
        text!(language, "costs-column-buyer"),
        text!(language, "lists-column-answer"),
        text!(language, "costs-fob"),
        text!(language, "costs-freight"),
        text!(language, "costs-cif"),
        text!(language, "costs-column-currency"),
        text!(language, "costs-column-charges"),
        text!(language, "costs-at-destination"),
        text!(language, "costs-landed"),
        text!(language, "costs-column-local-currency"),
        text!(language, "costs-column-valid-until"),
        text!(language, "lists-column-notes"),
        text!(language, "lists-column-to-send"),
    ]
}

struct PriceWriter<'a> {
    sheet: &'a mut Worksheet,
    language: Language,
    /// The row that is being written.
    row: u32,
    seller_columns: &'a SellerColumns,
    number_format: Format,
}

impl PriceWriter<'_> {
    fn write_car(&mut self, car: &AnsweredCar) -> Result<(), XlsxError> {
        // The reason why a row has no answer may quote its price.
        let Ok(answer) = &car.answer else {
            return self.begin_row(car, Verdict::Unavailable);
        };
        let message = format_message(&car.name, answer, self.language);

        for market in &answer.markets {
            let buyers = list_priced_buyers(answer, market, self.language);
            if buyers.is_empty() {
                self.begin_row(car, Verdict::of_trip(answer, market))?;
                self.write_words(answer, market, None, &message)?;
            }
            for buyer in buyers {
                self.begin_row(car, Verdict::of_trip(answer, buyer.answer))?;
                self.write_words(answer, market, Some(buyer), &message)?;
                self.write_price(buyer)?;
                for (title, amount) in list_seller_amounts(buyer.price, self.language) {
                    self.write_amount(self.seller_columns.0[&title], Some(amount))?;
                }
            }
        }
        Ok(())
    }

    fn begin_row(&mut self, car: &AnsweredCar, verdict: Verdict) -> Result<(), XlsxError> {
        self.row += 1;
        // Otherwise some programs make the row as tall as the message.
        self.sheet.set_row_height(self.row, 16)?;

        self.write_text(0, &car.key)?;
        self.write_text(1, &car.name)?;
        write_verdict(self.sheet, self.row, VERDICT_COLUMN, verdict, self.language)
    }

    fn write_words(
        &mut self,
        car: &CarAnswer,
        market: &MarketAnswer,
        buyer: Option<PricedBuyer<'_>>,
        message: &str,
    ) -> Result<(), XlsxError> {
        let view = MarketView::new(car, market, self.language);
        let price = buyer.map(|buyer| buyer.price);

        let mut notes =
            Vec::from_iter(price.and_then(|price| describe_price_gap(price, self.language)));
        // The headings say FOB and CIF, whatever the terms are.
        notes.extend(
            price
                .into_iter()
                .flat_map(|price| name_incoterms(price, self.language)),
        );
        notes.extend(price.map(|price| price.note.clone()));
        notes.push(view.note());
        notes.retain(|note| !note.is_empty());

        self.write_text(2, &view.name)?;
        self.write_text(3, buyer.map_or("", |buyer| buyer.name))?;
        self.write_text(NOTES_COLUMN, &notes.join(" · "))?;
        self.write_text(MESSAGE_COLUMN, message)
    }

    /// Writes the amounts as numbers, each group followed by its currency.
    fn write_price(&mut self, buyer: PricedBuyer<'_>) -> Result<(), XlsxError> {
        let price = buyer.price;
        let charges = buyer.answer.charges.as_ref();
        let likely = charges.and_then(|charges| charges.likely.as_ref());
        let groups = [
            [
                price.fob.as_ref(),
                price.freight.as_ref(),
                price.cif.as_ref(),
            ],
            [
                likely,
                price.destination_costs.as_ref(),
                price.landed.as_ref(),
            ],
        ];

        let mut column = FIRST_PRICE_COLUMN;
        for amounts in groups {
            for amount in amounts {
                self.write_amount(column, amount)?;
                column += 1;
            }
            let first = amounts.into_iter().flatten().next();
            self.write_text(column, first.map_or("", |amount| &amount.currency))?;
            column += 1;
        }
        self.write_text(column, &price.valid_until)
    }

    fn write_amount(&mut self, column: u16, amount: Option<&Amount>) -> Result<(), XlsxError> {
        if let Some(number) = amount.and_then(|amount| amount.value.parse::<f64>().ok()) {
            self.sheet
                .write_number_with_format(self.row, column, number, &self.number_format)?;
        }
        Ok(())
    }

    fn write_text(&mut self, column: u16, text: &str) -> Result<(), XlsxError> {
        self.sheet
            .write_string(self.row, column, sanitise_cell_text(text))?;
        Ok(())
    }
}
