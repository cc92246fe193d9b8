//! What charges need from a list: prices with their currency, exact power, and displacements that are only rounded.

use serde_json::{Value, json};
use tongguan_lists::{Language, field_of_heading, read_facts};
use tongguan_rules::Fact;

use crate::listings::{car_with, read_listings, read_with};

pub(crate) fn price_of(car: &tongguan_lists::Listing) -> Value {
    json!([car.facts.get("trip.price"), car.facts.get("trip.currency")])
}

#[test]
fn price_takes_its_unit_and_currency_from_the_cell_or_the_heading() {
    for (heading, cell, expected) in [
        ("报价(万)", "34.8", json!([348_000, "CNY"])),
        ("售价（万元）", "6.95", json!([69_500, "CNY"])),
        ("售价", "23.5", json!([235_000, "CNY"])),
        ("售价", "12.8万", json!([128_000, "CNY"])),
        ("价格", "128,000元", json!([128_000, "CNY"])),
        ("报价(万)", "$9,400", json!([9_400, "USD"])),
        ("price_cny", "128000.0", json!([128_000, "CNY"])),
        ("Price (EUR)", "14 500", json!([14_500, "EUR"])),
        ("Price", "USD 9,400", json!([9_400, "USD"])),
        ("FOB", "9400", json!([9_400, "USD"])),
        ("FOB价(美元)", "9400", json!([9_400, "USD"])),
        ("FOB (RMB)", "94000", json!([94_000, "CNY"])),
        ("Цена, тыс. руб.", "1250", json!([1_250_000, "RUB"])),
        ("Цена", "1 250 000 ₽", json!([1_250_000, "RUB"])),
        ("Цена в юанях", "128000", json!([128_000, "CNY"])),
        ("售价", "面议", json!([null, null])),
    ] {
        let car = car_with(heading, cell);

        assert_eq!(price_of(&car), expected, "{heading}: {cell}");
        assert_eq!(car.notes, [], "{heading}: {cell}");
    }
}

#[test]
fn implausibly_low_price_is_ignored_and_a_unit_is_proposed() {
    let list = read_listings("Make,Price\n甲牌,23\n");

    assert_eq!(price_of(&list.cars[0]), json!([null, null]));
    assert_eq!(list.cars[0].notes.len(), 1);
    assert!(list.proposals.contains(&"unit Price=万元".to_owned()));
}

#[test]
fn price_without_a_currency_is_left_out_until_one_is_stated() {
    let file = "Make,Price\nAcme,9400\n";

    let bare = read_listings(file);
    let with_default = read_with(file, "default currency=美元").unwrap();

    assert_eq!(price_of(&bare.cars[0]), json!([null, null]));
    assert!(bare.notes.contains("in which currency"), "{}", bare.notes);
    assert_eq!(price_of(&with_default.cars[0]), json!([9_400, "USD"]));
    assert!(!with_default.notes.contains("CNY"));
}

#[test]
fn first_price_keeps_its_currency_and_export_value_overrides_asking_price() {
    let two_prices = read_listings("Make,price_cny,price_rub\nAcme,100000,1150000\n");
    let with_export_value = read_listings("品牌,报价(万),FOB美元\n甲牌,10,15000\n");

    assert_eq!(price_of(&two_prices.cars[0]), json!([100_000, "CNY"]));
    assert_eq!(price_of(&with_export_value.cars[0]), json!([15_000, "USD"]));
}

#[test]
fn freight_in_another_currency_than_the_price_is_left_out() {
    let file = "品牌,售价\n甲牌,10万\n乙牌,$9400\n";

    let cars = read_with(file, "default freight=1500 USD").unwrap().cars;

    assert_eq!(cars[0].facts.get("trip.freight"), None);
    assert_eq!(price_of(&cars[0]), json!([100_000, "CNY"]));
    assert_eq!(cars[0].notes.len(), 1);
    assert_eq!(cars[1].facts["trip.freight"], 1_500);
}

#[test]
fn cif_price_includes_the_freight() {
    assert_eq!(car_with("CIF", "11000").facts["trip.incoterm"], "CIF");
}

#[test]
fn default_exchange_rates_are_accepted_but_a_rate_without_currencies_is_not() {
    let list = read_with(
        "品牌,汇率\n甲牌,7.1\n",
        "default exchange_rates=CNY/RUB=11.5 EUR/RUB=95",
    )
    .unwrap();

    assert_eq!(
        list.cars[0].facts["trip.exchange_rates"],
        "CNY/RUB=11.5 EUR/RUB=95"
    );
    assert_eq!(list.cars[0].notes, []);
}

