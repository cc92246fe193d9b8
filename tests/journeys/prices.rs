//! The price to the door on every surface, with the example sheet. All exchange rates are invented.

use std::path::{Path, PathBuf};

use calamine::{Reader as _, Xlsx};
use tongguan_vocabulary::Ids;

use crate::test_server::{run_to_end, tongguan_command};

const EXAMPLE_SHEET: &str = include_str!("../../docs/costs.csv");
/// With the example sheet, A1 sells for (87,654 + 3,000 + 7,012 + 2,000) / 7 = 14,238 USD.
const LIST: &str = "\
Stock no,Title,Fuel,First registered,Engine (cc),Power (hp),Price (10k CNY),Exchange rates
A1,Toyota Camry 2.0,petrol,2023-10,1987,178,8.7654,USD/CNY=7 USD/AED=3.67
A2,Haval H6,petrol,2023-09,1499,169,,USD/CNY=7 USD/AED=3.67";
/// The purchase price and the margin of A1, as they might be written.
const SECRETS: [&str; 5] = ["87654", "87,654", "8.7654", "7012", "7,012"];

/// A folder with the list and the cost sheet.
struct SellerFolder(PathBuf);

impl SellerFolder {
    fn create(cost_sheet: &str) -> Self {
        let folder = std::env::temp_dir().join(format!("tongguan-prices-{}", Ids::random().next()));
        std::fs::create_dir(&folder).unwrap();
        std::fs::write(folder.join("cars.csv"), LIST).unwrap();
        std::fs::write(folder.join("costs.csv"), cost_sheet).unwrap();
        Self(folder)
    }

    fn check(&self, options: &[&str]) -> (i32, String) {
        let arguments = ["check", "cars.csv", "--to", "AE,KZ", "--on", "2026-12-01"];
        run_to_end(
            tongguan_command(&self.0)
                .args(arguments)
                .args(["--costs", "costs.csv"])
                .args(options)
                .env("LC_ALL", "C"),
        )
    }
}

impl Drop for SellerFolder {
    fn drop(&mut self) {
        let _already_gone = std::fs::remove_dir_all(&self.0);
    }
}

/// The cells of all sheets of a workbook, a row on each line.
fn workbook_to_text(bytes: Vec<u8>) -> String {
    let mut workbook = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
    let mut text = String::new();

    for (_, sheet) in workbook.worksheets() {
        for row in sheet.rows() {
            let cells: Vec<String> = row.iter().map(ToString::to_string).collect();
            text += &(cells.join("|") + "\n");
        }
    }
    text
}

fn read_workbook(path: &Path) -> String {
    workbook_to_text(std::fs::read(path).unwrap())
}

#[track_caller]
fn assert_is_for_buyer(text: &str) {
    assert!(
        text.contains("14238") || text.contains("14,238 USD"),
        "{text}"
    );
    assert!(text.contains("Example with invented costs"), "{text}");
    for secret in SECRETS {
        // A digest may have any digits.
        let has_secret = text
            .split(|character: char| !character.is_alphanumeric() && !",.".contains(character))
            .any(|word| word.trim_matches([',', '.']).trim_end_matches(".0") == secret);
        assert!(!has_secret, "{secret} is in\n{text}");
    }
}

#[test]
fn nothing_that_check_gives_a_buyer_has_the_purchase_price_or_the_margin() {
    let folder = SellerFolder::create(EXAMPLE_SHEET);

    for options in [&[][..], &["--all"], &["--why"], &["--json", "--why"]] {
        let (code, output) = folder.check(options);

        assert_eq!(code, 0, "{output}");
        assert_is_for_buyer(&output);
        assert!(
            output.contains("the car's own price is not stated"),
            "{output}"
        );
    }
    let workbook = read_workbook(&folder.0.join("cars-prices.xlsx"));
    assert_is_for_buyer(&workbook);
    assert!(
        workbook.contains("|may go|14238|1146|15384|USD|"),
        "{workbook}"
    );
}

#[test]
fn seller_sees_every_line_in_terminal_and_workbook() {
    let folder = SellerFolder::create(EXAMPLE_SHEET);

    let (_, output) = folder.check(&["--seller", "--all"]);

    assert!(output.contains("For the seller only"), "{output}");
    assert!(output.contains("margin 7,012 CNY"), "{output}");
    let workbook = read_workbook(&folder.0.join("cars-answers.xlsx"));
    assert!(workbook.contains("|FOB: margin, CNY|"), "{workbook}");
    assert!(workbook.contains("|87654|3000|7012|2000|"), "{workbook}");
}

#[test]
fn faulty_sheet_stops_the_check_before_any_answer() {
    let folder = SellerFolder::create("Item,Stage,Amount\nship,sea,5 USD\nbroker,destination,five");

    let (code, output) = folder.check(&[]);

    assert_eq!(code, 2, "{output}");
    assert!(
        output.contains("costs.csv: line 2: ") && output.contains("costs.csv: line 3: "),
        "{output}"
    );
    assert!(!output.contains("may go"), "{output}");
}
