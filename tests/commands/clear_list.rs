//! Clears a car list: one car in the columns of the template, with its documents in a folder.

use std::path::Path;
use std::process::Command;

use calamine::{Reader as _, Xlsx};
use serde_json::{Value, json};

use crate::process::fresh_folder;

/// Values that all cars share, written once above the headings.
pub(crate) const SHARED_VALUES: &str = "出口商代码,91654004MA8TGD002K\n出口商,新疆霍城丝途汽车进出口有限公司\n出口商类型,贸易企业\n备案有效期,2026-11-15\n\
    信用状况,正常\n有未整改违规,否\n评估师人数,5\n目的国,哈萨克斯坦\n进口人类型,公司\n进口用途,商业\n合同号,HT-2026-0001\n\
    合同日期,2026-02-05\n合同含售后条款,是\n单证已盖章,是\n运输方式,公路\n启运日期,2026-03-20\n提单日期,2026-03-20\n\
    到港日期,2026-03-26\n目的国申报日期,2026-03-28\n目的国注册日期,2026-04-15\n机动车状态,正常\n";
const HEADINGS: &str = "车架号,品牌,型号,制造厂名称,车辆类型,使用性质,颜色,动力类型,燃料种类,方向盘,发动机号,排量(ml),功率(kW),总质量,\
    整备质量,座位数,排放标准,出厂日期,初次登记日期,登记证书编号,车牌号,表显里程,转让待出口日期,货值美元,商品编码,today";
const CAR: &str = "LSVTGD014N0000001,大众牌,SVW7147DRD,上汽大众汽车有限公司,小型轿车,非营运,白,燃油,汽油,左舵,TG012207877,1395,110,1760,\
    1300,5座,国六b,2022年5月,2022.6.15,TG0000000001,新A0TG01,\"52,305\",2026-01-22,9400,8703223010,2026-03-02";

/// Writes the documents that Kazakhstan and China require, and the inspection body's report.
fn write_documents(folder: &Path) {
    std::fs::create_dir(folder).unwrap();
    for name in [
        "合同",
        "登记证书",
        "检测报告",
        "检测机构声明",
        "目的国标准声明",
        "eaeu-emission-test",
    ] {
        std::fs::write(folder.join(format!("{name}.pdf")), name).unwrap();
    }
    let sample = include_str!("../../services/suite/dossiers/01-kz-petrol-sedan.json");
    let sample: Value = serde_json::from_str(sample).unwrap();
    let report =
        json!({ "inspection_body": sample["inspection_body"], "inspection": sample["inspection"] });
    std::fs::write(folder.join("inspection.json"), report.to_string()).unwrap();
}

