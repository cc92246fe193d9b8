//! The sheets with the user's rows and their answers, with the summary, and with the reader's notes.

use std::cmp::Reverse;
use std::collections::HashMap;

use rust_xlsxwriter::{Worksheet, XlsxError};
use tongguan_answer::{CarAnswer, MarketAnswer, Verdict, name_market, words};
use tongguan_language::{Language, text};

use super::cells::{heading_format, sanitise_cell_text, write_user_cell, write_verdict};
use super::charges::{CHARGE_COLUMNS, charge_column_titles_and_widths, write_charges};
use super::{AnsweredCar, AnsweredCars, MAX_USER_COLUMNS};

/// The columns that answer one question.
#[derive(Default)]
struct AnswerColumnGroup {
    /// `None` for leaving China.
    market: Option<String>,
    title: String,
    /// True if any car has charges.
    has_charges: bool,
    /// The number of answered cars, by the names of their verdict and their outlook.
    counts: HashMap<(&'static str, &'static str), u32>,
}

impl AnswerColumnGroup {
    /// The part of a car's answer that this group of columns shows.
    fn select_answer<'a>(&self, answer: &'a CarAnswer) -> Option<&'a MarketAnswer> {
        match &self.market {
            None => answer.leaving_china.as_ref(),
            Some(code) => answer.markets.iter().find(|market| market.market == *code),
        }
    }
}

/// The columns that follow the answer to a question, in their order.
#[derive(Clone, Copy)]
enum DetailColumn {
    Outlook,
    LastDay,
    Reason,
    Needs,
}

impl DetailColumn {
    const ALL: [Self; 4] = [Self::Outlook, Self::LastDay, Self::Reason, Self::Needs];

    fn title(self, language: Language) -> &'static str {
        match self {
            Self::Outlook => text!(language, "lists-detail-outlook"),
            Self::LastDay => text!(language, "lists-detail-last-day"),
            Self::Reason => text!(language, "lists-detail-reason"),
            Self::Needs => text!(language, "lists-detail-needs"),
        }
    }

    fn width(self) -> u16 {
        match self {
            Self::Outlook | Self::LastDay => 18,
            Self::Reason | Self::Needs => 44,
        }
    }

    /// The text of this column for one market's answer. A reader may filter by any column, so each follows the whole trip.
    fn text(self, car: &CarAnswer, answer: &MarketAnswer, language: Language) -> String {
        let verdict = Verdict::of_trip(car, answer);
        match self {
            Self::Outlook => name_outlook(verdict, answer, language).to_owned(),
            Self::Reason if verdict == Verdict::HeldInChina => {
                text!(language, "answer-remark-no-export").to_owned()
            }
            _ if verdict == Verdict::HeldInChina => String::new(),
            Self::Reason if verdict != Verdict::of(answer) => {
                text!(language, "answer-reason-export-in-doubt").to_owned()
            }
            // The date comes first, so that the column sorts by it.
            Self::LastDay if answer.until_text.is_empty() => answer.until.clone(),
            Self::LastDay => format!("{} ({})", answer.until, answer.until_text),
            Self::Reason => answer.because.clone(),
            Self::Needs => describe_needs(answer, language),
        }
    }
}

fn name_outlook(verdict: Verdict, answer: &MarketAnswer, language: Language) -> &'static str {
    match verdict {
        Verdict::MayGo => words::outlook_name(answer.outlook(), language),
        Verdict::Doubtful | Verdict::Unlikely | Verdict::HeldInChina => verdict.name(language),
        Verdict::NeedFact | Verdict::Unavailable | Verdict::MayNotGo => "",
    }
}

/// Steps or missing facts, then conditions and remarks, a line each.
fn describe_needs(answer: &MarketAnswer, language: Language) -> String {
    let steps = answer.needs.iter().map(|need| match need.who.as_str() {
        "" => need.what.clone(),
        who => format!("{} ({who})", need.what),
    });
    let conditions = answer.conditions.iter().map(|condition| {
        text!(
            language,
            "lists-answer-condition",
            condition = &condition.what
        )
    });
    let remarks = answer
        .remarks
        .iter()
        .map(|remark| text!(language, "lists-answer-remark", remark = &remark.what));

    let lines: Vec<String> = steps.chain(conditions).chain(remarks).collect();
    lines.join("\n")
}

