//! Questions and answers: evaluation, replay, lists, refusals.

use serde_json::json;
use tongguan_access::Role;
use tongguan_api::destinations::v1 as pb;
use tongguan_storage::Database;
use tonic::Code;

use crate::support::{evaluate_request, export_ready_car, reason_and_fields, test_env};

tongguan_testkit::on_every_database! {
    tongguan_destinations::migrations();
    compliant_car_may_leave_china_but_needs_documents_for_kenya,
    after_sales_letter_is_required_up_to_180_days_after_registration,
    registration_month_that_straddles_the_limit_is_undetermined,
    stolen_car_is_prohibited_with_reasons_and_sources,
    decision_replays_identically_and_only_for_its_tenant,
    repeated_request_records_one_decision,
    unknown_market_suggests_similar_codes,
    all_invalid_facts_are_reported_together,
    markets_are_paged_without_gaps,
    rules_of_a_market_include_its_layers,
    get_pack_returns_the_yaml_and_refuses_another_markets_digest,
    wildcard_evaluates_every_country_sorted_by_effort,
    option_to_skip_remedies_leaves_the_rest_of_the_verdict_unchanged,
    each_market_can_be_evaluated_as_the_destination_of_the_trip,
    request_without_a_token_is_unauthenticated,
    ban_on_used_cars_is_decided_from_the_first_registration_date_alone,
}

async fn compliant_car_may_leave_china_but_needs_documents_for_kenya(database: Database) {
    let verdicts = test_env(database)
        .await
        .evaluate(export_ready_car(), &["CN-EXPORT", "KE"])
        .await
        .unwrap();

    let [china, kenya] = verdicts.as_slice() else {
        panic!("two markets were asked")
    };
    assert_eq!(
        china.outcome(),
        pb::Outcome::Permitted,
        "{:?}",
        decisive_reasons(china)
    );
    assert_eq!(
        kenya.outcome(),
        pb::Outcome::Conditional,
        "{:?}",
        decisive_reasons(kenya)
    );

    let missing_codes: Vec<&str> = kenya
        .missing_documents
        .iter()
        .map(|document| document.code.as_str())
        .collect();
    assert!(
        missing_codes.contains(&"ke-validated-papers"),
        "{missing_codes:?}"
    );
    assert!(!kenya.decision.is_empty() && kenya.decision != china.decision);
    assert_eq!(kenya.pack.as_ref().unwrap().market, "KE");
}

async fn after_sales_letter_is_required_up_to_180_days_after_registration(database: Database) {
    let env = test_env(database).await;
    for (registered, outcome) in [
        ("2025-09-04", pb::Outcome::Conditional), // day 179
        ("2025-09-03", pb::Outcome::Conditional), // day 180
        ("2025-09-02", pb::Outcome::Permitted),   // day 181
    ] {
        let mut facts = export_ready_car();
        facts["vehicle"]["first_registered"] = json!(registered);

        let china = env
            .evaluate(facts.clone(), &["CN-EXPORT"])
            .await
            .unwrap()
            .remove(0);
        assert_eq!(
            china.outcome(),
            outcome,
            "{registered}: {:?}",
            decisive_reasons(&china)
        );
        let requires_letter = china.missing_documents.iter().any(|document| {
            document.code == "after-sales-confirmation" && document.who == "manufacturer"
        });
        assert_eq!(
            requires_letter,
            outcome == pb::Outcome::Conditional,
            "{registered}"
        );

        facts["registry"]["transfer_pending_export"] = json!("2025-12-31");
        let grandfathered = env.evaluate(facts, &["CN-EXPORT"]).await.unwrap().remove(0);
        assert_eq!(
            grandfathered.outcome(),
            pb::Outcome::Permitted,
            "{registered}: {:?}",
            decisive_reasons(&grandfathered)
        );
    }
}

async fn registration_month_that_straddles_the_limit_is_undetermined(database: Database) {
    let mut facts = export_ready_car();
    facts["vehicle"]["first_registered"] = json!("2025-09");

    let china = test_env(database)
        .await
        .evaluate(facts, &["CN-EXPORT"])
        .await
        .unwrap()
        .remove(0);

    assert_eq!(china.outcome(), pb::Outcome::Undetermined);
    let missing = china
        .missing_facts
        .iter()
        .find(|fact| fact.name == "vehicle.first_registered")
        .unwrap();
    assert_eq!(missing.straddling_value, "2025-09");
}

