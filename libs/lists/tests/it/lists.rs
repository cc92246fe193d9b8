//! Car lists as exporters, marketplaces and dealers keep them, compared with a clean list of the same content.

use rust_xlsxwriter::{Format, Formula, Workbook};
use tongguan_lists::{CarRow, List, ListError, ReadPlan, Value, find_field};

const PLAN: ReadPlan = ReadPlan {
    wants_field: |name| find_field(name).is_some(),
    custom_column: |_| None,
    needs_vin: true,
};

/// Also takes cars without VIN, as listings for sale.
const PLAN_WITHOUT_VIN: ReadPlan = ReadPlan {
    needs_vin: false,
    ..PLAN
};

const HEADINGS: &str = "vin,brand,vehicle_type,first_registered,power_kw,gross_mass_kg,imported";
const CARS: &str = "LSVTGE018N0001030,大众牌,K33,2022-05-17,110.5,1840,false\n\
    LSVTGE01XN0001031,哈弗牌,K32,2021-11-03,145,2250,true\n";

struct ReadList {
    rows: Vec<CarRow>,
    notes: Vec<String>,
}

fn read_list(bytes: &[u8]) -> Result<ReadList, ListError> {
    read_with_plan(PLAN, bytes)
}

fn read_with_plan(plan: ReadPlan, bytes: &[u8]) -> Result<ReadList, ListError> {
    let mut list = List::read(bytes, plan)?;
    let rows = list.by_ref().collect::<Result<_, _>>()?;
    let notes = list.notes();
    Ok(ReadList { rows, notes })
}

/// Returns the values of each car, without their positions.
fn read_values(bytes: &[u8]) -> Vec<Vec<(String, Value)>> {
    let list = read_list(bytes).unwrap();
    let cells = |row: &CarRow| {
        assert_eq!(row.faults, [], "line {}", row.line);
        let mut cells: Vec<_> = row
            .cells
            .iter()
            .map(|cell| (cell.field.to_string(), cell.value.clone()))
            .collect();
        cells.sort_by(|(left, _), (right, _)| left.cmp(right));
        cells
    };
    list.rows.iter().map(cells).collect()
}

fn reference_values() -> Vec<Vec<(String, Value)>> {
    read_values(format!("{HEADINGS}\n{CARS}").as_bytes())
}

#[test]
fn csv_dialects_and_encodings_give_the_same_values() {
    let expected = reference_values();
    assert_eq!((expected.len(), expected[0].len()), (2, 8));

    let chinese_headings = "车架号;品牌;车辆类型;初次登记日期;功率(kW);总质量;是否进口";
    for text in [
        format!("\u{feff}{HEADINGS}\r\n{}", CARS.replace('\n', "\r\n")),
        format!("{HEADINGS}\n{CARS}").replace(',', "\t"),
        format!("{HEADINGS}\n{CARS}")
            .replace(',', ";")
            .replace("110.5", "110,5")
            .replace("1840", "1.840"),
        format!("sep=,\n{HEADINGS}\n{CARS}"),
        format!("2026年3月库存表,,,,,,\n\n{HEADINGS}\n\n{CARS}\n合计,,,,255.5,4090,\n"),
        format!(
            "{}\n{}",
            chinese_headings.replace(';', ","),
            CARS.replace("2022-05-17", "2022.5.17")
                .replace("false", "否")
        ),
        format!(
            "{},备注\n{}",
            HEADINGS.to_uppercase(),
            CARS.replace('\n', ",原版原漆\n")
        ),
        format!("{HEADINGS}\n,,,,kW,kg,\n{CARS}"),
        format!(
            "{HEADINGS}\n{}",
            CARS.replace("2022-05-17", "17/05/2022")
                .replace("2021-11-03", "03/11/2021")
        ),
        format!(
            "{HEADINGS}\n{}",
            CARS.replace("LSVTGE018N0001030", "lsvtge018n0001030")
                .replace("1840", "\"1,840 kg\"")
        ),
    ] {
        assert_eq!(read_values(text.as_bytes()), expected, "{text}");
    }

    let text = format!("{chinese_headings}\n{}", CARS.replace(',', ";"));
    let utf_16: Vec<u8> = format!("\u{feff}{text}")
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    assert_eq!(read_values(&utf_16), expected);
    assert_eq!(read_values(&encoding_rs::GBK.encode(&text).0), expected);
}