/// Writes the sheets, after every car was added.
pub(super) struct AnswersWriter {
    language: Language,
    /// One group for leaving China, and one for each market that any car was checked for.
    column_groups: Vec<AnswerColumnGroup>,
    /// Number of the user's own columns.
    user_columns: usize,
    unanswered_rows: u32,
}

impl AnswersWriter {
    pub(super) fn new(language: Language) -> Self {
        let china = AnswerColumnGroup {
            title: text!(language, "lists-column-leaving-china").to_owned(),
            ..AnswerColumnGroup::default()
        };
        Self {
            language,
            column_groups: vec![china],
            user_columns: 0,
            unanswered_rows: 0,
        }
    }

    pub(super) fn reserve_user_columns(&mut self, count: usize) {
        self.user_columns = self.user_columns.max(count).min(MAX_USER_COLUMNS);
    }

    /// Adds the columns that a car needs, and counts its answers.
    pub(super) fn add(&mut self, car: &AnsweredCar) {
        self.reserve_user_columns(car.cells.len());
        let Ok(answer) = &car.answer else {
            self.unanswered_rows += 1;
            return;
        };

        for market in &answer.markets {
            if self
                .column_groups
                .iter()
                .all(|group| group.market.as_ref() != Some(&market.market))
            {
                self.column_groups.push(AnswerColumnGroup {
                    market: Some(market.market.clone()),
                    title: name_market(market).to_owned(),
                    ..AnswerColumnGroup::default()
                });
            }
        }
        for group in &mut self.column_groups {
            if let Some(market) = group.select_answer(answer) {
                let verdict = Verdict::of_trip(answer, market);
                let outlook = name_outlook(verdict, market, self.language);
                *group
                    .counts
                    .entry((verdict.name(self.language), outlook))
                    .or_default() += 1;
                group.has_charges |= market.charges.is_some();
            }
        }
    }

    /// Writes the sheet with one row for each car.
    pub(super) fn write_cars(
        &self,
        sheet: &mut Worksheet,
        headings: &[String],
        cars: &AnsweredCars,
    ) -> Result<(), XlsxError> {
        sheet.set_name(text!(self.language, "lists-sheet-cars"))?;

        let columns = self.write_headings(sheet, headings)?;
        for (row, car) in (1..).zip(cars.read_all()) {
            self.write_car(sheet, row, &car?)?;
        }

        sheet.set_freeze_panes(1, 1)?;
        sheet.set_landscape();
        sheet.set_repeat_rows(0, 0)?;
        sheet.autofilter(0, 0, cars.count() as u32, columns - 1)?;
        Ok(())
    }

    /// Writes the first row, and returns the number of columns.
    fn write_headings(&self, sheet: &mut Worksheet, headings: &[String]) -> Result<u16, XlsxError> {
        let language = self.language;
        let bold = heading_format();
        let mut column = 0;
        let mut add_column = |title: &str, width: u16| {
            sheet.write_string_with_format(0, column, sanitise_cell_text(title), &bold)?;
            sheet.set_column_width(column, width)?;
            column += 1;
            Ok::<_, XlsxError>(())
        };

        add_column(text!(language, "lists-column-key"), 20)?;
        add_column(text!(language, "lists-column-line"), 8)?;
        for index in 0..self.user_columns {
            add_column(headings.get(index).map_or("", String::as_str), 12)?;
        }

        for group in &self.column_groups {
            let title = group.title.as_str();
            add_column(title, 22)?;

            let mut details =
                Vec::from(DetailColumn::ALL.map(|detail| (detail.title(language), detail.width())));
            if group.has_charges {
                details.extend(charge_column_titles_and_widths(language));
            }
            for (detail, width) in details {
                add_column(
                    &text!(language, "lists-labelled", label = title, text = detail),
                    width,
                )?;
            }
        }

        add_column(text!(language, "lists-column-assumed"), 60)?;
        add_column(text!(language, "lists-column-derived"), 60)?;
        add_column(text!(language, "lists-column-notes"), 60)?;
        Ok(column)
    }