#[test]
fn list_with_30_columns_certifies_a_car_despite_an_invalid_row() {
    assert!(HEADINGS.split(',').count() <= 30);
    let folder = fresh_folder();
    write_documents(&folder.join("LSVTGD014N0000001"));
    let invalid_car = CAR
        .replace("LSVTGD014N0000001", "LSVTGD992N0000099")
        .replace("2022.6.15", "去年");
    std::fs::write(
        folder.join("cars.csv"),
        format!("{SHARED_VALUES}{HEADINGS}\n{CAR}\n{invalid_car}\n"),
    )
    .unwrap();

    let out = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args([
            "clear",
            "cars.csv",
            "--json",
            "--result",
            "answers.xlsx",
            "--paper-value",
            "exporter.address=霍尔果斯市亚欧路28号",
            "--folder",
            "out",
        ])
        .current_dir(&folder)
        .output()
        .unwrap();

    let stderr = String::from_utf8_lossy(&out.stderr);
    assert_eq!(out.status.code(), Some(1), "{stderr}");
    let results: Value = serde_json::from_slice(&out.stdout).unwrap();
    assert_eq!(results["results"].as_array().unwrap().len(), 1);
    assert_eq!(results["results"][0]["state"], "CERTIFIED", "{stderr}");
    assert!(
        stderr.contains("第24行：初次登记日期：“去年”不是日期"),
        "{stderr}"
    );
    let answers = std::fs::read(folder.join("answers.xlsx")).unwrap();
    assert!(answers.starts_with(b"PK"));

    // The papers that need no contract are written. The others say what they lack.
    let papers = folder.join("out/0/papers/cars-23");
    let entries = std::fs::read_dir(&papers).unwrap();
    let names: Vec<String> = entries
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    for kind in [
        "conformity-declaration",
        "inspection-report",
        "licence-annex",
    ] {
        assert!(
            names.iter().any(|name| name.starts_with(kind)),
            "{kind}: {names:?}"
        );
    }
    let missing = std::fs::read_to_string(papers.join("missing.txt")).unwrap();
    assert!(
        missing.contains("buyer.name=") && !missing.contains("exporter.address="),
        "{missing}"
    );
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn report_on_paper_in_a_cars_folder_certifies_it() {
    let folder = fresh_folder();
    let documents = folder.join("LSVTGD014N0000001");
    write_documents(&documents);
    let scan = "%PDF-1.4\n1 0 obj << >> stream\nBT (Passed) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n";
    let values = json!({ "paper_report": {
        "issuer": "伊宁示例检测站", "number": "JC-17", "issued": "2026-02-20",
        "statements": {
            "owner_name": "新疆霍城丝途汽车进出口有限公司",
            "standard": "WM/T 8-2022",
            "odometer": { "value": 52340, "unit": "UNIT_KM" },
            "inspection_result": { "passed": true, "identity_matches": true, "accreditation_number": "CMA 260001" },
        },
    } });
    std::fs::write(documents.join("检测报告.pdf"), scan).unwrap();
    std::fs::write(documents.join("inspection.json"), values.to_string()).unwrap();
    std::fs::write(
        folder.join("cars.csv"),
        format!("{SHARED_VALUES}{HEADINGS}\n{CAR}\n"),
    )
    .unwrap();

    let out = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args(["clear", "cars.csv", "--json", "--folder", "out"])
        .current_dir(&folder)
        .output()
        .unwrap();

    let stdout = String::from_utf8_lossy(&out.stdout);
    assert_eq!(
        out.status.code(),
        Some(0),
        "{}{stdout}",
        String::from_utf8_lossy(&out.stderr)
    );
    assert!(stdout.contains("INSPECTION-ON-PAPER"), "{stdout}");
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn rerun_with_fewer_cars_deletes_only_the_leftover_output_folders() {
    let folder = fresh_folder();
    // Its VIN is wrong, so this car gets no certificate for any country.
    let car = include_str!("../../services/suite/dossiers/21-ge-wrong-check-digit.json");
    std::fs::write(folder.join("car.json"), car).unwrap();
    let out = folder.join("out");
    let clear = |to: &str| {
        let output = Command::new(env!("CARGO_BIN_EXE_tongguan"))
            .args(["clear", "car.json", "--to", to, "--folder", "out"])
            .current_dir(&folder)
            .output()
            .unwrap();
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(1), "{stderr}");
    };

    clear("GE,AM");
    assert!(out.join("1").exists());

    // The user keeps an answer under another number, and has a folder that no run made.
    std::fs::rename(out.join("0"), out.join("2026")).unwrap();
    std::fs::create_dir(out.join("2")).unwrap();
    clear("GE");

    let mut remaining: Vec<String> = std::fs::read_dir(&out)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    remaining.sort_unstable();
    assert_eq!(remaining, ["0", "2", "2026"]);
    std::fs::remove_dir_all(folder).unwrap();
}

/// Clears the first sample under an invented VIN that does not look like a sample's. Returns its result and the notices.
fn clear_car_with_ordinary_vin(keeps_simulated_records: bool) -> (Value, String) {
    let folder = fresh_folder();
    let sample = include_str!("../../services/suite/dossiers/01-kz-petrol-sedan.json");
    let mut car: Value =
        serde_json::from_str(&sample.replace("LSVTGD014N0000001", "LSVZZZ012N0000001")).unwrap();
    if !keeps_simulated_records {
        car.as_object_mut().unwrap().remove("simulated_records");
    }
    std::fs::write(folder.join("car.json"), car.to_string()).unwrap();

    let output = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args(["clear", "car.json", "--json", "--no-papers"])
        .current_dir(&folder)
        .output()
        .unwrap();

    std::fs::remove_dir_all(folder).unwrap();
    let mut results: Value = serde_json::from_slice(&output.stdout).unwrap();
    let notices = String::from_utf8_lossy(&output.stderr).into_owned();
    (results["results"][0].take(), notices)
}

#[test]
fn real_car_gets_no_simulated_repair_records() {
    for keeps_simulated_records in [false, true] {
        let (result, notices) = clear_car_with_ordinary_vin(keeps_simulated_records);

        assert_eq!(result["state"], "CERTIFIED", "{notices}");
        let declared = &result["case"]["decision"]["sources"]["declared"];
        let not_looked_up = json!("maintenance.not_looked_up");
        assert!(declared.as_array().unwrap().contains(&not_looked_up));
        assert_eq!(
            notices.contains("simulated_records is ignored"),
            keeps_simulated_records
        );
    }
}

#[test]
fn damage_stands_beside_the_decision_in_table_text_and_workbook() {
    let folder = fresh_folder();
    write_documents(&folder.join("LSVTGD014N0000001"));
    let path = folder.join("LSVTGD014N0000001/inspection.json");
    let mut report: Value = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    let findings = report["inspection"]["findings"].as_array_mut().unwrap();
    findings
        .iter_mut()
        .find(|finding| finding["item"] == "history.fire")
        .unwrap()["result"] = json!("RESULT_NONCONFORMING");
    std::fs::write(path, report.to_string()).unwrap();
    let other_car = CAR
        .replace("LSVTGD014N0000001", "LSVTGD992N0000099")
        .replace("TG0", "TG9");
    std::fs::write(
        folder.join("cars.csv"),
        format!("{SHARED_VALUES}{HEADINGS}\n{CAR}\n{other_car}\n"),
    )
    .unwrap();

    let output = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args([
            "clear",
            "cars.csv",
            "--why",
            "--no-papers",
            "--lang=en",
            "--result=answers.xlsx",
        ])
        .current_dir(&folder)
        .output()
        .unwrap();

    let caution = "Caution: Fire damage: found by an inspection body.";
    let printed = String::from_utf8_lossy(&output.stdout);
    assert_eq!(printed.matches(caution).count(), 2, "{output:?}");
    let mut workbook: Xlsx<_> = calamine::open_workbook(folder.join("answers.xlsx")).unwrap();
    let cars = workbook.worksheet_range_at(0).unwrap().unwrap();
    assert_eq!(
        cars.cells().filter(|(.., cell)| *cell == caution).count(),
        1
    );
    std::fs::remove_dir_all(folder).unwrap();
}
