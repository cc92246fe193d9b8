//! The workbook of answers for a checked list: the user's rows with their answers, a summary, the reader's notes and an overview.

use std::cmp::Reverse;
use std::collections::HashMap;

use rust_xlsxwriter::{Workbook, Worksheet, XlsxError};
use tongguan_answer::{
    AnswerOrder, AnswerRank, CarAnswer, MarketAnswer, PriceView, Verdict, list_caveats, words,
};
use tongguan_language::{Language, text};

use super::MAX_USER_COLUMNS;
use super::cells::{heading_format, sanitise_cell_text, write_user_cell, write_verdict};
use super::charges::{CHARGE_COLUMNS, charge_column_titles_and_widths, write_charges};
use super::overview::write_overview;
use super::prices::write_prices;

/// A list of cars with their answers.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct AnsweredList {
    /// The headings as the user wrote them.
    pub headings: Vec<String>,
    /// What was left out, converted or assumed in the list as a whole.
    pub notes: Vec<String>,
    /// The cars, in the order of the file.
    pub cars: Vec<AnsweredCar>,
    /// Who will read the workbook, if the cars were priced with a cost sheet.
    pub price_view: Option<PriceView>,
}

/// A row of a list with its answer.
#[derive(Debug, Clone, PartialEq)]
pub struct AnsweredCar {
    /// The line of the file, from 1.
    pub line: u64,
    /// The user's own reference for the car.
    pub key: String,
    /// Its title, or its make and model.
    pub name: String,
    /// The cells as the user wrote them.
    pub cells: Vec<String>,
    /// Cells that were left out or are doubtful.
    pub notes: Vec<String>,
    /// Facts that no cell states by itself, each with its origin.
    pub derived: Vec<String>,
    /// The answer in words, or the reason why the row has none.
    pub answer: Result<CarAnswer, String>,
}

impl AnsweredCar {
    /// The car's place in a list, by its best market.
    pub fn rank(&self, order: AnswerOrder) -> AnswerRank {
        match &self.answer {
            Ok(answer) => order.key(answer, &answer.markets),
            Err(_) => AnswerRank::LAST,
        }
    }
}

/// Writes the workbook of answers. Cars may have different markets; each market of any car gets its columns.
///
/// A buyer's workbook has only the prices, because the user's own cells and the notes on them have the purchase price.
pub fn answers_workbook(list: &AnsweredList, language: Language) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = Workbook::new();
    if list.price_view.is_some() {
        write_prices(workbook.add_worksheet(), list, language)?;
    }
    if list.price_view == Some(PriceView::Buyer) {
        return workbook.save_to_buffer();
    }

    let writer = AnswersWriter::new(list, language);
    writer.write_cars(workbook.add_worksheet())?;
    writer.write_summary(workbook.add_worksheet())?;
    if !list.notes.is_empty() {
        writer.write_notes(workbook.add_worksheet())?;
    }
    write_overview(workbook.add_worksheet(), list, language)?;

    workbook.save_to_buffer()
}

/// The question that a group of columns answers.
#[derive(Clone, Copy, PartialEq)]
enum AnswerColumnGroup<'a> {
    LeavingChina,
    Market { code: &'a str, name: &'a str },
}

