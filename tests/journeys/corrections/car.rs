//! One of many cars on a platform, and the exporter's ordinary work on it.

use std::sync::atomic::{AtomicU32, Ordering};

use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_vocabulary::Vin;

use crate::platform::{
    AUTHORITY, EXPORTER, INSPECTOR, Person, Platform, SCAN, TO_KAZAKHSTAN, path_of_formed_batch,
    sample_car, text, today,
};

pub(super) const PRINTOUT: &str = "maintenance-printout";
pub(super) const LETTER: &str = "KIND_AFTER_SALES_CONFIRMATION";
pub(super) const READY: &str = "CASE_STATE_READY";

/// Cars and reports that share a number, a file or their measured values would be held for that.
pub(super) fn next_number() -> u32 {
    static NEXT: AtomicU32 = AtomicU32::new(100);
    NEXT.fetch_add(1, Ordering::Relaxed)
}

pub(super) fn unique_hash() -> String {
    format!("{:064x}", next_number())
}

/// Stores a file that no other car has, and returns its hash.
async fn upload_unique_scan(platform: &Platform) -> String {
    let file = String::from_utf8_lossy(SCAN).replace("Sealed", &next_number().to_string());
    platform.upload_file(file.as_bytes()).await
}

pub(super) fn date(year: u32, month: u32, day: u32) -> Value {
    json!({ "year": year, "month": month, "day": day })
}

pub(super) fn km(value: u32) -> Value {
    json!({ "value": value, "unit": "UNIT_KM" })
}

/// Starts a platform whose exporter has saved its company.
pub(crate) async fn start_platform(configure: impl FnOnce(&mut Settings)) -> Platform {
    let platform = Platform::with_car_and_settings(sample_car(TO_KAZAKHSTAN), configure).await;
    platform
        .post(
            EXPORTER,
            "/v1/company:save",
            json!({ "company": platform.car["exporter"] }),
        )
        .await;
    platform
}

/// Starts a company's own installation, where a report on paper needs no officer.
pub(super) async fn start_without_authority() -> Platform {
    start_platform(|settings| settings.clearance.service.no_authority = true).await
}

pub(crate) struct Car<'a> {
    pub(super) platform: &'a Platform,
    /// The exporter, in the tenant that has the car now.
    pub(super) exporter: Person,
    /// The id of that tenant's inspection body.
    pub(super) body: Value,
    /// The dossier of the flawless car that the exporter would like this one to be.
    pub(crate) data: Value,
    /// The facts that the next submission declares.
    pub(super) facts: Value,
    pub(crate) case_id: String,
    /// The reports that stand under the present VIN, oldest first.
    pub(super) reports: Vec<Value>,
    /// True if the next submission relies on the report on paper.
    pub(super) relies_on_paper: bool,
}

impl<'a> Car<'a> {
    /// Registers a car like this sample, and opens its case. It has no report and no documents yet.
    pub(crate) async fn take_on(platform: &'a Platform, sample: &str) -> Self {
        let mut car = Self {
            platform,
            exporter: EXPORTER,
            body: platform.inspection["report"]["body"].clone(),
            data: sample_car(sample),
            facts: Value::Null,
            case_id: String::new(),
            reports: Vec::new(),
            relies_on_paper: false,
        };
        car.replace_text("/exporter/code", text(&platform.car["exporter"]["code"]));
        car.replace_text("/exporter/name", text(&platform.car["exporter"]["name"]));
        for identifier in ["engine_number", "battery_id", "certificate_number"] {
            car.replace_text(
                &format!("/vehicle/{identifier}"),
                &format!("AB{:010}", next_number()),
            );
        }
        car.replace_text("/vehicle/plate", &format!("新A{:05}", next_number()));
        car.invent_vin();

        let documents = car.data["documents"].as_array_mut().unwrap();
        for document in documents {
            document["sha256"] = json!(if platform.is_real_issuer {
                upload_unique_scan(platform).await
            } else {
                unique_hash()
            });
            document["number"] = json!("");
            if let Some(statements) = document["statements"].as_object_mut() {
                statements.retain(|name, _| {
                    !["first_registered", "engine_number", "owner_name"].contains(&name.as_str())
                });
            }
        }

        car.register().await;
        car.open_case().await;
        car
    }

    /// Replaces the text at this JSON pointer wherever the dossier has it.
    pub(super) fn replace_text(&mut self, pointer: &str, new: &str) {
        if let Some(old) = self.data.pointer(pointer) {
            self.data =
                serde_json::from_str(&self.data.to_string().replace(text(old), new)).unwrap();
        }
    }

