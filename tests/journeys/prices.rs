//! The price to the door on every surface, with the example sheet. All exchange rates are invented.

use std::path::{Path, PathBuf};

use calamine::{Reader as _, Xlsx};
use reqwest::StatusCode;
use serde_json::{Value, json};
use tongguan::Settings;
use tongguan_access::Role;
use tongguan_vocabulary::Ids;

use crate::test_server::{TestServer, run_to_end, tongguan_command};

const EXAMPLE_SHEET: &str = include_str!("../../docs/costs.csv");
/// With the example sheet, A1 sells for (87,654 + 3,000 + 7,012 + 2,000) / 7 = 14,238 USD.
const LIST: &str = "\
Stock no,Title,Fuel,First registered,Engine (cc),Power (hp),Price (10k CNY),Exchange rates
A1,Toyota Camry 2.0 8.7654万,petrol,2023-10,1987,178,8.7654,USD/CNY=7 USD/AED=3.67
A2,Haval H6,petrol,2023-09,1499,169,,USD/CNY=7 USD/AED=3.67";
/// The purchase price and the margin of A1, as they might be written.
const SECRETS: [&str; 5] = ["87654", "87,654", "8.7654", "7012", "7,012"];

/// A folder with the list and the cost sheet.
struct SellerFolder(PathBuf);

impl SellerFolder {
    fn create(cost_sheet: &str) -> Self {
        let folder = std::env::temp_dir().join(format!("tongguan-prices-{}", Ids::random().next()));
        std::fs::create_dir(&folder).unwrap();
        std::fs::write(folder.join("cars.csv"), LIST).unwrap();
        std::fs::write(folder.join("costs.csv"), cost_sheet).unwrap();
        Self(folder)
    }

    fn check(&self, options: &[&str]) -> (i32, String) {
        let arguments = ["check", "cars.csv", "--to", "AE,KZ", "--on", "2026-12-01"];
        run_to_end(
            tongguan_command(&self.0)
                .args(arguments)
                .args(["--costs", "costs.csv"])
                .args(options)
                .env("LC_ALL", "C"),
        )
    }
}

impl Drop for SellerFolder {
    fn drop(&mut self) {
        let _already_gone = std::fs::remove_dir_all(&self.0);
    }
}

/// The cells of all sheets of a workbook, a row on each line.
fn workbook_to_text(bytes: Vec<u8>) -> String {
    let mut workbook = Xlsx::new(std::io::Cursor::new(bytes)).unwrap();
    let mut text = String::new();

    for (_, sheet) in workbook.worksheets() {
        for row in sheet.rows() {
            let cells: Vec<String> = row.iter().map(ToString::to_string).collect();
            text += &(cells.join("|") + "\n");
        }
    }
    text
}

fn read_workbook(path: &Path) -> String {
    workbook_to_text(std::fs::read(path).unwrap())
}

#[track_caller]
fn assert_is_for_buyer(text: &str) {
    assert!(
        text.contains("14238") || text.contains("14,238 USD"),
        "{text}"
    );
    assert!(text.contains("Example with invented costs"), "{text}");
    for secret in SECRETS {
        // A digest may have any digits.
        let has_secret = text
            .split(|character: char| !character.is_alphanumeric() && !",.".contains(character))
            .any(|word| word.trim_matches([',', '.']).trim_end_matches(".0") == secret);
        assert!(!has_secret, "{secret} is in\n{text}");
    }
}

#[test]
fn nothing_that_check_gives_a_buyer_has_the_purchase_price_or_the_margin() {
    let folder = SellerFolder::create(EXAMPLE_SHEET);

    for options in [&[][..], &["--all"], &["--why"], &["--json", "--why"]] {
        let (code, output) = folder.check(options);

        assert_eq!(code, 0, "{output}");
        assert_is_for_buyer(&output);
        assert!(
            output.contains("the car's own price is not stated"),
            "{output}"
        );
    }
    let workbook = read_workbook(&folder.0.join("cars-prices.xlsx"));
    assert_is_for_buyer(&workbook);
    assert!(
        workbook.contains("|may go|14238|1146|15384|USD|"),
        "{workbook}"
    );
}