#[test]
fn workbook_gives_the_same_values_as_csv() {
    let mut workbook = Workbook::new();
    workbook
        .add_worksheet()
        .write_string(0, 0, "价格说明")
        .unwrap();

    let sheet = workbook.add_worksheet();
    sheet.write_string(1, 1, "三月库存").unwrap();
    let date = Format::new().set_num_format("yyyy/m/d");
    for (column, heading) in (1..).zip(HEADINGS.split(',')) {
        sheet.write_string(3, column, heading).unwrap();
    }

    for (row, (line, serial)) in (4..).zip(CARS.lines().zip([44_698, 44_503])) {
        let cells: Vec<&str> = line.split(',').collect();
        for (column, cell) in (1..).zip(&cells[..3]) {
            sheet.write_string(row, column, *cell).unwrap();
        }
        sheet
            .write_number_with_format(row, 4, serial, &date)
            .unwrap();
        sheet
            .write_number(row, 5, cells[4].parse::<f64>().unwrap())
            .unwrap();
        sheet
            .write_formula(row, 6, Formula::new("=1").set_result(cells[5]))
            .unwrap();
        sheet.write_boolean(row, 7, cells[6] == "true").unwrap();
    }

    let bytes = workbook.save_to_buffer().unwrap();

    assert_eq!(read_values(&bytes), reference_values());
    let list = read_list(&bytes).unwrap();
    assert_eq!(list.rows[0].line, 5);
    assert!(
        list.notes.iter().any(|note| note.contains("三月库存")),
        "{:?}",
        list.notes
    );
}

#[test]
fn json_gives_the_same_values_as_csv() {
    let cars = [
        "{\"VIN\":\"LSVTGE018N0001030\",\"brand\":\"大众牌\",\"vehicleType\":\"K33\",\"firstRegistered\":{\"year\":2022,\"month\":5,\"day\":17},\"powerKw\":110.5,\"gross_mass_kg\":\"1840\",\"imported\":false}",
        "{\"vin\":\"LSVTGE01XN0001031\",\"brand\":\"哈弗牌\",\"vehicle_type\":\"K32\",\"first_registered\":\"2021/11/3\",\"power_kw\":145.0,\"gross_mass_kg\":2250,\"imported\":\"是\",\"price\":1}",
    ];
    // A list may have more lines than a table may have rows.
    let long = "\n".repeat(500_001);
    for text in [cars.join("\n\n"), format!("[{long}{}]", cars.join(",\n"))] {
        assert_eq!(read_values(text.as_bytes()), reference_values(), "{text}");
    }
}

#[test]
fn column_notes_appear_once_in_the_language_of_the_list() {
    let text = "序号,车架号,功率(马力),表显里程(万公里),颜色(内饰),备注\n\
        1,LSVTGE018N0001030,150,4.52,黑,好\n2,LSVTGE01XN0001031,120,3.1,白,好\n";

    let list = read_list(text.as_bytes()).unwrap();

    let expected = Value::Odometer {
        value: 45_200,
        miles: false,
    };
    assert_eq!(list.rows[0].get("power_kw"), Some(&Value::Number(110.3)));
    assert_eq!(list.rows[0].get("odometer"), Some(&expected));
    assert_eq!(list.rows[0].get("colour"), None);

    let notes = list.notes.join("\n");
    assert_eq!(notes.lines().count(), 4, "{notes}");
    for expected_note in [
        "序号, 备注",
        "颜色(内饰)",
        "由马力换算为kW",
        "由万公里换算为km",
    ] {
        assert!(notes.contains(expected_note), "{expected_note}: {notes}");
    }
}

#[test]
fn allowed_fuels_include_electric() {
    let text = "VIN,Fuel\nLSVTGE018N0001030,steam\nLSVTGE01XN0001031,electric\n";

    let list = read_list(text.as_bytes()).unwrap();

    assert!(
        list.rows[0].faults[0]
            .to_string()
            .contains("electric (BEV)")
    );
    assert_eq!(list.rows[1].faults, []);
}

