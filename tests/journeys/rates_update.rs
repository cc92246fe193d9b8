//! `tongguan rates update` against a mock of the banks. All rates are invented.

use std::path::PathBuf;

use axum::Router;
use axum::extract::Path;
use axum::routing::get;
use time::{Date, Duration};
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tongguan_vocabulary::{Clock, Ids};

use crate::test_server::{run_to_end, tongguan_command};

/// A folder to work in, and a mock that serves the Russian file at `/AGE_IN_DAYS/PRICE_OF_THE_EURO`.
struct MockBank {
    address: String,
    folder: PathBuf,
    today: Date,
    /// Dropping it stops the mock.
    server: JoinSet<std::io::Result<()>>,
}

impl MockBank {
    /// Starts the mock, and saves its rates of two days ago, with the euro at 100 roubles.
    async fn with_saved_rates() -> Self {
        // The command goes by the real day.
        let today = Clock::system().today_in_china();
        let serve_file = move |Path((age, euro)): Path<(i64, String)>| async move {
            let day = today - Duration::days(age);
            format!(
                "<ValCurs Date='{day}'><Valute><CharCode>EUR</CharCode><Value>{euro}</Value></Valute>\
                 <Valute><CharCode>CNY</CharCode><Value>12</Value></Valute></ValCurs>"
            )
        };
        let serve_fallen_naira = move || async move {
            serve_file(Path((1, "104".to_owned()))).await.replace(
                "</ValCurs>",
                "<Valute><CharCode>NGN</CharCode><Value>0.001</Value></Valute></ValCurs>",
            )
        };
        let router = Router::new()
            .route("/naira", get(serve_fallen_naira))
            .route("/{age}/{euro}", get(serve_file))
            .route("/page", get(async || "<html>Closed for maintenance</html>"))
            .route("/silent", get(std::future::pending::<()>));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let mut bank = Self {
            server: JoinSet::new(),
            today,
            address: format!("http://{}", listener.local_addr().unwrap()),
            folder: std::env::temp_dir().join(format!("tongguan-rates-{}", Ids::random().next())),
        };
        bank.server
            .spawn(axum::serve(listener, router).into_future());
        std::fs::create_dir(&bank.folder).unwrap();

        let (code, output) = bank.run("rates update --from BANK/2/100 --accept-jumps");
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

    fn assert_saved(&self, age_in_days: i64, euro: u32) {
        let day = self.today - Duration::days(age_in_days);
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
    assert!(!answer.contains("out of date"), "{answer}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_failure_is_named_and_the_last_rates_stay() {
    let bank = MockBank::with_saved_rates().await;

    let (code, output) = bank.run(
        "rates update --from BANK/page --from BANK/missing --from BANK/3/99 --from BANK/-30/99 --from BANK/30/99 --from BANK/1/11",
    );
    let (_, after_timeout) = bank.run("rates update --from BANK/silent --timeout 1");

    assert_eq!(code, 3, "{output}");
    for reason in [
        "not the daily XML file",
        "404",
        "out of date",
        "newer ones are in use",
        "no bank can know",
        "EUR/RUB 100 → 11",
    ] {
        assert!(output.contains(reason), "{output}");
    }
    assert!(after_timeout.contains("timed out"), "{after_timeout}");
    bank.assert_saved(2, 100);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failure_of_one_bank_does_not_hold_back_another() {
    let bank = MockBank::with_saved_rates().await;

    bank.run("rates update --from BANK/missing --from BANK/1/104");

    bank.assert_saved(1, 104);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn check_advises_an_update_only_if_it_can_help() {
    let bank = MockBank::with_saved_rates().await;
    let car = r#"{"vehicle.fuel": "petrol", "vehicle.engine_cc": 2000, "vehicle.manufactured": "2024-03", "trip.price": 90000}"#;
    std::fs::write(bank.folder.join("car.json"), car).unwrap();

    let (_, with_current_rates) = bank.run("check car.json --to GH --on 2026-12-01");
    std::fs::remove_dir_all(bank.folder.join("data")).unwrap();
    let (_, without_rates) = bank.run("check car.json --to GH --on 2026-12-01");

    assert!(
        !with_current_rates.contains("rates update"),
        "{with_current_rates}"
    );
    assert!(without_rates.contains("rates update"), "{without_rates}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_currency_that_jumps_holds_back_only_itself() {
    let bank = MockBank::with_saved_rates().await;

    let (code, output) = bank.run("rates update --from BANK/naira");

    assert!(code == 3 && output.contains("NGN/RUB"), "{output}");
    bank.assert_saved(1, 104);
}
