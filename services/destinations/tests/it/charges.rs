//! Estimates of charges, exchange rates, and tariffs that are published like rules. All exchange rates are invented.

use serde_json::{Value, json};
use time::Duration;
use tongguan_access::Role;
use tongguan_api::common::v1::ChargeBasis;
use tongguan_api::destinations::v1 as pb;
use tongguan_storage::Database;
use tonic::{Code, Status};

use crate::publishing::{publish_as, simulated_proposal};
use crate::support::{
    TestEnv, evaluate_request, reason_and_fields, test_env, to_struct, with_version,
};

tongguan_testkit::on_every_database! {
    tongguan_destinations::migrations();
    loaded_rates_replace_the_reference_rates,
    diesel_without_a_category_is_asked_for_it,
    stated_rates_take_precedence_over_loaded_rates,
    newest_exchange_rates_apply_regardless_of_loading_order,
    another_replica_picks_up_loaded_rates,
    unusable_rate_files_and_foreign_tenants_are_refused,
    estimate_reports_all_invalid_fields,
    packs_etag_changes_with_rates_and_tariffs,
    tariff_is_published_by_two_people_and_replayed_by_digest,
    tariff_cannot_be_used_as_a_market,
}

/// A private person's car of 178 hp, more than three years old.
fn private_sedan() -> Value {
    json!({
        "vehicle": {
            "category": "M1", "fuel": "petrol", "engine_cc": 1987, "power_hp": 178, "steering": "LHD",
            "manufactured": "2022-03-10", "first_registered": "2022-05-10",
        },
        "trip": { "arrival": "2026-12-01", "price": 130_000, "currency": "CNY" },
        "importer": { "kind": "individual" },
    })
}

fn estimate_request(facts: Value, market: &str) -> pb::EstimateChargesRequest {
    pb::EstimateChargesRequest {
        facts: Some(to_struct(facts)),
        markets: vec![market.to_owned()],
        ..pb::EstimateChargesRequest::default()
    }
}

async fn estimate(
    env: &TestEnv,
    request: pb::EstimateChargesRequest,
) -> Result<pb::ChargeEstimate, Status> {
    let response = env
        .client()
        .estimate_charges(env.as_exporter(request))
        .await?;
    Ok(response.into_inner().estimates.remove(0))
}

async fn estimate_total(env: &TestEnv, facts: Value, market: &str) -> Option<String> {
    let estimate = estimate(env, estimate_request(facts, market))
        .await
        .unwrap();
    estimate.total.map(|total| total.value)
}

fn russian_rate_file(day: &str, roubles_per_euro: u32) -> pb::LoadExchangeRatesRequest {
    let file = format!(
        "<ValCurs Date=\"{day}\">\
         <Valute><CharCode>EUR</CharCode><Nominal>1</Nominal><Value>{roubles_per_euro},0000</Value></Valute>\
         <Valute><CharCode>CNY</CharCode><Nominal>10</Nominal><Value>115,0000</Value></Valute>\
         </ValCurs>"
    );
    pb::LoadExchangeRatesRequest {
        accept_jumps: true,
        request_id: String::new(),
        file: file.into(),
    }
}

async fn load_rates(env: &TestEnv, file: pb::LoadExchangeRatesRequest) -> Result<(), Status> {
    let request = env.as_editor("ada", file);
    env.client().load_exchange_rates(request).await.map(drop)
}

async fn fetch_pack(env: &TestEnv, market: &str, digest: &str) -> String {
    let request = env.as_exporter(pb::GetPackRequest {
        market: market.to_owned(),
        digest: digest.to_owned(),
    });
    env.client()
        .get_pack(request)
        .await
        .unwrap()
        .into_inner()
        .yaml
}

/// Georgia's tariff with fixed fees that are 100 lari higher.
async fn dearer_georgian_tariff(env: &TestEnv) -> String {
    let yaml = fetch_pack(env, "GE-TARIFF", "").await;
    let fees = "'150 + 200 + 30 + 50 + 50'";
    assert!(yaml.contains(fees));

    with_version("2099.1.1", &yaml)
        .replace(fees, "580")
        .replace("total: 3610", "total: 3710")
        .replace("total: 480", "total: 580")
}

