//! Invoice and packing list can be sent abroad as they are.

use time::macros::date;
use tongguan_papers::{
    Format, IssueMark, Kind, PrintOptions, PrintedValue, RuleStatus, SecondLanguage,
    TemplateLibrary, Values,
};

use crate::content::{draft, print_lines};
use crate::pdf_text::{contains_text, extract_lines};
use crate::sample::{check_with, consignment, consignment_with, imprint, rule, vin};
use crate::templates::library_with;

pub(crate) fn issued_as(revision: u32) -> PrintOptions {
    PrintOptions {
        issue: Some(IssueMark {
            number: "HY-2026-0041".to_owned(),
            first_date: date!(2026 - 12 - 20),
            revision,
        }),
        ..imprint(SecondLanguage::English)
    }
}

#[test]
fn invoice_describes_the_car_and_its_price_in_the_buyers_language() {
    let invoice = draft(&consignment(1), Kind::Invoice);

    let lines = print_lines(&invoice, SecondLanguage::Russian);

    for text in [
        "BYD Song PLUS DM-i BYD6472ST6HEV0",
        "подключаемый гибрид, бензин, 1498 см³, двигатель №BYD472QA-S326000",
        "2026 белый Китай 4321",
        "Хоргос",
        "В том числе фрахт 其中运费 650.00",
        "Восемнадцать тысяч четыреста долларов США 50 центов",
        "美元 壹万捌仟肆佰元伍角",
    ] {
        assert!(contains_text(&lines, text), "{text} is not in {lines:?}");
    }
    assert!(!contains_text(&lines, "旗舰型"));
}

#[test]
fn sales_titles_get_their_latin_names() {
    let library = TemplateLibrary::built_in().unwrap();

    for (brand, make, model, title, expected) in [
        (
            "丰田牌",
            "Toyota",
            "凯美瑞 2021款 2.5G 豪华版",
            "",
            "Toyota Camry",
        ),
        (
            "哈弗",
            "Haval",
            "哈弗H6 2022款 第三代 1.5T Max",
            "",
            "Haval H6",
        ),
        (
            "大众汽车牌",
            "Volkswagen",
            "FV7207FCDCG",
            "一汽大众迈腾 330TSI",
            "Volkswagen Magotan 330TSI",
        ),
        (
            "宝马",
            "BMW",
            "2020款 宝马3系 325Li",
            "",
            "BMW 3 Series 325Li",
        ),
        ("比亚迪", "BYD", "BYD7009BEV", "比亚迪汉EV", "BYD Han EV"),
        (
            "丰田",
            "Toyota",
            "GTM7251",
            "凯美瑞 沪A12345 进价 85000",
            "Toyota Camry",
        ),
        ("丰田", "Toyota", "GTM7251", "凯美瑞 85000", "Toyota Camry"),
        (
            "奇瑞",
            "Chery",
            "SQR6470",
            "瑞虎8 19年 5万公里 12.8万",
            "Chery Tiggo 8",
        ),
        // An unknown name must not shrink to its Latin letter.
        ("吉利", "Geely", "MR6471D01", "某某L", "Geely"),
        ("吉利", "Geely", "某某L", "", "Geely 某某L"),
    ] {
        let mut car = Values::default();
        car.set("car.brand", brand);
        car.set("car.brand_en", make);
        car.set("car.model", model);
        car.set("car.title", title);
        car.set_optional("car.type_code", model.is_ascii().then_some(model));

        assert_eq!(library.name_in_latin_letters(&car).unwrap(), expected);
    }
}

#[test]
fn values_without_latin_letters_are_named_in_a_warning() {
    let cars = consignment_with(1, |_, values| {
        values.remove("exporter.name_en");
        values.insert("shipment.port_of_loading", "某某口岸".to_owned());
    });

    let warnings = draft(&cars, Kind::PackingList).warnings;

    assert!(
        warnings[0]
            .en
            .ends_with("Exporter's name in Latin letters; Place of loading."),
        "{warnings:?}"
    );
}

#[test]
fn issued_paper_is_no_draft_and_a_revision_keeps_number_and_date() {
    for kind in [Kind::Invoice, Kind::PackingList, Kind::ProformaInvoice] {
        let paper = draft(&consignment(1), kind);

        let first = extract_lines(&paper.write(&issued_as(0), Format::Pdf).unwrap());
        let revised = extract_lines(&paper.write(&issued_as(2), Format::Pdf).unwrap());

        for lines in [&first, &revised] {
            assert!(contains_text(lines, "HY-2026-0041") && contains_text(lines, "2026-12-20"));
            assert!(!contains_text(lines, "Draft") && !contains_text(lines, "草稿"));
        }
        assert!(!contains_text(&first, "Revision"));
        assert!(contains_text(&revised, "Revision 2 of 2026-12-26"));
    }
}

#[test]
fn operators_template_with_the_print_number_as_fallback_shows_the_issued_number() {
    let template = r#"{ title: "Invoice", blocks: [fields: [{ value: "{invoice.number}", otherwise: "{print.number}" }]] }"#;
    let library = library_with(&[("templates/invoice.yaml", template)]).unwrap();

    let invoice = library.draft_paper(&consignment(1), Kind::Invoice, "");

    let lines = extract_lines(&invoice.write(&issued_as(0), Format::Pdf).unwrap());
    assert!(contains_text(&lines, "Invoice number HY-2026-0041"));
}

#[test]
fn print_with_a_value_that_the_template_no_longer_has_stays_current() {
    let brand_printed_as = |brand: &str| {
        [PrintedValue {
            vin: vin(0),
            name: "car.brand".to_owned(),
            value: brand.to_owned(),
        }]
    };

    let invoice = draft(&consignment(1), Kind::Invoice);

    assert!(
        invoice
            .changes_since(&brand_printed_as("比亚迪"))
            .is_empty()
    );
    assert_eq!(invoice.changes_since(&brand_printed_as("吉利")).len(), 1);
}

#[test]
fn pro_forma_invoice_warns_of_a_car_that_may_not_go() {
    let mut cars = consignment(2);
    cars.cars[1].rule_check = check_with(vec![rule("KZ-STE-01", RuleStatus::Bars)]);

    let offer = draft(&cars, Kind::ProformaInvoice);

    assert!(offer.is_ready());
    assert!(
        offer.warnings[0]
            .en
            .starts_with(&format!("The rules bar {}", vin(1)))
    );
}
