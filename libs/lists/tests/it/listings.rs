//! Listings as sites and dealers write them, and the facts that they give. All cars are invented.

use std::io::{Cursor, Write as _};

use rust_xlsxwriter::{Format, Formula, Workbook, Worksheet};
use serde_json::{Value, json};
use tongguan_answer::{Answer, VinFacts, judge_car};
use tongguan_lists::{
    Language, List, ListError, Listing, Options, ReadPlan, api, fact_catalogue, field_of_heading,
    is_json_list, read_facts,
};
use tongguan_rules::{Facts, Pack};
use zip::write::SimpleFileOptions;
use zip::{ZipArchive, ZipWriter};

#[derive(Debug)]
pub(crate) struct ReadListings {
    pub(crate) cars: Vec<Listing>,
    pub(crate) notes: String,
    pub(crate) proposals: Vec<String>,
}

pub(crate) fn read_with(file: impl AsRef<[u8]>, settings: &str) -> Result<ReadListings, ListError> {
    let options = Options::parse_lines(settings, None).unwrap();
    let today = "2026-12-26".parse().unwrap();

    let mut list = List::read_with(file.as_ref(), ReadPlan::LISTINGS, &options)?;
    let cars = list
        .by_ref()
        .map(|row| Listing::from_row(&row.unwrap(), today))
        .collect();
    Ok(ReadListings {
        cars,
        notes: list.notes().join("\n"),
        proposals: list.proposals().iter().map(ToString::to_string).collect(),
    })
}

pub(crate) fn read_listings(file: impl AsRef<[u8]>) -> ReadListings {
    read_with(file, "").unwrap()
}

pub(crate) fn car_with(heading: &str, cell: &str) -> Listing {
    read_listings(format!("Make,\"{heading}\"\nAcme,\"{cell}\"\n"))
        .cars
        .remove(0)
}

/// Compares the named facts of the vehicle; `null` stands for an absent fact.
#[track_caller]
pub(crate) fn assert_vehicle(car: &Listing, expected: Value) {
    assert_eq!(car.faults, []);
    for (name, value) in expected.as_object().unwrap() {
        let fact = car.facts.get(&format!("vehicle.{name}"));
        assert_eq!(fact.unwrap_or(&Value::Null), value, "{name} of {car:?}");
    }
}

/// The bars that a listing affirms, and `unread` if a column was not understood.
pub(crate) fn affirmed_restrictions(car: &Listing) -> String {
    let mut bars: Vec<&str> = ["registry.status", "vehicle.damage"]
        .iter()
        .filter_map(|name| car.facts.get(*name))
        .flat_map(|set| set.get("has").unwrap_or(set).as_array().unwrap())
        .map(|word| word.as_str().unwrap())
        .collect();
    if car.facts.get("registry.encumbered") == Some(&json!(true)) {
        bars.push("lien");
    }
    if car.facts.contains_key("vehicle.unread_column") {
        bars.push("unread");
    }
    bars.join(" ")
}

fn make_xlsx(headings: &[&str], fill: impl Fn(&mut Worksheet)) -> Vec<u8> {
    let mut workbook = Workbook::new();
    let sheet = workbook.add_worksheet();
    sheet.write_row(0, 0, headings.iter().copied()).unwrap();
    fill(sheet);
    workbook.save_to_buffer().unwrap()
}

/// Libraries such as openpyxl store a formula with an empty value and without a type.
fn without_formula_types(workbook: &[u8]) -> Vec<u8> {
    let mut archive = ZipArchive::new(Cursor::new(workbook)).unwrap();
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for index in 0..archive.len() {
        let entry = archive.by_index(index).unwrap();
        let name = entry.name().unwrap().into_owned();
        let xml = std::io::read_to_string(entry).unwrap();

        writer
            .start_file(name, SimpleFileOptions::default())
            .unwrap();
        writer
            .write_all(xml.replace(" t=\"str\"", "").as_bytes())
            .unwrap();
    }
    writer.finish().unwrap().into_inner()
}

#[test]
fn name_of_a_car_has_its_make_once() {
    let list = read_listings("Make,Model\nToyota,Toyota Camry\nHonda,Fit\nBYD,\n");

    let names: Vec<&str> = list.cars.iter().map(|car| car.name.as_str()).collect();

    assert_eq!(names, ["Toyota Camry", "Honda Fit", "BYD"]);
}