    /// Writes one row: the car's key and line, the user's cells, the answer for each market, and the notes.
    fn write_car(
        &self,
        sheet: &mut Worksheet,
        row: u32,
        car: &AnsweredCar,
    ) -> Result<(), XlsxError> {
        sheet.write_string(row, 0, sanitise_cell_text(&car.key))?;
        sheet.write_number(row, 1, car.line as f64)?;
        for (column, text) in (2..).zip(car.cells.iter().take(self.user_columns)) {
            write_user_cell(sheet, row, column, text)?;
        }

        let car_answer = car.answer.as_ref().ok();
        let mut column = 2 + self.user_columns as u16;
        for group in &self.column_groups {
            if car_answer.is_none() {
                write_verdict(sheet, row, column, Verdict::Unavailable, self.language)?;
            }

            let answer = car_answer.and_then(|answer| group.select_answer(answer));
            let mut charges = None;
            if let Some((car_answer, answer)) = car_answer.zip(answer) {
                let verdict = Verdict::of_trip(car_answer, answer);
                write_verdict(sheet, row, column, verdict, self.language)?;
                charges = answer.charges.as_ref().filter(|_| !verdict.is_refusal());

                for (column, detail) in (column + 1..).zip(DetailColumn::ALL) {
                    let text = detail.text(car_answer, answer, self.language);
                    sheet.write_string(row, column, sanitise_cell_text(&text))?;
                }
            }
            column += 1 + DetailColumn::ALL.len() as u16;

            if let Some(charges) = charges {
                write_charges(sheet, row, column, charges, self.language)?;
            }
            if group.has_charges {
                column += CHARGE_COLUMNS as u16;
            }
        }

        let assumed = car_answer.map(|answer| answer.assumed.join("\n"));
        let remarks = car_answer.into_iter().flat_map(|answer| &answer.remarks);
        let mut notes: Vec<&str> = Vec::new();
        if let Err(refusal) = &car.answer {
            notes.push(refusal);
        }
        notes.extend(remarks.map(|remark| remark.what.as_str()));
        notes.extend(car.notes.iter().map(String::as_str));

        let texts = [
            assumed.unwrap_or_default(),
            car.derived.join("\n"),
            notes.join("\n"),
        ];
        for (column, text) in (column..).zip(texts) {
            sheet.write_string(row, column, sanitise_cell_text(&text))?;
        }
        Ok(())
    }

    /// Counts the cars by question, answer and outlook.
    pub(super) fn write_summary(
        &self,
        sheet: &mut Worksheet,
        rows: usize,
        caveats: &[String],
    ) -> Result<(), XlsxError> {
        let language = self.language;
        sheet.set_name(text!(language, "lists-sheet-summary"))?;
        sheet.set_column_range_width(0, 2, 32)?;

        let titles = [
            text!(language, "lists-column-market"),
            text!(language, "lists-column-answer"),
            text!(language, "lists-column-outlook"),
            text!(language, "lists-column-car-count"),
        ];
        sheet.write_row_with_format(0, 0, titles, &heading_format())?;
        sheet.write_string(1, 0, text!(language, "lists-summary-all-rows"))?;
        sheet.write_number(1, 3, rows as f64)?;

        let mut row = 2;
        for group in &self.column_groups {
            let mut counts = group.counts.clone();
            if self.unanswered_rows > 0 {
                *counts
                    .entry((Verdict::Unavailable.name(language), ""))
                    .or_default() += self.unanswered_rows;
            }
            let mut counts: Vec<_> = counts.into_iter().collect();
            counts.sort_by_key(|(verdict, count)| (Reverse(*count), *verdict));
            for ((text, outlook), count) in counts {
                sheet.write_row(row, 0, [group.title.as_str(), text, outlook])?;
                sheet.write_number(row, 3, count)?;
                row += 1;
            }
        }

        let disclaimer = text!(language, "lists-summary-disclaimer");
        sheet.write_string(row + 1, 0, disclaimer)?;
        sheet.write_column(row + 2, 0, caveats)?;
        Ok(())
    }

