//! Lists whose headings say little or nothing. All cars are invented.

use serde_json::{Value, json};
use tongguan_lists::{List, Listing, ReadPlan, is_json_list};

use crate::listings::{affirmed_restrictions, assert_vehicle, car_with, read_listings, read_with};

fn guesses_of(car: &Listing) -> String {
    car.facts
        .get("listing.guesses")
        .and_then(Value::as_str)
        .unwrap_or_default()
        .replace("vehicle.", "")
}

#[test]
fn value_under_an_unknown_heading_is_a_guess_and_no_fact() {
    for (heading, cell, expected) in [
        (
            "挡位排量",
            "手动 / 1.4L",
            "engine_cc=1400;engine_cc_rounded=true;fuel=petrol",
        ),
        ("排量/续航", "520km", "powertrain=BEV"),
        ("allPower", "160kW", "power_kw=160"),
        ("firstCert", "2021-11", "first_registered=2021-11"),
        ("x", "2026-08", ""),
        ("x", "自动 / 纯电动", "powertrain=BEV"),
        ("到店", "2022-05", ""),
        ("x", "7.2L", ""),
        ("x", "55L", ""),
        ("x", "420km", ""),
        ("x", "90kW / 160kW", ""),
        ("油耗", "1.4L", ""),
        ("快充", "90kW", ""),
        ("保险到期", "2022-05", ""),
    ] {
        let list = read_listings(format!("车名,{heading}\n甲牌 乙车 2021款,{cell}\n"));

        assert_eq!(guesses_of(&list.cars[0]), expected, "{heading} {cell}");
        assert_eq!(
            list.notes.contains("已推测"),
            !expected.is_empty(),
            "{}",
            list.notes
        );
        assert_vehicle(
            &list.cars[0],
            json!({ "engine_cc": null, "power_kw": null, "first_registered": null, "fuel": null }),
        );
    }
}

#[test]
fn nothing_is_guessed_between_two_columns_or_for_the_registry() {
    let rivals = read_listings("车名,a,b\n甲牌 乙车 2021款,2021-03,2021-08\n");
    let plan = ReadPlan {
        needs_vin: true,
        ..ReadPlan::LISTINGS
    };
    let mut stored = List::read(
        "VIN,车名,a\nLSVAU2A37N2100005,甲牌 乙车 2021款 1.5L,80kW\n".as_bytes(),
        plan,
    )
    .unwrap();

    let row = stored.next().unwrap().unwrap();

    assert_eq!(guesses_of(&rivals.cars[0]), "");
    assert_eq!(
        [row.get("listing.guesses"), row.get("power_kw")],
        [None, None]
    );
}

#[test]
fn missing_fuel_is_guessed_from_the_title() {
    for (title, expected) in [
        ("乙车 2021款 1.5T", "fuel=petrol"),
        ("乙车 2021款 530Li", "fuel=petrol"),
        ("乙车 2021款 530Le", ""),
        ("Swift 2.0d", ""),
        ("乙车 2022款 401km 豪华型", "powertrain=BEV"),
        ("乙车 2022款 110km 豪华型", ""),
        ("小鹏 乙车 2022款", "powertrain=BEV"),
        ("小鹏 乙车 2026款", ""),
    ] {
        assert_eq!(guesses_of(&car_with("Title", title)), expected, "{title}");
    }
}

#[test]
fn rows_and_lines_without_headings_are_cars_whose_price_needs_a_setting() {
    for file in [
        "本田 乙车 2021款 1.5L 汽油,2021-04,5.9万,3.6万公里,2026-11-02\n日产 丙车 2020款 1.6L,2020-07,4.4万,6.1万公里,2026-11-02\n",
        "本周到店\n1. 21年4月 本田乙车 1.5L 汽油 3.6万公里 5.9万\n2、20年7月 日产丙车 1.6L 6.1万公里 4.4万\n",
    ] {
        let cars = read_listings(file).cars;
        let priced = read_with(file, "column #3=price").unwrap().cars;

        assert_eq!(cars.len(), 2);
        assert_vehicle(
            &cars[0],
            json!({ "make": "本田", "odometer_km": 36_000, "fuel": "petrol" }),
        );
        assert_eq!(guesses_of(&cars[0]), "first_registered=2021-04");
        assert_eq!(cars[0].facts.get("trip.price"), None);
        assert_eq!(priced[1].facts["trip.price"], 44_000);
    }
}

#[test]
fn block_of_labelled_lines_is_a_car_with_its_remarks() {
    let cars = read_listings("【车辆名称】本田 乙车\n【上牌时间】2021年4月\n已抵押\n\n【车辆名称】日产 丙车\n表显里程：6.1万公里\n").cars;

    assert_eq!(
        cars.iter().map(affirmed_restrictions).collect::<Vec<_>>(),
        ["lien", ""]
    );
    assert_vehicle(
        &cars[0],
        json!({ "first_registered": "2021-04", "odometer_km": null }),
    );
    assert_vehicle(&cars[1], json!({ "odometer_km": 61_000 }));
}

