//! No value is taken from a cell that has two, and no cars become one without a word. All cars are invented.

use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};
use tongguan_language::Language;
use tongguan_lists::{Listing, read_facts};
use tongguan_rules::Facts;

use crate::listings::read_listings;

const POWER: &str = "vehicle.power_kw";
const DISPLACEMENT: &str = "vehicle.engine_cc";
/// Marks that join two values in any text.
const MARKS: [&str; 14] = [
    "+", " + ", "-", " - ", "–", "~", "/", " / ", "x", "×", " to ", " or ", "至", " до ",
];
/// Further separators of two values in their own cell.
const SEPARATORS: [&str; 9] = [" ", ", ", "; ", "|", "、", "\n", " & ", " engine, ", "..."];

/// The other cars show what the column holds.
fn read_car(heading: &str, cell: &str) -> Listing {
    let usual = match heading {
        "Engine" => "1.6L",
        "Power" => "150 hp",
        "Fuel" => "petrol",
        "Title" | "Details" => "Acme Swift",
        _ => "7",
    };
    let others = format!("Acme,9000,{usual}\n").repeat(5);
    let file = format!("Make,Price (USD),{heading}\nAcme,9000,\"{cell}\"\n{others}");
    read_listings(file).cars.remove(0)
}

fn fact(car: &Listing, name: &str) -> Value {
    car.facts.get(name).cloned().unwrap_or_default()
}

/// Two different values of a size, with the fact, a heading and a unit.
fn two_sizes() -> impl Strategy<Value = (&'static str, &'static str, [String; 2], &'static str)> {
    let differ = |(first, second): &(u32, u32)| first != second;
    let powers = (
        (40..400_u32, 40..400_u32).prop_filter("equal", differ),
        select(&[" hp", "kW", "马力", " л.с."]),
    )
        .prop_map(|((first, second), unit)| {
            (
                POWER,
                "Power",
                [first, second].map(|power| power.to_string()),
                unit,
            )
        });
    let litres = (
        (10..50_u32, 10..50_u32).prop_filter("equal", differ),
        select(&["L", "T", " л"]),
    )
        .prop_map(|((first, second), unit)| {
            let sizes = [first, second].map(|tenths| format!("{}.{}", tenths / 10, tenths % 10));
            (DISPLACEMENT, "Engine", sizes, unit)
        });
    let cubic = (1_000..4_000_u32, 1_000..4_000_u32)
        .prop_filter("equal", differ)
        .prop_map(|(first, second)| {
            (
                DISPLACEMENT,
                "Engine",
                [first, second].map(|cc| cc.to_string()),
                " cc",
            )
        });
    prop_oneof![powers, litres, cubic]
}

proptest! {
    #[test]
    fn cell_with_two_values_gives_neither_and_a_note(
        (name, heading, [first, second], unit) in two_sizes(),
        between in select([&MARKS[..], &SEPARATORS].concat()),
        units in 0..4_u8,
    ) {
        let [first_unit, second_unit] = [1, 2].map(|bit| if units & bit == 0 { "" } else { unit });
        let cell = format!("{first}{first_unit}{between}{second}{second_unit}");

        let car = read_car(heading, &cell);

        prop_assert_eq!(fact(&car, name), Value::Null, "{}", &cell);
        prop_assert_eq!(fact(&car, "vehicle.power_without_unit"), Value::Null, "{}", &cell);
        prop_assert!(!car.notes.is_empty(), "{}", &cell);
    }

    #[test]
    fn title_or_details_with_two_joined_values_give_neither(
        (name, _, [first, second], unit) in two_sizes(),
        between in select(&MARKS),
        heading in select(&["Title", "Details", "Fuel"]),
    ) {
        let cell = format!("petrol, {first}{between}{second}{unit}");

        let car = read_car(heading, &cell);

        prop_assert_eq!(fact(&car, name), Value::Null, "{}", &cell);
        prop_assert!(!fact(&car, "listing.guesses").to_string().contains(name), "{}", &cell);
    }

    #[test]
    fn other_columns_take_neither_of_two_numbers(
        (heading, name, [first, second]) in select(&[
            ("Seats", "vehicle.seats", [5, 7]),
            ("Motor power (kW)", "vehicle.motor_power_kw", [60, 75]),
            ("Battery capacity (kWh)", "vehicle.battery_kwh", [48, 60]),
            ("Gross mass (kg)", "vehicle.gross_mass_kg", [1_850, 2_100]),
            ("Mileage (km)", "vehicle.odometer_km", [30_000, 45_000]),
        ]),
        between in select([&MARKS[..], &SEPARATORS].concat()),
    ) {
        let car = read_car(heading, &format!("{first}{between}{second}"));

        prop_assert_eq!(fact(&car, name), Value::Null);
        prop_assert!(!car.notes.is_empty());
    }
}

