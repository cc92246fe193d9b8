//! The command line answers for the day on which it is asked.

use std::path::Path;

use serde_json::{Value, json};

use crate::process::{fresh_folder, tongguan_command};

/// The exit code and the standard output of a command in a folder.
pub(crate) fn run(folder: &Path, arguments: &[&str]) -> (Option<i32>, String) {
    let output = tongguan_command(folder).args(arguments).output().unwrap();
    (
        output.status.code(),
        String::from_utf8(output.stdout).unwrap(),
    )
}

#[test]
fn check_answers_a_file_and_a_list_as_on_the_named_day() {
    let folder = fresh_folder();
    let facts = json!({ "vehicle.category": "M1", "vehicle.use_nature": "taxi", "vehicle.fuel": "electric", "vehicle.first_registered": "2020-06-10" });
    std::fs::write(folder.join("car.json"), facts.to_string()).unwrap();
    std::fs::write(
        folder.join("cars.csv"),
        "品牌,使用性质,燃料种类,注册登记日期\n比亚迪,出租客运,纯电动,2020-06-10\n",
    )
    .unwrap();

    for file in ["car.json", "cars.csv"] {
        let check_on = |day| {
            run(
                &folder,
                &["check", file, "--to", "KG", "--no-result", "--on", day],
            )
            .0
        };

        assert_eq!(check_on("2027-06-09"), Some(0), "{file}");
        assert_eq!(check_on("2027-06-10"), Some(1), "{file}");
        assert_eq!(check_on("2027-06-31"), Some(2), "{file}");
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn taxi_in_its_last_year_gets_the_true_reason_and_no_advice_for_a_past_day() {
    let folder = fresh_folder();
    let samples = tongguan::dossier::samples();
    let (_, sample) = samples
        .iter()
        .find(|(name, _)| name.starts_with("02"))
        .unwrap();
    let mut taxi: Value = serde_json::from_str(sample).unwrap();
    let registered = json!({ "year": 2019, "month": 2, "day": 20 });
    taxi["vehicle"]["use_nature"] = json!("D");
    taxi["vehicle"]["manufactured"] = json!({ "year": 2019, "month": 1, "day": 8 });
    taxi["vehicle"]["model_year"] = json!(2019);
    taxi["vehicle"]["first_registered"] = registered.clone();
    taxi["documents"][2]["statements"]["first_registered"] = registered;
    std::fs::write(folder.join("taxi.json"), taxi.to_string()).unwrap();

    let (_, answer) = run(&folder, &["clear", "taxi.json", "--lang", "en"]);

    assert!(answer.contains("CN-BAN-1Y"), "{answer}");
    assert!(!answer.contains("scrapping standard"), "{answer}");
    assert!(!answer.contains("19 February 2026"), "{answer}");
    std::fs::remove_dir_all(folder).unwrap();
}