    /// Writes the sheet with the notes on the list as a whole.
    pub(super) fn write_notes(
        &self,
        sheet: &mut Worksheet,
        notes: &[String],
    ) -> Result<(), XlsxError> {
        sheet.set_name(text!(self.language, "lists-sheet-notes"))?;
        sheet.set_column_width(0, 120)?;

        for (row, note) in (0..).zip(notes) {
            sheet.write_string(row, 0, sanitise_cell_text(note))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use calamine::{Reader as _, Xlsx};
    use tongguan_answer::{Amount, Answer, LandedPrice, Need, Outlook, PriceView};

    use super::*;

    fn market_answer(code: &str, answer: Answer) -> MarketAnswer {
        MarketAnswer {
            market: code.to_owned(),
            answer: answer.into(),
            because: format!("rule of {code}"),
            ..MarketAnswer::default()
        }
    }

    fn answered_car(key: &str, leaving: Answer, markets: Vec<MarketAnswer>) -> AnsweredCar {
        AnsweredCar {
            line: 2,
            key: key.to_owned(),
            name: String::new(),
            cells: vec![format!("title of {key}")],
            notes: Vec::new(),
            derived: Vec::new(),
            answer: Ok(CarAnswer {
                markets,
                leaving_china: Some(market_answer("", leaving)),
                assumed: vec!["left-hand drive".to_owned()],
                ..CarAnswer::default()
            }),
        }
    }

    /// Reads a sheet, which must be the same whether it was written in memory or through temporary files.
    fn read_sheet(cars: Vec<AnsweredCar>, name: &str) -> Vec<Vec<String>> {
        let in_memory = write_and_read(cars.clone(), name, None, usize::MAX);
        assert_eq!(write_and_read(cars, name, None, 0), in_memory);
        in_memory
    }

    fn write_and_read(
        answered: Vec<AnsweredCar>,
        name: &str,
        price_view: Option<PriceView>,
        memory_limit: usize,
    ) -> Vec<Vec<String>> {
        let mut answers = crate::AnswersWorkbook::new(Language::English, price_view, memory_limit);
        for car in answered {
            answers.add(car).unwrap();
        }
        let mut bytes = Vec::new();
        answers
            .write(
                &["Title".to_owned()],
                &["the column Price is not read".to_owned()],
                &mut bytes,
            )
            .unwrap();

        let mut workbook = Xlsx::new(Cursor::new(bytes)).unwrap();
        assert!(workbook.worksheet_formula(name).unwrap().is_empty());
        let range = workbook.worksheet_range(name).unwrap();
        let texts = |row: &[calamine::Data]| row.iter().map(ToString::to_string).collect();
        range.rows().map(texts).collect()
    }

    fn column_texts<'a>(rows: &'a [Vec<String>], title: &str) -> Vec<&'a str> {
        let index = rows[0].iter().position(|cell| cell == title).unwrap();
        rows[1..].iter().map(|row| row[index].as_str()).collect()
    }

    fn three_cars() -> Vec<AnsweredCar> {
        let routine = MarketAnswer {
            outlook: Outlook::Routine.into(),
            conditions: vec![Need {
                what: "it was not flooded".to_owned(),
                ..Need::default()
            }],
            ..market_answer("KZ", Answer::YesIf)
        };
        let unreadable = AnsweredCar {
            answer: Err("too many cells".to_owned()),
            ..answered_car("c", Answer::Yes, Vec::new())
        };
        vec![
            answered_car("a", Answer::Yes, vec![routine]),
            answered_car("b", Answer::No, vec![market_answer("GE", Answer::Yes)]),
            unreadable,
        ]
    }

    #[test]
    fn each_row_has_its_own_markets_and_an_unreadable_row_keeps_its_reason() {
        let rows = read_sheet(three_cars(), "Cars");

        assert_eq!(column_texts(&rows, "Key"), ["a", "b", "c"]);
        assert_eq!(column_texts(&rows, "Title")[2], "title of c");
        assert_eq!(column_texts(&rows, "KZ"), ["may go", "", "no answer"]);
        assert_eq!(column_texts(&rows, "KZ: outlook")[0], "routine papers");
        assert_eq!(column_texts(&rows, "KZ: reason")[0], "rule of KZ");
        assert_eq!(
            column_texts(&rows, "KZ: steps and conditions")[0],
            "Provided that: it was not flooded"
        );
        for column in ["GE", "GE: outlook", "GE: reason"] {
            assert!(column_texts(&rows, column)[1].contains("may not leave China"));
        }
        assert_eq!(column_texts(&rows, "Assumed")[0], "left-hand drive");
        assert_eq!(column_texts(&rows, "Notes"), ["", "", "too many cells"]);
    }