#[test]
fn unreadable_cell_is_reported_with_the_allowed_values() {
    let text = "VIN,First registered,Fuel,Gross mass\n\
        LSVTGE018N0001030,01/02/2026,water,2.000\nLSVTGE01XN0001031,2021-11-03,Petrol,2250\n";

    let list = read_list(text.as_bytes()).unwrap();

    assert!(list.rows[1].faults.is_empty());
    let faults: Vec<String> = list.rows[0]
        .faults
        .iter()
        .map(ToString::to_string)
        .collect();
    assert_eq!(faults.len(), 3, "{faults:?}");
    assert!(
        faults[0].contains("First registered: \"01/02/2026\" can mean 2026-02-01 or 2026-01-02")
    );
    assert!(
        faults[1].contains("water") && faults[1].contains("petrol (PETROL)"),
        "{faults:?}"
    );
    assert!(faults[2].contains("2000 or 2.000"), "{faults:?}");
}

#[test]
fn wrong_check_digit_is_kept_and_warned_of_without_a_guess() {
    let list = read_list("车架号,品牌\nLSVTGE015N0001001,大众牌\n".as_bytes()).unwrap();

    let row = &list.rows[0];
    assert_eq!((row.vin(), row.faults.len()), ("LSVTGE015N0001001", 0));
    assert!(
        row.warnings[0].reason == "有一位字符有误（校验位不符），请对照登记证书核对",
        "{:?}",
        row.warnings
    );
}

#[test]
fn conflicting_columns_and_files_without_cars_are_refused() {
    let twice = "车架号,初次登记日期,注册日期\nLSVTGE018N0001030,2018-12-28,2019-06-01\n";
    let refused = read_list(twice.as_bytes()).err().unwrap().to_string();
    assert!(
        refused.contains("初次登记日期") && refused.contains("注册日期"),
        "{refused}"
    );

    for (text, word) in [
        ("brand,model\nx,y\n", "no column VIN"),
        ("vin,brand\n", "no cars yet"),
        ("", "empty"),
        (
            "<html><table><tr><td>vin</td></tr></table></html>",
            "web page",
        ),
        ("%PDF-1.7", "PDF"),
        ("[1,", "JSON"),
    ] {
        let refused = read_list(text.as_bytes()).err().unwrap().to_string();
        assert!(refused.contains(word), "{text}: {refused}");
    }
}

#[test]
fn filled_in_template_applies_its_list_wide_values_to_every_car() {
    let template = tongguan_lists::template_workbook().unwrap();
    // The empty template has headings, but no car.
    assert!(matches!(
        read_list(&template),
        Err(ListError::NoCars { .. })
    ));

    let titles: Vec<String> = ["vin", "brand", "fuel"]
        .iter()
        .map(|name| find_field(name).unwrap().title())
        .collect();
    let mut workbook = Workbook::new();
    let cars = workbook.add_worksheet();
    for (column, (title, cell)) in titles
        .iter()
        .zip(["LSVTGE018N0001030", "大众牌", "汽油 petrol"])
        .enumerate()
    {
        cars.write_string(0, column as u16, format!("*{title}"))
            .unwrap();
        cars.write_string(1, column as u16, cell).unwrap();
    }

    let shared_sheet = workbook.add_worksheet();
    for (row, (name, cell)) in [
        ("destination", "哈萨克斯坦 Kazakhstan"),
        ("exporter_name", "丝途公司"),
    ]
    .iter()
    .enumerate()
    {
        shared_sheet
            .write_string(row as u32, 0, find_field(name).unwrap().title())
            .unwrap();
        shared_sheet.write_string(row as u32, 1, *cell).unwrap();
    }

    let list = read_list(&workbook.save_to_buffer().unwrap()).unwrap();

    let text = |name: &str| match list.rows[0].get(name) {
        Some(Value::Text(text)) => text.clone(),
        other => panic!("{name}: {other:?}"),
    };
    assert_eq!(
        [text("fuel"), text("destination"), text("exporter_name")],
        ["PETROL", "KZ", "丝途公司"]
    );
}

#[test]
fn too_many_rows_are_refused_on_opening() {
    let mut text = "vin\n".to_owned();
    text.extend(std::iter::repeat_n("LSVTGE018N0001030\n", 500_001));
    assert!(matches!(
        List::read(text.as_bytes(), PLAN),
        Err(ListError::Long)
    ));
}