#[test]
fn all_rows_of_a_vin_have_its_bars_and_each_repeated_key_is_named() {
    let list = read_listings(
        "Stock no,VIN,Status\nA1,LSVAU2A37N2100005,\nB2,LSVAU2A37N2100005,mortgaged\nA1,LSVAU2A37N2100005,\nB2,LSVAU2A39N2100006,\n",
    );

    assert_eq!(
        list.cars
            .iter()
            .map(affirmed_restrictions)
            .collect::<Vec<_>>(),
        ["lien", "lien", "lien", ""]
    );
    assert!(list.notes.contains("\"A1\"") && list.notes.contains("\"B2\""));
}

#[test]
fn shifted_row_gets_one_message() {
    let car = read_listings("Title,Fuel,Seats\nAcme Swift, red,petrol,5\n")
        .cars
        .remove(0);

    assert_eq!((car.faults.len(), car.notes.len()), (1, 0));
}

#[test]
fn unusual_spellings_are_read() {
    let lines =
        "{\"make\": \"Acme\", \"registrationTime\": 1650000000000},\n{\"make\": \"Acme\"},\n";

    assert!(is_json_list(lines));
    assert_vehicle(
        &read_listings(lines).cars[0],
        json!({ "first_registered": "2022-04-15" }),
    );
    assert_vehicle(
        &car_with("Title", "Swift 1995 cm3"),
        json!({ "engine_cc": 1995, "model_year": null }),
    );
    assert_vehicle(
        &car_with("Category", "прицеп"),
        json!({ "body": "trailer" }),
    );
    assert_eq!(
        car_with("预计到港", "2027-02-10").facts["trip.arrival"],
        "2027-02-10"
    );
    assert_eq!(
        car_with("买家类型", "个人").facts["importer.kind"],
        "individual"
    );
}

#[test]
fn drive_beats_octane_and_a_stage_needs_a_heading() {
    let cars = read_listings("a,b,c,d\n本田 乙车 2021款 1.5L,92号,插电式混合动力,国VI\n").cars;

    assert_vehicle(
        &cars[0],
        json!({ "powertrain": "PHEV", "emission_standard.china": null }),
    );
}

#[test]
fn all_sheets_are_read_on_request_each_by_its_own_headings() {
    let mut workbook = rust_xlsxwriter::Workbook::new();
    for (name, rows) in [
        (
            "North",
            [["Make", "Mileage (km)", "Tag"], ["Acme", "41000", "$9,400"]],
        ),
        (
            "South",
            [
                ["Fuel", "Mileage (miles)", "Make"],
                ["diesel", "10000", "Bolt"],
            ],
        ),
    ] {
        workbook
            .add_worksheet()
            .set_name(name)
            .unwrap()
            .write_row_matrix(0, 0, rows)
            .unwrap();
    }
    let file = workbook.save_to_buffer().unwrap();

    let first = read_listings(&file);
    let all = read_with(&file, "sheets all\ncolumn Tag=price").unwrap();

    assert_eq!(first.cars.len(), 1);
    assert!(first.notes.contains("sheets all"), "{}", first.notes);
    assert!(first.proposals.contains(&"column Tag=price".to_owned()));
    assert_eq!([&all.cars[0].key, &all.cars[1].key], ["North!2", "South!2"]);
    assert_eq!(all.cars[0].facts["trip.price"], 9_400);
    assert_vehicle(
        &all.cars[1],
        json!({ "make": "Bolt", "odometer_km": 16_093 }),
    );
}

#[test]
fn heading_names_the_lek_only_by_its_code() {
    assert_eq!(
        car_with("Price (ALL)", "950000").facts["trip.currency"],
        "ALL"
    );
    assert_eq!(
        car_with("Price (all)", "950000").facts.get("trip.currency"),
        None
    );
}

#[test]
fn comma_of_a_number_does_not_make_a_text_a_table() {
    let list = read_listings(
        "Toyota Corolla 2021 1.5L 45,000 km $9,400\nHonda Fit 2020 1.3L 61,000 km $7,100\n",
    );

    assert_vehicle(&list.cars[1], json!({ "odometer_km": 61_000 }));
}

#[test]
fn bar_reaches_its_vin_across_a_long_list() {
    let file = format!(
        "VIN,Make,Remarks\nLSVAU2A30N2000001,Acme,\n{}lsvau2a30n2000001,Acme,mortgaged\n,Bolt,ok\n,,已抵押\n",
        ",Bolt,ok\n".repeat(1_000)
    );

    let cars = read_listings(file).cars;

    assert_eq!(
        [&cars[0], &cars[1], &cars[1_001]].map(affirmed_restrictions),
        ["lien", "", "lien"]
    );
    assert!(cars[1_002].facts.contains_key("vehicle.unread_column"));
}

