//! No surface gives a listing a plain yes while a fact stands against it.

use std::io::Cursor;

use calamine::{Reader as _, Xlsx};
use serde_json::{Value, json};
use tongguan_vocabulary::Vin;

use super::{SuiteWithList, run_to_end};

/// The verdict on the whole trip, as every surface words it.
const MAY_GO: &str = "may go";
const DOUBTFUL: &str = "doubtful";
const HELD: &str = "may not leave China";

/// `check` prints this many cars of a list, and writes all into its workbook.
const CARS_IN_TERMINAL: usize = 15;

/// The way in which a fact reaches the answer.
#[derive(Debug)]
enum Way {
    /// A column with this heading has this cell.
    Column(&'static str, &'static str),
    Remark(&'static str),
    /// The registry has this request on record, and the list says nothing.
    Registry(&'static str, &'static str),
}

/// Each adverse fact with its way and the verdict. The first car has none.
const TABLE: &[(Way, &str)] = &[
    (Way::Remark(""), MAY_GO),
    (
        Way::Column("exporter.credit_state", "serious_dishonesty"),
        HELD,
    ),
    (
        Way::Column("exporter.credit_state", "rectification_ordered"),
        DOUBTFUL,
    ),
    (
        Way::Column("exporter.unrectified_violations", "yes"),
        DOUBTFUL,
    ),
    (
        Way::Column("exporter.filing_expires", "2025-01-01"),
        DOUBTFUL,
    ),
    (Way::Column("inspection.passed", "no"), HELD),
    (Way::Column("vehicle.runs", "no"), DOUBTFUL),
    (Way::Column("vehicle.roadworthy", "no"), DOUBTFUL),
    (Way::Column("vehicle.vin_intact", "no"), DOUBTFUL),
    (Way::Column("vehicle.odometer_tampered", "yes"), DOUBTFUL),
    (Way::Column("vehicle.stolen", "yes"), HELD),
    (Way::Remark("车架号被打磨"), DOUBTFUL),
    (Way::Remark("发动机无法启动"), DOUBTFUL),
    (Way::Remark("does not start"), DOUBTFUL),
    (Way::Remark("调表车"), DOUBTFUL),
    (Way::Remark("泡水车"), DOUBTFUL),
    (Way::Remark("已抵押"), HELD),
    (
        Way::Registry(":recordStatus", r#"{"letters": ["C"]}"#),
        HELD,
    ),
    (
        Way::Registry(
            ":recordHistory",
            r#"{"history": {"odometerTampered": true}}"#,
        ),
        DOUBTFUL,
    ),
    (
        Way::Registry(":recordHistory", r#"{"history": {"damage": ["fire"]}}"#),
        DOUBTFUL,
    ),
];

fn key_of(row: usize) -> String {
    format!("car-{row:02}")
}

fn vin_of(row: usize) -> String {
    let vin: Vin = format!("LSVAB2010N07000{row:02}").parse().unwrap();
    vin.with_check_digit().to_string()
}

fn write_list() -> String {
    let mut headings = vec!["Remark"];
    for (way, _) in TABLE {
        if let Way::Column(heading, _) = way
            && !headings.contains(heading)
        {
            headings.push(heading);
        }
    }

    let mut lines = vec![format!(
        "Ref,VIN,First registered,Fuel,Engine (cc),Price (CNY),{}",
        headings.join(",")
    )];
    for (row, (way, _)) in TABLE.iter().enumerate() {
        let cells: Vec<&str> = headings
            .iter()
            .map(|heading| match way {
                Way::Column(own, cell) if own == heading => *cell,
                Way::Remark(text) if *heading == "Remark" => *text,
                _ => "",
            })
            .collect();
        lines.push(format!(
            "{},{},2022-05,petrol,1987,90000,{}",
            key_of(row),
            vin_of(row),
            cells.join(",")
        ));
    }
    lines.join("\n")
}

/// The first sheet of a workbook.
struct Sheet(Vec<Vec<String>>);

impl Sheet {
    fn read(workbook: Vec<u8>) -> Self {
        let mut workbook = Xlsx::new(Cursor::new(workbook)).unwrap();
        let sheet = workbook.worksheet_range_at(0).unwrap().unwrap();
        Self(
            sheet
                .rows()
                .map(|row| row.iter().map(ToString::to_string).collect())
                .collect(),
        )
    }

    fn row(&self, key: &str) -> &[String] {
        self.0
            .iter()
            .find(|row| row.iter().any(|cell| cell == key))
            .unwrap()
    }

    fn cell(&self, key: &str, heading: &str) -> &str {
        let column = self.0[0].iter().position(|cell| cell == heading);
        assert!(column.is_some(), "no {heading} in {:?}", self.0[0]);
        &self.row(key)[column.unwrap()]
    }

    fn assert_verdict(&self, key: &str, verdict: &str) {
        let row = self.row(key);
        assert!(self.cell(key, "Georgia").contains(verdict), "{row:?}");
        assert_eq!(
            self.cell(key, "Georgia: outlook").contains("routine"),
            verdict == MAY_GO,
            "{row:?}"
        );
        assert_eq!(
            self.cell(key, "Georgia: estimated charges").is_empty(),
            verdict == HELD,
            "{row:?}"
        );
    }
}

impl SuiteWithList {
    async fn post(&self, path: &str, body: &Value) -> Value {
        let request = self.client.post(format!("{}{path}", self.server.address));
        let response = request
            .bearer_auth(&self.token)
            .json(body)
            .send()
            .await
            .unwrap();
        assert!(
            response.status().is_success(),
            "{path}: {:?}",
            response.text().await
        );
        response.json().await.unwrap()
    }

    /// Registers a petrol car of 1,498 cc.
    async fn register(&self, vin: &str) {
        let vehicle = json!({
            "vin": vin, "brand": "大众牌", "model": "SVW7147DRD", "category": "VEHICLE_CATEGORY_M1", "vehicleType": "K33",
            "useNature": "A", "powertrain": "POWERTRAIN_ICE", "fuel": "FUEL_PETROL", "engineCc": 1498,
            "firstRegistered": { "year": 2022, "month": 5, "day": 9 },
        });
        self.post("/v1/vehicles", &json!({ "vehicle": vehicle }))
            .await;
    }

    async fn download_workbook(&self, job: &str) -> Sheet {
        let url = format!(
            "{}/v1/readinessJobs/{job}/results.xlsx?language=en",
            self.server.address
        );
        let response = self
            .client
            .get(url)
            .bearer_auth(&self.token)
            .send()
            .await
            .unwrap();
        Sheet::read(response.bytes().await.unwrap().into())
    }

    async fn read_short_answers(&self, job: &str) -> Vec<Value> {
        let rows = self
            .get(&format!(
                "/v1/readinessJobs/{job}/results?short=true&language=en"
            ))
            .await;
        rows.lines()
            .map(|row| serde_json::from_str::<Value>(row).unwrap()["readiness"]["answer"].take())
            .collect()
    }

    /// Runs `check` for one listing, and returns the exit code and the output in one line.
    fn check_listing(&self, facts: &Value, options: &[&str]) -> (i32, String) {
        let mut listing = json!({
            "vehicle.category": "M1", "vehicle.fuel": "petrol", "vehicle.engine_cc": 1395, "trip.price": 60_000,
            "vehicle.first_registered": "2025-03-10", "vehicle.manufactured": "2025-02-10",
        });
        listing
            .as_object_mut()
            .unwrap()
            .extend(facts.as_object().unwrap().clone());
        std::fs::write(self.folder.join("car.json"), listing.to_string()).unwrap();

        let mut command = super::tongguan_command(&self.folder);
        command
            .args(["check", "car.json", "--on", "2027-01-03", "--why"])
            .args(options)
            .env("LC_ALL", "C");
        let (code, output) = run_to_end(&mut command);
        (code, join_lines(&output))
    }
}

fn join_lines(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// The text from the last mention of a car's key to the next key.
fn text_of_car(text: &str, row: usize) -> &str {
    let (_, rest) = text.split_once(&key_of(row)).unwrap();
    rest.split(&key_of(row + 1)).next().unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_surface_says_yes_to_a_listing_with_an_adverse_fact() {
    let suite = SuiteWithList::start("cars.csv", write_list().as_bytes()).await;
    for (row, (way, _)) in TABLE.iter().enumerate() {
        if let Way::Registry(verb, request) = way {
            suite.register(&vin_of(row)).await;
            let path = format!("/v1/vehicles/{}{verb}", vin_of(row));
            suite
                .post(&path, &serde_json::from_str(request).unwrap())
                .await;
        }
    }

    let terminal = suite
        .command("check", &["--to", "GE"])
        .output()
        .unwrap()
        .stdout;
    let terminal = join_lines(&String::from_utf8(terminal).unwrap());
    let own_workbook = Sheet::read(std::fs::read(suite.folder.join("cars-answers.xlsx")).unwrap());
    let (job, page) = suite.upload_to_console("GE").await;
    let job_workbook = suite.download_workbook(&job).await;
    let short_answers = suite.read_short_answers(&job).await;

    for (row, (way, verdict)) in TABLE.iter().enumerate() {
        let mut texts = vec![
            text_of_car(&page, row),
            short_answers[row]["markets"][0]["line"].as_str().unwrap(),
        ];
        job_workbook.assert_verdict(&key_of(row), verdict);
        // `check` asks no registry.
        if !matches!(way, Way::Registry(..)) {
            texts.extend((row < CARS_IN_TERMINAL).then(|| text_of_car(&terminal, row)));
            own_workbook.assert_verdict(&key_of(row), verdict);
        }

        for text in texts {
            assert!(text.contains(verdict), "{way:?}: {text}");
            assert_eq!(text.contains(MAY_GO), *verdict == MAY_GO, "{way:?}: {text}");
        }
    }
    // The registry's engine size counts for a registered car.
    let overridden = job_workbook.row(&key_of(TABLE.len() - 1)).join(" ");
    assert!(
        overridden.contains("your list says 1987, and our records say 1498"),
        "{overridden}"
    );
    suite.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answer_says_what_stands_against_the_export() {
    let suite = SuiteWithList::start(
        "cars.csv",
        "Ref,First registered,Fuel,Remark\nA,2022-05,petrol,无泡水 来路不明".as_bytes(),
    )
    .await;
    let to_georgia = |facts: Value| suite.check_listing(&facts, &["--to", "GE"]);

    let (barred_code, barred) =
        to_georgia(json!({ "exporter.credit_state": "serious_dishonesty" }));
    let (_, ended_licence) = to_georgia(json!({
        "documents": [{ "code": "export-licence", "issued": "2026-12-21" }],
        "trip.application_date": "2026-12-17", "trip.export_clearance": "2027-01-08",
    }));
    let (_, ended_filing) = to_georgia(json!({ "exporter.filing_expires": "2026-11-30" }));
    let (_, to_algeria) =
        suite.check_listing(&json!({ "importer.kind": "individual" }), &["--to", "DZ"]);
    let (_, remarked) = run_to_end(&mut suite.command("check", &["--to", "GE"]));
    let (_, cars) = suite.run_json("check", &["--to", "GE"]);

    assert_eq!(barred_code, 1);
    assert!(
        barred.contains("Leaving China: may not go") && barred.contains("exporter"),
        "{barred}"
    );
    assert!(
        ended_licence.contains("the export licence has ended"),
        "{ended_licence}"
    );
    assert!(ended_filing.contains("filing has ended"), "{ended_filing}");
    assert!(
        !to_algeria.contains("Returning nationals and recalled"),
        "{to_algeria}"
    );
    assert!(remarked.contains("来路不明"), "{remarked}");
    assert!(!cars[0]["answer"].to_string().contains("来路不明"));
    suite.stop().await;
}
