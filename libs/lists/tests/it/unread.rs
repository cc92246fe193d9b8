//! Columns that are left out: what the reader asks and proposes, and what answers may not assume. All cars are invented.

use serde_json::Value;
use tongguan_lists::{Language, List, Listing, Options, ReadPlan};

use crate::listings::{read_listings, read_with};

fn column_proposals(file: &str) -> Vec<String> {
    let proposals = match read_with(file, "") {
        Ok(list) => list.proposals,
        Err(refused) => refused
            .proposals()
            .iter()
            .map(ToString::to_string)
            .collect(),
    };
    proposals
        .into_iter()
        .filter(|proposal| proposal.starts_with("column"))
        .collect()
}

#[test]
fn unread_column_that_may_state_a_deciding_fact_is_asked_about_first() {
    for (heading, cell, fact) in [
        ("Driver sits", "right", "vehicle.steering"),
        ("idWheelType", "2", "vehicle.steering"),
        ("Extras", "sunroof; right-hand drive", "vehicle.steering"),
        ("localPrice", "71000", "trip.price"),
        ("Leistung", "140", "vehicle.power_kw"),
        ("plate_issued", "2021-04", "vehicle.first_registered"),
        ("built_on", "2021-04", "vehicle.manufactured"),
    ] {
        let file = format!("Make,Seller,{heading}\nAcme,Ann,{cell}\n");

        let asked = read_listings(&file);
        let ignored = read_with(&file, &format!("column {heading}=ignore")).unwrap();

        assert_eq!(
            asked.cars[0].facts["vehicle.unread_facts"],
            format!("{fact}={heading}")
        );
        let first_note = asked.notes.lines().next().unwrap();
        assert!(
            first_note.contains(heading) && first_note.contains('?'),
            "{first_note}"
        );
        assert_eq!(ignored.cars[0].facts.get("vehicle.unread_facts"), None);
    }
}

#[test]
fn unreadable_cell_leaves_its_fact_open_for_its_own_car_only() {
    let cars = read_listings("Make,Steering\nAcme,starboard\nAcme,\n").cars;

    assert_eq!(
        cars[0].facts["vehicle.unread_facts"],
        "vehicle.steering=Steering"
    );
    assert_eq!(cars[1].facts.get("vehicle.unread_facts"), None);
}

#[test]
fn restriction_or_other_steering_side_in_an_unread_column_prevents_a_plain_yes() {
    let cars = read_listings(
        "Make,Steering,Misc\nAcme,left,flooded\nAcme,left,RHD\nAcme,left,no accidents\n",
    )
    .cars;

    let doubted: Vec<_> = cars
        .iter()
        .map(|car| {
            car.facts
                .get("vehicle.unread_column")
                .and_then(Value::as_str)
        })
        .collect();
    assert_eq!(doubted, [Some("Misc"), Some("Misc"), None]);
}

#[test]
fn column_that_asks_whether_a_car_is_wanted_is_read_as_theft() {
    let cars = read_listings("Make,CarIsWanted,Price wanted\nAcme,yes,9400\nAcme,no,9400\n").cars;

    assert_eq!(cars[0].facts["vehicle.stolen"], true);
    assert_eq!(cars[1].facts.get("vehicle.unread_column"), None);
}

#[test]
fn columns_about_other_things_are_neither_proposed_nor_asked_about() {
    for (heading, cell) in [
        ("update_time", "2026-10-14"),
        ("date", "2026-10-14"),
        ("保险到期", "2024-05"),
        ("Steering type", "Electric power"),
        ("newCarPrice", "190000"),
        ("快充功率", "90kW"),
        ("整车质保", "10万公里"),
        ("where", "北京"),
    ] {
        let file = format!("Make,Year,Fuel,{heading}\nAcme,2023,petrol,{cell}\n");

        assert_eq!(column_proposals(&file), [""; 0], "{heading}");
        assert_eq!(
            read_listings(&file).cars[0]
                .facts
                .get("vehicle.unread_facts"),
            None,
            "{heading}"
        );
    }
}

