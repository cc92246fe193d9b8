//! The text of each paper equals the record, and missing values stop the paper.

use std::io::{Cursor, Read as _};

use tongguan_papers::{
    ArchivedFile, Consignment, Draft, Error, Format, Kind, RuleStatus, SecondLanguage,
    TemplateLibrary, write_archive,
};
use zip::ZipArchive;

use crate::pdf_text::{contains_text, extract_lines};
use crate::sample::{
    BUYER, EXPORTER, MAKER, car_values, check_with, consignment, consignment_with, imprint, rule,
    vin,
};

pub(crate) fn draft(consignment: &Consignment, kind: Kind) -> Draft {
    TemplateLibrary::built_in()
        .unwrap()
        .draft_paper(consignment, kind, "")
}

pub(crate) fn print_lines(draft: &Draft, language: SecondLanguage) -> Vec<String> {
    extract_lines(&draft.write(&imprint(language), Format::Pdf).unwrap())
}

pub(crate) fn read_from_zip(archive: &[u8], name: &str) -> String {
    let mut text = String::new();
    ZipArchive::new(Cursor::new(archive))
        .unwrap()
        .by_name(name)
        .unwrap()
        .read_to_string(&mut text)
        .unwrap();
    text
}

/// The values that a paper must show in each car's row, in this order, and the texts that it must show once.
fn expected_content(kind: Kind) -> (&'static [&'static str], &'static [&'static str]) {
    match kind {
        Kind::ConformityDeclaration => (
            &["car.brand", "car.brand_en", "car.model", "car.vin"],
            &["哈萨克斯坦", "新疆维吾尔自治区商务厅", "KZ 2026.12.3"],
        ),
        Kind::AfterSalesConfirmation => (
            &["car.vin", "car.brand", "car.model", "car.first_registered"],
            &[MAKER, "由生产企业填写"],
        ),
        Kind::LicenceApplication => (
            &["car.brand", "car.model", "car.vin"],
            &[
                "XJ-2026-KZ-0042",
                "霍尔果斯海关",
                "汇付",
                "公路运输",
                "8703602300",
            ],
        ),
        Kind::LicenceAnnex => (
            &[
                "car.vin",
                "car.brand",
                "car.model",
                "旧",
                "car.first_registered",
                "car.transfer_date",
            ],
            &["8703602300"],
        ),
        Kind::Invoice | Kind::ProformaInvoice => (
            &["car.engine_number", "car.vin", "car.year"],
            &[BUYER, "DAP Almaty", "2026-11-30", "1076 0000 1234 5678"],
        ),
        Kind::PackingList => (
            &["car.engine_number", "car.vin", "car.year"],
            &[BUYER, "UN 3166"],
        ),
        Kind::CustomsDeclaration => (
            &[
                "1|0|点燃式发动机及驱动电动机|非成套散件|5座|可插电充电|比亚迪 BYD|比亚迪|1498毫升|",
                "car.model",
                "|中规车||无|无|旧",
                "1",
                "car.mass_kg",
            ],
            &[BUYER, "吉尔吉斯斯坦", "尚未取得"],
        ),
        Kind::DangerousGoods => (
            &["car.vin", "BYD Song PLUS DM-i", "car.type_code"],
            &["UN 3166", "UN 38.3", "四分之一"],
        ),
        Kind::SalesContract | Kind::InspectionReport => (&[], &[]),
    }
}

#[test]
fn every_pdf_contains_its_input_values_for_one_and_for_twenty_cars() {
    for (count, language) in [(1, SecondLanguage::English), (20, SecondLanguage::Russian)] {
        let drafts = TemplateLibrary::built_in()
            .unwrap()
            .draft_all_papers(&consignment(count));
        assert_eq!(drafts.len(), Kind::OF_CONSIGNMENT.len());

        for draft in drafts {
            let lines = print_lines(&draft, language);

            let (row, texts) = expected_content(draft.kind);
            for text in texts
                .iter()
                .chain(&[EXPORTER, "3FA94C0B71D2", "不是官方表式"])
            {
                assert!(contains_text(&lines, text), "{} lacks {text}", draft.kind);
            }
            assert_eq!(
                contains_text(&lines, "草稿"),
                draft.kind != Kind::ConformityDeclaration,
                "{}",
                draft.kind
            );
            for index in 0..count {
                let values = car_values(index);
                let row: String = row
                    .iter()
                    .map(|name| values.get(name).map_or(*name, String::as_str))
                    .collect();
                assert!(
                    contains_text(&lines, &row),
                    "{} lacks the row {row}",
                    draft.kind
                );
                assert!(lines.contains(&vin(index)), "{} breaks a VIN", draft.kind);
            }
            // Customs does not know the term DAP.
            assert_eq!(
                draft.warnings.len(),
                usize::from(draft.kind == Kind::CustomsDeclaration),
                "{}: {:?}",
                draft.kind,
                draft.warnings
            );
            assert!(
                !contains_text(&lines, "[U+"),
                "{} lacks a glyph",
                draft.kind
            );
        }
    }
}