async fn stolen_car_is_prohibited_with_reasons_and_sources(database: Database) {
    let mut facts = export_ready_car();
    facts["registry"]["status"] = json!(["C", "G"]);

    let china = test_env(database)
        .await
        .evaluate(facts, &["CN-EXPORT"])
        .await
        .unwrap()
        .remove(0);

    assert_eq!(china.outcome(), pb::Outcome::Prohibited);
    let decisive: Vec<&str> = china
        .reasons
        .iter()
        .filter(|reason| reason.decisive)
        .map(|reason| reason.rule.as_str())
        .collect();
    assert_eq!(decisive, ["CN-BAN-4", "CN-BAN-9"]);

    let reason = &china.reasons[0];
    assert!(
        reason.text.as_ref().unwrap().zh.contains("盗窃"),
        "{:?}",
        reason.text
    );
    assert_eq!(reason.verdict(), pb::RuleVerdict::Violated);
    assert!(reason.source.as_ref().unwrap().url.starts_with("https://"));
    assert!(
        reason
            .facts
            .iter()
            .any(|fact| fact.name == "registry.status" && fact.value.contains('C'))
    );
}

async fn decision_replays_identically_and_only_for_its_tenant(database: Database) {
    let env = test_env(database).await;
    let kenya = env
        .evaluate(export_ready_car(), &["KE"])
        .await
        .unwrap()
        .remove(0);

    let request = pb::ReplayDecisionRequest {
        decision: kenya.decision.clone(),
    };
    let replayed = env
        .client()
        .replay_decision(env.as_exporter(request.clone()))
        .await
        .unwrap()
        .into_inner();

    assert!(replayed.identical);
    assert_eq!(replayed.recorded_answer_digest, kenya.answer_digest);
    let again = replayed.verdict.unwrap();
    assert_eq!(
        (again.outcome, again.reasons, again.answer_digest),
        (kenya.outcome, kenya.reasons, kenya.answer_digest)
    );

    let foreign = env.as_person("other", "lin", Role::Exporter, request);
    assert_eq!(
        env.client()
            .replay_decision(foreign)
            .await
            .unwrap_err()
            .code(),
        Code::NotFound
    );
}

async fn repeated_request_records_one_decision(database: Database) {
    let env = test_env(database).await;
    let first = env
        .evaluate(export_ready_car(), &["KE"])
        .await
        .unwrap()
        .remove(0);
    env.world.clock.advance(time::Duration::hours(1));
    let second = env
        .evaluate(export_ready_car(), &["KE"])
        .await
        .unwrap()
        .remove(0);

    assert_eq!(
        (&first.decision, &first.decide_time),
        (&second.decision, &second.decide_time)
    );

    let evaluate_unrecorded = async |all_rules| {
        let request = pb::EvaluateRequest {
            unrecorded: true,
            all_rules,
            ..evaluate_request(export_ready_car(), &["KE"])
        };
        let answer = env
            .client()
            .evaluate(env.as_exporter(request))
            .await
            .unwrap();
        answer.into_inner().verdicts.remove(0)
    };
    let with_all_rules = evaluate_unrecorded(true).await;
    assert_eq!(
        (
            with_all_rules.decision.as_str(),
            &with_all_rules.answer_digest
        ),
        ("", &first.answer_digest)
    );

    // Without `all_rules` the verdict is the same, but has no digest to prove it.
    let without_all_rules = evaluate_unrecorded(false).await;
    assert_eq!(without_all_rules.answer_digest, "");
    assert_eq!(
        (
            without_all_rules.outcome,
            &without_all_rules.reasons,
            &without_all_rules.missing_documents
        ),
        (first.outcome, &first.reasons, &first.missing_documents)
    );
}

async fn unknown_market_suggests_similar_codes(database: Database) {
    let env = test_env(database).await;
    let request = pb::GetMarketRequest {
        market: "Kenya".to_owned(),
    };
    let refused = env
        .client()
        .get_market(env.as_exporter(request))
        .await
        .unwrap_err();
    assert_eq!(
        (refused.code(), reason_and_fields(&refused).0.as_str()),
        (Code::NotFound, "MARKET_UNKNOWN")
    );

    let refused = env
        .evaluate(export_ready_car(), &["CN-EXPROT"])
        .await
        .unwrap_err();
    let details = tonic_types::StatusExt::get_error_details(&refused);
    assert!(details.error_info().unwrap().metadata["nearest"].contains("CN-EXPORT"));
}