    #[test]
    fn charges_are_numbers_beside_their_market_and_are_called_estimates() {
        let charged = |key, total: serde_json::Value| {
            let charges = serde_json::json!({ "basis": "CHARGE_BASIS_RANGE", "total": total, "text": "duty" });
            let russia = MarketAnswer {
                charges: serde_json::from_value(charges).ok(),
                ..market_answer("RU", Answer::Yes)
            };
            answered_car(
                key,
                Answer::Yes,
                vec![russia, market_answer("MN", Answer::Yes)],
            )
        };
        let cars = vec![
            charged(
                "a",
                serde_json::json!({ "value": "3400", "upTo": "991200", "currency": "RUB" }),
            ),
            charged(
                "b",
                serde_json::json!({ "value": "5200", "atLeast": true, "currency": "RUB" }),
            ),
        ];

        let rows = read_sheet(cars.clone(), "Cars");
        let summary = read_sheet(cars, "Summary");

        assert_eq!(
            column_texts(&rows, "RU: estimated charges"),
            ["3400", "5200"]
        );
        assert_eq!(column_texts(&rows, "RU: charges up to"), ["991200", ""]);
        assert_eq!(
            column_texts(&rows, "RU: basis of the charges"),
            ["range", "lower limit"]
        );
        assert_eq!(column_texts(&rows, "MN: reason")[0], "rule of MN");
        assert!(!rows[0].contains(&"MN: estimated charges".to_owned()));
        assert!(summary.last().unwrap()[0].starts_with("These are estimates"));
    }

    #[test]
    fn overview_has_a_row_a_car_sorted_by_verdict_and_figure() {
        let charged = |roubles: &str, yuan: &str| MarketAnswer {
            charges: serde_json::from_value(serde_json::json!({
                "likely": { "value": roubles, "currency": "RUB" },
                "likelyDetails": { "inCny": { "value": yuan, "currency": "CNY" } },
            }))
            .ok(),
            ..market_answer("RU", Answer::Yes)
        };
        let mut cars = vec![
            answered_car("held", Answer::No, vec![charged("1000", "100")]),
            answered_car("dear", Answer::Yes, vec![charged("2000000", "200000")]),
            answered_car("cheap", Answer::Yes, vec![charged("900000", "90000")]),
        ];
        cars[1].answer.as_mut().unwrap().private_buyer = vec![market_answer("RU", Answer::No)];
        cars[2]
            .answer
            .as_mut()
            .unwrap()
            .set_only_buyer(tongguan_answer::Buyer::Company);

        let rows = read_sheet(cars, "Overview");

        assert_eq!(column_texts(&rows, "Key"), ["cheap", "dear", "held"]);
        assert_eq!(
            column_texts(&rows, "RU (company): likely charges, RUB"),
            ["900000", "2000000", ""]
        );
        assert_eq!(
            column_texts(&rows, "RU (private buyer)"),
            ["", "may not go", "may not leave China"]
        );
        assert!(
            column_texts(&rows, "Answer to send")[0]
                .starts_with("RU: may go · import charges about 900,000 RUB (90,000 CNY)")
        );
    }

    #[test]
    fn summary_counts_cars_by_market_and_answer() {
        let mut cars = three_cars();
        cars.push(cars[0].clone());

        let rows = read_sheet(cars, "Summary");

        assert_eq!(rows[1], ["All rows", "", "", "4"]);
        let expected = ["KZ", "may go", "routine papers", "2"];
        assert!(rows.iter().any(|row| *row == expected), "{rows:?}");
    }

    #[test]
    fn any_text_of_the_user_stays_text_in_a_readable_workbook() {
        let long = "😀".repeat(20_000);
        let texts = ["=1+1", "NaN", "<r><t>&</r>", "a\u{FFFF}", &long];
        let cars = texts.map(|text| AnsweredCar {
            cells: vec![text.to_owned()],
            ..answered_car(text, Answer::Yes, Vec::new())
        });

        let rows = read_sheet(cars.to_vec(), "Cars");

        let cut = "😀".repeat(16_383) + "…";
        let expected = ["=1+1", "NaN", "<r><t>&</r>", "a\u{FFFD}", &cut];
        assert_eq!(column_texts(&rows, "Title"), expected);
        assert_eq!(column_texts(&rows, "Key"), expected);
    }

    #[test]
    fn price_sheet_written_through_temporary_files_has_a_row_for_each_car() {
        let fob = Amount {
            value: "9400".to_owned(),
            currency: "USD".to_owned(),
            ..Amount::default()
        };
        let price = LandedPrice {
            fob: Some(fob),
            ..LandedPrice::default()
        };
        let mut cars = three_cars();
        cars[0].answer.as_mut().unwrap().markets[0].price = Some(Box::new(price));

        let view = Some(PriceView::Buyer);
        let rows = write_and_read(cars.clone(), "Prices", view, 0);

        assert_eq!(rows, write_and_read(cars, "Prices", view, usize::MAX));
        assert_eq!(column_texts(&rows, "Key")[..3], ["a", "b", "c"]);
        assert_eq!(column_texts(&rows, "FOB")[..3], ["9400", "", ""]);
    }
}
