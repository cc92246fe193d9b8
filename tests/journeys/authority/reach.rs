//! An authority reads every exporter, and each exporter alone learns of it.

use serde_json::{Value, json};
use tongguan_access::Role;

use super::{RIVAL, pluck, start_platform};
use crate::platform::{AUTHORITY, EXPORTER, INSPECTOR, SCAN, person, refusal_of, sample_car, text};

on_both_databases! { crate::databases::on_platform;
    authority_lists_every_tenant_without_drafts_and_sandboxes,
}

async fn authority_lists_every_tenant_without_drafts_and_sandboxes() {
    let platform = start_platform().await;
    let referred = platform.run("north", &sample_car("51")).await;
    platform.run("sandbox-north", &sample_car("51")).await;
    let draft = json!({ "vin": "LSVAU2A37N2100005", "destination": "KZ", "exporter": platform.car["exporter"] });
    platform.post(EXPORTER, "/v1/cases", draft).await;
    // No batch can be formed without a READY car, which the authority would list.
    let open_batch = "insert into licence_batches (tenant_id, id, exporter, state, licence_number, version, body, packed, created_at, updated_at) \
                      select tenant_id, (select id from cases where state = 'DRAFT'), exporter, 'OPEN', '', 1, body, packed, created_at, updated_at \
                      from licence_batches where tenant_id <> 'sandbox-north' limit 1";
    platform.change_clearance_database(&[open_batch]).await;

    for reader in [AUTHORITY, person("commerce", "wu", Role::Auditor)] {
        let cars = platform.get(reader, "/v1/cars").await["cars"].take();
        let batches = platform.get(reader, "/v1/licenceBatches").await;
        let anomalies = platform
            .get(reader, "/v1/inspectionAnomalies?onlyBlocking=true")
            .await;
        let opened = platform.get(reader, &format!("/v1/cars/{referred}")).await;

        assert_eq!(
            pluck(&cars, "caseId"),
            [referred.as_str(), &platform.case_id]
        );
        assert_eq!(cars[1]["brand"], platform.car["vehicle"]["brand"]);
        assert_eq!(pluck(&batches["batches"], "state"), ["STATE_LICENSED"]);
        assert_eq!(
            pluck(&anomalies["anomalies"], "vin"),
            [text(&opened["vin"])]
        );
    }

    let application = format!(
        "/console/batches/{}",
        text(&platform.case().await["batchId"])
    );
    assert!(
        platform
            .open_page(AUTHORITY, &application)
            .await
            .contains("in the last 12 months")
    );
    assert!(
        platform
            .open_page(AUTHORITY, "/console/desk")
            .await
            .contains(text(&sample_car("51")["vehicle"]["vin"]))
    );

    let stranger = person("south", "ma", Role::LicenceOfficer);
    for (list, field) in [
        ("cars", "cars"),
        ("licenceBatches", "batches"),
        ("inspectionAnomalies", "anomalies"),
    ] {
        let response = platform.get(stranger, &format!("/v1/{list}")).await;
        assert_eq!(
            (refusal_of(&response), &response[field]),
            ("", &Value::Null)
        );
    }
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_look_is_shown_to_its_exporter_and_to_no_other() {
    let platform = start_platform().await;
    let case = platform.case().await;
    let batch = format!("licenceBatches/{}", text(&case["batchId"]));
    let looks = [
        ("ListCars", "cars".to_owned()),
        ("ListLicenceBatches", "licenceBatches".to_owned()),
        ("GetStatistics", "statistics".to_owned()),
        ("GetZeroKmShares", "supervision/zeroKmShares".to_owned()),
        ("GetCase", format!("cases/{}", platform.case_id)),
        ("GetCar", format!("cars/{}", platform.case_id)),
        (
            "GetCertificate",
            format!("certificates/{}", text(&case["certificateId"])),
        ),
        ("GetLicenceApplication", format!("{batch}/application")),
        ("ListPapers", format!("{batch}/papers")),
    ];

    for (_, path) in &looks {
        platform.get(AUTHORITY, &format!("/v1/{path}")).await;
    }
    let values = ["exporter.address", "buyer.name", "buyer.address"]
        .map(|name| json!({ "name": name, "value": "Example" }));
    platform
        .post(
            EXPORTER,
            "/v1/papers:setValues",
            json!({ "caseIds": [platform.case_id], "values": values }),
        )
        .await;
    let print = json!({ "caseIds": [platform.case_id], "kind": "packing-list" });
    platform.post(AUTHORITY, "/v1/papers:print", print).await;
    platform.get(AUTHORITY, "/v1/inspections").await;
    platform.get(AUTHORITY, "/v1/vehicles?tenant=demo").await;

    let on_cases = looks
        .iter()
        .map(|(method, _)| *method)
        .chain(["PrintPaper"])
        .collect();
    for (log, field, expected) in [
        ("/v1/authorityVisits", "action", on_cases),
        ("/v1/inspectionVisits", "method", vec!["ListInspections"]),
        ("/v1/vehicleVisits", "method", vec!["ListVehicles"]),
    ] {
        assert_eq!(
            pluck(&platform.get(EXPORTER, log).await["visits"], field),
            expected
        );
        assert_eq!(platform.get(RIVAL, log).await["visits"], Value::Null);
    }
    assert!(
        platform
            .open_page(EXPORTER, "/console/visits")
            .await
            .contains("Viewed papers")
    );
    platform.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn authority_opens_the_file_of_another_tenants_report() {
    let platform = start_platform().await;
    let upload = platform
        .send(
            INSPECTOR,
            reqwest::Method::POST,
            "/v1/evidence",
            SCAN.to_vec(),
        )
        .await;
    let sha256 = upload.json::<Value>().await.unwrap()["sha256"].take();
    let mut report = platform.report_of_day(25);
    report["evidence"] = json!([{ "sha256": sha256, "shot": "report" }]);
    platform.submit_report(report).await;

    let path = format!("/v1/evidence/{}", text(&sha256));
    let file = platform
        .send(AUTHORITY, reqwest::Method::GET, &path, Vec::new())
        .await;

    assert_eq!(file.bytes().await.unwrap(), SCAN);
    let visits = platform.get(EXPORTER, "/v1/inspectionVisits").await;
    assert_eq!(pluck(&visits["visits"], "method"), ["ReadEvidence"]);
    platform.stop().await;
}
