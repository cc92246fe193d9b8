//! `check` answers the rows of a list on several threads, and prints them in the order of the file.

use serde_json::Value;

use crate::days::run;
use crate::process::{fresh_folder, tongguan_command};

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

#[test]
fn check_of_a_file_says_that_it_does_not_use_the_server() {
    let folder = fresh_folder();
    std::fs::write(
        folder.join("cars.csv"),
        "Make,First registered\nGeely,2024-03\n",
    )
    .unwrap();

    let output = tongguan_command(&folder)
        .args("check cars.csv --to KZ --on 2026-12-30 --lang en --server unused".split(' '))
        .output()
        .unwrap();

    assert!(output.status.success(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("--server is used only for a VIN"));
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn missing_file_is_not_called_a_vin() {
    let folder = fresh_folder();

    let output = tongguan_command(&folder)
        .args(["check", "cars.csv", "--to", "KZ"])
        .output()
        .unwrap();

    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        String::from_utf8_lossy(&output.stderr),
        "tongguan: cars.csv: there is no such file\n"
    );
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn summary_names_the_option_that_gives_most_cars_their_figure() {
    let folder = fresh_folder();
    let car = "Geely,2024-03,petrol,1498,$9400\n";
    std::fs::write(
        folder.join("cars.csv"),
        format!("Make,First registered,Fuel,Displacement,Tag\n{car}{car}"),
    )
    .unwrap();
    let check = ["check", "cars.csv", "--to", "KZ", "--on", "2026-12-30"];

    let (_, before) = run(&folder, &check);
    let (_, after) = run(&folder, &[&check[..], &["--column", "Tag=price"]].concat());

    assert!(
        before.contains("2 of 2 cars a figure that they lack: price.\n  Add --column Tag=price"),
        "{before}"
    );
    assert!(
        after.contains("answered: 2") && !after.contains("One column"),
        "{after}"
    );
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn guessed_engine_size_is_named_once_among_the_assumptions() {
    let folder = fresh_folder();
    let cars = "Make,First registered,Fuel,Price,Extra\nGeely,2024-03,petrol,$9400,auto / 1.5L\n";
    std::fs::write(folder.join("cars.csv"), cars).unwrap();

    let check = [
        "check",
        "cars.csv",
        "--to",
        "RU,KZ",
        "--on",
        "2026-12-30",
        "--all",
    ];
    let (_, answer) = run(&folder, &check);

    let assumed = answer.lines().find(|line| line.starts_with("Assumed"));
    assert_eq!(assumed.unwrap().matches("500 cc").count(), 1, "{answer}");
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn unreadable_file_is_refused_in_the_chosen_language() {
    let folder = fresh_folder();

    for (name, content, message) in [
        ("a.csv", "", "空"),
        ("a.json", "{\"a\": ", "不是有效的 JSON"),
    ] {
        std::fs::write(folder.join(name), content).unwrap();
        let output = tongguan_command(&folder)
            .args(["check", name, "--to", "KZ", "--lang", "zh"])
            .output()
            .unwrap();

        assert_eq!(output.status.code(), Some(2));
        assert!(
            String::from_utf8_lossy(&output.stderr).contains(message),
            "{output:?}"
        );
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn figure_for_a_company_does_not_read_as_that_of_both_buyers() {
    let folder = fresh_folder();
    std::fs::write(
        folder.join("cars.csv"),
        "VIN,Price (CNY)\nLSVTGA214N2000002,70000\n",
    )
    .unwrap();
    let arguments: Vec<&str> = "check cars.csv --to RU --json --on 2027-01-02 --lang en"
        .split(' ')
        .collect();

    let (_, output) = run(&folder, &arguments);

    assert!(
        output.contains("import charges not estimated; for a company"),
        "{output}"
    );
    std::fs::remove_dir_all(folder).unwrap();
}
