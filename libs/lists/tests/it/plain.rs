//! What any person would read at once is read, and files that cannot be read are refused clearly. All cars are invented.

use serde_json::json;
use tongguan_lists::{List, ListError, MAX_ROWS, Options, ReadPlan, is_json_list};

use crate::listings::{assert_vehicle, car_with, read_listings, read_with};
use crate::prices::price_of;

#[test]
fn column_without_a_value_of_its_kind_is_another_column() {
    for cells in [["used", "used"], ["featured", "bargain"]] {
        let list = read_listings(format!(
            "Make,category\nAcme,{}\nAcme,{}\n",
            cells[0], cells[1]
        ));

        assert_vehicle(
            &list.cars[0],
            json!({ "category": null, "unread_facts": null }),
        );
        assert_eq!(list.cars[0].notes, []);
        assert!(
            list.notes.contains("columns left out: category"),
            "{}",
            list.notes
        );
    }

    // One unknown word among known ones stays a question.
    let list = read_listings("Make,category\nAcme,M1\nAcme,N9\n");
    assert!(list.cars[1].facts.contains_key("vehicle.unread_facts"));
}

#[test]
fn column_whose_values_all_name_one_field_is_read() {
    let list = read_listings("Make,type,spec\nAcme,Электромобиль,LHD\nAcme,Гибрид,RHD\n");

    assert_vehicle(
        &list.cars[0],
        json!({ "powertrain": "BEV", "steering": "LHD" }),
    );
    assert_vehicle(
        &list.cars[1],
        json!({ "unspecified_hybrid": true, "steering": "RHD" }),
    );
    assert_eq!(
        list.notes.matches("because all its values say so").count(),
        2,
        "{}",
        list.notes
    );

    let ignored = read_with("Make,type\nAcme,Электромобиль\n", "column type=ignore").unwrap();
    assert_vehicle(&ignored.cars[0], json!({ "powertrain": null }));
    assert_vehicle(
        &car_with("Mirrors", "Electric"),
        json!({ "powertrain": null }),
    );
}

#[test]
fn decimal_mileage_of_a_chinese_list_counts_ten_thousands() {
    let list = read_listings("品牌,表显里程\n甲牌,3.27\n甲牌,12\n");

    assert_vehicle(&list.cars[0], json!({ "odometer_km": 32_700 }));
    assert_vehicle(&list.cars[1], json!({ "odometer_km": 120_000 }));
    assert_eq!(list.notes.matches("万公里").count(), 1, "{}", list.notes);
}

#[test]
fn price_in_two_currencies_and_range_of_months_are_read_with_one_note() {
    let row = "Acme,2020-02 to 2020-09,\"$ 8 700\n761 000 сом\"\n";

    let list = read_listings(format!("Make,First registration,Price\n{row}{row}"));

    assert_vehicle(&list.cars[1], json!({ "first_registered": "2020" }));
    assert_eq!(price_of(&list.cars[1]), json!([8_700, "USD"]));
    assert_eq!(list.cars[1].notes, []);
    assert_eq!(list.notes.matches("such as").count(), 2, "{}", list.notes);
}

#[test]
fn notes_write_settings_as_the_caller_takes_them() {
    let mut options = Options::default();
    options.format_setting = Some(|name, value| format!("--{name} {value}"));

    let mut list =
        List::read_with(b"Make,Power\nAcme,110\n", ReadPlan::LISTINGS, &options).unwrap();
    list.by_ref().for_each(drop);

    assert!(list.notes()[0].ends_with("--unit Power=hp or --unit Power=kW"));
}

#[test]
fn script_and_cut_off_json_are_refused_as_a_whole() {
    let script = "// stock\nconst CARS = [{\"make\": \"Acme\"}];\n";
    assert!(is_json_list(script));
    assert!(matches!(read_with(script, ""), Err(ListError::Script)));

    for cut_off in [
        "{\n \"cars\": [\n  {\n   \"make\": \"Acme\"\n  },\n  {",
        "{\"cars\": [\n{\"make\": \"Acme\"},\n{\"ma",
    ] {
        assert!(
            matches!(read_with(cut_off, ""), Err(ListError::Json { .. })),
            "{cut_off}"
        );
    }
}

