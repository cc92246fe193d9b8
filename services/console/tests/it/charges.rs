//! The page of a car and the page of a list show estimated import charges.

use serde_json::{Value, json};
use tongguan_console::Config;

use crate::test_env;

const VIN: &str = "LSVTGD014N0000001";

fn short_answer() -> Value {
    let market = |code: &str, total: &str| {
        let charges =
            json!({ "total": { "value": total }, "likely": { "value": total, "currency": "USD" } });
        json!({ "market": code, "name": code, "answer": "ANSWER_YES", "charges": charges })
    };
    let closed = json!({ "market": "KE", "name": "KE", "answer": "ANSWER_NO" });
    json!({ "markets": [market("RU", "1500000"), market("GE", "3600"), closed] })
}

fn estimates() -> Value {
    let source = json!({ "instrument": "Decree 1", "url": "https://law.example/1", "kind": "SOURCE_KIND_LEGAL_TEXT" });
    let recycling = json!({
        "name": "recycling fee",
        "amount": { "value": "1500000", "currency": "RUB" },
        "terms": [{ "text": "20,000 RUB × 75", "sources": [source] }],
    });
    json!({ "estimates": [
        { "market": "GE", "total": { "value": "3600" }, "lines": [{ "name": "excise" }] },
        {
            "market": "RU", "total": { "value": "1500000" }, "lines": [recycling],
            "nextChange": { "text": "from January: 150,000 RUB more" },
            "thresholds": [{ "text": "just above the limit of 160 hp" }],
        },
    ] })
}

fn gateway_response(call: &str) -> (u16, Value) {
    let response = match call.split(['?', ' ']).nth(1).unwrap() {
        "/v1/markets" => {
            json!({ "markets": [{ "market": "RU" }, { "market": "GE" }, { "market": "KE" }] })
        }
        "/v1/readiness:check" => json!({ "answer": short_answer() }),
        "/v1/charges:estimate" => estimates(),
        "/v1/readinessJobs/j-1" => json!({ "operation": { "done": true }, "rows": "1" }),
        "/v1/readinessJobs/j-1/results" => json!({ "readiness": { "answer": short_answer() } }),
        "/v1/readinessJobs/j-1/listings/0" => json!({ "facts": { "vehicle.power_kw": 131 } }),
        path if path.starts_with("/v1/vehicles/") => {
            let first_registered = json!({ "year": 2022, "month": 5, "day": 3 });
            json!({ "details": { "engineCc": 1987, "powertrain": "POWERTRAIN_ICE", "firstRegistered": first_registered } })
        }
        path if path.ends_with(":decode") => json!({ "modelYears": [2052, 2022, 1992] }),
        _ => json!({}),
    };
    (200, response)
}

#[tokio::test]
async fn car_page_shows_each_line_with_its_calculation_and_source() {
    let env = test_env(Config::default(), gateway_response);

    let page = env.open("/console/car?first=2022-05").await;

    page.assert_shows(&[
        "may go · import charges about 1.5 million USD · <a href=\"#charges-RU\">",
        "20,000 RUB × 75",
        "source: legal text · <a href=\"https://law.example/1\"",
        "1,500,000 RUB",
        "from January: 150,000 RUB more",
        "just above the limit of 160 hp",
        // The excise has no amount.
        "class=\"amount\">?</td>",
    ]);
    assert!(!page.text.contains("has another total"));
    assert_eq!(env.last_body(":estimate")["markets"], json!(["RU", "GE"]));
}

#[tokio::test]
async fn charges_are_marked_as_estimates_in_every_language() {
    let env = test_env(Config::default(), gateway_response);

    for language in tongguan_language::Language::offered() {
        for path in ["/console/car?first=2022-05", "/console/lists/j-1"] {
            let page = env.open_in(language.code(), path).await;

            page.assert_shows(&[
                "600 USD",
                tongguan_language::text!(language, "charges-disclaimer"),
            ]);
        }
    }
}

#[tokio::test]
async fn entered_price_power_and_importer_reach_both_the_answer_and_the_estimate() {
    let env = test_env(Config::default(), gateway_response);

    env.open("/console/lists/j-1/cars/0?price=98000&hp=158.5&importer=individual")
        .await;

    let expected = json!({
        "trip.price": 98_000.0, "vehicle.power_hp": 158.5, "importer.kind": "individual", "trip.arrival": "2026-04-13",
    });
    assert_eq!(env.last_body(":check")["listing"]["facts"], expected);
    assert_eq!(env.last_body(":estimate")["facts"], expected);
}

#[tokio::test]
async fn estimate_gets_the_facts_of_the_registry_and_of_the_vin() {
    let env = test_env(Config::default(), gateway_response);

    env.open(&format!("/console/car?vin={VIN}&cc=1500")).await;

    let expected = json!({
        "vehicle.engine_cc": 1987.0, "vehicle.powertrain": "ICE", "vehicle.first_registered": "2022-05-03",
        "vehicle.model_year": 2022.0, "trip.arrival": "2026-04-13",
    });
    assert_eq!(env.last_body(":estimate")["facts"], expected);
}

#[tokio::test]
async fn markets_can_be_sorted_by_their_charges() {
    let env = test_env(Config::default(), gateway_response);

    for (sort, is_georgia_first) in [("", false), ("charges", true)] {
        let page = env
            .open(&format!("/console/car?first=2022-05&sort={sort}"))
            .await;

        let position = |market: &str| page.text.find(&format!("<li id=\"{market}\"")).unwrap();
        assert_eq!(position("GE") < position("RU"), is_georgia_first);
        assert_eq!(
            env.last_body(":estimate")["markets"][0] == "GE",
            is_georgia_first
        );
    }
}

#[tokio::test]
async fn car_page_keeps_answers_and_totals_when_itemised_charges_are_unavailable() {
    let env = test_env(Config::default(), |call| match call {
        "POST /v1/charges:estimate" => (503, json!({})),
        call => gateway_response(call),
    });

    let page = env.open("/console/car?first=2022-05").await;

    assert_eq!(page.status, 200);
    page.assert_shows(&["cannot be shown now", "charges about 3,600 USD"]);
}
