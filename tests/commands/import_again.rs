//! Repeated imports of a car list: the same cars in a new file, a corrected value, a new mileage.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

use crate::process::fresh_folder;
use crate::registry::{RegistryProcess, vin};

const HEADINGS: &str = "2026年3月库存表\n序号,车架号,品牌,型号,车辆类型,使用性质,动力类型,初次登记日期,表显里程(万公里),备注\n";

/// Writes a list of two cars in GBK, the encoding of Chinese Excel, and imports it.
fn run_import(
    folder: &Path,
    address: &str,
    name: &str,
    days: [&str; 2],
    arguments: &[&str],
) -> Output {
    let cars = days.iter().zip(1..).map(|(day, row)| {
        format!(
            "{row},{},试验牌,T1,小型轿车,非营运,燃油,{day},4.52,原版原漆\n",
            vin(row)
        )
    });
    let text = format!("{HEADINGS}{}", cars.collect::<String>());
    import_text(folder, address, name, &text, arguments)
}

fn import_text(folder: &Path, address: &str, name: &str, text: &str, arguments: &[&str]) -> Output {
    std::fs::write(folder.join(name), encoding_rs::GBK.encode(text).0).unwrap();

    Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args(["import", name, "--tenant", "acme", "--json", "--server"])
        .arg(format!("http://{address}"))
        .args(arguments)
        .current_dir(folder)
        .output()
        .unwrap()
}

fn json_lines(output: &Output) -> Vec<Value> {
    let text = String::from_utf8_lossy(&output.stdout);
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}

fn import_counts(output: &Output) -> [u64; 5] {
    let totals = json_lines(output).pop().unwrap();
    ["stored", "stored_before", "refused", "changed", "updated"]
        .map(|count| totals[count].as_u64().unwrap())
}

#[test]
fn reimport_skips_unchanged_cars_and_applies_corrections_only_with_update() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    let run =
        |name, days, arguments: &[&str]| run_import(&folder, &suite.address, name, days, arguments);

    let first = run("march.csv", ["2022-05-17", "2022.5.17"], &[]);
    assert_eq!(
        (first.status.code(), import_counts(&first)),
        (Some(0), [2, 0, 0, 0, 0]),
        "{first:?}"
    );
    let notes = String::from_utf8_lossy(&first.stderr);
    assert!(
        notes.contains("未读取的列：序号\n") && notes.contains("GBK"),
        "{notes}"
    );

    let repeated = run("april.csv", ["2022年5月17日", "2022-05-17"], &[]);
    assert_eq!(
        (repeated.status.code(), import_counts(&repeated)),
        (Some(0), [0, 2, 0, 0, 0]),
        "{repeated:?}"
    );

    let corrected = ["2021-05-17", "2022-05-17"];
    let reported = run("may.csv", corrected, &[]);
    assert_eq!(
        (reported.status.code(), import_counts(&reported)),
        (Some(1), [0, 1, 0, 1, 0]),
        "{reported:?}"
    );
    let change = &json_lines(&reported)[0];
    assert_eq!(change["line"], 3);
    assert_eq!(change["changes"][0]["old"], "2022-05-17");
    assert_eq!(change["changes"][0]["new"], "2021-05-17");

    let updated = run("may.csv", corrected, &["--update"]);
    assert_eq!(
        (updated.status.code(), import_counts(&updated)),
        (Some(0), [0, 1, 0, 0, 1]),
        "{updated:?}"
    );

    let after = run("june.csv", corrected, &[]);
    assert_eq!(
        (after.status.code(), import_counts(&after)),
        (Some(0), [0, 2, 0, 0, 0]),
        "{after:?}"
    );
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn reported_mortgage_is_stored_by_an_update_from_the_same_file_and_never_lifted() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    let run = |remark: &str, arguments: &[&str]| {
        let car = format!(
            "1,{},试验牌,T1,小型轿车,非营运,燃油,2022-05-17,4.52,{remark}",
            vin(1)
        );
        let text = format!("{HEADINGS}{car}\n");
        import_text(&folder, &suite.address, "stock.csv", &text, arguments)
    };

    assert_eq!(import_counts(&run("原版原漆", &[])), [1, 0, 0, 0, 0]);
    for _ in 0..2 {
        assert_eq!(import_counts(&run("抵押中", &[])), [0, 0, 0, 1, 0]);
    }
    assert_eq!(
        import_counts(&run("抵押中", &["--update"])),
        [0, 0, 0, 0, 1]
    );
    assert_eq!(import_counts(&run("抵押中", &[])), [0, 1, 0, 0, 0]);

    let released = run("已解押", &["--update"]);
    let notes = String::from_utf8_lossy(&released.stderr);
    assert!(notes.contains("清单不能解除限制"), "{notes}");
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