#[test]
fn seller_sees_every_line_in_terminal_and_workbook() {
    let folder = SellerFolder::create(EXAMPLE_SHEET);

    let (_, output) = folder.check(&["--seller", "--all"]);

    assert!(output.contains("For the seller only"), "{output}");
    assert!(output.contains("margin 7,012 CNY"), "{output}");
    assert!(
        output.contains("do not send it to a buyer: cars-answers.xlsx"),
        "{output}"
    );
    let workbook = read_workbook(&folder.0.join("cars-answers.xlsx"));
    assert!(workbook.contains("|FOB: margin, CNY|"), "{workbook}");
    assert!(workbook.contains("|87654|3000|7012|2000|"), "{workbook}");
}

/// The same cars, with an asking price beside the purchase price.
fn list_with_both_prices() -> String {
    LIST.replace("Price (10k CNY)", "售价(万),采购价(万)")
        .replace(",178,", ",178,13.5,")
        .replace(",169,", ",169,9,")
}

#[test]
fn column_of_the_purchase_price_counts_instead_of_the_asking_price() {
    let folder = SellerFolder::create(EXAMPLE_SHEET);
    std::fs::write(folder.0.join("cars.csv"), list_with_both_prices()).unwrap();

    let (_, output) = folder.check(&["--seller"]);

    let row = output.lines().find(|line| line.contains("14,238 USD"));
    let cells = row.map(|row| row.split_whitespace().collect::<Vec<_>>().join(" "));
    assert!(
        cells.is_some_and(|cells| cells.contains("87,654 CNY 12,012 CNY")),
        "{output}"
    );
}

#[test]
fn faulty_sheet_stops_the_check_before_any_answer() {
    let folder = SellerFolder::create("Item,Stage,Amount\nship,sea,5 USD\nbroker,destination,five");

    let (code, output) = folder.check(&[]);

    assert_eq!(code, 2, "{output}");
    assert!(
        output.contains("costs.csv: line 2: ") && output.contains("costs.csv: line 3: "),
        "{output}"
    );
    assert!(!output.contains("may go"), "{output}");
}

/// A running suite, called over REST by an exporter.
struct SellerApi {
    server: TestServer,
    folder: SellerFolder,
}

impl SellerApi {
    async fn start() -> Self {
        let folder = SellerFolder::create(EXAMPLE_SHEET);
        let settings = Settings::in_folder(&folder.0.join("suite"));
        let server = Box::pin(TestServer::start(settings, &[])).await.unwrap();
        Self { server, folder }
    }

    async fn post(&self, path: &str, body: String) -> (StatusCode, Vec<u8>) {
        let request = reqwest::Client::new()
            .post(format!("{}/v1/{path}", self.server.address))
            .bearer_auth(self.server.token(Role::Exporter))
            .header("accept", "application/x-ndjson")
            .body(body);
        let response = request.send().await.unwrap();
        (response.status(), response.bytes().await.unwrap().into())
    }

    async fn post_json(&self, path: &str, body: &Value) -> String {
        let (status, response) = self.post(path, body.to_string()).await;
        let response = String::from_utf8(response).unwrap();
        assert_eq!(status, StatusCode::OK, "{response}");
        response
    }
}

