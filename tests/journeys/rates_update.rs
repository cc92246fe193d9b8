//! `tongguan rates update` against a mock of the banks. All rates are invented.

use std::path::PathBuf;

use axum::Router;
use axum::extract::Path;
use axum::routing::get;
use tokio::net::TcpListener;
use tongguan_vocabulary::Ids;

use crate::test_server::{run_to_end, tongguan_command};

/// A folder to work in, and a mock that serves the Russian file at `/DAY/PRICE_OF_THE_EURO`.
struct MockBank {
    address: String,
    folder: PathBuf,
}

impl MockBank {
    /// Starts the mock, and saves its rates of 2 March, with the euro at 100 roubles.
    async fn with_saved_rates() -> Self {
        let serve_file = async |Path((day, euro)): Path<(String, String)>| {
            format!(
                "<ValCurs Date='{day}'><Valute><CharCode>EUR</CharCode><Value>{euro}</Value></Valute>\
                 <Valute><CharCode>CNY</CharCode><Value>12</Value></Valute></ValCurs>"
            )
        };
        let router = Router::new()
            .route("/{day}/{euro}", get(serve_file))
            .route("/page", get(async || "<html>Closed for maintenance</html>"))
            .route("/silent", get(std::future::pending::<()>));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let bank = Self {
            address: format!("http://{}", listener.local_addr().unwrap()),
            folder: std::env::temp_dir().join(format!("tongguan-rates-{}", Ids::random().next())),
        };
        tokio::spawn(axum::serve(listener, router).into_future());
        std::fs::create_dir(&bank.folder).unwrap();

        let (code, output) = bank.run("rates update --from BANK/02.03.2026/100 --accept-jumps");
        assert_eq!(code, 0, "{output}");
        bank
    }

    fn run(&self, arguments: &str) -> (i32, String) {
        run_to_end(
            tongguan_command(&self.folder)
                .args(arguments.replace("BANK", &self.address).split(' '))
                .args(["--lang", "en"])
                .env("NO_PROXY", "127.0.0.1"),
        )
    }

    fn assert_saved(&self, day: &str, euro: u32) {
        let (_, listed) = self.run("rates list");
        assert!(
            listed.starts_with(&format!("CBR  {day}  CNY/RUB=12 EUR/RUB={euro}\n")),
            "{listed}"
        );
    }
}

impl Drop for MockBank {
    fn drop(&mut self) {
        let _already_gone = std::fs::remove_dir_all(&self.folder);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn check_uses_the_updated_rates() {
    let bank = MockBank::with_saved_rates().await;
    let car = r#"{"vehicle.fuel": "petrol", "vehicle.engine_cc": 2000, "vehicle.manufactured": "2022-03",
        "trip.price": 90000, "trip.declaration": "2026-12-01", "importer.kind": "individual"}"#;
    std::fs::write(bank.folder.join("car.json"), car).unwrap();

    let (_, answer) = bank.run("check car.json --to RU --why");

    assert!(answer.contains("540,000 RUB"), "{answer}");
    assert!(answer.contains("old: those of 2 March 2026"), "{answer}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_failure_is_named_and_the_last_rates_stay() {
    let bank = MockBank::with_saved_rates().await;

    let (code, output) = bank.run(
        "rates update --from BANK/page --from BANK/missing --from BANK/01.03.2026/99 --from BANK/01.03.2999/99 --from BANK/03.03.2026/11",
    );
    let (_, after_timeout) = bank.run("rates update --from BANK/silent --timeout 1");

    assert_eq!(code, 3, "{output}");
    for reason in [
        "not the daily XML file",
        "404",
        "newer ones are in use",
        "no bank can know",
        "EUR/RUB 100 → 11",
    ] {
        assert!(output.contains(reason), "{output}");
    }
    assert!(after_timeout.contains("timed out"), "{after_timeout}");
    bank.assert_saved("2026-03-02", 100);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failure_of_one_bank_does_not_hold_back_another() {
    let bank = MockBank::with_saved_rates().await;

    bank.run("rates update --from BANK/missing --from BANK/03.03.2026/104");

    bank.assert_saved("2026-03-03", 104);
}
