//! Clears a Chinese list of commercial vehicles: each gets its certificate and all its papers.

#[path = "../../libs/papers/tests/it/pdf_text.rs"]
mod pdf_text;

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::clear_list::SHARED_VALUES;
use crate::process::fresh_folder;
use pdf_text::{contains_text, extract_lines};

const HEADINGS: &str = "车架号,品牌,型号,制造厂名称,车辆类型,使用性质,颜色,燃料种类,方向盘,发动机号,排量(ml),功率(kW),总质量,整备质量,\
    座位数,排放标准,出厂日期,初次登记日期,登记证书编号,车牌号,表显里程,转让待出口日期,货值美元,商品编码,today";

/// What the papers need and a list does not say.
const PAPER_VALUES: [&str; 11] = [
    "exporter.address=霍尔果斯市亚欧路28号",
    "buyer.name=Alatau Motors",
    "buyer.address=Almaty",
    "contract.incoterm=FCA",
    "contract.payment=remittance",
    "contract.currency=USD",
    "shipment.customs_office=霍尔果斯海关",
    "shipment.transport=road",
    "shipment.preference=0",
    "car.brand_type=1",
    "car.price=16000",
];

struct ListedVehicle {
    vin: &'static str,
    commodity_code: &'static str,
    /// The cells between the VIN and the commodity code.
    cells: &'static str,
    /// The sample dossier whose inspection report fits the vehicle.
    sample: &'static str,
}

const DUMP_TRUCK: ListedVehicle = ListedVehicle {
    vin: "LZZTGD528L0000052",
    commodity_code: "8704230090",
    cells: "豪沃牌,ZZ3257N3847E1,中国重汽集团济南卡车股份有限公司,重型自卸货车,货运,红,柴油,左舵,TG042031508,9726,294,25000,8800,\
        2座,国五,2020年8月,2020.9.11,TG0000000052,新A0TG52,412565,2026-01-22,16000",
    sample: include_str!("../../services/suite/dossiers/04-uz-tractor-unit.json"),
};
const TRACTOR_UNIT: ListedVehicle = ListedVehicle {
    vin: "LZZTGD047L0000004",
    commodity_code: "8701210000",
    cells: "豪沃牌,ZZ4257V324HE1B,中国重汽集团济南卡车股份有限公司,重型半挂牵引车,货运,红,柴油,左舵,TG042031508,9726,294,25000,8800,\
        3座,国五,2020年8月,2020.9.11,TG0000000004,新A0TG04,412565,2026-01-22,16000",
    sample: include_str!("../../services/suite/dossiers/04-uz-tractor-unit.json"),
};
const SEMI_TRAILER: ListedVehicle = ListedVehicle {
    vin: "LJRTGD068L0000006",
    commodity_code: "8716399000",
    cells: "中集牌,ZJV9400TP,中集车辆（集团）股份有限公司,重型平板半挂车,货运,红,,,,,,40000,6800,\
        ,,2020年3月,2020.4.21,TG0000000006,新A0TG06,,2026-01-22,16000",
    sample: include_str!("../../services/suite/dossiers/06-kz-semi-trailer.json"),
};
const COACH: ListedVehicle = ListedVehicle {
    vin: "LZYTGD056J0000005",
    commodity_code: "8702109100",
    cells: "宇通牌,ZK6107H,宇通客车股份有限公司,大型普通客车,旅游客运,白/蓝,柴油,左舵,TG051839385,7470,199,14300,10200,\
        47座,国五,2018年4月,2018.5.10,TG0000000005,津A0TG05,386400,2026-01-22,16000",
    sample: include_str!("../../services/suite/dossiers/05-ge-tourist-coach.json"),
};