#[test]
fn note_says_that_the_cell_has_several_values() {
    for (heading, cell) in [
        ("Engine", "1497/1353"),
        ("Power", "197+54 hp"),
        ("Power (hp)", "197 (54)"),
        ("Engine", "2.0T 197+54 hp"),
        ("Power", "158/163 hp"),
        ("Power", "150+150 hp"),
        ("Power", "2x150 kW"),
        ("Engine", "2.9/3.0L"),
    ] {
        let notes = read_car(heading, cell).notes;

        assert_eq!(notes.len(), 1, "{cell}");
        assert!(
            notes[0].reason.starts_with("has several values"),
            "{cell}: {notes:?}"
        );
    }
}

#[test]
fn one_value_in_two_units_or_beside_other_quantities_is_read() {
    for cell in [
        "1.5T 150 hp (110 kW)",
        "1498 cc (1.5L), 110 (150 hp)",
        "1.5/150 л.с.",
        "1.5 л, 150 л.с., 250 Нм при 1500",
        "1.5T EA211 150马力 L4",
        "1.5L 150 hp, 0-100 in 8.9 s",
        "1.5L 150 hp / 110 kW",
        "1.5L 150 hp АИ-95",
        "1.5T 150马力 95号",
        "1.5L 150 hp petrol 95",
    ] {
        let car = read_car("Engine", cell);

        assert_eq!(fact(&car, POWER), 110.32, "{cell}");
        assert!(
            fact(&car, DISPLACEMENT)
                .as_f64()
                .is_some_and(|cc| (cc - 1_500.0).abs() < 3.0),
            "{cell}"
        );
        assert_eq!(car.notes, [], "{cell}");
    }
}

#[test]
fn seconds_to_100_are_no_displacement() {
    for cell in [
        "204 hp, 7.3 to 100 km/h",
        "204 hp, 7.3 (0-100)",
        "204 л.с., 7,3 с",
        "7.3 sek, 204 hp",
        "7.3, 204 hp, 0-100",
        "204 hp / 6.9 с до 100",
    ] {
        let car = read_car("Engine", cell);

        assert_eq!(fact(&car, DISPLACEMENT), Value::Null, "{cell}");
        assert_eq!(fact(&car, POWER), 150.04, "{cell}");
    }
}

#[test]
fn plug_in_badge_is_no_petrol_car() {
    for (title, powertrain) in [
        ("BMW 535Le", json!("PHEV")),
        ("奔驰E级 2022款 E 350 e L", json!("PHEV")),
        ("Fiat 500e", Value::Null),
    ] {
        assert_eq!(
            fact(&read_car("Title", title), "vehicle.powertrain"),
            powertrain,
            "{title}"
        );
    }
}

#[test]
fn powers_of_engine_and_motor_are_both_read() {
    for (engine, motor, power) in [
        ("发动机", "电动机", "最大功率(kW)"),
        ("engine", "motor", "power_kw"),
    ] {
        let feed =
            json!([{ "title": "Acme Swift PHEV", engine: { power: 81 }, motor: { power: 132 } }]);

        let car = read_listings(feed.to_string()).cars.remove(0);

        assert_eq!(
            [fact(&car, POWER), fact(&car, "vehicle.motor_power_kw")],
            [81, 132],
            "{motor}"
        );
    }

    let german = json!([{ "title": "Acme Swift", "motor": { "horsepower": 150 } }]);
    assert_eq!(
        fact(&read_listings(german.to_string()).cars[0], POWER),
        110.32
    );
}

