//! Titles, vague words for the powertrain, and cells with several facts. All cars are invented.

use serde_json::{Value, json};
use tongguan_answer::{Answer, VinFacts, judge_car};
use tongguan_lists::{Language, read_facts};
use tongguan_rules::{Facts, Pack};

use crate::listings::{assert_vehicle, car_with, read_listings, read_with};

#[test]
fn model_name_and_range_are_no_mileage() {
    for (title, mileage) in [
        ("Tesla Model 3 606km", None),
        ("Zeekr 001 741 km", None),
        ("Tank 500 120km", None),
        ("Mazda MX-30 200 km", None),
        ("阿维塔11 700km", None),
        ("乙车 DM-i 综合续航2100公里", None),
        ("Acme PHEV 2,100 km range", None),
        ("Acme, запас хода 2 100 км", None),
        ("Tesla Model 3 606km, 41 500 km", Some(41_500)),
        ("Tesla Model 3 Long Range 41 000 km", Some(41_000)),
        ("Tesla Model 3 Long Range 41000 km", Some(41_000)),
        ("Tank 300 25 400 км", Some(25_400)),
        ("Kia Rio 85 000 км", Some(85_000)),
        ("Kia Rio пробег 85 500 км", Some(85_500)),
        ("乙车 3000公里 续航500km", Some(3_000)),
    ] {
        assert_vehicle(&car_with("Title", title), json!({ "odometer_km": mileage }));
    }
}

#[test]
fn model_name_is_no_body() {
    for (title, body) in [("Acme Wagon R LX", None), ("Acme One Wagon", Some("wagon"))] {
        assert_vehicle(&car_with("Title", title), json!({ "body": body }));
    }
}

#[test]
fn model_name_is_no_year() {
    for (make, title, year) in [
        ("", "Peugeot e-2008 GT", None),
        ("", "标致2008/5万公里", None),
        ("", "Volkswagen Santana 2000", None),
        ("", "Mercedes-Benz Actros 2044 2019", Some(2019)),
        ("Peugeot", "2008 Allure", None),
        ("Peugeot", "2008 1.2 2021", Some(2021)),
        ("Peugeot", "2008 Peugeot 308", Some(2008)),
        ("Honda", "2008 Accord", Some(2008)),
    ] {
        for heading in ["Title", "Model"] {
            let list = read_listings(format!("Make,{heading}\n{make},{title}\n"));

            assert_vehicle(
                &list.cars[0],
                json!({ "model_year": year, "first_registered": null }),
            );
        }
    }
}

#[test]
fn vague_word_leaves_the_powertrain_open_and_the_title_narrows_it() {
    for (title, fuel, expected) in [
        (
            "Acme 2023 DM-i 120KM",
            "Гибрид",
            json!({ "powertrain": "PHEV", "unspecified_hybrid": null }),
        ),
        (
            "Li Auto L8 2023 Max",
            "hybrid",
            json!({ "powertrain": "EREV" }),
        ),
        ("乙车 1.8L 双擎", "混合动力", json!({ "powertrain": "HEV" })),
        (
            "凯美瑞 2021款 2.5HG 豪华版",
            "",
            json!({ "powertrain": "HEV" }),
        ),
        (
            "乙车 纯电版",
            "新能源",
            json!({ "powertrain": "BEV", "unspecified_new_energy": null }),
        ),
        (
            "Acme 2.0T",
            "Гибрид",
            json!({ "powertrain": null, "unspecified_hybrid": true }),
        ),
        (
            "Acme 2.5 Hybrid",
            "petrol",
            json!({ "powertrain": null, "unspecified_hybrid": true }),
        ),
        (
            "乙车",
            "汽油/电",
            json!({ "powertrain": null, "unspecified_hybrid": true, "fuel": "petrol" }),
        ),
        (
            "乙车新能源 1.5T",
            "",
            json!({ "powertrain": null, "unspecified_new_energy": true }),
        ),
        (
            "乙车 混动",
            "油电混合",
            json!({ "powertrain": "HEV", "unspecified_hybrid": null }),
        ),
        ("Acme", "油电混合 hybrid", json!({ "powertrain": "HEV" })),
    ] {
        let list = read_listings(format!("Title,Fuel\n{title},{fuel}\n"));

        assert_eq!(list.cars[0].notes, []);
        let is_open = expected["powertrain"].is_null();
        assert_eq!(list.notes.contains("which kind"), is_open, "{title}");
        assert_vehicle(&list.cars[0], expected);
    }
}