#[test]
fn facts_are_extracted_from_titles_in_three_languages() {
    for (title, expected) in [
        (
            "大众 朗逸 2019款 1.5L 自动舒适版 国VI",
            json!({ "make": "大众", "model_year": 2019, "engine_cc": 1500, "powertrain": "ICE", "emission_standard.china": "china.6" }),
        ),
        (
            "奥迪A9 2016款 3.0 V6 10.30万公里／2017-5／北京 8.80万",
            json!({ "make": "奥迪", "engine_cc": 3000, "odometer_km": 103_000, "first_registered": "2017-05" }),
        ),
        (
            "乙车EV 2022款 纯电 420km 舒适版",
            json!({ "powertrain": "BEV", "odometer_km": null, "make": null }),
        ),
        (
            "比亚迪乙 2023款 DM-i 1.5L 纯电续航110km",
            json!({ "powertrain": "PHEV" }),
        ),
        (
            "北京 丰田 乙车 2020款 1.8L 双擎 电动天窗",
            json!({ "make": "丰田", "powertrain": "HEV" }),
        ),
        (
            "Kia Rio 1.6 AT, 2019, 85 000 км",
            json!({ "make": "Kia", "model_year": 2019, "engine_cc": 1600, "odometer_km": 85_000 }),
        ),
        (
            "Used 2021 Land Rover Acme 2.0 TDI SUV",
            json!({ "make": "Land Rover", "model_year": 2021, "fuel": "diesel", "category": "M1" }),
        ),
        ("飞度 2021款", json!({ "make": "本田" })),
        ("Kia\u{a0}Rio", json!({ "make": "Kia" })),
        (
            "Peugeot 2008 Allure",
            json!({ "make": "Peugeot", "model_year": null }),
        ),
    ] {
        assert_vehicle(
            &read_listings(format!("名称\n\"{title}\"\n")).cars[0],
            expected,
        );
    }
}

#[test]
fn column_overrides_title_and_derived_fact_names_its_source_cell() {
    let car = read_listings("名称,排量(mL),环保标准\n大众 乙车 2019款 1.5L 国VI,1498,国V\n")
        .cars
        .remove(0);

    assert_vehicle(
        &car,
        json!({ "engine_cc": 1498, "emission_standard.china": "china.5" }),
    );
    let derived: Vec<&str> = car
        .derived
        .iter()
        .map(|derived| derived.fact.as_str())
        .collect();
    assert_eq!(
        derived,
        ["vehicle.model_year", "vehicle.make", "vehicle.powertrain"]
    );
    assert!(car.derived.iter().all(|derived| derived.column == "名称"));
}

#[test]
fn cell_formats_of_listing_sites_are_parsed() {
    for (heading, cell, expected) in [
        (
            "环保标准",
            "国IV(国V)+OBD",
            json!({ "emission_standard.china": "china.4" }),
        ),
        (
            "欧洲排放等级",
            "欧5",
            json!({ "emission_standard.euro": "euro.5" }),
        ),
        (
            "Экологический класс",
            "5",
            json!({ "emission_standard.euro": "euro.5" }),
        ),
        (
            "动力类型",
            "汽油+48V轻混系统",
            json!({ "powertrain": "MHEV", "fuel": "petrol" }),
        ),
        (
            "使用性质",
            "非运营使用性质",
            json!({ "use_nature": "non_operating" }),
        ),
        (
            "动力类型",
            "柴油",
            json!({ "powertrain": "ICE", "fuel": "diesel" }),
        ),
        ("vehicle.colour", "silver", json!({ "colour": "silver" })),
        ("vehicle.fuel", "electric", json!({ "fuel": "electric" })),
        (
            "上牌时间",
            "未上牌",
            json!({ "ever_registered": false, "first_registered": null }),
        ),
        (
            "上牌时间",
            "19年5月上牌",
            json!({ "first_registered": "2019-05" }),
        ),
        ("级别", "紧凑型车", json!({ "category": "M1" })),
        (
            "级别",
            "皮卡",
            json!({ "category": null, "body": "pickup" }),
        ),
        (
            "车辆类型",
            "中型SUV",
            json!({ "category": "M1", "body": "suv" }),
        ),
        ("颜色", "银/灰色", json!({ "colour": "grey" })),
        ("颜色", "橙色", json!({ "colour": "orange" })),
        ("Drive type", "FWD", json!({ "powertrain": null })),
        (
            "Двигатель",
            "2.0 л / 150 л.с. / Дизель",
            json!({ "engine_cc": 2000, "power_kw": 110.32, "fuel": "diesel" }),
        ),
        ("Год выпуска", "2019", json!({ "manufactured": "2019" })),
        ("最大马力", "150", json!({ "power_kw": 110.32 })),
    ] {
        let car = car_with(heading, cell);

        assert_vehicle(&car, expected);
        assert_eq!(car.notes, [], "{heading} {cell}");
    }
}

