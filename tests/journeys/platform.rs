//! A platform with authorities and one sample car, and the calls that its parties make over HTTP.

use std::time::{Duration, Instant};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use reqwest::{Client, Method, Response};
use serde_json::{Value, json};
use time::format_description::well_known::Rfc3339;
use tongguan::Installation as _;
use tongguan::dossier::{self, Dossier};
use tongguan::journey::application::AppliedCar;
use tongguan::start::StartedSuite;
use tongguan::{Settings, demo_env};
use tongguan_access::{Grant, Role};
use tongguan_api::clearance::v1::LicenceBatch;
use tongguan_certificate::Digest;

use crate::browser::Session;
use crate::dossiers::TempFolder;
use crate::pdf_text::extract_lines;
use crate::split_suite::address_mut;
use crate::test_server::{
    CALL_TIMEOUT, TestServer, create_missing_databases, run_to_end, tongguan_command,
};

/// Sample cars that get a certificate. Saudi Arabia bans flooded cars, and Kazakhstan does not.
pub(crate) const TO_KAZAKHSTAN: &str = "01";
pub(crate) const TO_SAUDI_ARABIA: &str = "08";

/// Who calls.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Person {
    pub(crate) tenant: &'static str,
    pub(crate) name: &'static str,
    pub(crate) role: Role,
    pub(crate) second_role: Option<Role>,
    /// Credit code of the person's organisation. Empty for none; for an exporter, it then is that of the platform's car.
    pub(crate) organisation: &'static str,
}

pub(crate) const fn person(tenant: &'static str, name: &'static str, role: Role) -> Person {
    Person {
        tenant,
        name,
        role,
        second_role: None,
        organisation: "",
    }
}

impl Person {
    pub(crate) const fn of(self, organisation: &'static str) -> Self {
        Self {
            organisation,
            ..self
        }
    }
}

pub(crate) const EXPORTER: Person = person("demo", "wang", Role::Exporter);
pub(crate) const INSPECTOR: Person = person("demo", "zhao", Role::InspectionBody);
pub(crate) const OWN_OFFICER: Person = person("demo", "li", Role::LicenceOfficer);
pub(crate) const AUTHORITY: Person = person("commerce", "chen", Role::LicenceOfficer);
pub(crate) const CUSTOMS: Person = person("customs", "sun", Role::CustomsOfficer);

/// The credit code of a company that is neither the exporter nor the body of a sample car.
pub(crate) const OTHER_COMPANY: &str = "91310000MA1K000001";

/// A white picture of one pixel.
pub(crate) const BLANK_PNG: &[u8] = b"\x89PNG\x0d\x0a\x1a\x0a\x00\x00\x00\x0dIHDR\x00\x00\x00\x01\x00\x00\x00\x01\x08\x00\x00\x00\x00\x3a\x7e\x9bU\
    \x00\x00\x00\x0aIDATx\x9cc\xf8\x0f\x00\x01\x01\x01\x00\xb1\x38\xf6\x14\x00\x00\x00\x00IEND\xaeB\x60\x82";

/// A PDF with a line of text.
pub(crate) const SCAN: &[u8] =
    b"%PDF-1.4\n1 0 obj << >> stream\nBT (Sealed) Tj ET\nendstream endobj\nstartxref\n9\n%%EOF\n";

pub(crate) fn sample_car(number: &str) -> Value {
    let samples = dossier::samples();
    let (_, text) = samples
        .iter()
        .find(|(name, _)| name.starts_with(number))
        .unwrap();
    serde_json::from_str(text).unwrap()
}

fn to_dossier(car: &Value) -> Dossier {
    dossier::parse("car", &car.to_string()).unwrap()
}

pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Most cars of the journeys are samples. So a request at the border accepts test certificates, unless it says otherwise.
pub(crate) fn accept_test_by_default(path: &str, mut body: Value) -> Value {
    const VERBS: [&str; 6] = [
        ":recordArrival",
        ":verify",
        ":verifyManifest",
        ":check",
        ":reserve",
        ":consume",
    ];

    let request = if path.starts_with("/v1/exportDeclarations:") {
        body.get_mut("declaration")
    } else if path.starts_with("/v1/certificates") && VERBS.iter().any(|verb| path.ends_with(verb))
    {
        Some(&mut body)
    } else {
        None
    };
    if let Some(Value::Object(fields)) = request {
        fields.entry("acceptTest").or_insert(true.into());
    }
    body
}