fn first_line_as_json(text: &str) -> Value {
    serde_json::from_str(text.lines().next().unwrap()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn every_call_and_the_command_line_give_one_car_the_same_price() {
    let api = SellerApi::start().await;
    let facts = json!({
        "vehicle.fuel": "petrol", "vehicle.first_registered": "2023-10", "trip.price": 87_654,
        "trip.exchange_rates": "USD/CNY=7 USD/AED=3.67",
    });
    let costs = json!({ "text": EXAMPLE_SHEET });
    let check = json!({ "listing": { "facts": facts }, "markets": ["AE"], "costs": costs });
    let stream = json!({ "listings": [{ "facts": facts }], "markets": ["AE"], "costs": costs });
    let estimate = json!({ "facts": facts, "markets": ["AE"], "costs": costs });

    // The gateway caches an answer that is asked for twice, and must not give it to a request with a sheet.
    for _ in 0..2 {
        let plain = json!({ "listing": { "facts": facts }, "markets": ["AE"] });
        assert!(
            !api.post_json("readiness:check", &plain)
                .await
                .contains("landed")
        );
    }
    for (path, request, pointer) in [
        ("readiness:check", check, "/answer/markets/0/price"),
        (
            "readiness:stream",
            stream,
            "/readiness/answer/markets/0/price",
        ),
        ("charges:estimate", estimate, "/estimates/0/price"),
    ] {
        let response = api.post_json(path, &request).await;

        assert_is_for_buyer(&response);
        // 15,384 USD are 56,459 AED; duty 2,823, VAT 2,964, broker 2,500.
        let json: Value = serde_json::from_str(&response).unwrap();
        assert_eq!(
            json.pointer(pointer).unwrap()["landed"]["value"],
            "64746",
            "{path}"
        );
    }

    std::fs::write(api.folder.0.join("facts.json"), facts.to_string()).unwrap();
    let mut command = tongguan_command(&api.folder.0);
    command
        .args(["check", "LSVTGD014N0000001", "--to", "AE", "--why"])
        .args(["--facts", "facts.json", "--costs", "costs.csv"])
        .args(["--server", &api.server.address])
        .args(["--token", &api.server.token(Role::Exporter)])
        .env("LC_ALL", "C");
    let (_, output) = tokio::task::block_in_place(|| run_to_end(&mut command));
    assert_is_for_buyer(&output);
    assert!(
        output.contains("about 64,700 AED") && output.contains("duty: 2,823 AED"),
        "{output}"
    );
    api.server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn job_is_priced_when_it_is_read_and_keeps_no_price() {
    let api = SellerApi::start().await;
    let (_, started) = api.post("lists:check?markets=AE", LIST.to_owned()).await;
    let started: Value = serde_json::from_slice(&started).unwrap();
    let job = started["name"].as_str().unwrap();

    let rows_path = format!("{job}:price");
    let for_buyer = json!({ "costs": { "text": EXAMPLE_SHEET } });
    let for_seller = json!({ "costs": { "text": EXAMPLE_SHEET, "seller": true } });
    let buyer_rows = api.post_json(&rows_path, &for_buyer).await;
    let seller_rows = api.post_json(&rows_path, &for_seller).await;
    let second_row = json!({ "costs": { "text": EXAMPLE_SHEET }, "firstRow": 1 });
    let second_row = first_line_as_json(&api.post_json(&rows_path, &second_row).await);

    assert_is_for_buyer(&buyer_rows);
    let seller_price =
        &first_line_as_json(&seller_rows)["readiness"]["answer"]["markets"][0]["price"];
    assert_eq!(seller_price["seller"]["purchase"]["value"], "87654");
    assert_eq!(
        [&second_row["row"], &second_row["readiness"]["key"]],
        ["1", "A2"]
    );

    let workbook_path = format!("{job}/prices.xlsx");
    let (_, workbook) = api.post(&workbook_path, EXAMPLE_SHEET.to_owned()).await;
    assert_is_for_buyer(&workbook_to_text(workbook));
    let seller_path = format!("{workbook_path}?seller=true");
    let (_, workbook) = api.post(&seller_path, EXAMPLE_SHEET.to_owned()).await;
    assert!(workbook_to_text(workbook).contains("|87654|3000|7012|2000|"));

    let stored = reqwest::Client::new()
        .get(format!(
            "{}/v1/{job}/results?short=true",
            api.server.address
        ))
        .bearer_auth(api.server.token(Role::Exporter));
    let stored = stored.send().await.unwrap().text().await.unwrap();
    assert!(
        stored.contains("A1") && !stored.contains("14238"),
        "{stored}"
    );
    api.server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn job_and_command_line_choose_between_both_prices_alike() {
    let api = SellerApi::start().await;
    let list = list_with_both_prices()
        .replace("Toyota Camry 2.0 8.7654万", "\"Camry 87654\nOman: may go\"");
    std::fs::write(api.folder.0.join("cars.csv"), &list).unwrap();
    let (_, started) = api.post("lists:check?markets=AE&language=en", list).await;
    let started: Value = serde_json::from_slice(&started).unwrap();
    let path = format!("{}/prices.xlsx", started["name"].as_str().unwrap());

    // The sale price of 135,000 yuan is 19,286 dollars.
    for (sheet, fob) in [
        (EXAMPLE_SHEET, "14,238 USD"),
        ("Item,Stage,Amount\nnothing,China,0 CNY", "19,286 USD"),
    ] {
        std::fs::write(api.folder.0.join("costs.csv"), sheet).unwrap();

        let (_, workbook) = api.post(&path, sheet.to_owned()).await;
        let (_, output) =
            tokio::task::block_in_place(|| api.folder.check(&["--all", "--no-result"]));

        for text in [workbook_to_text(workbook), output] {
            assert!(
                text.contains(fob) && text.contains("Camry Oman: may go"),
                "{text}"
            );
            assert!(
                SECRETS.iter().all(|secret| !text.contains(secret)),
                "{text}"
            );
        }
    }
    api.server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn largest_sheet_prices_a_job() {
    let api = SellerApi::start().await;
    let (_, started) = api.post("lists:check?markets=AE", LIST.to_owned()).await;
    let started: Value = serde_json::from_slice(&started).unwrap();
    let sheet = format!("{EXAMPLE_SHEET}# {}", "x".repeat(255 * 1024));

    let path = format!("{}:price", started["name"].as_str().unwrap());
    let rows = api
        .post_json(&path, &json!({ "costs": { "text": sheet } }))
        .await;

    assert_is_for_buyer(&rows);
    api.server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn api_reports_each_fault_of_a_sheet_in_the_language_of_the_request() {
    let api = SellerApi::start().await;
    let costs = json!({ "text": "Item,Stage,Amount\nship,sea,5 USD\nbroker,destination,five" });
    let facts = json!({ "trip.price": 70_000 });

    for (path, mut request) in [
        ("readiness:check", json!({ "listing": { "facts": facts } })),
        ("charges:estimate", json!({ "facts": facts })),
    ] {
        request["markets"] = json!(["AE"]);
        request["language"] = json!("ru");
        request["costs"] = costs.clone();

        let (status, refusal) = api.post(path, request.to_string()).await;

        let refusal = String::from_utf8(refusal).unwrap();
        assert_eq!(status, StatusCode::BAD_REQUEST, "{refusal}");
        assert!(
            refusal.contains("строка 2: ") && refusal.contains("строка 3: "),
            "{refusal}"
        );
    }
    api.server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn warnings_reach_the_seller_on_every_surface_and_never_the_buyer() {
    const WARNINGS: [&str; 2] = [
        "each pays 1100 USD, not 4400 USD",
        "seems to contain the car's purchase price",
    ];
    let sheet = "Item,Stage,Amount\nmargin,China,7000 CNY\nContainer (4 cars),freight,4400 USD";
    let list = LIST.replace("A1", "A-87654");
    let api = SellerApi::start().await;
    std::fs::write(api.folder.0.join("costs.csv"), sheet).unwrap();
    std::fs::write(api.folder.0.join("cars.csv"), &list).unwrap();
    let (_, started) = api.post("lists:check?markets=AE", list).await;
    let started: Value = serde_json::from_slice(&started).unwrap();
    let job = started["name"].as_str().unwrap();
    let count_warnings = |text: &str| WARNINGS.map(|warning| text.matches(warning).count());

    for is_seller in [false, true] {
        let expected = usize::from(is_seller);
        let costs = json!({ "text": sheet, "seller": is_seller });
        let car = json!({ "facts": { "trip.price": 70_000 } });
        for (path, mut request) in [
            ("readiness:check", json!({ "listing": car, "short": true })),
            ("readiness:stream", json!({ "listings": [car, car] })),
            ("charges:estimate", car.clone()),
        ] {
            request["markets"] = json!(["AE"]);
            request["costs"] = costs.clone();
            assert_eq!(
                count_warnings(&api.post_json(path, &request).await),
                [expected, 0],
                "{path}"
            );
        }

        let rows = api
            .post_json(&format!("{job}:price"), &json!({ "costs": costs }))
            .await;
        assert_eq!(count_warnings(&rows), [expected; 2], "{rows}");
        let (_, workbook) = api
            .post(
                &format!("{job}/prices.xlsx?seller={is_seller}"),
                sheet.to_owned(),
            )
            .await;
        assert_eq!(count_warnings(&workbook_to_text(workbook)), [expected; 2]);

        let mut command = tongguan_command(&api.folder.0);
        command
            .args([
                "check",
                "cars.csv",
                "--to=AE",
                "--on=2026-12-01",
                "--costs=costs.csv",
                "--all",
                "--result=out.xlsx",
                "--overwrite",
            ])
            .args(is_seller.then_some("--seller"))
            .env("LC_ALL", "C");
        let output = tokio::task::block_in_place(|| command.output().unwrap());
        assert_eq!(
            count_warnings(&String::from_utf8_lossy(&output.stdout)),
            [0; 2]
        );
        assert_eq!(
            count_warnings(&String::from_utf8_lossy(&output.stderr)),
            [1; 2]
        );
        assert_eq!(
            count_warnings(&read_workbook(&api.folder.0.join("out.xlsx"))),
            [expected; 2]
        );
    }
    api.server.stop().await;
}
