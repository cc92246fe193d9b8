//! `check` answers the rows of a list on several threads, and prints them in the order of the file.

use serde_json::Value;

use crate::days::run;
use crate::process::fresh_folder;

#[test]
fn json_keeps_the_order_of_the_file_and_leaves_out_an_unreadable_first_row() {
    let folder = fresh_folder();
    let cars: Vec<String> = (0..100)
        .map(|number| format!("比亚迪,汽油,{}-06", 2015 + number % 10))
        .collect();
    let list = format!(
        "品牌,燃料种类,注册登记日期\n比亚迪,汽油,2020-06,多,余\n{}",
        cars.join("\n")
    );
    std::fs::write(folder.join("cars.csv"), list).unwrap();

    let (code, output) = run(
        &folder,
        &[
            "check",
            "cars.csv",
            "--to",
            "KG",
            "--json",
            "--on",
            "2026-12-30",
        ],
    );

    let answers: Vec<Value> = serde_json::from_str(&output).unwrap();
    let lines: Vec<u64> = answers
        .iter()
        .map(|car| car["line"].as_u64().unwrap())
        .collect();
    assert_eq!(lines, (3..103).collect::<Vec<_>>());
    assert_eq!(code, Some(2));
    std::fs::remove_dir_all(folder).unwrap();
}