#[test]
fn power_of_160_hp_stays_within_the_limit_of_117_68_kw() {
    for (heading, cell) in [
        ("最大功率(Ps)", "160"),
        ("Мощность", "160 л.с."),
        ("名称", "乙车 2021款 160马力"),
    ] {
        assert_eq!(
            car_with(heading, cell).facts["vehicle.power_kw"],
            117.68,
            "{heading}"
        );
    }
    assert_eq!(
        car_with("30分钟功率(马力)", "80").facts["vehicle.power_30min_kw"],
        58.84
    );
}

#[test]
fn displacement_in_litres_is_marked_as_rounded() {
    for (heading, cell, is_rounded) in [
        ("名称", "乙车 2021款 2.0L 自动", true),
        ("排量", "1.5T", true),
        ("排量", "2", true),
        ("排量", "1.498", false),
        ("排量(mL)", "2000", false),
    ] {
        let facts = car_with(heading, cell).facts;

        assert_eq!(
            facts.contains_key("vehicle.engine_cc_rounded"),
            is_rounded,
            "{cell}"
        );
    }
}

#[test]
fn api_facts_accept_prices_and_litres_as_text() {
    let stated = json!({ "trip.price": "$9,400", "vehicle.engine_cc": "2.0L" });
    let mut facts = serde_json::from_value(stated).unwrap();

    assert_eq!(read_facts(&mut facts, Language::English), []);

    let expected = json!({
        "trip.price": 9_400, "trip.currency": "USD", "vehicle.engine_cc": 2_000, "vehicle.engine_cc_rounded": true,
    });
    assert_eq!(Value::Object(facts), expected);
}

#[test]
fn every_fact_needed_for_an_estimate_has_a_heading_in_each_language() {
    let facts = [
        Fact::Price,
        Fact::Manufactured,
        Fact::Powertrain,
        Fact::EngineCc,
        Fact::Power30MinKw,
        Fact::PowerKw,
        Fact::BatteryKwh,
        Fact::Fuel,
        Fact::ImporterKind,
        Fact::Steering,
        Fact::EverRegistered,
        Fact::QuotaOpen,
        Fact::ListPrice,
        Fact::CustomsValue,
        Fact::Freight,
        Fact::ExchangeRates,
    ];

    let mut unread = Vec::new();
    for language in Language::offered() {
        for fact in facts {
            let label = tongguan_answer::words::fact_label(fact, language);
            if field_of_heading(label) != Some(fact.name()) {
                unread.push(label);
            }
        }
    }

    assert_eq!(unread, [""; 0]);
}

#[test]
fn scale_of_the_heading_holds_for_a_cell_that_names_only_the_currency() {
    for (heading, cell, expected) in [
        ("Цена, тыс. руб.", "1720 ₽", json!([1_720_000, "RUB"])),
        ("Цена, тыс. руб.", "1 720 000 ₽", json!([1_720_000, "RUB"])),
        ("售价(万元)", "¥8.6", json!([86_000, "CNY"])),
        ("售价(万元)", "¥86000", json!([86_000, "CNY"])),
    ] {
        assert_eq!(
            price_of(&car_with(heading, cell)),
            expected,
            "{heading}: {cell}"
        );
    }
}

#[test]
fn bare_price_is_in_yuan_unless_its_size_or_the_file_says_otherwise() {
    let in_yuan = read_listings("Make,Price\nAcme,86000\n");

    assert_eq!(price_of(&in_yuan.cars[0]), json!([86_000, null]));
    assert!(in_yuan.notes.contains("read as CNY"), "{}", in_yuan.notes);
    for file in [
        "Make,Price\nAcme,12500\n",
        "Make,Price\nAcme,1720000\n",
        "Make,Price,Mileage (miles)\nAcme,86000,21000\n",
        "Make,Price,Deposit (EUR)\nAcme,86000,500\n",
        "Марка,Цена\nAcme,86000\n",
    ] {
        let list = read_listings(file);
        assert_eq!(price_of(&list.cars[0]), json!([null, null]), "{file}");
    }
}

#[test]
fn purchase_price_under_any_heading_is_no_sale_price() {
    for heading in [
        "EXW purchase price (CNY)",
        "车辆采购价(元)",
        "价格(采购)",
        "Цена (закупочная) CNY",
    ] {
        let car = &read_listings(format!("Make,{heading}\nAcme,58000")).cars[0];

        assert_eq!(price_of(car), json!([null, null]), "{heading}");
        assert_eq!(car.facts["trip.purchase_price"], 58_000, "{heading}");
    }
}

#[test]
fn seller_is_told_of_a_loss_and_of_a_column_that_may_be_the_purchase_price() {
    let at_a_loss = read_listings("品牌,采购价,售价\n甲牌,58000,52000");
    let mistyped = read_listings("品牌,采够价,售价\n甲牌,58000,69000");

    assert_eq!(at_a_loss.cars[0].notes[0].value, "52000");
    assert!(
        mistyped.notes.contains("采够价=purchase_price"),
        "{}",
        mistyped.notes
    );
}
