//! A consignment with long names, for the tests and the benchmark.

use std::collections::BTreeMap;

use time::macros::date;
use tongguan_papers::{
    Batch, Car, Consignment, PrintOptions, RuleCheck, RuleResult, RuleStatus, SecondLanguage, Text,
};

/// 喆, 堃 and 犇 are not in GB 2312; 䶮 is in Extension A; 𬭎 and 𠅤 are beyond the Basic Multilingual Plane.
pub(crate) const EXPORTER: &str =
    "新疆霍尔果斯喆堃犇䶮𬭎𠅤丝绸之路国际二手机动车进出口贸易（集团）股份有限公司乌鲁木齐分公司";
pub(crate) const BUYER: &str =
    "Жауапкершілігі шектеулі серіктестік «Қазақстан Өңірлік Автомобиль Импорт-Экспорт Әлемі Ұлан»";
pub(crate) const MAKER: &str = "比亚迪汽车工业有限公司深汕特别合作区新能源乘用车制造分公司";

pub(crate) fn vin(index: usize) -> String {
    format!("LGXCE4CB{}N2{:06}", index % 10, 100_001 + index)
}

/// All values of one car, by name.
pub(crate) fn car_values(index: usize) -> BTreeMap<&'static str, String> {
    let same_for_all = [
        ("exporter.name", EXPORTER),
        ("exporter.code", "91310000MA1FL0AB1X"),
        (
            "exporter.name_en",
            "Xinjiang Khorgos Zhekun Silk Road International Used Motor Vehicle Import and Export (Group) Co., Ltd.",
        ),
        (
            "exporter.address",
            "新疆维吾尔自治区伊犁哈萨克自治州霍尔果斯市亚欧路28号国际贸易中心B座1807室",
        ),
        (
            "exporter.address_en",
            "28 Yaou Road, Khorgos, Xinjiang, China",
        ),
        ("exporter.authority", "新疆维吾尔自治区商务厅"),
        (
            "exporter.bank",
            "Bank of China, Khorgos Branch, 1076 0000 1234 5678",
        ),
        ("buyer.name", BUYER),
        (
            "buyer.address",
            "050000, Алматы қаласы, Әл-Фараби даңғылы, 77/7, 12-қабат",
        ),
        ("buyer.country", "KG"),
        ("contract.number", "XJ-2026-KZ-0042"),
        ("contract.date", "2026-11-30"),
        ("contract.currency", "USD"),
        ("contract.incoterm", "DAP"),
        ("contract.incoterm_place", "Almaty"),
        ("contract.payment", "remittance"),
        ("contract.trade_mode", "一般贸易"),
        ("shipment.destination", "KZ"),
        ("shipment.commodity_code", "8703602300"),
        ("shipment.customs_office", "霍尔果斯海关"),
        ("shipment.transport", "road"),
        ("shipment.port_of_loading", "霍尔果斯"),
        ("shipment.preference", "0"),
        ("car.brand", "比亚迪"),
        ("car.brand_en", "BYD"),
        ("car.colour", "A"),
        ("car.freight", "650"),
        ("car.manufacturer", MAKER),
        ("car.year", "2026"),
        ("car.transfer_date", "2026-12-01"),
        ("car.powertrain", "PHEV"),
        ("car.engine_cc", "1498"),
        ("car.seats", "5"),
        ("car.origin_country", "CN"),
        ("car.brand_type", "1"),
        ("car.specification", "china"),
    ];

    let mut values: BTreeMap<&str, String> = same_for_all
        .into_iter()
        .map(|(name, value)| (name, value.to_owned()))
        .collect();
    values.extend([
        ("car.vin", vin(index)),
        (
            "car.model",
            format!("宋PLUS DM-i 冠军版 110KM 旗舰型 BYD6472ST6HEV{index}"),
        ),
        ("car.type_code", format!("BYD6472ST6HEV{index}")),
        ("car.first_registered", format!("2026-08-{:02}", index + 1)),
        ("car.engine_number", format!("BYD472QA-S3260{index:02}")),
        ("car.odometer_km", (4_321 + 100 * index).to_string()),
        ("car.mass_kg", (1_790 + index).to_string()),
        ("car.price", format!("{}.50", 18_400 + 100 * index)),
    ]);
    values
}

pub(crate) fn rule(id: &str, status: RuleStatus) -> RuleResult {
    RuleResult {
        open_facts: Vec::new(),
        id: id.to_owned(),
        category: "steering".to_owned(),
        text: Text::new(
            &format!("规则{id}：右舵车不得注册，参与国际运输的车辆除外。"),
            "Kazakhstan does not register right-hand-drive vehicles. Only vehicles in international traffic are excepted.",
            "Машины с правым рулём в Казахстане не регистрируют, исключение только для международных перевозок.",
        ),
        instrument: "TR CU 018/2011, item 19".to_owned(),
        status,
    }
}

pub(crate) fn check_with(results: Vec<RuleResult>) -> RuleCheck {
    RuleCheck::Checked {
        pack: "KZ 2026.12.3".to_owned(),
        results,
    }
}

/// A batch of young plug-in hybrids. `change` can alter the values of each car.
pub(crate) fn consignment_with(
    count: usize,
    change: impl Fn(usize, &mut BTreeMap<&'static str, String>),
) -> Consignment {
    let make_car = |index| {
        let mut values = car_values(index);
        change(index, &mut values);

        let mut car = Car {
            fuel: "petrol".to_owned(),
            is_young: true,
            rule_check: check_with(vec![
                rule("KZ-STE-01", RuleStatus::Met),
                rule("EAEU-DOC-01", RuleStatus::ToDo),
            ]),
            ..Car::default()
        };
        for (name, value) in values {
            car.values.set(name, value);
        }
        car
    };

    Consignment {
        cars: (0..count).map(make_car).collect(),
        batch: Some(Batch {
            declared_quantity: count,
            is_cancelled: false,
        }),
        contract: tongguan_papers::Values::default(),
        day: date!(2026 - 12 - 26),
        is_simulated: false,
    }
}

pub(crate) fn consignment(count: usize) -> Consignment {
    consignment_with(count, |_, _| {})
}

pub(crate) fn imprint(language: SecondLanguage) -> PrintOptions {
    PrintOptions {
        number: "3FA94C0B71D2".to_owned(),
        date: date!(2026 - 12 - 26),
        language,
        issue: None,
    }
}