/// The reason of a refused call; empty if it succeeded.
pub(crate) fn refusal_of(response: &Value) -> &str {
    text(&response["details"][0]["reason"])
}

/// The path of the first batch in a response of `FormLicenceBatches`.
pub(crate) fn path_of_formed_batch(response: &Value) -> String {
    let id = response["batches"][0]["batchId"].as_str();
    format!(
        "/v1/licenceBatches/{}",
        id.unwrap_or_else(|| panic!("no batch: {response}"))
    )
}

/// The findings in a response, each as `KIND SOURCE`.
pub(crate) fn list_findings(response: &Value) -> Vec<String> {
    let findings = response["carFindings"].as_array().into_iter().flatten();
    findings
        .map(|finding| format!("{} {}", text(&finding["kind"]), text(&finding["source"])))
        .collect()
}

/// True if the decision of a case names this rule.
pub(crate) fn names_rule(case: &Value, rule: &str) -> bool {
    let reasons = case["decision"]["reasons"].as_array().unwrap();
    reasons.iter().any(|reason| reason["ruleId"] == rule)
}

/// A sample car whose first report marks this item as not met. Its attached report has no number, so it fits any later one.
pub(crate) fn sample_car_with_defect(number: &str, item: &str) -> Value {
    let mut car = sample_car(number);
    mark_as_not_met(&mut car["inspection"], item);
    for document in car["documents"].as_array_mut().unwrap() {
        if document["kind"] == "KIND_INSPECTION_REPORT" {
            document["number"] = json!("");
        }
    }
    car
}

/// Marks an item of a report as not met, and leaves the verdict to the service.
pub(crate) fn mark_as_not_met(report: &mut Value, item: &str) {
    let findings = report["findings"].as_array_mut().unwrap();
    let finding = findings.iter_mut().find(|finding| finding["item"] == item);
    finding.unwrap()["result"] = json!("RESULT_NONCONFORMING");
    report["claimed_verdict"] = json!("VERDICT_UNSPECIFIED");
}

pub(crate) struct Platform {
    pub(crate) car: Value,
    pub(crate) case_id: String,
    /// The car's first inspection.
    pub(crate) inspection: Value,
    /// True if its certificates need stored files.
    pub(crate) is_real_issuer: bool,
    server: TestServer,
    client: Client,
    folder: TempFolder,
    clearance_database: tongguan_storage::Config,
}

impl Platform {
    /// Starts a platform, and takes the car as far as it gets.
    pub(crate) async fn with_car(car: Value) -> Self {
        Self::with_car_and_settings(car, |_| {}).await
    }

    pub(crate) async fn with_car_and_settings(
        car: Value,
        configure: impl FnOnce(&mut Settings),
    ) -> Self {
        let folder = TempFolder::fresh();
        let mut settings = Settings::in_folder(&folder.0);
        configure(&mut settings);
        crate::databases::Engine::of_platform()
            .configure(&mut settings)
            .await;
        let clearance_database = settings.database(tongguan::Role::Clearance);
        let is_real_issuer = !settings.clearance.service.simulated;
        let server = Box::pin(TestServer::start(settings, &[to_dossier(&car)])).await;

        let mut platform = Self {
            car,
            case_id: String::new(),
            inspection: Value::Null,
            is_real_issuer,
            server: server.unwrap(),
            client: Client::new(),
            folder,
            clearance_database,
        };
        platform.case_id = platform.run(EXPORTER.tenant, &platform.car).await;
        platform.inspection =
            platform.get(EXPORTER, "/v1/inspections").await["inspections"][0].clone();
        platform
    }

    /// Takes a car as far as it gets in a tenant. Returns the id of its case.
    pub(crate) async fn run(&self, tenant: &str, car: &Value) -> String {
        self.try_run(tenant, car).await.unwrap()
    }