async fn diesel_without_a_category_is_asked_for_it(database: Database) {
    let env = test_env(database).await;
    let facts = json!({
        "vehicle": { "fuel": "diesel", "engine_cc": 2993, "first_registered": "2022-05-10" },
        "trip": { "arrival": "2026-12-01" },
    });

    let estimate = estimate(&env, estimate_request(facts, "RU")).await.unwrap();

    assert_eq!(estimate.basis(), ChargeBasis::NotKnown);
    assert_eq!(estimate.missing[0].code, "vehicle.category");
}

async fn loaded_rates_replace_the_reference_rates(database: Database) {
    let env = test_env(database).await;
    let request = estimate_request(private_sedan(), "RU");
    let without_rates = estimate(&env, request.clone()).await.unwrap();

    load_rates(&env, russian_rate_file("02.03.2026", 100))
        .await
        .unwrap();
    let with_rates = estimate(&env, request).await.unwrap();

    assert_eq!(without_rates.basis(), ChargeBasis::Exact);
    assert_eq!(without_rates.rates[0].source, "currency-api");

    let lines: Vec<_> = with_rates
        .lines
        .iter()
        .map(|line| {
            (
                line.charge.as_str(),
                line.amount.as_ref().unwrap().value.as_str(),
            )
        })
        .collect();
    for line in [
        ("duty", "536490"),
        ("customs_fee", "13541"),
        ("recycling", "1492800"),
    ] {
        assert!(lines.contains(&line), "{lines:?}");
    }
    assert_eq!(with_rates.total.unwrap().value, "2042831");
    assert_eq!(with_rates.rates[0].day, "2026-03-02");
}

async fn stated_rates_take_precedence_over_loaded_rates(database: Database) {
    let env = test_env(database).await;
    load_rates(&env, russian_rate_file("02.03.2026", 100))
        .await
        .unwrap();
    let mut facts = private_sedan();
    facts["trip"]["exchange_rates"] = json!("EUR/RUB=200");

    let total = estimate_total(&env, facts, "RU").await;

    assert_eq!(total.as_deref(), Some("2579321"));
}

async fn newest_exchange_rates_apply_regardless_of_loading_order(database: Database) {
    let env = test_env(database).await;

    for (day, price) in [("02.03.2026", 90), ("02.03.2026", 95), ("27.02.2026", 80)] {
        load_rates(&env, russian_rate_file(day, price))
            .await
            .unwrap();
    }

    let request = env.as_exporter(pb::ListExchangeRatesRequest {});
    let response = env.client().list_exchange_rates(request).await.unwrap();
    let tables = response.into_inner().tables;
    let prices: Vec<_> = tables[0]
        .prices
        .iter()
        .map(|price| format!("{} {}", price.currency, price.value))
        .collect();
    assert_eq!((tables.len(), tables[0].day.as_str()), (1, "2026-03-02"));
    assert_eq!(prices, ["CNY 11.5", "EUR 95"]);
}

async fn another_replica_picks_up_loaded_rates(database: Database) {
    let env = test_env(database.clone()).await;
    let replica = test_env(database).await;

    load_rates(&env, russian_rate_file("02.03.2026", 100))
        .await
        .unwrap();
    replica.world.clock.advance(Duration::seconds(5));

    let total = estimate_total(&replica, private_sedan(), "RU").await;
    assert_eq!(total.as_deref(), Some("2042831"));
}

async fn unusable_rate_files_and_foreign_tenants_are_refused(database: Database) {
    let env = test_env(database).await;
    let web_page = pb::LoadExchangeRatesRequest {
        accept_jumps: true,
        request_id: String::new(),
        file: "<html>Not found</html>".into(),
    };

    for file in [web_page, russian_rate_file("02.03.2062", 100)] {
        let refusal = load_rates(&env, file).await.unwrap_err();
        assert_eq!(reason_and_fields(&refusal).1, ["file"]);
    }
    for tenant in ["rival", "sandbox-ed"] {
        let file = russian_rate_file("02.03.2026", 100);
        let request = env.as_person(tenant, "eve", Role::RuleEditor, file);
        let refusal = env.client().load_exchange_rates(request).await.unwrap_err();
        assert_eq!(refusal.code(), Code::PermissionDenied);
    }

    let estimate = estimate(&env, estimate_request(private_sedan(), "RU"))
        .await
        .unwrap();
    assert_eq!(estimate.rates[0].source, "currency-api");
}