#[test]
fn cars_that_are_not_told_apart_are_named() {
    let car = |year: u32| json!({ "title": format!("Acme Swift {year}"), "year": year, "price_usd": year * 4 });
    let [first, second, third] = [2019, 2020, 2021].map(car);

    for file in [
        json!([{ "alpha": first, "beta": second, "gamma": third }]).to_string(),
        json!({ "data": { "1": first, "2": second, "total": 2 } }).to_string(),
        json!([{ "title": ["Acme A", "Acme B"], "year": [2019, 2020], "price_usd": [8_000, 9_000] }]).to_string(),
        json!([{ "title": { "0": "Acme A", "1": "Acme B" }, "fuel": "petrol", "year": { "0": 2019, "1": 2020 }, "price_usd": { "0": 8_000, "1": 9_000 } }]).to_string(),
        json!({ "code": 0, "data": json!([first, second]).to_string() }).to_string(),
        format!(r#"{{"car":{first},"car":{second}}}"#),
        "<cars><title>Acme A</title><year>2019</year><title>Acme B</title><year>2020</year></cars>".to_owned(),
        "Title,Year,Title,Year,Title,Year\nAcme A,2019,Acme B,2020,Acme C,2021".to_owned(),
        "Title,Year\n\"Acme A\nAcme B\nAcme C\",\"2019\n2020\n2021\"".to_owned(),
    ] {
        let notes = read_listings(&file).notes;

        assert!(notes.contains("seems to hold"), "{file}: {notes}");
    }

    let options = json!([{ "name": "Roof", "price": 900 }, { "name": "Seats", "price": 700 }]);
    let one_car = json!([{ "title": "Acme", "year": 2020, "fuel": "petrol", "mileage_km": 9_000, "options": options }]);
    assert!(
        !read_listings(one_car.to_string())
            .notes
            .contains("seems to hold")
    );
}

#[test]
fn remark_gives_the_first_registration_unless_a_column_says_otherwise() {
    let file = "Title,Brand,First registered,Description\n雅阁 2021款,Honda,,\"2021年2月上牌，一手车\"\n雅阁 2021款,Honda,2022-03,2021年2月上牌\n";

    let cars = read_listings(file).cars;

    assert_eq!(cars[0].name, "Honda 雅阁 2021款");
    assert_eq!(fact(&cars[0], "vehicle.first_registered"), "2021-02");
    assert!(cars[0].notes.is_empty());
    assert_eq!(fact(&cars[1], "vehicle.first_registered"), "2022-03");
    assert_eq!(cars[1].notes[0].value, "2021年2月上牌");
}

#[test]
fn price_without_a_currency_proposes_one() {
    let mut list = tongguan_lists::List::read(
        &b"brand,year,price\nAcme,2022,7100\n"[..],
        tongguan_lists::ReadPlan::LISTINGS,
    )
    .unwrap();
    list.by_ref().for_each(drop);

    let proposals = list.proposals();

    let price = proposals
        .iter()
        .find(|proposal| proposal.gives_fact("trip.price"))
        .unwrap();
    assert_eq!(price.to_string(), "unit price=USD");
}

#[test]
fn fact_with_two_values_is_named_as_unread_and_refuses_no_car() {
    for (name, text, unread) in [
        (POWER, "197+54 hp", POWER),
        ("power", "197+54 hp", POWER),
        ("engine", "197/60kW", POWER),
        ("engine", "2.0 or 7.3", DISPLACEMENT),
        (DISPLACEMENT, "1.8-2.4L", DISPLACEMENT),
        ("vehicle.odometer_km", "5 5", "vehicle.odometer_km"),
        ("Mileage (km)", "5 5", "vehicle.odometer_km"),
        ("trip.price", "98 50", "trip.price"),
    ] {
        let mut facts = json!({ name: text, "vehicle.seats": "5 7" });

        let faults = read_facts(facts.as_object_mut().unwrap(), Language::English);

        assert_eq!(faults, [], "{name}");
        assert!(
            Facts::from_json(&facts).is_ok() && facts[unread].is_null(),
            "{facts}"
        );
        let named = facts["vehicle.unread_facts"].as_str().unwrap_or_default();
        assert!(
            named.contains(unread) && named.contains("vehicle.seats"),
            "{facts}"
        );
    }
}

#[test]
fn engine_of_a_hybrid_keeps_its_own_power_beside_that_of_the_system() {
    let file = "名称,能源类型,发动机,排量(mL),最大功率(kW),电动机总功率(kW)
远行 2023款 Pro,增程式,增程式 154马力,1496,330,330
远行 2022款 双擎,油电混合,1.8L 98马力 L4,1798,90,53
远行 2022款 插混,插电式混合动力,1.5L 110马力 L4,1498,81,132";

    let powers: Vec<Value> = (read_listings(file).cars.iter())
        .map(|car| fact(car, POWER))
        .collect();

    assert_eq!(powers, [json!(113.27), json!(72.08), json!(81)]);
}