#[test]
fn more_columns_than_excel_allows_are_refused() {
    let open_with_width = |columns: usize| {
        let text = format!("vin{}\nLSVTGE018N0001030\n", ",备注".repeat(columns - 1));
        List::read(text.as_bytes(), PLAN).map(drop)
    };
    assert!(open_with_width(16_384).is_ok());
    assert!(matches!(open_with_width(16_385), Err(ListError::Wide)));
}

#[test]
fn exporters_stock_list_is_read_without_settings() {
    let text = "某某汽贸 12月库存表,,,,,,\n\
        序号,车架号,燃料种类,表显里程(万公里),出口价(美元),目的国,备注\n\
        1,LSVTGE018N0001030,汽油,4.52,9400,哈萨克斯坦,=补充:两把钥匙\n\
        2,LSVTGE01XN0001031,48V轻混,3.1,10800,肯尼亚,\n\
        合计,2台,,,20200,,\n\
        共2台,,,,,,\n";

    let list = read_list(text.as_bytes()).unwrap();

    let text = |row: usize, name: &str| match list.rows[row].get(name) {
        Some(Value::Text(text)) => text.clone(),
        other => panic!("{name}: {other:?}"),
    };
    assert_eq!(list.rows.len(), 2, "{:?}", list.notes);
    // Petrol alone is a combustion engine; a hybrid is listed as one.
    assert_eq!(
        [text(0, "powertrain"), text(1, "powertrain")],
        ["ICE", "MHEV"]
    );
    assert_eq!(
        [text(0, "destination"), text(1, "destination")],
        ["KZ", "KE"]
    );
    assert_eq!(list.rows[0].get("value_usd"), Some(&Value::Number(9_400.0)));

    let has_note = |fragment: &str| list.notes.iter().any(|note| note.contains(fragment));
    assert!(
        has_note("按燃料汽油取燃油") && has_note("第5行不是车辆"),
        "{:?}",
        list.notes
    );
}

#[test]
fn excel_serial_dates_are_read_with_a_note() {
    let text = CARS
        .replace("2022-05-17", "44698")
        .replace("2021-11-03", "44503");
    let text = format!("{HEADINGS}\n{text}");

    assert_eq!(read_values(text.as_bytes()), reference_values());
    let notes = read_list(text.as_bytes()).unwrap().notes;
    let expected_note = "first_registered: 44698 is read as an Excel date, 2022-05-17";
    assert!(notes.iter().any(|note| note == expected_note), "{notes:?}");
}

#[test]
fn commodity_code_is_read_without_its_separators() {
    for grouped in ["8703.22.3010", "8703 2230 10", "\"8,703,223,010\""] {
        let text = format!("vin,commodity_code\nLSVTGE018N0001030,{grouped}\n");
        let code = (
            "commodity_code".to_owned(),
            Value::Text("8703223010".into()),
        );
        assert!(read_values(text.as_bytes())[0].contains(&code), "{grouped}");
    }
}

#[test]
fn merged_cells_apply_to_every_row_that_they_cover() {
    let mut workbook = Workbook::new();
    let sheet = workbook.add_worksheet();
    let plain = Format::new();
    let mut merge = |top, column, bottom, right, text: &str| {
        sheet
            .merge_range(top, column, bottom, right, text, &plain)
            .unwrap();
    };
    for (column, heading) in (0..).zip(["车架号", "品牌", "目的国", "备注"]) {
        merge(0, column, 1, column, heading);
    }
    merge(0, 4, 0, 5, "车辆信息");
    merge(2, 1, 3, 1, "大众牌");
    merge(2, 2, 3, 2, "哈萨克斯坦");
    for (row, column, text) in [
        (1, 4, "颜色"),
        (1, 5, "表显里程(万公里)"),
        (2, 0, "LSVTGE018N0001030"),
        (2, 4, "白"),
        (3, 0, "LSVTGE01XN0001031"),
        (3, 5, "4.52"),
    ] {
        sheet.write_string(row, column, text).unwrap();
    }

    let cars = read_values(&workbook.save_to_buffer().unwrap());

    let text = |name: &str, text: &str| (name.to_owned(), Value::Text(text.to_owned()));
    let odometer = Value::Odometer {
        value: 45_200,
        miles: false,
    };
    let brand = text("brand", "大众牌");
    let destination = text("destination", "KZ");
    let first = [
        brand.clone(),
        text("colour", "A"),
        destination.clone(),
        text("vin", "LSVTGE018N0001030"),
    ];
    let second = [
        brand,
        destination,
        ("odometer".to_owned(), odometer),
        text("vin", "LSVTGE01XN0001031"),
    ];
    assert_eq!(cars, [first, second]);
}