async fn all_invalid_facts_are_reported_together(database: Database) {
    let facts = json!({ "vehicle.manufactured": "1850", "vehicle.odometer_km": -5, "vehicle.category": "M9", "vehicel.seats": 4 });
    let refused = test_env(database)
        .await
        .evaluate(facts, &[])
        .await
        .unwrap_err();

    assert_eq!(refused.code(), Code::InvalidArgument);
    let (reason, mut fields) = reason_and_fields(&refused);
    fields.sort();
    assert_eq!(reason, "INVALID_FIELDS");
    assert_eq!(
        fields,
        [
            "facts.vehicel.seats",
            "facts.vehicle.category",
            "facts.vehicle.manufactured",
            "facts.vehicle.odometer_km",
            "markets"
        ]
    );
}

async fn markets_are_paged_without_gaps(database: Database) {
    let env = test_env(database).await;

    let mut codes = Vec::new();
    let mut token = String::new();
    loop {
        let request = pb::ListMarketsRequest {
            page_size: 7,
            page_token: token,
            skip_words: true,
            ..Default::default()
        };
        let page = env
            .client()
            .list_markets(env.as_exporter(request))
            .await
            .unwrap()
            .into_inner();
        for market in page.markets {
            assert!(market.pack.is_some() && market.name.is_none(), "{market:?}");
            let is_other = ["CN-EXPORT", "EAEU", "GCC", "XW"].contains(&market.market.as_str());
            assert_eq!(market.country, !is_other, "{}", market.market);
            codes.push(market.market);
        }
        token = page.next_page_token;
        if token.is_empty() {
            break;
        }
    }

    let expected: Vec<String> = tongguan_destinations::embedded_catalogue()
        .as_ref()
        .unwrap()
        .iter()
        .map(|pack| pack.market.clone())
        .collect();
    assert_eq!(codes, expected);

    let request = pb::ListMarketsRequest {
        page_token: "x".to_owned(),
        ..Default::default()
    };
    let refused = env
        .client()
        .list_markets(env.as_exporter(request))
        .await
        .unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "PAGE_TOKEN_INVALID");
}