#[test]
fn all_export_documents_print_the_same_prices_and_totals() {
    let cars = consignment(20);

    for kind in [
        Kind::LicenceApplication,
        Kind::Invoice,
        Kind::ProformaInvoice,
        Kind::CustomsDeclaration,
    ] {
        let lines = print_lines(&draft(&cars, kind), SecondLanguage::English);
        for amount in ["18,400.50", "20,300.50", "387,010.00"] {
            assert!(
                lines.iter().any(|line| line == amount),
                "{kind} lacks {amount}"
            );
        }
    }
    for kind in [Kind::PackingList, Kind::CustomsDeclaration] {
        let lines = print_lines(&draft(&cars, kind), SecondLanguage::English);
        assert!(
            lines.iter().any(|line| line == "35990"),
            "{kind} lacks the total weight"
        );
    }
}

#[test]
fn russian_replaces_english_only_in_commercial_papers() {
    let cars = consignment(1);

    let invoice = print_lines(&draft(&cars, Kind::Invoice), SecondLanguage::Russian);
    let annex = print_lines(&draft(&cars, Kind::LicenceAnnex), SecondLanguage::Russian);

    assert!(contains_text(
        &invoice,
        "Коммерческий счёт (инвойс) 商业发票"
    ));
    assert!(contains_text(&invoice, "Казахстан"));
    assert!(contains_text(&annex, "Kazakhstan"));
}

#[test]
fn every_hanzi_of_gbk_and_extension_a_has_a_glyph() {
    let hanzi: String = ('\u{3400}'..='\u{4db5}')
        .chain('\u{4e00}'..='\u{9fa5}')
        .collect();
    let cars = consignment_with(1, |_, values| {
        _ = values.insert("exporter.name", hanzi.clone());
    });

    assert_eq!(draft(&cars, Kind::LicenceAnnex).warnings, []);
}

#[test]
fn character_without_a_glyph_is_named_in_a_warning_and_printed_as_its_code() {
    let cars = consignment_with(1, |_, values| {
        _ = values.insert("buyer.name", "Auto ก".to_owned());
    });

    let invoice = draft(&cars, Kind::Invoice);

    assert!(invoice.warnings[0].en.contains('ก'));
    assert!(contains_text(
        &print_lines(&invoice, SecondLanguage::English),
        "Auto [U+0E01]"
    ));
}

#[test]
fn text_longer_than_a_page_is_printed_whole() {
    let words: Vec<String> = (0..3_000).map(|number| format!("w{number}")).collect();
    let cars = consignment_with(1, |_, values| {
        _ = values.insert("exporter.bank", words.join(" "));
    });

    let lines = print_lines(&draft(&cars, Kind::Invoice), SecondLanguage::English);

    let printed: Vec<&str> = lines
        .iter()
        .filter(|line| line.starts_with('w') && *line != "white")
        .flat_map(|line| line.split(' '))
        .collect();
    assert_eq!(printed, words);
}

#[test]
fn user_input_is_printed_literally_in_pdf_and_workbook() {
    let name = r"=HYPERLINK(A1) {car.price} ) Tj \ <b>";
    let cars = consignment_with(1, |_, values| {
        values.insert("buyer.name", name.to_owned());
        values.insert("car.name_en", "=1+1".to_owned());
    });
    let invoice = draft(&cars, Kind::Invoice);

    let workbook = invoice
        .write(&imprint(SecondLanguage::English), Format::Workbook)
        .unwrap();

    assert!(contains_text(
        &print_lines(&invoice, SecondLanguage::English),
        name
    ));
    assert!(read_from_zip(&workbook, "xl/sharedStrings.xml").contains("=1+1 BYD"));
    assert!(!read_from_zip(&workbook, "xl/worksheets/sheet1.xml").contains("<f>"));
}

#[test]
fn workbook_has_every_car_and_amounts_as_numbers() {
    let workbook = draft(&consignment(20), Kind::Invoice)
        .write(&imprint(SecondLanguage::English), Format::Workbook)
        .unwrap();

    let texts = read_from_zip(&workbook, "xl/sharedStrings.xml");
    let cells = read_from_zip(&workbook, "xl/worksheets/sheet1.xml");

    assert!((0..20).all(|index| texts.contains(&vin(index))));
    assert!(texts.contains(EXPORTER));
    assert!(cells.contains("<v>18400.5</v>") && cells.contains("<v>387010</v>"));
}

#[test]
fn all_missing_values_are_named_at_once_and_nothing_is_written() {
    let cars = consignment_with(3, |index, values| {
        values.remove("buyer.name");
        values.remove(["car.price", "car.engine_cc", "car.price"][index]);
    });

    let customs = draft(&cars, Kind::CustomsDeclaration);

    let missing: Vec<(&str, Vec<String>)> = customs
        .missing
        .iter()
        .map(|value| (value.name.as_str(), value.vins.clone()))
        .collect();
    assert_eq!(
        missing,
        [
            ("buyer.name", vec![vin(0), vin(1), vin(2)]),
            ("car.engine_cc", vec![vin(1)]),
            ("car.price", vec![vin(0), vin(2)])
        ]
    );
    assert!(matches!(
        customs.write(&imprint(SecondLanguage::English), Format::Pdf),
        Err(Error::NotReady)
    ));
    assert!(draft(&cars, Kind::LicenceAnnex).is_ready());
}

