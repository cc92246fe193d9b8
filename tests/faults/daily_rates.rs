//! A running suite updates its exchange rates from a mock of the banks.

use axum::Router;
use axum::routing::get;
use time::Duration;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tongguan_charges::{Currency, Rates};
use tongguan_vocabulary::Clock;

use crate::process::{Process, fresh_folder, tongguan_command, variables, wait_until};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn suite_stores_plausible_rates_and_only_a_person_can_load_a_jump() {
    // The process goes by the real day.
    let day = Clock::system().today_in_china() - Duration::days(3);
    let reference = Rates::with_reference(Vec::new()).reference.unwrap();
    let yuan =
        (reference.prices[&Currency::CNY] / reference.prices[&"RUB".parse().unwrap()]).round_dp(2);
    let russian = format!(
        "<ValCurs Date='{day}'><Valute><CharCode>CNY</CharCode><Value>{yuan}</Value></Valute></ValCurs>"
    );
    let kyrgyz = |currency| {
        format!(
            "<CurrencyRates Date='{day}'><Currency ISOCode='{currency}'><Value>9000</Value></Currency></CurrencyRates>"
        )
    };
    let banks = Router::new()
        .route("/good", get(russian))
        .route("/jump", get(kyrgyz("USD")))
        .route("/weekly", get(kyrgyz("CHF")));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let addresses = ["jump", "weekly", "good"]
        .map(|path| format!("http://{}/{path}", listener.local_addr().unwrap()));
    let mut server = JoinSet::new();
    server.spawn(axum::serve(listener, banks).into_future());
    let folder = fresh_folder();

    let settings = variables(&[
        (
            "TONGGUAN_DESTINATIONS__SERVICE__UPDATE_RATES_FROM",
            &addresses.join(","),
        ),
        ("NO_PROXY", "127.0.0.1"),
    ]);
    let process = Process::start(&folder, &["destinations"], &settings).unwrap();
    let age = async |source| {
        process
            .read_metric("tongguan_rates_age_seconds", &[source])
            .await
    };
    wait_until(async || age("CBR").await >= 3 * 86_400).await;

    assert_eq!(age("NBKR").await, 0);
    let log = std::fs::read_to_string(folder.join("log")).unwrap();
    assert!(
        log.contains("→ 9000") && log.contains("weekly file"),
        "{log}"
    );

    std::fs::write(folder.join("jump.xml"), kyrgyz("USD")).unwrap();
    let load = format!(
        "rates load jump.xml --lang en --tenant commerce --server http://{}",
        process.address
    );
    let run = |line: &str| {
        tongguan_command(&folder)
            .args(line.split(' '))
            .output()
            .unwrap()
    };
    let refused = run(&load);
    assert_eq!(refused.status.code(), Some(2), "{refused:?}");
    assert!(
        String::from_utf8_lossy(&refused.stderr).contains("→ 9000"),
        "{refused:?}"
    );
    assert_eq!(age("NBKR").await, 0);

    assert!(run(&format!("{load} --accept-jumps")).status.success());
    assert!(age("NBKR").await > 0);
    process.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
