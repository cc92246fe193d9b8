//! The words of Chinese registration papers and of the trade, and what a list gives the registry. All vehicles are invented.

use serde_json::{Value, json};
use tongguan_lists::{Language, List, ReadPlan, api, read_facts};

use crate::listings::{assert_vehicle, car_with, read_listings};

const REGISTRATIONS: ReadPlan = ReadPlan {
    needs_vin: true,
    ..ReadPlan::LISTINGS
};

/// The details that one row gives the registry, and the notes on its list.
fn register(plan: ReadPlan, headings: &str, cells: &str) -> (Value, String) {
    let file = format!("VIN,{headings}\nLSVTGE018N0001030,{cells}\n");
    let mut list = List::read(file.as_bytes(), plan).unwrap();
    let row = list.next().unwrap().unwrap();
    assert_eq!(row.faults, [], "{cells}");

    let vehicle = api::row_to_vehicle(&row, "2026-12-26".parse().unwrap());
    (vehicle.details.into(), list.notes().join("\n"))
}

#[test]
fn column_of_bodies_gives_a_type_only_where_none_is_stated() {
    for (headings, cells, code) in [
        ("车身类型", "轿车", json!("K33")),
        ("车身类型", "皮卡", json!("H31")),
        ("车身类型,车辆类型", "SUV,小型普通客车", json!("K31")),
        ("车身类型,座位数", "MPV,12", Value::Null),
    ] {
        let (details, _) = register(REGISTRATIONS, headings, cells);

        assert_eq!(details["vehicle_type"], code, "{details}");
    }
}

#[test]
fn vehicle_type_gives_code_category_and_body() {
    for (name, mass, code, category, body) in [
        ("重型自卸货车", "", "H17", "N3", "dump_truck"),
        ("中型罐式货车", "", "H24", "N2", "tanker"),
        ("重型半挂牵引车", "25000", "Q11", "N3", "tractor_unit"),
        ("重型低平板半挂车", "", "B1B", "O4", "semi_trailer"),
        ("B1B", "", "B1B", "O4", "semi_trailer"),
        ("中型厢式全挂车", "8000", "G22", "O3", "trailer"),
        ("大型普通客车", "", "K11", "M3", "coach"),
        ("中型普通客车", "4200", "K21", "M2", "bus"),
        ("轻型栏板货车", "4495", "H31", "N2", "truck"),
        ("轻型仓栅式货车", "3490", "H39", "N1", "truck"),
        ("轻型多用途货车", "", "H31", "N1", "pickup"),
        ("多用途货车", "2900", "H31", "N1", "pickup"),
        ("皮卡", "", "H31", "N1", "pickup"),
        ("自卸车", "31000", "H17", "N3", "dump_truck"),
        ("SUV", "", "K32", "M1", "suv"),
        ("紧凑型SUV", "", "K32", "M1", "suv"),
        ("MPV", "", "K31", "M1", "mpv"),
        ("中型轿车", "", "K33", "M1", "sedan"),
    ] {
        let (details, _) = register(
            REGISTRATIONS,
            "车辆类型,总质量(kg)",
            &format!("{name},{mass}"),
        );
        let listing = read_listings(format!("品牌,车辆类型,总质量(kg)\n甲牌,{name},{mass}\n"));

        assert_eq!(details["vehicle_type"], code, "{name}");
        assert_eq!(
            details["category"],
            format!("VEHICLE_CATEGORY_{category}"),
            "{name}"
        );
        assert_vehicle(
            &listing.cars[0],
            json!({ "category": category, "body": body }),
        );
    }
}

#[test]
fn type_of_a_semi_trailer_says_whether_it_is_built_for_containers() {
    let is_container_chassis = |name| {
        let facts = car_with("车辆类型", name).facts;
        facts.get("vehicle.container_chassis").cloned()
    };

    assert_eq!(is_container_chassis("重型集装箱半挂车"), Some(json!(true)));
    assert_eq!(is_container_chassis("重型平板半挂车"), Some(json!(false)));
    assert_eq!(is_container_chassis("重型自卸货车"), None);
}

#[test]
fn light_truck_without_a_mass_has_no_category() {
    assert_vehicle(
        &car_with("车辆类型", "轻型厢式货车"),
        json!({ "category": null, "body": "truck" }),
    );
}

#[test]
fn type_of_the_papers_is_read_under_other_headings_and_in_facts() {
    let expected = json!({ "category": "N3", "body": "dump_truck" });
    let mut facts = serde_json::from_value(json!({ "vehicle.body": "重型自卸货车" })).unwrap();

    assert_eq!(read_facts(&mut facts, Language::English), []);

    assert_eq!(facts["vehicle.body"], "dump_truck");
    assert_vehicle(&car_with("车辆类别", "重型自卸货车"), expected.clone());
    assert_vehicle(&car_with("车身类型", "重型自卸货车"), expected);
}

#[test]
fn trailer_needs_no_powertrain() {
    let (details, _) = register(
        REGISTRATIONS,
        "车辆类型,使用性质,燃料种类",
        "重型罐式半挂车,危化品运输,无",
    );

    assert_eq!(details["powertrain"], "POWERTRAIN_NONE");
    assert_eq!(details["use_nature"], "R");
}

#[test]
fn use_natures_of_the_papers_are_read() {
    for (name, nature) in [
        ("小学生校车", "school_bus"),
        ("工程救险", "engineering_rescue"),
        ("救护", "ambulance"),
    ] {
        assert_vehicle(&car_with("使用性质", name), json!({ "use_nature": nature }));
    }
}

#[test]
fn size_class_is_never_a_registered_displacement() {
    for (heading, cell, displacement) in [
        ("排量", "1.5T", Value::Null),
        ("排量(L)", "2", Value::Null),
        ("名称", "乙车 2021款 1.5T 15000公里", Value::Null),
        ("名称", "桑塔纳2000 2.0L", Value::Null),
        ("车辆详情", "2.0L／2021-05", Value::Null),
        ("排量", "1498", json!(1498)),
        ("排量", "2 000 cc", json!(2000)),
    ] {
        for plan in [REGISTRATIONS, ReadPlan::LISTINGS] {
            assert_eq!(
                register(plan, heading, cell).0["engine_cc"],
                displacement,
                "{cell}"
            );
        }
    }

    let (_, notes) = register(REGISTRATIONS, "Engine size", "1.5T");
    assert!(notes.contains("1.5T is a size class"), "{notes}");
}

#[test]
fn cyrillic_letter_in_a_vin_is_named_and_the_latin_vin_is_offered() {
    let car = car_with("VIN", "LSVТGЕ018N0001030");

    let reason = &car.notes[0].reason;
    assert!(
        reason.contains("Cyrillic") && reason.ends_with("LSVTGE018N0001030"),
        "{reason}"
    );
}