#[test]
fn licence_application_in_another_currency_needs_the_usd_price() {
    let cars = consignment_with(1, |_, values| {
        _ = values.insert("contract.currency", "CNY".to_owned());
    });

    assert_eq!(
        draft(&cars, Kind::LicenceApplication).missing[0].name,
        "car.price_usd"
    );
    assert!(draft(&cars, Kind::Invoice).is_ready());
}

#[test]
fn invoice_cannot_combine_cars_of_two_contracts() {
    let cars = consignment_with(2, |index, values| {
        _ = values.insert("contract.number", format!("C-{index}"));
    });

    assert!(
        draft(&cars, Kind::Invoice).obstacles[0]
            .en
            .contains("C-0, C-1")
    );
    assert!(draft(&cars, Kind::ConformityDeclaration).is_ready());
}

#[test]
fn conformity_declaration_lists_met_and_open_rules_with_their_cars() {
    let mut cars = consignment(3);
    cars.cars[1].rule_check = check_with(vec![rule("KZ-STE-01", RuleStatus::Unsettled)]);

    let lines = print_lines(
        &draft(&cars, Kind::ConformityDeclaration),
        SecondLanguage::English,
    );

    let (met, open) = lines.split_at(
        lines
            .iter()
            .position(|line| line.starts_with("二、"))
            .unwrap(),
    );
    assert!(contains_text(met, "item 19 1, 3"));
    assert!(!contains_text(met, "EAEU-DOC-01"));
    assert!(
        contains_text(open, "待办理 To do 1, 3") && contains_text(open, "尚未确认 Not settled 2")
    );
}

#[test]
fn conformity_declaration_is_not_offered_for_a_car_that_a_rule_prohibits() {
    let mut cars = consignment(2);
    cars.cars[1].rule_check = check_with(vec![rule("KZ-STE-01", RuleStatus::Bars)]);

    let declaration = draft(&cars, Kind::ConformityDeclaration);

    assert!(
        declaration.obstacles[0]
            .en
            .starts_with(&format!("The rules bar {}: KZ-STE-01", vin(1)))
    );
    assert!(!declaration.is_ready());
}

#[test]
fn each_manufacturer_of_nearly_new_cars_gets_its_own_after_sales_letter() {
    let mut cars = consignment_with(4, |index, values| {
        _ = values.insert("car.manufacturer", ["甲", "乙"][index % 2].to_owned());
    });
    cars.cars[2].is_young = false;
    let library = TemplateLibrary::built_in().unwrap();

    let drafts = library.draft_all_papers(&cars);

    let letters: Vec<(&str, Vec<String>)> = drafts
        .iter()
        .filter(|draft| draft.kind == Kind::AfterSalesConfirmation)
        .map(|draft| (draft.manufacturer.as_str(), draft.vins.clone()))
        .collect();
    assert_eq!(
        letters,
        [("乙", vec![vin(1), vin(3)]), ("甲", vec![vin(0)])]
    );
    assert!(
        draft(&cars, Kind::AfterSalesConfirmation).obstacles[0]
            .en
            .contains("乙, 甲")
    );
}

#[test]
fn simulated_data_is_marked_on_every_page() {
    let mut cars = consignment(20);
    cars.is_simulated = true;

    let lines = print_lines(
        &draft(&cars, Kind::CustomsDeclaration),
        SecondLanguage::English,
    );

    let footers: Vec<&String> = lines
        .iter()
        .filter(|line| line.contains(" Page "))
        .collect();
    assert!(footers.len() > 1);
    assert!(footers.iter().all(|footer| footer.contains("SIMULATED")));
}

#[test]
fn zip_archive_lists_the_missing_values_of_incomplete_papers() {
    let cars = consignment_with(1, |_, values| _ = values.remove("car.price"));
    let file = ArchivedFile {
        name: "annex.txt".to_owned(),
        content: b"annex".to_vec(),
    };

    let archive = write_archive(
        &TemplateLibrary::built_in().unwrap(),
        &[file],
        &[draft(&cars, Kind::Invoice)],
    )
    .unwrap();

    assert_eq!(read_from_zip(&archive, "annex.txt"), "annex");
    assert!(
        read_from_zip(&archive, "missing.txt").contains(&format!("单价 / Unit price: {}", vin(0)))
    );
}

#[test]
fn arabic_buyer_is_printed_from_right_to_left() {
    const NAME: &str = "شركة النور للسيارات";
    let cars = consignment_with(1, |_, values| {
        _ = values.insert("buyer.name", NAME.to_owned());
    });

    let invoice = draft(&cars, Kind::Invoice);

    assert_eq!(invoice.warnings, []);
    assert!(contains_text(
        &print_lines(&invoice, SecondLanguage::English),
        &NAME.chars().rev().collect::<String>()
    ));
}