    /// As `run`, but returns the refusal if the car gets no case.
    pub(crate) async fn try_run(&self, tenant: &str, car: &Value) -> Result<String, String> {
        let TestServer { suite, clock, .. } = &self.server;
        let (tenant, dossier) = (tenant.parse().unwrap(), to_dossier(car));
        let outcome = Box::pin(demo_env::run_dossier(suite, &tenant, clock, &dossier)).await;
        let case = outcome.map_err(|error| error.to_string())?.case;
        Ok(case.ok_or("the car has no case")?.case_id)
    }

    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.server.address)
    }

    /// Starts a gateway without the console before this platform, and returns its address. It
    /// ends with the test.
    pub(crate) async fn start_public_gateway(&self) -> String {
        let folder = self.folder.0.join("gateway");
        std::fs::create_dir_all(&folder).unwrap();
        let mut settings = Settings::in_folder(&folder);
        let roles = [tongguan::Role::Gateway];
        for role in tongguan::Role::ALL
            .into_iter()
            .filter(|role| !roles.contains(role))
        {
            address_mut(&mut settings, role).clone_from(&self.server.address);
        }

        create_missing_databases(&settings, &roles).await;
        let starting = StartedSuite::start(settings, &roles, demo_env::clock_and_ids(&[]), None);
        let started = Box::pin(starting).await.unwrap();
        let address = format!("http://{}", started.process.address());
        let tasks = started.process.tasks.clone();
        tasks.spawn("public gateway", async move {
            started.serve(None).await.unwrap();
        });
        address
    }

    pub(crate) async fn change_clearance_database(&self, statements: &[&'static str]) {
        let database = tongguan_storage::connect(&self.clearance_database)
            .await
            .unwrap();
        for sql in statements {
            let changed = tongguan_storage::execute!(&database, |pool| {
                tongguan_storage::sqlx::query(*sql).execute(pool)
            });
            assert_eq!(changed.unwrap(), 1, "{sql}");
        }
    }

    pub(crate) fn advance_days(&self, days: i64) {
        self.server.clock.advance(time::Duration::days(days));
    }

    pub(crate) async fn stop(self) {
        self.server.stop().await;
        self.folder.remove();
    }

    pub(crate) fn mint_token(&self, caller: Person) -> String {
        let mut grant = Grant::new(caller.tenant.parse().unwrap(), caller.name)
            .role(caller.role)
            .person();
        if let Some(role) = caller.second_role {
            grant = grant.role(role);
        }
        if caller.organisation == tongguan_access::NO_COMPANY {
            return self.mint_token_for(&grant);
        }
        if !caller.organisation.is_empty() {
            grant = grant.organisation(caller.organisation);
        } else if caller.role == Role::Exporter {
            grant = grant.organisation(text(&self.car["exporter"]["code"]));
        }
        self.mint_token_for(&grant)
    }

    pub(crate) fn mint_token_for(&self, grant: &Grant) -> String {
        self.server.suite.access.mint_token(grant)
    }

    pub(crate) async fn send(
        &self,
        caller: Person,
        method: Method,
        path: &str,
        body: Vec<u8>,
    ) -> Response {
        self.refill_quotas();
        self.client
            .request(method, self.url(path))
            .header("grpc-timeout", CALL_TIMEOUT)
            .bearer_auth(self.mint_token(caller))
            .body(body)
            .send()
            .await
            .unwrap()
    }

    /// Returns the response, also if it is a refusal.
    pub(crate) async fn get(&self, caller: Person, path: &str) -> Value {
        let response = self.send(caller, Method::GET, path, Vec::new()).await;
        response.json().await.unwrap()
    }

    /// Returns the response, also if it is a refusal.
    pub(crate) async fn try_post(&self, caller: Person, path: &str, body: Value) -> Value {
        let body = accept_test_by_default(path, body);
        let response = self
            .send(caller, Method::POST, path, body.to_string().into())
            .await;
        response.json().await.unwrap()
    }

    pub(crate) async fn post(&self, caller: Person, path: &str, body: Value) -> Value {
        let response = self.try_post(caller, path, body).await;
        assert_eq!(refusal_of(&response), "", "{path}: {response}");
        response
    }

    /// The exporter uploads a file. Returns its hash.
    pub(crate) async fn upload_file(&self, file: &[u8]) -> String {
        let sha256 = Digest::of(file).to_string();
        let path = format!("/v1/documentFiles/{sha256}");
        let upload = self.send(EXPORTER, Method::PUT, &path, file.to_vec()).await;
        assert_eq!(upload.status(), 200, "{:?}", upload.text().await);
        sha256
    }

    /// Sends a form with these fields to a page of the console, as a browser does.
    pub(crate) async fn submit_form(&self, path: &str, fields: &[(&str, &str)]) -> String {
        Session::anonymous(&self.server.address)
            .submit_form(path, fields)
            .await
    }

    pub(crate) async fn sign_in(&self, user: Person) -> Session {
        self.refill_quotas();
        Session::sign_in(&self.server.address, &self.mint_token(user)).await
    }

    /// The server's clock stands still, so its quotas do not refill by themselves.
    pub(crate) fn refill_quotas(&self) {
        self.server.clock.advance(time::Duration::milliseconds(100));
    }

    /// The five cars of the demo's application, for the exporter of the samples.
    pub(crate) fn build_applied_cars(&self) -> Vec<AppliedCar> {
        demo_env::application::build_cars(&self.folder.0.join("scans")).unwrap()
    }

    pub(crate) async fn apply_for_licence(
        &self,
        tenant: &str,
        cars: &[AppliedCar],
    ) -> LicenceBatch {
        let TestServer { suite, clock, .. } = &self.server;
        demo_env::apply_for_licence(suite, &tenant.parse().unwrap(), clock, cars)
            .await
            .unwrap()
    }

    /// Opens a page of the console in the session of this person.
    pub(crate) async fn open_page(&self, reader: Person, path: &str) -> String {
        let page = self.sign_in(reader).await.get(path).await;
        assert_eq!(page.status(), 200, "{path}");
        page.text().await.unwrap()
    }

    /// Runs `tongguan verify` with this platform's root key, and accepts a test certificate.
    pub(crate) async fn verify_in_terminal(
        &self,
        qr_text: &str,
        options: &[&str],
    ) -> (i32, String) {
        let trust = self
            .client
            .get(self.url("/v1/trustBundle"))
            .send()
            .await
            .unwrap();
        let trust: Value = trust.json().await.unwrap();
        let root_key = STANDARD.decode(text(&trust["rootKey"])).unwrap();
        let root = self.folder.0.join("root-key.hex");
        std::fs::write(&root, hex::encode(root_key)).unwrap();

        let trusting = ["--root", root.to_str().unwrap(), "--accept-test"];
        self.run_verify(qr_text, &[&trusting, options].concat())
            .await
    }

    /// Runs `tongguan verify` against this platform, at its time. Returns the exit code and the output.
    pub(crate) async fn run_verify(&self, qr_text: &str, options: &[&str]) -> (i32, String) {
        let mut command = tongguan_command(&self.folder.0);
        let now = self.server.clock.now().format(&Rfc3339).unwrap();
        command
            .args([
                "verify",
                qr_text,
                "--server",
                &self.server.address,
                "--at",
                &now,
            ])
            .args(options);
        tokio::task::spawn_blocking(move || run_to_end(&mut command))
            .await
            .unwrap()
    }

    pub(crate) async fn qr_text(&self) -> String {
        let certificate = self.get(EXPORTER, &self.certificate_path("").await).await;
        text(&certificate["qrText"]).to_owned()
    }

    /// Verifies the car's certificate online, with the token of this caller.
    pub(crate) async fn verify(&self, caller: Person, side: &str) -> Value {
        let request = json!({ "qrText": self.qr_text().await, "side": side });
        self.post(caller, "/v1/certificates:verify", request).await
    }

    pub(crate) async fn open_buyers_page(&self) -> String {
        self.open_buyers_page_of(&self.case_id).await
    }

    pub(crate) async fn open_buyers_page_of(&self, case_id: &str) -> String {
        let path = format!("/v1/cars/{case_id}/buyerLinks");
        let link = self.post(EXPORTER, &path, json!({})).await;

        let path = format!("/console/buyer/{}", text(&link["secret"]));
        let page = self.send(EXPORTER, Method::GET, &path, Vec::new()).await;
        page.text().await.unwrap()
    }

    /// The lines of text of a PDF.
    pub(crate) async fn read_pdf(&self, path: &str) -> Vec<String> {
        extract_lines(&self.download_pdf(path).await)
    }

    pub(crate) async fn download_pdf(&self, path: &str) -> Vec<u8> {
        let response = self.send(EXPORTER, Method::GET, path, Vec::new()).await;
        let content = response.bytes().await.unwrap();
        assert!(
            content.starts_with(b"%PDF"),
            "{}",
            String::from_utf8_lossy(&content)
        );
        content.to_vec()
    }

    /// The path of the case, followed by a verb such as `:decide`.
    pub(crate) fn case_path(&self, verb: &str) -> String {
        format!("/v1/cases/{}{verb}", self.case_id)
    }

    pub(crate) fn vehicle_path(&self, verb: &str) -> String {
        format!("/v1/vehicles/{}{verb}", text(&self.car["vehicle"]["vin"]))
    }

    /// The exporter writes another value into a field of the registry.
    pub(crate) async fn change_vehicle(&self, field: &str, value: Value) {
        self.change_vehicle_at(&self.vehicle_path(""), field, value)
            .await;
    }

    pub(crate) async fn change_vehicle_at(&self, path: &str, field: &str, value: Value) {
        let etag = self.get(EXPORTER, path).await["etag"].take();

        let request = json!({ "vehicle": { field: value }, "updateMask": field, "etag": etag });
        let response = self
            .send(EXPORTER, Method::PATCH, path, request.to_string().into())
            .await;
        assert_eq!(response.status(), 200, "{:?}", response.text().await);
    }

    pub(crate) async fn certificate_path(&self, verb: &str) -> String {
        format!(
            "/v1/certificates/{}{verb}",
            text(&self.case().await["certificateId"])
        )
    }

    pub(crate) async fn case(&self) -> Value {
        self.get(EXPORTER, &self.case_path("")).await
    }

    /// Waits until the background worker has brought the case into this condition.
    pub(crate) async fn wait_for_case(&self, is_reached: impl Fn(&Value) -> bool) -> Value {
        self.wait_for(EXPORTER, &self.case_path(""), is_reached)
            .await
    }

    /// Waits until the response to this path meets a condition.
    pub(crate) async fn wait_for(
        &self,
        reader: Person,
        path: &str,
        is_reached: impl Fn(&Value) -> bool,
    ) -> Value {
        let started_at = Instant::now();
        let mut ticks = tokio::time::interval(Duration::from_millis(20));
        loop {
            let case = self.get(reader, path).await;
            if is_reached(&case) {
                return case;
            }
            assert!(
                started_at.elapsed() < Duration::from_mins(1),
                "{} {}",
                case["state"],
                case["suspendedBecause"]
            );
            // Count the pause from now, or slow reads would follow each other and take a core from the worker.
            ticks.reset();
            ticks.tick().await;
        }
    }

    /// Waits until the case is suspended for a reason that contains these words.
    pub(crate) async fn wait_for_suspension(&self, words: &str) {
        self.wait_for_case(|case| text(&case["suspendedBecause"]).contains(words))
            .await;
    }

    /// A further report of the car's body, which passes the car on this day of February 2026.
    pub(crate) fn report_of_day(&self, day: u32) -> Value {
        let mut report = self.car["inspection"].clone();
        report["body"] = self.inspection["report"]["body"].clone();
        report["report_number"] = json!(format!("R-{day}"));
        report["date"] = json!({ "year": 2026, "month": 2, "day": day });
        for finding in report["findings"].as_array_mut().unwrap() {
            if finding["result"] == "RESULT_NONCONFORMING" {
                finding["result"] = json!("RESULT_CONFORMING");
            }
        }
        report
    }

    /// Registers another body in the tenant of `officer`, and returns its passing report of this day of February 2026.
    pub(crate) async fn report_of_other_body(&self, officer: Person, day: u32) -> Value {
        let mut body = self.car["inspection_body"].clone();
        body["organisation"] = json!(OTHER_COMPANY);
        let body = self
            .post(officer, "/v1/inspectionBodies", json!({ "body": body }))
            .await;

        let mut report = self.report_of_day(day);
        report["body"] = body["id"].clone();
        report
    }

    pub(crate) async fn submit_car(&self, exporter: Person, case_id: &str) {
        let request = json!({ "caseIds": [case_id] });
        let response = self.post(exporter, "/v1/cars:batchSubmit", request).await;
        assert!(response["results"][0]["problem"].is_null(), "{response}");
    }

    /// The exporter submits the case again. Returns it once it is decided.
    pub(crate) async fn submit_again(&self) -> Value {
        self.submit_car(EXPORTER, &self.case_id).await;
        self.wait_for_decision(EXPORTER, &self.case_path("")).await
    }

    /// Waits until no submission of the case at this path is being decided.
    pub(crate) async fn wait_for_decision(&self, reader: Person, path: &str) -> Value {
        let is_undecided = |case: &Value| {
            ["CASE_STATE_SUBMITTED", "CASE_STATE_GATHERING"].contains(&text(&case["state"]))
        };
        self.wait_for(reader, path, |case| !is_undecided(case))
            .await
    }

    /// The findings that the car's page shows, each as `KIND SOURCE`.
    pub(crate) async fn findings(&self) -> Vec<String> {
        list_findings(
            &self
                .get(EXPORTER, &format!("/v1/cars/{}", self.case_id))
                .await,
        )
    }

    pub(crate) async fn submit_report(&self, report: Value) -> Value {
        self.post(INSPECTOR, "/v1/inspections", json!({ "report": report }))
            .await
    }

    /// The car's body reports on 25 February that this item is not met.
    pub(crate) async fn report_defect(&self, item: &str) -> Value {
        let mut report = self.report_of_day(25);
        mark_as_not_met(&mut report, item);
        self.submit_report(report).await
    }

    pub(crate) async fn withdraw_report(&self, caller: Person, inspection: &Value) -> Value {
        let path = format!("/v1/inspections/{}:withdraw", text(&inspection["id"]));
        self.try_post(
            caller,
            &path,
            json!({ "reason": "another car was on the bench" }),
        )
        .await
    }

    pub(crate) async fn permit_alone(&self, officer: Person) -> Value {
        self.try_post(officer, &self.case_path(":decide"), permission())
            .await
    }

    /// This officer proposes the export, and a colleague confirms it.
    pub(crate) async fn permit_as_pair(&self, officer: Person) -> Value {
        let path = self.case_path(":override");
        self.try_post(officer, &path, permission()).await;
        self.try_post(
            Person {
                name: "colleague",
                ..officer
            },
            &path,
            permission(),
        )
        .await
    }

    pub(crate) async fn reserve(&self) -> Value {
        let movement = json!({ "movement": "940220260000000001" });
        self.try_post(CUSTOMS, &self.certificate_path(":reserve").await, movement)
            .await
    }

    pub(crate) async fn consume(&self, reservation: &Value) -> Value {
        let request = json!({ "reservationId": reservation["reservationId"] });
        self.try_post(CUSTOMS, &self.certificate_path(":consume").await, request)
            .await
    }

    /// Customs uses the certificate, and records the exit.
    pub(crate) async fn export(&self) {
        self.consume(&self.reserve().await).await;
        let exit = json!({ "date": today(), "port": "霍尔果斯", "declarationNumber": "940220260000000001" });
        self.post(CUSTOMS, &self.case_path(":recordExit"), exit)
            .await;
    }
}

/// The day of the platform's clock.
pub(crate) fn today() -> Value {
    json!({ "year": 2026, "month": 3, "day": 2 })
}

pub(crate) fn permission() -> Value {
    json!({ "outcome": "OUTCOME_READY", "reason": "we have looked at the car" })
}