#[test]
fn file_without_headings_gets_no_proposal_for_its_city_or_its_prices() {
    let file = "甲牌 乙车 2021款 1.5T,18.4万,11.2,2021年,2.4万公里,beijing\n甲牌 乙车 2018款 1.5T,18.4万,8.6,2018年,6.1万公里,beijing\n";

    assert_eq!(column_proposals(file), ["column #4=first_registered"]);
}

#[test]
fn file_without_a_price_says_so_and_names_the_likely_column() {
    let file = "Make,horgosPriceUsd\nAcme,9400\n";

    let without = read_listings("Make,Year\nAcme,2021\n");
    let beside_price = read_listings("Make,usdPrice,localPrice\nAcme,9400,67000\n");
    let likely = read_listings(file);
    let mapped = read_with(file, &likely.proposals[0]).unwrap();

    assert!(without.notes.contains("no price was found"));
    assert!(
        beside_price
            .notes
            .contains("another column than \"localPrice\"")
    );
    assert!(
        likely
            .notes
            .starts_with("no price was found: is it the column \"horgosPriceUsd\"?")
    );
    assert_eq!(mapped.cars[0].facts["trip.price"], 9_400);
    assert_eq!(mapped.cars[0].facts["trip.currency"], "USD");
}

#[test]
fn passenger_cars_are_not_proposed_as_the_default_of_a_list_with_trucks() {
    let list = read_listings("名称\n甲牌 乙车 2021款\n甲牌 牵引车 2020款\n");

    assert!(!list.proposals.contains(&"default category=M1".to_owned()));
}

#[test]
fn heading_with_wide_spaces_is_quoted_as_written() {
    let heading = "发\u{a0}动\u{3000}机";
    let options = Options::parse_lines("", Some(Language::English)).unwrap();
    let file = format!("品牌,{heading}\n甲牌,1.5T 150马力\n");

    let mut list = List::read_with(file.as_bytes(), ReadPlan::LISTINGS, &options).unwrap();
    let car = Listing::from_row(
        &list.next().unwrap().unwrap(),
        "2026-12-26".parse().unwrap(),
    );

    assert!(
        car.derived[0].explanation.contains(heading),
        "{:?}",
        car.derived
    );
}

#[test]
fn doubt_says_whether_it_is_about_a_line_or_a_column() {
    let file = "some of these may be flooded\nMake,Year,Misc1\nAcme,2021,flooded\n";
    let options = Options::parse_lines("", Some(Language::English)).unwrap();

    let mut list = List::read_with(file.as_bytes(), ReadPlan::LISTINGS, &options).unwrap();
    let row = list.next().unwrap().unwrap();

    let mut doubts: Vec<_> = row
        .doubts
        .iter()
        .map(|doubt| (doubt.place.as_str(), doubt.is_line))
        .collect();
    doubts.sort_unstable();
    assert_eq!(doubts, [("Misc1", false), ("line 1", true)]);
}

#[test]
fn unclear_remark_about_damage_is_quoted_as_a_question() {
    let file = "品牌,备注\n甲牌,车况好，疑似泡水\n";
    let options = Options::parse_lines("", None).unwrap();

    let mut list = List::read_with(file.as_bytes(), ReadPlan::LISTINGS, &options).unwrap();
    let doubts = list.next().unwrap().unwrap().doubts;

    assert_eq!(doubts.len(), 1);
    assert_eq!(
        [&doubts[0].remark, &doubts[0].damage],
        ["疑似泡水", "flood"]
    );
}

#[test]
fn note_on_a_value_for_all_cars_names_it_in_the_lists_language() {
    let lines = "default trip.exchange_rates=USD/KZT=505\ndefault importer.kind=company";
    let options = Options::parse_lines(lines, Some(Language::Chinese)).unwrap();

    let mut list = List::read_with(
        "品牌,车型\n甲牌,乙型\n".as_bytes(),
        ReadPlan::LISTINGS,
        &options,
    )
    .unwrap();

    let mut notes = list.notes();
    notes.retain(|note| note.starts_with("所有车辆"));
    assert_eq!(notes[0], "所有车辆：汇率 = USD/KZT=505");
    assert!(
        !notes[1].contains(|letter: char| letter.is_ascii_alphabetic()),
        "{notes:?}"
    );
}