async fn rules_of_a_market_include_its_layers(database: Database) {
    let env = test_env(database).await;
    let request = pb::ListRulesRequest {
        market: "RU".to_owned(),
        page_size: 3,
        ..pb::ListRulesRequest::default()
    };
    let first = env
        .client()
        .list_rules(env.as_exporter(request.clone()))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(first.rules.len(), 3);

    let request = pb::ListRulesRequest {
        page_size: 500,
        page_token: first.next_page_token,
        ..request
    };
    let rest = env
        .client()
        .list_rules(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner();

    let ids: Vec<&str> = first
        .rules
        .iter()
        .chain(&rest.rules)
        .map(|rule| rule.rule.as_str())
        .collect();
    assert!(
        ids.contains(&"RU-STE-01") && ids.contains(&"EAEU-INS-01") && !ids.contains(&"EAEU-STE-02"),
        "{ids:?}"
    );
    assert!(
        first
            .rules
            .iter()
            .all(|rule| rule.examples >= 3 && !rule.text.as_ref().unwrap().zh.is_empty())
    );
}

async fn get_pack_returns_the_yaml_and_refuses_another_markets_digest(database: Database) {
    let env = test_env(database).await;
    let request = pb::GetPackRequest {
        market: "KE".to_owned(),
        digest: String::new(),
    };
    let pack = env
        .client()
        .get_pack(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner();
    assert!(pack.yaml.contains("KE-AGE-1") && pack.publication.is_none());

    let digest = pack.pack.unwrap().digest;
    let pinned = pb::GetPackRequest {
        market: "AE".to_owned(),
        digest,
    };
    let refused = env
        .client()
        .get_pack(env.as_exporter(pinned))
        .await
        .unwrap_err();
    assert_eq!(
        (refused.code(), reason_and_fields(&refused).0.as_str()),
        (Code::NotFound, "PACK_UNKNOWN")
    );
}

async fn wildcard_evaluates_every_country_sorted_by_effort(database: Database) {
    let env = test_env(database).await;
    let request = pb::EvaluateRequest {
        sort_by_ease: true,
        skip_advice: true,
        unrecorded: true,
        ..evaluate_request(export_ready_car(), &["*"])
    };
    let verdicts = env
        .client()
        .evaluate(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner()
        .verdicts;

    assert!(verdicts.len() >= 12 && verdicts.iter().all(|verdict| verdict.market.len() == 2));
    let efforts: Vec<u32> = verdicts.iter().map(|verdict| verdict.effort).collect();
    assert!(efforts.is_sorted(), "{efforts:?}");
}

async fn option_to_skip_remedies_leaves_the_rest_of_the_verdict_unchanged(database: Database) {
    let env = test_env(database).await;
    let mut answers = Vec::new();
    for skip_ways in [false, true] {
        let request = pb::EvaluateRequest {
            skip_ways,
            ..evaluate_request(export_ready_car(), &["KE"])
        };
        let answer = env
            .client()
            .evaluate(env.as_exporter(request))
            .await
            .unwrap();
        answers.extend(answer.into_inner().verdicts);
    }

    assert!(!answers[0].ways_to_eligible.is_empty());
    let without = pb::MarketVerdict {
        ways_to_eligible: Vec::new(),
        ..answers[0].clone()
    };
    assert_eq!(without, answers[1]);
}

async fn each_market_can_be_evaluated_as_the_destination_of_the_trip(database: Database) {
    let env = test_env(database).await;
    let markets = ["CN-EXPORT", "KE", "KZ", "EAEU"];
    let mut separate = Vec::new();
    for (market, destination) in markets.into_iter().zip(["KE", "KE", "KZ", "KE"]) {
        let mut facts = export_ready_car();
        facts["trip"]["destination"] = json!(destination);
        separate.extend(env.evaluate(facts, &[market]).await.unwrap());
    }

    let mut facts = export_ready_car();
    facts["trip"]["destination"] = json!(null);
    let without_destination = env.evaluate(facts.clone(), &markets).await.unwrap();
    assert_eq!(
        without_destination[0].outcome(),
        pb::Outcome::Undetermined,
        "China asks where it goes"
    );

    let request = pb::EvaluateRequest {
        toward_each: true,
        ..evaluate_request(facts, &markets)
    };
    let answer = env
        .client()
        .evaluate(env.as_exporter(request))
        .await
        .unwrap();

    for (mut verdict, separate) in answer.into_inner().verdicts.into_iter().zip(separate) {
        let leaving = std::mem::take(&mut verdict.china_outcome);
        let expected = match verdict.market.as_str() {
            "CN-EXPORT" => pb::Outcome::Unspecified,
            _ => pb::Outcome::Permitted,
        };
        assert_eq!((leaving, verdict), (expected.into(), separate));
    }
}

async fn request_without_a_token_is_unauthenticated(database: Database) {
    let request = evaluate_request(export_ready_car(), &["KE"]);
    let refused = test_env(database)
        .await
        .client()
        .evaluate(request)
        .await
        .unwrap_err();
    assert_eq!(refused.code(), Code::Unauthenticated);
}

/// Returns the reasons that limit a verdict, for the message of a failing test.
fn decisive_reasons(verdict: &pb::MarketVerdict) -> Vec<(String, pb::RuleVerdict, Vec<String>)> {
    verdict
        .reasons
        .iter()
        .filter(|reason| reason.decisive)
        .map(|reason| {
            (
                reason.rule.clone(),
                reason.verdict(),
                reason.missing_facts.clone(),
            )
        })
        .collect()
}

async fn ban_on_used_cars_is_decided_from_the_first_registration_date_alone(database: Database) {
    let mut facts = export_ready_car();
    facts["vehicle"]
        .as_object_mut()
        .unwrap()
        .remove("ever_registered");

    let markets = ["AR", "CL", "ID", "TN", "EC"];
    for verdict in test_env(database)
        .await
        .evaluate(facts, &markets)
        .await
        .unwrap()
    {
        assert_eq!(
            verdict.outcome(),
            pb::Outcome::Prohibited,
            "{}: {:?}",
            verdict.market,
            verdict.missing_facts
        );
    }
}