    /// Gives the dossier a VIN for which no repair records are simulated.
    pub(super) fn invent_vin(&mut self) {
        let vin = format!(
            "{}{:06}",
            self.vin()[..11].replace("TGD", "AB2"),
            next_number()
        );
        self.replace_text(
            "/vehicle/vin",
            vin.parse::<Vin>().unwrap().with_check_digit().as_str(),
        );
        self.reports.clear();
    }

    pub(crate) fn vin(&self) -> &str {
        text(&self.data["vehicle"]["vin"])
    }

    /// The same person in the tenant that has the car now.
    pub(super) fn in_tenant(&self, person: Person) -> Person {
        Person {
            tenant: self.exporter.tenant,
            ..person
        }
    }

    pub(crate) fn vehicle_path(&self, verb: &str) -> String {
        format!("/v1/vehicles/{}{verb}", self.vin())
    }

    pub(crate) fn case_path(&self, verb: &str) -> String {
        format!("/v1/cases/{}{verb}", self.case_id)
    }

    pub(super) async fn case(&self) -> Value {
        self.platform.get(self.exporter, &self.case_path("")).await
    }

    /// A call of the exporter that must succeed, for every car that it names.
    pub(super) async fn post(&self, path: &str, body: Value) -> Value {
        let response = self.platform.post(self.exporter, path, body).await;
        assert!(
            response["results"][0]["problem"].is_null(),
            "{path}: {response}"
        );
        response
    }

    pub(super) async fn register(&self) {
        let known = json!({ "statusLetters": ["A"], "transfer": self.data["transfer"] });
        self.post(
            "/v1/vehicles:batchRegister",
            json!({ "vehicles": [self.data["vehicle"]], "known": [known] }),
        )
        .await;
    }

    pub(super) async fn open_case(&mut self) {
        let request = json!({ "vin": self.vin(), "destination": self.data["destination"], "exporter": self.data["exporter"] });
        text(&self.post("/v1/cases", request).await["caseId"]).clone_into(&mut self.case_id);
        self.facts = self.data["facts"].clone();
    }

    /// A report that passes the car.
    pub(crate) fn write_report(&self) -> Value {
        let number = next_number();
        let mut report = self.data["inspection"].clone();
        report["body"] = self.body.clone();
        report["report_number"] = json!(format!("R-{number}"));
        report["inspector"] = json!(format!("I-{number}"));
        report["measurements"][0]["value"] = json!(70.0 + f64::from(number % 200) / 10.0);
        report["measurements"][1]["value"] = json!(1.0 + f64::from(number / 200 % 200) / 10.0);
        for photograph in report["evidence"].as_array_mut().unwrap() {
            photograph["sha256"] = json!(unique_hash());
        }
        report
    }

    pub(crate) async fn inspect(&mut self, report: Value) {
        let inspection = self
            .platform
            .post(
                self.in_tenant(INSPECTOR),
                "/v1/inspections",
                json!({ "report": report }),
            )
            .await;
        self.reports.push(inspection);
    }

    pub(super) async fn attach(&self, document: &Value) {
        self.post(
            &self.case_path("/documents"),
            json!({ "document": document }),
        )
        .await;
    }

    /// Stores the file of a report on paper that passes the car, and returns its scan.
    pub(super) async fn scan_paper_report(&self) -> Value {
        let number = format!("P-{}", next_number());
        let file = String::from_utf8_lossy(SCAN).replace("Sealed", &number);

        json!({
            "sha256": self.platform.upload_file(file.as_bytes()).await,
            "code": "inspection-report",
            "sealed": true,
            "issuer": "伊宁示例检测站",
            "number": number,
            "issued": self.data["inspection"]["date"],
            "statements": {
                "ownerName": self.data["exporter"]["name"],
                "standard": "wm/t8-2022",
                "odometer": self.data["inspection"]["vehicle"]["odometer"],
                "inspectionResult": { "passed": true, "identityMatches": true, "accreditationNumber": "CMA 260001" },
            },
        })
    }

    pub(super) async fn enter_paper_report(&mut self, mut scan: Value) {
        scan["caseIds"] = json!([self.case_id]);
        self.reopen_if_ready().await;
        self.post("/v1/cars:batchAttachScans", json!({ "scans": [scan] }))
            .await;
        self.relies_on_paper = true;
    }