#[test]
fn unreadable_cell_does_not_affect_the_rest_of_its_row() {
    for (heading, cell) in [
        ("颜色", "香槟色"),
        ("Color", "beige"),
        ("排量", "15"),
        ("Seats", "900"),
        ("Fuel", "water"),
    ] {
        let mut car = car_with(heading, cell);

        car.facts.shift_remove("vehicle.unread_facts");
        assert_eq!(Value::Object(car.facts), json!({ "vehicle.make": "Acme" }));
        assert_eq!((car.notes.len(), car.faults.len()), (1, 0), "{heading}");
    }
}

#[test]
fn misaligned_row_is_refused_and_row_of_dashes_is_skipped() {
    let cars = read_listings("Make,Model,Mileage\n-,,-\nAcme,One,45,000\n").cars;

    assert_eq!((cars.len(), cars[0].faults.len()), (1, 1));
}

#[test]
fn restrictions_are_parsed_including_negations() {
    let cases = [
        ("是否泡水", "是", "flood"),
        ("是否泡水", "否", ""),
        ("是否泡水", "看情况", "unread"),
        ("isStolen", "true", "C"),
        ("В залоге", "да", "lien"),
        ("抵押状态", "已解押", ""),
        ("抵押金额", "50000", "unread"),
        ("Accident free", "yes", ""),
        ("No. of accidents", "2", "collision"),
        ("是否有事故、泡水、火烧", "泡水", "flood"),
        ("是否有事故、泡水、火烧", "是", "unread"),
        ("机动车状态", "被盗抢 stolen", "C"),
        ("车辆状态", "在售", ""),
        ("车辆状态", "OK", ""),
        ("车辆状态", "法院查封中", "K"),
        ("车辆状态", "有问题", "unread"),
        ("title_status", "salvage", "total_loss"),
        ("title_status", "clean", ""),
        ("备注", "无重大事故、泡水、火烧", ""),
        ("备注", "无事故无泡水，有盗抢险", ""),
        ("备注", "无事故，轻微泡水", "flood"),
        ("备注", "抵押车不能过户", "lien"),
        ("备注", "事故：无 泡水：有", "flood"),
        ("备注", "泡水、火烧均无", ""),
        ("备注", "抵押已解除", ""),
        ("备注", "疑似泡水", "unread"),
        ("备注", "2023年泡水，已修复", "flood"),
        ("备注", "泡水已修复", "flood"),
        ("备注", "去年泡过水", "flood"),
        ("备注", "泡水到座椅", "flood"),
        ("备注", "暴雨泡水", "flood"),
        ("备注", "无事故，左前纵梁切割过", "major_accident"),
        ("备注", "车况不错，地毯烘干过", "unread"),
        ("备注", "泡水车不收", "unread"),
        ("备注", "无法排除泡水", "unread"),
        ("备注", "未排除盗抢", "unread"),
        ("备注", "好像没泡水", "unread"),
        ("备注", "无泡水？", "unread"),
        ("备注", "不是没泡过水", "unread"),
        ("备注", "翻过车", "unread"),
        ("备注", "火燒車", "unread"),
        ("备注", "泡水车已排除", ""),
        ("备注", "一手车，准新车，涉水深度700mm", ""),
        ("备注", "债权车 不过户 手续齐全", "lien"),
        ("备注", "绿本在银行", "lien"),
        ("备注", "不能过户", "unread"),
        ("Remarks", "bank loan not paid off", "lien"),
        ("Remarks", "no accidents, stolen", "C"),
        ("Описание", "кредит не погашен, ПТС в банке", "lien"),
        ("Описание", "без ДТП, под арестом", "K"),
        ("Описание", "без ДТП, залогов, арестов", "unread"),
        (
            "Remarks",
            "No accidents, flood or fire damage. Anti-theft alarm",
            "",
        ),
        ("Remarks", "no accidents but flooded", "flood"),
        ("Описание", "В ДТП не участвовал, не в залоге", ""),
        ("Описание", "Не битый, машина под арестом", "K"),
        ("名称", "乙车 2020款 已报废", "M"),
    ];

    let mismatches: Vec<_> = cases
        .iter()
        .map(|(heading, cell, expected)| {
            (
                heading,
                cell,
                expected,
                affirmed_restrictions(&car_with(heading, cell)),
            )
        })
        .filter(|(_, _, expected, actual)| *expected != actual)
        .collect();
    assert!(mismatches.is_empty(), "{mismatches:?}");
}