#[test]
fn hybrid_is_asked_for_its_kind_only_if_a_rule_depends_on_it() {
    let today = time::macros::date!(2026 - 12 - 26);
    let car = read_listings("Title,Fuel,First registered\nAcme 2.0T,hybrid,2023-05\n")
        .cars
        .remove(0);
    let facts = Facts::from_json(&car.facts.into()).unwrap();

    for (requirement, expected) in [
        (r#"vehicle.powertrain != "ICE""#, Answer::Yes),
        (
            r#"vehicle.powertrain in ["MHEV","HEV","PHEV","EREV"]"#,
            Answer::Yes,
        ),
        (r#"vehicle.powertrain in ["PHEV","BEV"]"#, Answer::NeedFact),
        (r#"vehicle.powertrain == "BEV""#, Answer::No),
    ] {
        let yaml = format!(
            "market: BY\nname: {{ en: Belarus, zh: 白俄罗斯 }}\nversion: 2026.1.1\nrules:\n  \
             - {{ id: BY-1, category: age, text: {{ en: a rule, zh: 规则 }}, \
             source: {{ title: a page, confidence: high }}, require: '{requirement}', otherwise: prohibit }}\n"
        );
        let pack = Pack::load(&yaml, &()).unwrap();

        let judged = judge_car(None, [&pack], &facts, VinFacts::default(), today);

        assert_eq!(judged.markets[0].answer(), expected, "{requirement}");
    }
}

#[test]
fn default_powertrain_counts_only_if_the_vague_word_allows_it() {
    for (default, powertrain) in [("ICE", Value::Null), ("PHEV", json!("PHEV"))] {
        let list = read_with(
            "Make,Fuel\nAcme,hybrid\n",
            &format!("default powertrain={default}"),
        );

        assert_vehicle(&list.unwrap().cars[0], json!({ "powertrain": powertrain }));
    }
}

#[test]
fn vague_word_among_the_facts_of_a_request_leaves_the_powertrain_open() {
    let mut facts = serde_json::from_value(json!({ "vehicle.powertrain": "hybrid" })).unwrap();

    assert_eq!(read_facts(&mut facts, Language::English), []);

    let expected = json!({ "vehicle.powertrain": null, "vehicle.unspecified_hybrid": true });
    assert_eq!(Value::Object(facts), expected);
}

#[test]
fn several_facts_in_one_cell_are_read() {
    for (heading, cell, mileage, registered) in [
        (
            "车辆详情",
            "3.4万公里／2021-07／西安／4年会员",
            Some(34_000),
            Some("2021-07"),
        ),
        (
            "车辆详情",
            "2021-07/3.4万公里/西安",
            Some(34_000),
            Some("2021-07"),
        ),
        (
            "车辆信息",
            "2021/07 | 34,000公里 | 年检2027-07 | 发布于2026-11",
            Some(34_000),
            Some("2021-07"),
        ),
        (
            "车辆详情",
            "上牌时间：2021年7月；表显里程：3.4万公里；保险到期：2027-01",
            Some(34_000),
            Some("2021-07"),
        ),
        (
            "Details",
            "Mileage: 34,000 km, Listed: 2026-11",
            Some(34_000),
            None,
        ),
        ("Характеристики", "34 500 км, бензин", Some(34_500), None),
        ("车辆详情", "2021-07／2026-11／续航500公里", None, None),
        ("车辆详情", "0.01万公里／未上牌／西安", Some(100), None),
    ] {
        let expected = json!({ "odometer_km": mileage, "first_registered": registered });

        assert_vehicle(&car_with(heading, cell), expected);
    }
}

#[test]
fn column_beats_a_cell_with_several_facts_and_that_cell_may_bar_the_car() {
    let list = read_listings("名称,车辆详情,上牌时间\n乙车 DM-i,1.5L／2021-07／泡水车,2021-09\n");

    let car = &list.cars[0];
    assert_vehicle(
        car,
        json!({ "first_registered": "2021-09", "engine_cc": 1500, "powertrain": "PHEV" }),
    );
    assert_eq!(car.facts["vehicle.damage"]["has"], json!(["flood"]));
}

#[test]
fn plain_facts_imply_what_the_full_reader_adds() {
    let mut facts: serde_json::Map<_, _> = serde_json::from_value(
        json!({ "vehicle.model": "Swift 2.0L", "vehicle.engine_cc": 1_498 }),
    )
    .unwrap();
    let mut plain = facts.clone();

    plain.extend(tongguan_lists::read_plain_facts(&facts).unwrap());
    read_facts(&mut facts, Language::English);

    assert_eq!((plain.len(), plain), (3, facts));
}