    /// Enters a report on paper that differs from a pass in one field of its result.
    pub(super) async fn enter_paper_result(&mut self, field: &str, value: Value) {
        let mut scan = self.scan_paper_report().await;
        scan["statements"]["inspectionResult"][field] = value;
        self.enter_paper_report(scan).await;
    }

    /// Attaches a printout of repair records with one visit in June 2025.
    pub(super) async fn attach_printout(&self, reading_km: u32) {
        let readings = json!([{ "date": date(2025, 6, 10), "odometer": km(reading_km) }]);
        let printout = json!({ "kind": "KIND_OTHER", "code": PRINTOUT, "sha256": unique_hash(), "statements": { "odometerReadings": readings } });
        self.attach(&printout).await;
    }

    /// Supplies the report and the documents that are missing, except the maker's letter.
    pub(super) async fn supply_evidence(&mut self) {
        let relies_on_paper = std::mem::take(&mut self.relies_on_paper);
        if self.reports.is_empty() && !relies_on_paper {
            self.inspect(self.write_report()).await;
        }
        let case = self.case().await;

        for document in self.data["documents"].as_array().unwrap() {
            let is_attached = list_current_documents(&case).any(|attached| {
                attached["sha256"] == document["sha256"] && attached["kind"] == document["kind"]
            });
            let is_report = document["kind"] == "KIND_INSPECTION_REPORT";
            if is_attached || document["kind"] == LETTER || is_report && relies_on_paper {
                continue;
            }

            let replaced = list_current_documents(&case).find(|attached| {
                is_report && attached["statements"]["inspectionResult"].is_object()
            });
            let request = json!({ "document": document, "replaces": replaced.map_or("", |paper| text(&paper["documentId"])) });
            self.post(&self.case_path("/documents"), request).await;
        }
    }

    /// Supplies the evidence, and submits the case. Returns it once it is decided.
    pub(crate) async fn submit(&mut self) -> Value {
        self.supply_evidence().await;
        let mut update = json!({ "caseId": self.case_id, "facts": self.facts });
        let path = format!("/v1/cars/{}", self.case_id);
        if self.platform.get(self.exporter, &path).await["contractId"].is_null() {
            update["trip"] = self.data["trip"].clone();
        }
        self.post("/v1/cars:batchUpdate", json!({ "cars": [update] }))
            .await;
        self.platform.submit_car(self.exporter, &self.case_id).await;
        self.platform
            .wait_for_decision(self.exporter, &self.case_path(""))
            .await
    }

    /// Applies for the licence of a READY case, and has it granted.
    pub(crate) async fn certify(&self) -> Value {
        self.grant(&self.apply().await).await
    }

    /// Returns the path of the submitted batch.
    pub(super) async fn apply(&self) -> String {
        let cases = json!({ "caseIds": [self.case_id] });
        let path = path_of_formed_batch(&self.post("/v1/licenceBatches:form", cases).await);
        self.post(&format!("{path}:submit"), json!({})).await;

        path
    }

    /// `AUTHORITY` records the licence without a look at the car. Returns the online verification of the certificate.
    pub(super) async fn grant(&self, path: &str) -> Value {
        let platform = self.platform;
        let licence = json!({ "licenceNumber": format!("26-AB-2{:05}", next_number()), "issuer": "商务厅", "issued": today(), "quantity": 1 });
        platform
            .post(AUTHORITY, &format!("{path}:recordLicence"), licence)
            .await;

        platform
            .wait_for(self.exporter, &self.case_path(""), |case| {
                case["state"] != "CASE_STATE_LICENSED"
            })
            .await;
        self.verify().await
    }

    pub(crate) async fn certificate_path(&self, verb: &str) -> String {
        format!(
            "/v1/certificates/{}{verb}",
            text(&self.case().await["certificateId"])
        )
    }

    pub(super) async fn verify(&self) -> Value {
        let path = self.certificate_path("").await;
        let qr_text = self.platform.get(self.exporter, &path).await["qrText"].take();
        self.post("/v1/certificates:verify", json!({ "qrText": qr_text }))
            .await
    }
}

pub(super) fn list_current_documents(case: &Value) -> impl Iterator<Item = &Value> {
    case["documents"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|document| document["replacedBy"].is_null())
}

/// The ids of the reasons that keep a case from being READY.
pub(super) fn list_objections(case: &Value) -> Vec<&str> {
    let reasons = case["decision"]["reasons"].as_array().into_iter().flatten();
    reasons
        .filter(|reason| reason["weight"] != "WEIGHT_TELLS")
        .map(|reason| text(&reason["ruleId"]))
        .collect()
}