#[test]
fn normal_police_status_does_not_hide_a_theft_in_another_column() {
    let car = read_listings("品牌,机动车状态,是否盗抢\n甲牌,正常,是\n")
        .cars
        .remove(0);

    assert_eq!(affirmed_restrictions(&car), "C");
    assert_vehicle(&car, json!({ "stolen": true }));
}

#[test]
fn list_wide_defaults_become_facts_of_each_car() {
    let file = "机动车状态,被盗抢 stolen\n进口人类型,个人\n目的国,加纳\n车架号,品牌,型号\nLSVTGE018N0001030,甲牌,乙\n";

    let car = read_listings(file).cars.remove(0);

    assert_eq!(affirmed_restrictions(&car), "C");
    assert_eq!(car.facts["importer.kind"], "individual");
    assert_eq!(
        (car.destination.as_deref(), car.key.as_str()),
        (Some("GH"), "LSVTGE018N0001030")
    );
}

#[test]
fn future_registration_and_placeholder_vin_are_reported() {
    let car = read_listings("VIN,First registered\n00000000000000000,2027-03\n")
        .cars
        .remove(0);

    assert_vehicle(
        &car,
        json!({ "vin_placeholder": true, "first_registered": "2027-03" }),
    );
    assert_eq!((car.vin.as_str(), car.key.as_str()), ("", "line 2"));
    assert!(car.notes[0].reason.contains("placeholder") && car.notes[1].reason.contains("future"));
}

#[test]
fn mileage_without_unit_is_ignored_until_the_unit_is_set() {
    let file = "品牌,表显里程\n甲牌,3\n甲牌,5\n";

    let without = read_listings(file);
    let with = read_with(file, &without.proposals[0]).unwrap();

    assert_vehicle(&without.cars[1], json!({ "odometer_km": null }));
    assert!(without.notes.contains("unit 表显里程=万公里"));
    assert_vehicle(&with.cars[1], json!({ "odometer_km": 50_000 }));
}

#[test]
fn power_without_unit_takes_the_unit_of_other_rows() {
    let list = read_listings("Марка;Мощность\nAcme;238 л.с.\nAcme;150\n");

    assert_vehicle(&list.cars[1], json!({ "power_kw": 110.32 }));
    assert!(list.notes.contains("150 без единицы"));
}

#[test]
fn options_select_key_column_field_mapping_and_defaults() {
    let file = "Nr,Wagen,Fuel,Category\nA-1,Audi X 2020 2.0 TDI,?,\nA-2,Acme,?,N1\n";
    let settings = "key Nr\ncolumn Wagen=title\ncolumn Fuel=ignore\ndefault 车辆类别=乘用车";

    let cars = read_with(file, settings).unwrap().cars;

    assert_eq!(cars[0].key, "A-1");
    assert_vehicle(&cars[0], json!({ "make": "Audi", "category": "M1" }));
    assert_vehicle(&cars[1], json!({ "category": "N1" }));
}

#[test]
fn all_invalid_options_are_reported() {
    let problems =
        Options::parse_lines("column A\ncolumn A=wings\ndefault fuel=water\nsort A", None)
            .unwrap_err();
    let refused = read_with("Make,Mileage\nAcme,5\n", "key Nr\nunit Mileage=kg").unwrap_err();

    assert_eq!(problems.len(), 4, "{problems:?}");
    assert!(matches!(refused, ListError::Options { problems } if problems.len() == 2));
}

#[test]
fn file_without_headings_is_read_after_applying_the_proposed_options() {
    let file = "甲牌 乙车 2020款 1.5T,2020年,1.39万公里\n甲牌 丙车 2018款 2.0L,2018年,5.1万公里\n";

    let settings = read_listings(file).proposals;
    let cars = read_with(file, &settings.join("\n")).unwrap().cars;

    assert_vehicle(
        &cars[0],
        json!({ "make": "甲牌", "first_registered": "2020", "odometer_km": 13_900 }),
    );
}

