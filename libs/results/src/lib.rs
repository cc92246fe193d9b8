//! Writes the answers as a workbook: the user's own rows, with the result for each car beside them.

mod answers;
mod cars;
mod cells;
mod charges;
mod overview;
mod prices;
mod workbook;

use std::collections::BTreeMap;

use rust_xlsxwriter::{Workbook, Worksheet};
use tongguan_language::{Language, text};
use tongguan_vocabulary::PartialDate;

pub use cars::{AnsweredCar, AnsweredCars, find_memory_limit};
pub use cells::truncate_to_cell;
use cells::{heading_format, sanitise_cell_text, write_user_cell};
pub use rust_xlsxwriter::XlsxError;
pub use workbook::AnswersWorkbook;

/// One car of the result.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct CarResult {
    /// Its cells as the user wrote them.
    pub written: Vec<String>,
    /// The answer, such as 可以出口.
    pub answer: String,
    /// The next step; empty if there is none.
    pub next: String,
    /// Who does it.
    pub who: String,
    /// The last day for it.
    pub by: Option<PartialDate>,
    /// The damage and the other findings about the car; empty if it has none.
    pub findings: String,
}

/// Maximum number of the user's columns in a sheet, besides the columns of the answers.
pub const MAX_USER_COLUMNS: usize = 1_000;

/// Writes the cars, the earliest deadline first, and a summary. Every text stays text: a cell that
/// begins with `=`, `+`, `-` or `@` does not become a formula.
pub fn results_workbook(
    headings: &[String],
    mut cars: Vec<CarResult>,
    language: Language,
) -> Result<Vec<u8>, XlsxError> {
    cars.sort_by_key(|car| (car.by.is_none(), car.by.map(PartialDate::last)));

    let mut workbook = Workbook::new();
    write_cars_sheet(workbook.add_worksheet(), headings, &cars, language)?;
    write_summary_sheet(workbook.add_worksheet(), &cars, language)?;
    workbook.save_to_buffer()
}

/// Writes the sheet of cars: the user's own columns, then the answer, the next step, who takes it, its deadline and the findings.
fn write_cars_sheet(
    sheet: &mut Worksheet,
    headings: &[String],
    cars: &[CarResult],
    language: Language,
) -> Result<(), XlsxError> {
    const ANSWER_COLUMN_WIDTH: u16 = 28;

    sheet.set_name(text!(language, "lists-sheet-cars"))?;
    let user_columns = cars
        .iter()
        .map(|car| car.written.len())
        .fold(headings.len(), usize::max)
        .min(MAX_USER_COLUMNS);

    let bold = heading_format();
    let titles = [
        text!(language, "lists-column-answer"),
        text!(language, "lists-column-next-step"),
        text!(language, "lists-column-who"),
        text!(language, "lists-column-deadline"),
        text!(language, "finding-heading"),
    ];
    let headings = headings
        .iter()
        .take(user_columns)
        .map(|text| sanitise_cell_text(text));
    sheet.write_row_with_format(0, 0, headings, &bold)?;
    for (column, title) in (user_columns as u16..).zip(titles) {
        sheet.write_string_with_format(0, column, title, &bold)?;
        sheet.set_column_width(column, ANSWER_COLUMN_WIDTH)?;
    }

    for (row, car) in (1..).zip(cars) {
        for (column, text) in (0..).zip(car.written.iter().take(user_columns)) {
            write_user_cell(sheet, row, column, text)?;
        }
        let deadline = car
            .by
            .map_or_else(String::new, |deadline| deadline.to_string());
        let answers = [&car.answer, &car.next, &car.who, &deadline, &car.findings]
            .map(|text| sanitise_cell_text(text));
        sheet.write_row(row, user_columns as u16, answers)?;
    }

    sheet.set_freeze_panes(1, 0)?;
    sheet.set_landscape();
    sheet.set_print_fit_to_pages(1, 0);
    sheet.set_repeat_rows(0, 0)?;
    if !cars.is_empty() {
        let last_column = user_columns + titles.len() - 1;
        sheet.autofilter(0, 0, cars.len() as u32, last_column as u16)?;
    }
    Ok(())
}