/// Writes the documents that Kazakhstan and China require, and the inspection body's report.
fn write_documents(folder: &Path, vehicle: &ListedVehicle) {
    let folder = folder.join(vehicle.vin);
    std::fs::create_dir(&folder).unwrap();
    for name in [
        "合同",
        "登记证书",
        "检测报告",
        "检测机构声明",
        "目的国标准声明",
        "eaeu-emission-test",
    ] {
        let content = format!("{name} {}", vehicle.vin);
        std::fs::write(folder.join(format!("{name}.pdf")), content).unwrap();
    }

    let mut sample: Value = serde_json::from_str(vehicle.sample).unwrap();
    sample["inspection"]["vehicle"]["vin"] = json!(vehicle.vin);
    sample["inspection"]["client"] = json!("91654004MA8TGD002K");
    let report =
        json!({ "inspection_body": sample["inspection_body"], "inspection": sample["inspection"] });
    std::fs::write(folder.join("inspection.json"), report.to_string()).unwrap();
}

/// The text of the PDF of this kind in a folder of papers.
fn read_paper(papers: &Path, kind: &str) -> Vec<String> {
    let path = std::fs::read_dir(papers)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .find(|path| {
            let name = path.file_name().unwrap().to_string_lossy();
            name.starts_with(kind) && path.extension().is_some_and(|extension| extension == "pdf")
        });
    let missing = std::fs::read_to_string(papers.join("missing.txt")).unwrap_or_default();

    let path = path.unwrap_or_else(|| panic!("{kind} is not in {}: {missing}", papers.display()));
    extract_lines(&std::fs::read(path).unwrap())
}

/// Clears a list of these vehicles for Kazakhstan, and checks the certificate and the papers of each.
fn assert_list_is_cleared(vehicles: &[ListedVehicle]) {
    let folder = fresh_folder();
    let mut lines = vec![format!("{SHARED_VALUES}{HEADINGS}")];
    for vehicle in vehicles {
        write_documents(&folder, vehicle);
        lines.push(
            [
                vehicle.vin,
                vehicle.cells,
                vehicle.commodity_code,
                "2026-03-02",
            ]
            .join(","),
        );
    }
    std::fs::write(folder.join("list.csv"), lines.join("\n")).unwrap();

    let output = Command::new(env!("CARGO_BIN_EXE_tongguan"))
        .args(["clear", "list.csv", "--json", "--folder", "out"])
        .args(
            PAPER_VALUES
                .into_iter()
                .flat_map(|value| ["--paper-value", value]),
        )
        .current_dir(&folder)
        .output()
        .unwrap();

    let printed =
        String::from_utf8_lossy(&[&output.stderr[..], &output.stdout].concat()).into_owned();
    assert_eq!(output.status.code(), Some(0), "{printed}");
    let results: Value = serde_json::from_slice(&output.stdout).unwrap();
    let first_line = SHARED_VALUES.lines().count() + 2;
    for (index, vehicle) in vehicles.iter().enumerate() {
        let name = format!("list-{}", first_line + index);
        assert_eq!(results["results"][index]["state"], "CERTIFIED", "{printed}");
        assert!(
            folder
                .join(format!("out/0/certificates/{name}.cose"))
                .exists()
        );

        let papers = folder.join("out/0/papers").join(name);
        for kind in [
            "conformity-declaration",
            "inspection-report",
            "licence-annex",
            "packing-list",
        ] {
            assert!(
                contains_text(&read_paper(&papers, kind), vehicle.vin),
                "{kind}"
            );
        }
        for kind in ["licence-application", "invoice", "customs-declaration"] {
            assert!(
                contains_text(&read_paper(&papers, kind), vehicle.commodity_code),
                "{kind}"
            );
        }
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn dump_truck_goes_from_a_chinese_list_to_certificate_and_papers() {
    assert_list_is_cleared(&[DUMP_TRUCK]);
}

#[test]
fn tractor_unit_with_its_trailer_goes_from_a_chinese_list_to_certificates_and_papers() {
    assert_list_is_cleared(&[TRACTOR_UNIT, SEMI_TRAILER]);
}

#[test]
fn coach_goes_from_a_chinese_list_to_certificate_and_papers() {
    assert_list_is_cleared(&[COACH]);
}