#[test]
fn json_feeds_with_nested_or_wrapped_cars_are_parsed() {
    let car = json!({
        "stockNo": "S-17", "brand": { "id": 4, "name": "Acme" }, "engine": "1.4T", "engineVolumeCc": 1395,
        "mileage": { "value": 1000, "unit": "km" }, "seller": { "name": "Audi Centre" },
        "specs": [{ "name": "Fuel", "value": "Бензин" }], "price": 9,
    });
    let feeds = [
        format!("\u{feff}[{car}]"),
        format!("{:#}", json!({ "total": 1, "data": { "cars": [car] } })),
        format!("{car}\n{car}\n"),
    ];

    for feed in feeds {
        let listing = read_listings(&feed).cars.remove(0);

        assert!(is_json_list(&feed), "{feed}");
        assert_eq!(listing.key, "S-17");
        assert_vehicle(
            &listing,
            json!({ "make": "Acme", "engine_cc": 1395, "odometer_km": 1000, "fuel": "petrol" }),
        );
    }
    assert!(!is_json_list(
        r#"{"vehicle": {"seats": 5}, "documents": [{"code": "invoice"}]}"#
    ));
}

#[test]
fn cells_are_read_as_excel_shows_them() {
    let headings = [
        "First registered",
        "Manufactured",
        "Mileage",
        "Battery health",
        "Certificate number",
    ];
    let file = make_xlsx(&headings, |sheet| {
        let cells = [
            (46_174.0, "yyyy\"年\"m\"月\""),
            (2_022.0, "yyyy-mm-dd"),
            (5.0, "0\"万公里\""),
            (0.92, "0%"),
            (123.0, "00000"),
        ];
        for (column, (number, format)) in (0..).zip(cells) {
            let format = Format::new().set_num_format(format);
            sheet
                .write_number_with_format(1, column, number, &format)
                .unwrap();
        }
    });

    let row = List::read(&file, ReadPlan::LISTINGS)
        .unwrap()
        .next()
        .unwrap()
        .unwrap();

    assert_eq!(row.written, ["2026-06", "2022", "5万公里", "92%", "00123"]);
    assert_eq!(api::row_to_facts(&row)["vehicle.battery_soh_percent"], 92);
}

#[test]
fn hidden_rows_and_formulas_without_result_are_counted() {
    let file = make_xlsx(&["Make", "Mileage"], |sheet| {
        sheet.set_formula_result_default("");
        sheet.write_column(1, 0, ["Acme", "Acme"]).unwrap();
        sheet.write_formula(1, 1, Formula::new("=1+1")).unwrap();
        sheet.set_row_hidden(2).unwrap();
    });

    let list = read_listings(without_formula_types(&file));

    assert_eq!(list.cars.len(), 2);
    assert!(
        list.notes.contains("rows are read too: 1"),
        "{}",
        list.notes
    );
    assert!(list.notes.contains("read as empty: 1"), "{}", list.notes);
}

#[test]
fn chart_sheet_is_skipped_and_html_fragment_is_reported() {
    let mut chart = rust_xlsxwriter::Chart::new_bar();
    chart.add_series().set_values("Sheet1!$A$2:$A$2");
    let mut workbook = Workbook::new();
    workbook
        .add_worksheet()
        .write_column(0, 0, ["Mileage", "5000"])
        .unwrap();
    workbook
        .add_chartsheet()
        .insert_chart(0, 0, &chart)
        .unwrap();

    assert_eq!(
        read_listings(workbook.save_to_buffer().unwrap()).cars.len(),
        1
    );
    assert!(matches!(
        read_with("<div><table>", ""),
        Err(ListError::Foreign { .. })
    ));
}

#[test]
fn api_facts_accept_the_same_wording_as_lists() {
    let mut facts = json!({
        "vehicle": { "fuel": "汽油", "odometer_km": "2.8万公里", "make": "大众(进口)", "colour": "silver" },
        "vehicle.emission_standard": "国VI", "vehicle.damage": [], "vehicle.seats": "many", "vehicle.seets": 5,
        "trip.destination": "哈萨克斯坦", "上牌时间": "2022年5月", "备注": "泡水车",
    });

    let faults = read_facts(facts.as_object_mut().unwrap(), Language::English);

    let expected = json!({
        "vehicle": { "fuel": "petrol", "odometer_km": 28_000, "make": "大众(进口)", "colour": "silver" },
        "vehicle.emission_standard": "china.6", "vehicle.damage": { "has": ["flood"] }, "vehicle.seats": "many",
        "vehicle.seets": 5, "trip.destination": "KZ", "vehicle.first_registered": "2022-05",
    });
    assert_eq!(facts, expected);
    assert_eq!(
        (faults.len(), faults[0].field.as_str()),
        (1, "vehicle.seats")
    );
}