#[test]
fn json_with_too_many_rows_or_values_is_refused_before_it_is_parsed() {
    // Neither text is closed, so a parser would give another error.
    let rows = format!("{{\"cars\": [{}", "{},".repeat(MAX_ROWS as usize + 1));
    let pages = format!("[{}", format!("[{}{{}}],", "{},".repeat(999)).repeat(2_001));

    assert!(matches!(read_with(rows, ""), Err(ListError::Long)));
    assert!(matches!(read_with(pages, ""), Err(ListError::ManyValues)));
}

#[test]
fn year_and_month_in_two_columns_are_one_date() {
    for (headings, cells, fact) in [
        ("year,month", "2021,3", "first_registered"),
        (
            "firstRegYear,firstRegMonth",
            "2021年,3月",
            "first_registered",
        ),
        (
            "Month of manufacture,Year of manufacture",
            "March,2021",
            "manufactured",
        ),
        ("Год выпуска,Месяц", "2021,03", "manufactured"),
    ] {
        let list = read_listings(format!("Make,{headings}\nAcme,{cells}\nAcme,{cells}"));

        assert_vehicle(&list.cars[1], json!({ fact: "2021-03" }));
        assert!(!list.notes.contains("left out"), "{}", list.notes);
    }

    let list = read_listings("Make,Year,Warranty months,transferRegYear\nAcme,2021,6,2024");
    assert_vehicle(&list.cars[0], json!({ "first_registered": null }));
}

#[test]
fn plain_price_is_read_with_one_note() {
    for (file, price, note) in [
        (
            "Make;Price (EUR)\nAcme;18.500\nAcme;9.000",
            json!([18_500, "EUR"]),
            "mark between thousands",
        ),
        (
            "carname,price\n远行 2021款,8.35\n远行 2020款,7",
            json!([83_500, "CNY"]),
            "is read as 万",
        ),
        (
            "make,fobTianjinUsd\nAcme,8400\nAcme,9100",
            json!([8_400, "USD"]),
            "is read as price",
        ),
    ] {
        let list = read_listings(file);

        assert_eq!(price_of(&list.cars[0]), price);
        assert_eq!(list.notes.matches(note).count(), 1, "{}", list.notes);
        assert_eq!(list.cars[1].notes, []);
    }
}

#[test]
fn words_of_the_trade_give_body_and_drive() {
    let crane = read_listings("Наименование,Категория\nAcme автокран 16 т,Спецтехника");

    assert_vehicle(
        &crane.cars[0],
        json!({ "body": "crane_truck", "unread_facts": null }),
    );
    assert_vehicle(
        &car_with("Category", "Best seller"),
        json!({ "unread_facts": null }),
    );
    for title in [
        "Swift 1.5T DHT 105km",
        "Swift 1.5L 110km Max",
        "Swift 1.5T 纯电续航150km",
    ] {
        assert_vehicle(
            &car_with("Title", title),
            json!({ "powertrain": null, "unspecified_hybrid": true }),
        );
    }
    assert_vehicle(
        &car_with("Title", "Swift 1.5L 90km only"),
        json!({ "powertrain": "ICE" }),
    );
    assert_vehicle(
        &car_with("Title", "Swift 1.5L, 90 km"),
        json!({ "powertrain": "ICE" }),
    );
}

#[test]
fn label_in_the_row_of_a_car_is_no_heading() {
    let file = "a_1,b_1,c_1\nAcme Swift,$8400,\"Price, USD\"\nAcme Swift,$9100,\"Price, USD\"";

    assert!(matches!(
        read_with(file, ""),
        Err(ListError::NoHeadings { .. })
    ));
    assert_eq!(read_with(file, "column a_1=title").unwrap().cars.len(), 2);
}

#[test]
fn trim_is_named_with_make_and_model() {
    let list =
        read_listings("brand,model,trim\nAcme,Swift,1.6 AT Plus\nAcme,Swift,Acme Swift Plus");

    assert_eq!(list.cars[0].name, "Acme Swift 1.6 AT Plus");
    assert_eq!(list.cars[1].name, "Acme Swift Plus");
}