/// How many cars have each answer, and the earliest deadline among them.
fn write_summary_sheet(
    sheet: &mut Worksheet,
    cars: &[CarResult],
    language: Language,
) -> Result<(), XlsxError> {
    sheet.set_name(text!(language, "lists-sheet-summary"))?;
    sheet.set_column_width(0, 40)?;
    let titles = [
        text!(language, "lists-column-answer"),
        text!(language, "lists-column-car-count"),
        text!(language, "lists-column-earliest-deadline"),
    ];
    sheet.write_row_with_format(0, 0, titles, &heading_format())?;

    let mut answers: BTreeMap<&str, (u32, Option<PartialDate>)> = BTreeMap::new();
    for car in cars {
        let (count, earliest_deadline) = answers.entry(&car.answer).or_default();
        *count += 1;
        // The cars are sorted by deadline, so the first deadline is the earliest.
        *earliest_deadline = earliest_deadline.or(car.by);
    }

    for (row, (answer, (count, earliest_deadline))) in (1..).zip(answers) {
        sheet.write_string(row, 0, sanitise_cell_text(answer))?;
        sheet.write_number(row, 1, count)?;
        sheet.write_string(
            row,
            2,
            earliest_deadline.map_or_else(String::new, |earliest_deadline| {
                earliest_deadline.to_string()
            }),
        )?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use calamine::{Data, Reader, Xlsx};

    use super::*;

    #[test]
    fn cell_longer_than_excel_allows_is_truncated_instead_of_failing_the_export() {
        let long = "车".repeat(40_000);
        let car = CarResult {
            written: vec![long.clone()],
            answer: long.clone(),
            next: long.clone(),
            ..CarResult::default()
        };

        let bytes = results_workbook(&[long], vec![car], Language::English).unwrap();

        let mut workbook = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
        let range = workbook.worksheet_range("Cars").unwrap();
        let cut = Data::String("车".repeat(32_766) + "…");
        for position in [(0, 0), (1, 0), (1, 1), (1, 2)] {
            assert_eq!(range.get_value(position), Some(&cut));
        }
    }

    #[test]
    fn cars_are_sorted_by_deadline_and_no_text_becomes_a_formula() {
        let car = |written: &[&str], by: Option<&str>| CarResult {
            written: written.iter().map(ToString::to_string).collect(),
            answer: "NEEDS_INFORMATION".into(),
            next: "=1+1".into(),
            who: "exporter".into(),
            by: by.map(|day| day.parse().unwrap()),
            findings: String::new(),
        };
        let cars = vec![
            car(&["A", "+49", "5"], None),
            car(&["B", "@x", "0012"], Some("2026-06-01")),
            car(&["C", "-", "310012345678"], Some("2026-03-01")),
        ];

        let headings = ["VIN", "note", "seats"].map(str::to_owned);
        let bytes = results_workbook(&headings, cars, Language::English).unwrap();

        let mut workbook: Xlsx<_> =
            calamine::open_workbook_from_rs(std::io::Cursor::new(bytes)).unwrap();
        let range = workbook.worksheet_range("Cars").unwrap();
        let firsts: Vec<String> = range.rows().map(|row| row[0].to_string()).collect();
        assert_eq!(firsts, ["VIN", "C", "B", "A"]);
        let text = |row, column| range.get_value((row, column)).cloned().unwrap();
        assert_eq!(text(3, 1), Data::String("+49".into()));
        assert_eq!(text(3, 2), Data::Float(5.0));
        assert_eq!(text(1, 2), Data::String("310012345678".into()));
        assert_eq!(text(1, 4), Data::String("=1+1".into()));
        assert!(workbook.worksheet_formula("Cars").unwrap().is_empty());
        let summary = workbook.worksheet_range("Summary").unwrap();
        assert_eq!(
            summary.get_value((1, 2)),
            Some(&Data::String("2026-03-01".into()))
        );
    }
}