#[test]
fn every_fact_is_accepted_as_a_column_and_listed_in_the_catalogue() {
    let catalogue = fact_catalogue();

    for (def, entry) in tongguan_rules::FACTS
        .iter()
        .zip(catalogue.as_array().unwrap())
    {
        assert_eq!(entry["name"], def.name);
        assert_eq!(field_of_heading(def.name), Some(def.name));
        if def.name == "vehicle.power_kw" {
            assert_eq!(entry["unit"], "kW");
        }
    }
}

#[test]
fn proposed_unit_follows_the_file_and_not_the_language_of_the_message() {
    let file = "名称,表显里程\n甲车 2020款,3.2万公里\n乙车 2021款,7\n";
    let options = Options::parse_lines("", Some(Language::English)).unwrap();

    let mut list = List::read_with(file.as_bytes(), ReadPlan::LISTINGS, &options).unwrap();
    assert_eq!(list.by_ref().count(), 2);

    let proposals: Vec<String> = list.proposals().iter().map(ToString::to_string).collect();
    assert!(
        proposals.contains(&"unit 表显里程=万公里".to_owned()),
        "{proposals:?}"
    );
}

#[test]
fn duplicate_row_key_is_reported() {
    let file = "Stock No,Year\nS-1,2020\nS-2,2021\nS-1,2022\n";

    let list = read_listings(file);

    assert_eq!(list.cars.len(), 3);
    assert!(
        list.notes.contains(r#"line 4 repeats the key "S-1""#),
        "{}",
        list.notes
    );
}

#[test]
fn steering_side_is_read_from_remarks_and_titles() {
    for (heading, cell, side) in [
        ("Remarks", "One owner, right-hand drive", json!("RHD")),
        ("Title", "Acme One 2020 RHD", json!("RHD")),
        ("Model", "One RHD", json!("RHD")),
        ("备注", "香港右舵车，无事故", json!("RHD")),
        ("Описание", "Правый руль, один владелец", json!("RHD")),
        ("Описание", "праворульная", json!("RHD")),
        ("备注", "左舵，非右舵", json!("LHD")),
        ("Remarks", "not right-hand drive", json!(null)),
        ("备注", "左右驾驶座加热", json!(null)),
    ] {
        let car = car_with(heading, cell);

        assert_vehicle(&car, json!({ "steering": side, "unread_column": null }));
        let noted: Vec<&str> = car.notes.iter().map(|note| note.value.as_str()).collect();
        let unrelated = [
            "One owner",
            "один владелец",
            "左右驾驶座加热",
            "not right-hand drive",
            "非右舵",
        ];
        assert!(
            noted.iter().all(|clause| unrelated.contains(clause)),
            "{cell}: {noted:?}"
        );
    }
}

#[test]
fn unclear_or_contradicting_steering_side_prevents_unconditional_approval() {
    let file = "Make,Steering,Remarks\nAcme,,converted from RHD\nAcme,,右舵改左舵\nAcme,left,right-hand drive\n";

    let cars = read_listings(file).cars;

    for (car, side) in cars.iter().zip([json!(null), json!(null), json!("LHD")]) {
        assert_vehicle(car, json!({ "steering": side, "unread_column": "Remarks" }));
        assert!(car.notes[0].reason.contains("steering side"), "{car:?}");
    }
}

#[test]
fn stated_commercial_use_is_not_overridden_by_a_default() {
    let file = "品牌,使用性质\n甲牌,营运\n甲牌,运营使用性质\n甲牌,commercial\n甲牌,出租车\n甲牌,营运转非\n甲牌,\n";

    let list = read_with(file, "default 使用性质=非营运").unwrap();

    let not_private = json!({ "has": [], "not": ["private"] });
    for car in &list.cars[..3] {
        assert_vehicle(
            car,
            json!({ "previous_use": not_private, "use_nature": null, "unread_column": null }),
        );
        assert_eq!(car.notes, []);
    }
    assert_vehicle(&list.cars[3], json!({ "use_nature": "taxi" }));
    assert_vehicle(
        &list.cars[4],
        json!({ "use_nature": "operating_to_non_operating" }),
    );
    assert_vehicle(&list.cars[5], json!({ "use_nature": "non_operating" }));
    assert!(list.notes.contains("按营运车辆读取"), "{}", list.notes);
}

#[test]
fn commercial_car_is_asked_for_its_use_only_if_a_rule_depends_on_it() {
    let rule = r#"applies: 'vehicle.use_nature == "taxi"', require: 'years(vehicle.first_registered, trip.arrival) < 7'"#;
    let yaml = format!(
        "market: BY\nname: {{ en: Belarus, zh: 白俄罗斯 }}\nversion: 2026.1.1\nrules:\n  \
         - {{ id: BY-1, category: age, text: {{ en: a rule, zh: 规则 }}, \
         source: {{ title: a page, confidence: high }}, {rule}, otherwise: prohibit }}\n"
    );
    let pack = Pack::load(&yaml, &()).unwrap();
    let today = time::macros::date!(2026 - 12 - 26);
    let file = "上牌时间,使用性质\n2024-05,营运\n2016-05,营运\n2016-05,\n";

    let answers: Vec<Answer> = read_listings(file)
        .cars
        .iter()
        .map(|car| {
            let mut facts = Facts::new();
            for (name, value) in &car.facts {
                facts.read_fact(name, value).unwrap();
            }
            judge_car(None, [&pack], &facts, VinFacts::default(), today).markets[0].answer()
        })
        .collect();

    assert_eq!(answers, [Answer::Yes, Answer::NeedFact, Answer::Yes]);
}

#[test]
fn number_too_large_for_the_unit_of_its_heading_is_explained() {
    let mileage = car_with("表显里程(万公里)", "35000");
    let displacement = car_with("Displacement (L)", "1498");
    let corrected = car_with("表显里程(万公里)", "35000 km");

    assert_eq!(
        mileage.notes[0].reason,
        "按万公里计为350000000 km，数值过大；如果是35000 km，请连同单位填写"
    );
    assert!(displacement.notes[0].reason.contains("if you mean 1498 cc"));
    assert_vehicle(&corrected, json!({ "odometer_km": 35_000 }));
}

#[test]
fn date_error_shows_the_format_without_inventing_a_date() {
    for (heading, pattern) in [
        ("First registered", "YYYY-MM-DD"),
        ("上牌时间", "年-月-日"),
        ("Дата регистрации", "ГГГГ-ММ-ДД"),
    ] {
        for cell in ["soon", "2021-02-30", "17/05/21"] {
            let reason = car_with(heading, cell).notes.remove(0).reason;

            assert!(reason.contains(pattern), "{reason}");
            assert!(
                !reason.contains(|digit: char| digit.is_ascii_digit()),
                "{reason}"
            );
        }

        let reason = car_with(heading, "2023.1").notes.remove(0).reason;
        assert!(
            reason.contains("2023-01") && reason.contains("2023-10"),
            "{reason}"
        );
    }
}

#[test]
fn unix_timestamps_in_a_feed_are_read_as_days_in_china() {
    for (value, expected) in [
        // This is 16:00 UTC on 16 May.
        (json!(1_652_716_800), json!("2022-05-17")),
        (json!(1_652_716_799), json!("2022-05-16")),
        (json!(1_652_716_800_000_i64), json!("2022-05-17")),
        (json!("1652716800000"), json!("2022-05-17")),
        (json!(946_684_800), json!("2000-01-01")),
        (json!(20_220_517), json!("2022-05-17")),
        (json!(2_022_051_710), json!(null)),
        (json!(202_205_171_022_i64), json!(null)),
        (json!(0), json!(null)),
    ] {
        let list = read_listings(json!([{ "make": "Acme", "firstRegistered": value }]).to_string());

        assert_vehicle(&list.cars[0], json!({ "first_registered": expected }));
    }
}

#[test]
fn unix_timestamp_gets_a_note_in_a_feed_and_is_no_date_in_a_table() {
    let feed = read_listings(r#"[{ "make": "Acme", "manufactured": 1652716800 }]"#);
    let car = car_with("Manufactured", "1652716800");

    assert!(
        feed.notes.contains("Unix timestamp, 2022-05-17"),
        "{}",
        feed.notes
    );
    assert_vehicle(&car, json!({ "manufactured": null }));
}

#[test]
fn model_in_the_shape_of_a_type_code_is_the_type_code() {
    for (model, type_code) in [
        ("解放JH62021款", json!(null)),
        ("CA4250P1K2", json!("CA4250P1K2")),
        ("J6 CA4180P1K2", json!("CA4180P1K2")),
        ("X3000", json!(null)),
    ] {
        assert_vehicle(&car_with("型号", model), json!({ "type_code": type_code }));
    }
}

#[test]
fn category_follows_from_the_type_code_of_a_passenger_car() {
    for (type_code, seats, category) in [
        ("FV7207BBDBG", "", json!("M1")),
        ("BYD6480SBEV", "", json!("M1")),
        ("SQR6472T1A", "7", json!("M1")),
        ("SY6480A1", "11", json!(null)),
        ("SY6548G9", "", json!(null)),
        ("ZK6122HQ", "", json!(null)),
        ("CC1030QA", "", json!(null)),
        ("X7", "", json!(null)),
    ] {
        let file = format!("品牌,车型,车辆型号,座位数\n甲牌,乙车 2022款,{type_code},{seats}\n");

        let car = read_listings(file).cars.remove(0);

        assert_vehicle(&car, json!({ "category": category }));
        let origin = car
            .derived
            .iter()
            .find(|derived| derived.fact == "vehicle.category");
        assert!(
            origin.is_none_or(|origin| origin.column == "车辆型号" && origin.text == type_code)
        );
    }
}

/// The notes, the origins of derived facts and the faults of a list, in the caller's language.
fn messages_in(language: Language, file: &str) -> Vec<String> {
    let options = Options::parse_lines("", Some(language)).unwrap();
    let today = "2026-12-26".parse().unwrap();

    let mut messages = Vec::new();
    for row in List::read_with(file.as_bytes(), ReadPlan::LISTINGS, &options).unwrap() {
        let car = Listing::from_row(&row.unwrap(), today);
        messages.extend(car.derived.iter().map(ToString::to_string));
        messages.extend(car.notes.iter().chain(&car.faults).map(ToString::to_string));
    }
    messages
}

#[test]
fn explanations_of_derived_facts_and_notes_contain_no_untranslated_codes() {
    let chinese = "名称,车身形式,燃料,座位数,使用性质,备注\n大众 乙车 2019款 国六 2027年3月上牌,三厢,汽油,,营运,被盗 泡水 抵押 右舵\n甲车 增程 皮卡 欧五,,,900,,查封\n";
    let russian = "Название;Тип кузова;Топливо;Мест;Использование;Описание\nЛада 2019 Евро 5;седан;бензин;;коммерческое;в угоне, утопленник, в залоге, правый руль\nАкме пикап, последовательный гибрид;;;900;;утилизирован\n";

    for (language, file) in [(Language::Chinese, chinese), (Language::Russian, russian)] {
        let messages = messages_in(language, file);

        assert!(messages.len() >= 12, "{messages:#?}");
        // A make has its Latin name in Russian.
        let has_latin = |message: &&String| {
            message
                .replace("Lada", "")
                .contains(|letter: char| letter.is_ascii_alphabetic())
        };
        let mixed: Vec<&String> = messages.iter().filter(has_latin).collect();
        assert!(mixed.is_empty(), "{mixed:#?}");
    }
}

#[test]
fn derived_fact_is_explained_in_the_callers_language_and_quotes_its_cell() {
    let messages = messages_in(
        Language::English,
        "品牌,车身形式,燃料\n甲牌,三厢,92号汽油\n",
    );

    assert_eq!(
        messages,
        [
            r#"Category: passenger car, from "三厢" in the column "车身形式""#,
            r#"Powertrain: combustion, from "92号汽油" in the column "燃料""#,
        ]
    );
}

#[test]
fn json_line_error_and_proposed_setting_use_the_language_of_the_list() {
    let messages = messages_in(Language::Chinese, "{\"品牌\":\"甲牌\"}\n{\"品牌\":\n");
    let list = read_listings("品牌,某列\n甲牌,2020年5月\n");

    assert_eq!(messages, ["不是有效的JSON对象"]);
    assert!(
        list.notes.contains("如果“2020年5月”是初次登记日期"),
        "{}",
        list.notes
    );
}
