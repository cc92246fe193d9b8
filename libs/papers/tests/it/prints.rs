//! Papers are fit to be sealed and sent: their pages, their amounts, and their terms of delivery.

use tongguan_papers::{
    COPY_FORMAT, Draft, FinishedPaper, Format, Kind, SecondLanguage, TemplateLibrary,
};

use crate::commercial::issued_as;
use crate::content::{draft, print_lines};
use crate::pdf_text::{contains_text, extract_lines};
use crate::sample::{consignment, consignment_with, vin};

fn draft_with(kind: Kind, cars: usize, changes: &[(&'static str, &str)]) -> Draft {
    let cars = consignment_with(cars, |_, values| {
        values.extend(
            changes
                .iter()
                .map(|(name, value)| (*name, (*value).to_owned())),
        );
    });
    draft(&cars, kind)
}

fn prints(draft: &Draft, text: &str) -> bool {
    contains_text(&print_lines(draft, SecondLanguage::English), text)
}

fn warns(draft: &Draft, text: &str) -> bool {
    draft
        .warnings
        .iter()
        .any(|warning| warning.en.contains(text))
}

#[test]
fn revised_invoice_for_four_cars_fits_one_page_with_the_tax_number() {
    let invoice = draft_with(Kind::Invoice, 4, &[("buyer.tax_number", "990140000385")]);
    let mut imprint = issued_as(1);
    imprint.language = SecondLanguage::Russian;

    let lines = extract_lines(&invoice.write(&imprint, Format::Pdf).unwrap());

    assert!(contains_text(&lines, "Стр. 1 из 1"), "{lines:?}");
    assert!(contains_text(&lines, "TIN 税号: 990140000385"));
}

#[test]
fn total_and_seal_share_their_page_with_the_last_car() {
    for kind in [Kind::Invoice, Kind::ProformaInvoice, Kind::PackingList] {
        for count in 1..=20 {
            let lines = print_lines(&draft(&consignment(count), kind), SecondLanguage::English);

            let last_car = lines
                .iter()
                .position(|line| line.contains(&vin(count - 1)))
                .unwrap();
            let footers = lines[last_car..]
                .iter()
                .filter(|line| line.starts_with("Page "));
            assert_eq!(footers.count(), 1, "{kind} of {count} cars");
        }
    }
}

#[test]
fn declaration_is_no_draft_and_has_no_rule_ids() {
    let declaration = draft(&consignment(1), Kind::ConformityDeclaration);

    assert!(prints(&declaration, "TR CU 018/2011") && prints(&declaration, "Not an official form"));
    assert!(!prints(&declaration, "草稿") && !prints(&declaration, "KZ-STE-01"));
}

#[test]
fn invoice_names_only_the_costs_that_its_incoterm_includes() {
    for (terms, expected) in [
        ("FOB", [false, false]),
        ("CPT", [true, false]),
        ("CIF", [true, true]),
        ("fob Nansha", [false, false]),
        ("C&I", [false, true]),
        ("FOBB", [true, true]),
    ] {
        let invoice = draft_with(
            Kind::Invoice,
            1,
            &[("contract.incoterm", terms), ("car.insurance", "40")],
        );

        assert_eq!(
            ["Of which freight", "Of which insurance"].map(|text| prints(&invoice, text)),
            expected,
            "{terms}"
        );
        assert_eq!(
            warns(&invoice, "is no part of a price"),
            expected.contains(&false)
        );
    }
}

#[test]
fn freight_of_only_some_cars_is_not_dropped_in_silence() {
    let cars = consignment_with(2, |index, values| {
        values.retain(|name, _| index == 0 || *name != "car.freight");
    });

    assert!(warns(
        &draft(&cars, Kind::Invoice),
        "Freight is entered for only some"
    ));
}

#[test]
fn offer_and_contract_name_the_edition_only_after_one_of_its_terms() {
    for kind in [Kind::SalesContract, Kind::ProformaInvoice] {
        for (terms, place, expected) in [
            ("DAP", "Almaty", "DAP Almaty Incoterms 2020\0"),
            ("C&F", "Poti", "C&F Poti\0"),
            ("FOB", "Nansha (2010)", "FOB Nansha (2010)\0"),
            ("DAT", "Poti", "DAT Poti\0"),
            (
                "FOB",
                "Nansha, Incoterms 2010",
                "FOB Nansha, Incoterms 2010\0",
            ),
        ] {
            let values = [
                ("contract.incoterm", terms),
                ("contract.incoterm_place", place),
            ];

            let paper = draft_with(kind, 1, &values);

            assert!(paper.content().contains(expected), "{kind}: {expected}");
        }
    }
}

#[test]
fn paper_that_was_issued_without_the_edition_stays_current_and_loses_a_car_without_gaining_it() {
    let [contract, offer] =
        [Kind::SalesContract, Kind::ProformaInvoice].map(|kind| draft_with(kind, 1, &[]));
    let print_without_edition = |paper: &Draft| {
        let mut values = paper.printed_values();
        values.retain(|value| value.name != "contract.incoterm_edition");
        values
    };

    for paper in [&contract, &offer] {
        assert!(paper.content().contains("Incoterms 2020"));
        assert!(
            paper
                .changes_since(&print_without_edition(paper))
                .is_empty()
        );
    }
    let revised = offer.with_only_cars_removed(&print_without_edition(&offer));
    assert!(!revised.content().contains("Incoterms"));
}

#[test]
fn contract_warns_of_a_term_without_a_place_and_of_a_term_for_ships_over_land() {
    for (terms, transport, lacks_place, instead) in [
        ("FOB", "road", true, Some("FCA")),
        ("cif 阿拉木图", "rail", false, Some("CIP")),
        ("FOB Nansha", "sea", false, None),
        ("DAP Incoterms 2020", "road", true, None),
        ("DAP Инкотермс 2020", "road", true, None),
    ] {
        let cars = consignment_with(1, |_, values| {
            values.insert("contract.incoterm", terms.to_owned());
            values.insert("shipment.transport", transport.to_owned());
            values.remove("contract.incoterm_place");
        });

        let contract = draft(&cars, Kind::SalesContract);

        assert_eq!(warns(&contract, "names no place"), lacks_place, "{terms}");
        let named = ["FCA", "CPT", "CIP"]
            .into_iter()
            .find(|term| warns(&contract, &format!("whether {term} is meant")));
        assert_eq!(named, instead, "{terms}");
    }
}

#[test]
fn invoice_warns_of_a_mistyped_incoterm() {
    for (terms, is_mistyped) in [
        ("FBO", true),
        ("FOBB", true),
        ("dap Almaty", false),
        ("C&F", false),
    ] {
        let invoice = draft_with(Kind::Invoice, 1, &[("contract.incoterm", terms)]);

        assert_eq!(
            warns(&invoice, "Incoterms 2020 has only EXW, FCA"),
            is_mistyped,
            "{terms}"
        );
    }
}

#[test]
fn broker_is_warned_of_terms_that_customs_does_not_know() {
    for (terms, is_unknown) in [("DAP", true), ("FCA", true), ("CFR", false), ("FOB", false)] {
        let sheet = draft_with(Kind::CustomsDeclaration, 1, &[("contract.incoterm", terms)]);

        assert_eq!(
            warns(&sheet, "Agree with the broker"),
            is_unknown,
            "{terms}"
        );
    }
}

#[test]
fn amounts_have_the_decimals_of_their_currency() {
    let invoice_in = |currency, price| {
        draft_with(
            Kind::Invoice,
            1,
            &[("contract.currency", currency), ("car.price", price)],
        )
    };

    let yen = invoice_in("JPY", "1500000.00");
    let dinars = invoice_in("KWD", "3250.105");

    assert!(prints(&yen, "JPY 1,500,000") && !prints(&yen, "1,500,000.0"));
    for text in ["KWD 3,250.105", "and 105/1000 only", "元壹角零伍厘"] {
        assert!(prints(&dinars, text), "{text}");
    }
    assert!(
        invoice_in("JPY", "1500000.50").obstacles[0]
            .en
            .contains("JPY has 0 decimals")
    );
}

#[test]
fn stored_copy_gives_the_same_file() {
    let library = TemplateLibrary::built_in().unwrap();
    let invoice = draft_with(Kind::Invoice, 2, &[("exporter.name_en", "")]);
    let stored = serde_json::to_string(&invoice.finish(&issued_as(1)).unwrap()).unwrap();

    let copy = FinishedPaper::from_stored(COPY_FORMAT, &stored).unwrap();

    let file = copy
        .write(&library, SecondLanguage::English, Format::Pdf)
        .unwrap();
    assert!(file == invoice.write(&issued_as(1), Format::Pdf).unwrap());
}

#[test]
fn copy_of_format_1_stays_readable() {
    let stored = r#"{
        "print_number": "3FA94C0B71D2", "has_workbook": true, "has_russian": true, "is_translation_first": true,
        "is_for_authority": false, "paper_number": "HY-7", "revision": "Revision 2", "status": null, "simulated": "Sandbox",
        "document": { "title": "Invoice", "letterhead": { "name": "Seller", "details": "Khorgos" }, "is_landscape": false, "parts": [
            { "Heading": "Cars" }, { "Paragraph": "Sold as seen" }, { "Warning": "Revised" }, "NewPage",
            { "Fields": [{ "label": "Buyer", "value": "Alatau", "is_wide": true }] },
            { "Table": { "row_count": 1, "columns": [{ "label": "USD", "cells": ["9,400"], "total": "", "is_numeric": true }] } },
            { "Signature": [] }
        ] }
    }"#;

    let copy = FinishedPaper::from_stored(1, stored).unwrap();

    let file = copy
        .write(
            &TemplateLibrary::built_in().unwrap(),
            SecondLanguage::English,
            Format::Pdf,
        )
        .unwrap();
    let lines = extract_lines(&file);
    for text in [
        "HY-7",
        "Revision 2",
        "Sandbox",
        "Khorgos",
        "Alatau",
        "9,400",
    ] {
        assert!(contains_text(&lines, text), "{text}");
    }
}

#[test]
fn cars_of_one_licence_on_two_ships_get_a_warning_before_the_application() {
    let cars = consignment_with(2, |index, values| {
        values.insert("shipment.vessel", format!("HAI YUE {index}"));
    });

    for (kind, is_warned) in [
        (Kind::LicenceApplication, true),
        (Kind::CustomsDeclaration, true),
        (Kind::Invoice, false),
    ] {
        assert_eq!(
            warns(
                &draft(&cars, kind),
                "HAI YUE 0, HAI YUE 1. One customs declaration takes one vessel"
            ),
            is_warned,
            "{kind}"
        );
    }
}