async fn estimate_reports_all_invalid_fields(database: Database) {
    let env = test_env(database).await;
    let request = pb::EstimateChargesRequest {
        facts: Some(to_struct(json!({ "trip.exchange_rates": "11.5" }))),
        language: "xx".to_owned(),
        ..pb::EstimateChargesRequest::default()
    };

    let refusal = estimate(&env, request).await.unwrap_err();

    let fields = reason_and_fields(&refusal).1;
    assert_eq!(fields, ["facts.trip.exchange_rates", "markets", "language"]);
}

async fn packs_etag_changes_with_rates_and_tariffs(database: Database) {
    let env = test_env(database).await;
    let read_tag = || async {
        let request = env.as_exporter(pb::EvaluateRequest {
            short: Some(pb::ShortQuestion::default()),
            unrecorded: true,
            ..evaluate_request(private_sedan(), &["GE"])
        });
        env.client()
            .evaluate(request)
            .await
            .unwrap()
            .into_inner()
            .packs_tag
    };
    let first = read_tag().await;
    assert_eq!(read_tag().await, first);

    load_rates(&env, russian_rate_file("02.03.2026", 100))
        .await
        .unwrap();
    let with_rates = read_tag().await;
    load_rates(&env, russian_rate_file("02.03.2026", 101))
        .await
        .unwrap();
    let with_corrected_rates = read_tag().await;
    let proposal = simulated_proposal(&env, &dearer_georgian_tariff(&env).await).await;
    publish_as(&env, "ada", proposal.clone()).await.unwrap();
    publish_as(&env, "bo", proposal).await.unwrap();
    let with_scheduled_tariff = read_tag().await;

    assert_ne!(with_rates, first);
    assert_ne!(with_corrected_rates, with_rates);
    assert_ne!(with_scheduled_tariff, with_corrected_rates);
}

async fn tariff_is_published_by_two_people_and_replayed_by_digest(database: Database) {
    let env = test_env(database).await;
    let request = estimate_request(private_sedan(), "GE");
    let before = estimate(&env, request.clone()).await.unwrap();
    let yaml = dearer_georgian_tariff(&env).await;

    // An example that the new figures contradict makes the tariff invalid.
    let contradicted = yaml.replace("total: 580", "total: 480");
    for (yaml, is_valid) in [(yaml.clone(), true), (contradicted, false)] {
        let request = env.as_exporter(pb::ValidatePackRequest { yaml });
        let response = env.client().validate_pack(request).await.unwrap();
        assert_eq!(response.get_ref().valid, is_valid);
    }

    let proposal = simulated_proposal(&env, &yaml).await;
    publish_as(&env, "ada", proposal.clone()).await.unwrap();
    let after_one_signature = estimate(&env, request.clone()).await.unwrap();
    publish_as(&env, "bo", proposal).await.unwrap();
    env.world.clock.advance(Duration::hours(48));
    let after = estimate(&env, request.clone()).await.unwrap();

    assert_eq!(before.total.as_ref().unwrap().value, "3600");
    assert_eq!(after_one_signature, before);
    assert_eq!(after.total.unwrap().value, "3700");

    let old_digest = before.tariff.clone().unwrap().digest;
    let old_yaml = fetch_pack(&env, "GE-TARIFF", &old_digest).await;
    let pinned = pb::EstimateChargesRequest {
        tariff_digests: vec![old_digest],
        ..request
    };
    assert!(old_yaml.contains("total: 3610"));
    assert_eq!(estimate(&env, pinned).await.unwrap(), before);
}

async fn tariff_cannot_be_used_as_a_market(database: Database) {
    let env = test_env(database).await;
    let request = env.as_exporter(pb::ListMarketsRequest {
        page_size: 200,
        ..pb::ListMarketsRequest::default()
    });

    let listed = env.client().list_markets(request).await.unwrap();
    let evaluated = env.evaluate(private_sedan(), &["RU-TARIFF"]).await;
    let estimated = estimate(&env, estimate_request(private_sedan(), "RU-TARIFF")).await;

    let codes: Vec<_> = listed
        .get_ref()
        .markets
        .iter()
        .map(|market| market.market.as_str())
        .collect();
    assert!(codes.contains(&"RU"));
    assert!(codes.iter().all(|code| !code.ends_with("-TARIFF")));
    assert_eq!(
        reason_and_fields(&evaluated.unwrap_err()).0,
        "MARKET_UNKNOWN"
    );
    assert_eq!(
        reason_and_fields(&estimated.unwrap_err()).0,
        "MARKET_UNKNOWN"
    );
}