#[test]
fn headings_on_two_lines_are_merged() {
    let car = "LSVTGE018N0001030,大众,白,哈萨克斯坦,好";
    let expected = read_values(format!("车架号,品牌,颜色,目的国,备注\n{car}").as_bytes());
    for headings in [
        "车架号,车辆信息,,目的国,备注\n,品牌,颜色,,",
        "车辆信息,,,目的国,备注\n车架号,品牌,颜色,,",
        "VIN,Brand,Colour,Destination,Remarks\n车架号,品牌,颜色,目的国,备注",
    ] {
        let text = format!("{headings}\n{car}\n");
        assert_eq!(read_values(text.as_bytes()), expected, "{headings}");
    }
}

#[test]
fn first_car_sheet_is_read_and_other_sheets_are_left_out() {
    let mut workbook = Workbook::new();
    for lines in [
        ["品牌,数量", "大众,2"],
        ["车架号,品牌,目的国,备注", "LSVTGE018N0001030,大众,,好"],
        [
            "车架号,品牌,目的国,备注",
            "LSVTGE01XN0001031,大众,肯尼亚,好",
        ],
    ] {
        let sheet = workbook.add_worksheet();
        for (row, line) in (0..).zip(lines) {
            for (column, cell) in (0..).zip(line.split(',')) {
                sheet.write_string(row, column, cell).unwrap();
            }
        }
    }

    let list = read_with_plan(PLAN_WITHOUT_VIN, &workbook.save_to_buffer().unwrap()).unwrap();

    let cars: Vec<&str> = list.rows.iter().map(CarRow::vin).collect();
    assert_eq!(cars, ["LSVTGE018N0001030"]);
    assert_eq!(list.rows[0].get("destination"), None);
    let notes = list.notes.join("\n");
    assert!(notes.contains("Sheet3；如需一并读取"), "{notes}");
}

#[test]
fn partial_vins_and_totals_are_left_out_of_listings() {
    let text = "车架号,品牌,型号,表显里程(km)\n001030,大众,途观,45200\n合计,,,45200\n";
    for text in [text, &text.replace("车架号", "编号")] {
        let list = read_with_plan(PLAN_WITHOUT_VIN, text.as_bytes()).unwrap();
        assert_eq!(list.rows.len(), 1, "{:?}", list.notes);
        let row = &list.rows[0];
        assert_eq!((row.vin(), row.faults.len(), row.cells.len()), ("", 0, 3));
    }
}

#[test]
fn electric_in_the_fuel_column_sets_the_powertrain() {
    for text in [
        "{\"vin\":\"LSVTGE018N0001030\",\"fuel\":\"electric\",\"powertrain\":\"BEV\"}",
        "vin,fuel,powertrain\nLSVTGE018N0001030,纯电动,\n",
    ] {
        let powertrain = ("powertrain".to_owned(), Value::Text("BEV".to_owned()));
        assert_eq!(read_values(text.as_bytes())[0][0], powertrain, "{text}");
    }
}

#[test]
fn full_width_characters_and_placeholders_are_understood() {
    let text = "vin,first_registered,engine_cc,imported,modified\n\
        LSVTGE018N0001030,２０２２－０５－１７,１．５９８,/,未知\n";
    let expected = [
        ("engine_cc".to_owned(), Value::Number(1_598.0)),
        (
            "first_registered".to_owned(),
            Value::Date("2022-05-17".parse().unwrap()),
        ),
        ("vin".to_owned(), Value::Text("LSVTGE018N0001030".into())),
    ];
    assert_eq!(read_values(text.as_bytes()), [expected]);
}

#[test]
fn small_mileage_is_ambiguous_if_other_rows_have_decimal_mileages() {
    let text = "车架号,里程\nLSVTGE018N0001030,4.52\nLSVTGE01XN0001031,3\n";
    for row in read_list(text.as_bytes()).unwrap().rows {
        assert!(row.faults[0].reason.contains("万公里"), "{:?}", row.faults);
    }
    let plain = read_values(text.replace("4.52", "45200").as_bytes());
    assert_eq!(plain.len(), 2);
}