#[test]
fn only_a_sale_price_is_taken_from_a_dealers_line_and_no_amount_stays_in_its_title() {
    for (amounts, price) in [
        ("收车价5.1万 售价6.8万", json!(68_000)),
        ("本钱51000 6.8w包过户", json!(68_000)),
        ("首付 5.1万", json!(null)),
        ("跑了 5.1万", json!(null)),
        ("采购： 5.1万 6.8万", json!(68_000)),
        ("5.1万 收的", json!(null)),
        ("purchase price $5100 price $6800", json!(6_800)),
        ("bought for 5100", json!(null)),
        ("拿货 5.1万", json!(null)),
        ("同行给 5.1万 卖 6.8万", json!(68_000)),
        ("置换来 5.1万，6.8万", json!(68_000)),
        ("调车，5.1万", json!(null)),
        ("拍卖 价 5.1万", json!(null)),
        ("新车 售价15.1万", json!(null)),
        ("价格 6.8万", json!(68_000)),
        ("5.1万 首付", json!(null)),
        ("$5100 at the auction", json!(null)),
        ("准新车 售价6.8万", json!(68_000)),
        ("6.8万 包过户费", json!(68_000)),
        ("5.1万 拿的", json!(null)),
        ("5.1万 调来的", json!(null)),
        ("6.8万 白色的", json!(68_000)),
        ("5.1万 置换价", json!(null)),
        ("无事故，6.8万 可议价", json!(68_000)),
        ("auction price $5100 asking price $6800", json!(6_800)),
        ("got it for 5100", json!(null)),
        ("白色 6.8万 一手车", json!(68_000)),
    ] {
        let line = format!("1. 22年3月上牌本田乙车 1.5L {amounts}\n");

        let car = read_with(line, "column #3=price").unwrap().cars.remove(0);

        assert_eq!(json!(car.facts.get("trip.price")), price, "{amounts}");
        assert!(!car.name.replace('.', "").contains("51"), "{}", car.name);
        assert_vehicle(&car, json!({ "first_registered": "2022-03" }));
    }
}

#[test]
fn remark_in_a_dealers_text_is_no_car_and_reaches_the_car_beside_it() {
    let block = "车型：本田 乙车\n上牌时间：2022/3\n";
    for (text, count) in [
        (
            "本田 乙车 2021款\n里程：4万公里\n全程本田4S店保养\n排量：1.5\n车况：已抵押".to_owned(),
            1,
        ),
        (
            "22年3月 本田乙车 1.5L\n本田金融抵押中 还欠3万".to_owned(),
            1,
        ),
        (
            "22年3月 本田乙车 1.5L\n2023年5月本田金融抵押中 3万".to_owned(),
            1,
        ),
        (
            "22年3月 本田乙车 1.5L\n2023年5月 5万公里时泡水".to_owned(),
            1,
        ),
        (
            "22年3月 本田乙车 1.5L\n21年5月 日产丙车 5万公里 4.4万 已抵押".to_owned(),
            2,
        ),
        (
            "22年3月 本田乙车 1.5L\n21年5月 日产 丙车 4.4万 已抵押".to_owned(),
            2,
        ),
        (
            "22年3月 本田乙车 1.5L\n2023年5月 本田乙车 已抵押，3万".to_owned(),
            1,
        ),
        (block.replace("乙车", "乙车 угон"), 1),
        (format!("{block}\n以下车辆均已抵押\n\n{block}"), 2),
        (format!("{block}\n日产 丙车 2021款 已抵押"), 2),
        (block.replace("乙车", "乙车 已抵押"), 1),
    ] {
        let cars = read_listings(&text).cars;

        assert_eq!(cars.len(), count, "{text}");
        let last = &cars[count - 1];
        assert!(
            affirmed_restrictions(last) == "lien"
                || last.facts.contains_key("vehicle.unread_column"),
            "{text}"
        );
    }
}

#[test]
fn car_with_a_service_history_is_a_car_and_a_visit_to_a_workshop_is_not() {
    for (line, count) in [
        ("21年5月 日产丙车 5.5万 全程4S保养", 2),
        ("21年5月 日产 丙车 5万公里 刚做保养", 2),
        ("2023年5月 本田4S店 3000元 保养", 1),
        ("2023年5月 本田 5万公里 保养", 1),
    ] {
        let cars = read_listings(format!("22年3月 本田乙车 1.5L\n{line}\n")).cars;

        assert_eq!(cars.len(), count, "{line}");
    }
}

#[test]
fn name_gives_no_value_that_it_only_resembles() {
    for (file, fact) in [
        ("车名,颜色\n赛欧3 2018款,白", "emission_standard.euro"),
        ("车名,x\n乙车 2021款,自动 / 柴油", "fuel"),
        ("Title,Year\nAcme truck 4.5T,2021", "engine_cc"),
        (
            "车名,x\n乙车 2021款 1.5L,自动 / 插电式混合动力",
            "powertrain",
        ),
        ("Model,Category\nHauler 4.5T,N2", "engine_cc"),
        ("品牌,x\n丰田,比亚迪 乙车 2023款 纯电", "powertrain"),
    ] {
        assert_vehicle(&read_listings(file).cars[0], json!({ fact: null }));
    }
}

#[test]
fn bare_litres_are_no_price() {
    let list = read_with("21年9月 丰田乙车 4.0 5万公里 30万\n", "column #3=price").unwrap();

    assert_eq!(list.cars[0].facts["trip.price"], 300_000);
}