impl<'a> AnswerColumnGroup<'a> {
    fn title(self, language: Language) -> &'a str {
        match self {
            Self::LeavingChina => text!(language, "lists-column-leaving-china"),
            Self::Market { code, name: "" } => code,
            Self::Market { name, .. } => name,
        }
    }

    /// The part of a car's answer that this group of columns shows.
    fn select_answer(self, answer: &CarAnswer) -> Option<&MarketAnswer> {
        match self {
            Self::LeavingChina => answer.leaving_china.as_ref(),
            Self::Market { code, .. } => answer.markets.iter().find(|market| market.market == code),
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

    /// The text of this column for one market's answer.
    fn text(self, answer: &MarketAnswer, language: Language) -> String {
        match self {
            Self::Outlook => words::outlook_name(answer.outlook(), language).to_owned(),
            // The date comes first, so that the column sorts by it.
            Self::LastDay if answer.until_text.is_empty() => answer.until.clone(),
            Self::LastDay => format!("{} ({})", answer.until, answer.until_text),
            Self::Reason => answer.because.clone(),
            Self::Needs => describe_needs(answer, language),
        }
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

/// The verdict of one answer cell, with the outlook of the market alone.
struct AnswerCell {
    verdict: Verdict,
    outlook: &'static str,
}

/// Writes the sheets of the workbook of answers.
struct AnswersWriter<'a> {
    list: &'a AnsweredList,
    language: Language,
    column_groups: Vec<AnswerColumnGroup<'a>>,
    /// The markets in which any car has charges.
    charged_markets: Vec<AnswerColumnGroup<'a>>,
    /// Number of the user's own columns.
    user_columns: usize,
}

impl<'a> AnswersWriter<'a> {
    /// Determines the columns: one group for leaving China, and one for each market that any car was checked for.
    fn new(list: &'a AnsweredList, language: Language) -> Self {
        let mut column_groups = vec![AnswerColumnGroup::LeavingChina];
        let mut codes = Vec::new();
        let answers = list.cars.iter().filter_map(|car| car.answer.as_ref().ok());
        for market in answers.flat_map(|answer| &answer.markets) {
            if !codes.contains(&&market.market) {
                codes.push(&market.market);
                column_groups.push(AnswerColumnGroup::Market {
                    code: &market.market,
                    name: &market.name,
                });
            }
        }

        let has_charges = |group: &AnswerColumnGroup<'_>| {
            let mut answers = list
                .cars
                .iter()
                .filter_map(|car| group.select_answer(car.answer.as_ref().ok()?));
            answers.any(|answer| answer.charges.is_some())
        };
        let charged_markets = column_groups.iter().copied().filter(has_charges).collect();

        let user_columns = list
            .cars
            .iter()
            .map(|car| car.cells.len())
            .fold(list.headings.len(), usize::max)
            .min(MAX_USER_COLUMNS);

        Self {
            list,
            language,
            column_groups,
            charged_markets,
            user_columns,
        }
    }

    /// The answer cell of a car in one group of columns; `None` if the car was not checked for that market.
    fn answer_cell_for(
        &self,
        group: AnswerColumnGroup<'_>,
        car: &AnsweredCar,
    ) -> Option<AnswerCell> {
        let Ok(car_answer) = &car.answer else {
            return Some(AnswerCell {
                verdict: Verdict::Unavailable,
                outlook: "",
            });
        };
        let answer = group.select_answer(car_answer)?;

        Some(AnswerCell {
            // This sheet has each market's own verdict. Only a ban on leaving replaces it, because a reader may filter by one column.
            verdict: match Verdict::of_trip(car_answer, answer) {
                Verdict::HeldInChina => Verdict::HeldInChina,
                _ => Verdict::of(answer),
            },
            outlook: words::outlook_name(answer.outlook(), self.language),
        })
    }

    /// Writes the sheet with one row for each car.
    fn write_cars(&self, sheet: &mut Worksheet) -> Result<(), XlsxError> {
        sheet.set_name(text!(self.language, "lists-sheet-cars"))?;

        let columns = self.write_headings(sheet)?;
        for (row, car) in (1..).zip(&self.list.cars) {
            self.write_car(sheet, row, car)?;
        }

        sheet.set_freeze_panes(1, 1)?;
        sheet.set_landscape();
        sheet.set_repeat_rows(0, 0)?;
        sheet.autofilter(0, 0, self.list.cars.len() as u32, columns - 1)?;
        Ok(())
    }

    /// Writes the first row, and returns the number of columns.
    fn write_headings(&self, sheet: &mut Worksheet) -> Result<u16, XlsxError> {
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
            add_column(self.list.headings.get(index).map_or("", String::as_str), 12)?;
        }

        for group in &self.column_groups {
            let title = group.title(language);
            add_column(title, 22)?;

            let mut details =
                Vec::from(DetailColumn::ALL.map(|detail| (detail.title(language), detail.width())));
            if self.charged_markets.contains(group) {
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
            if let Some(cell) = self.answer_cell_for(*group, car) {
                write_verdict(sheet, row, column, cell.verdict, self.language)?;
            }
            let answer = car_answer.and_then(|answer| group.select_answer(answer));
            if let Some(answer) = answer {
                for (column, detail) in (column + 1..).zip(DetailColumn::ALL) {
                    let text = detail.text(answer, self.language);
                    sheet.write_string(row, column, sanitise_cell_text(&text))?;
                }
            }
            column += 1 + DetailColumn::ALL.len() as u16;

            if let Some(charges) = answer.and_then(|answer| answer.charges.as_ref()) {
                write_charges(sheet, row, column, charges, self.language)?;
            }
            if self.charged_markets.contains(group) {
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
    fn write_summary(&self, sheet: &mut Worksheet) -> Result<(), XlsxError> {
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
        sheet.write_number(1, 3, self.list.cars.len() as f64)?;

        let mut row = 2;
        for group in &self.column_groups {
            let mut counts: HashMap<_, u32> = HashMap::new();
            let cars = self.list.cars.iter();
            for cell in cars.filter_map(|car| self.answer_cell_for(*group, car)) {
                *counts
                    .entry((cell.verdict.name(language), cell.outlook))
                    .or_default() += 1;
            }

            let mut counts: Vec<_> = counts.into_iter().collect();
            counts.sort_by_key(|(verdict, count)| (Reverse(*count), *verdict));
            for ((text, outlook), count) in counts {
                sheet.write_row(row, 0, [group.title(language), text, outlook])?;
                sheet.write_number(row, 3, count)?;
                row += 1;
            }
        }

        let disclaimer = text!(language, "lists-summary-disclaimer");
        sheet.write_string(row + 1, 0, disclaimer)?;
        let answers = self
            .list
            .cars
            .iter()
            .filter_map(|car| car.answer.as_ref().ok());
        sheet.write_column(row + 2, 0, list_caveats(answers, language))?;
        Ok(())
    }

    /// Writes the sheet with the notes on the list as a whole.
    fn write_notes(&self, sheet: &mut Worksheet) -> Result<(), XlsxError> {
        sheet.set_name(text!(self.language, "lists-sheet-notes"))?;
        sheet.set_column_width(0, 120)?;

        for (row, note) in (0..).zip(&self.list.notes) {
            sheet.write_string(row, 0, sanitise_cell_text(note))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use calamine::{Reader as _, Xlsx};
    use tongguan_answer::{Answer, Need, Outlook};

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

    fn read_sheet(cars: Vec<AnsweredCar>, name: &str) -> Vec<Vec<String>> {
        let list = AnsweredList {
            headings: vec!["Title".to_owned()],
            notes: vec!["the column Price is not read".to_owned()],
            cars,
            price_view: None,
        };
        let bytes = answers_workbook(&list, Language::English).unwrap();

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
        assert_eq!(column_texts(&rows, "GE")[1], "may not leave China");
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
}
