//! Publishing a pack: checked completely, simulated, signed by two people, announced in advance.

use serde_json::json;
use tongguan_access::Role;
use tongguan_api::destinations::v1 as pb;
use tongguan_storage::Database;
use tonic::{Code, Status};

use crate::support::{
    TestEnv, built_in_kenya_version, evaluate_request, export_ready_car, reason_and_fields,
    test_env, to_struct, with_version,
};

tongguan_testkit::on_every_database! {
    tongguan_destinations::migrations();
    pack_takes_effect_after_two_signatures_and_the_notice_period,
    one_person_cannot_sign_twice,
    a_pack_without_an_impact_report_is_refused,
    version_that_is_not_higher_is_refused,
    only_an_emergency_skips_the_notice_period,
    unconfirmed_proposal_does_not_block_a_newer_version,
    only_an_emergency_can_precede_a_scheduled_version,
    broken_pack_is_refused_with_every_problem,
    base_pack_that_breaks_a_dependent_country_pack_is_refused,
    simulation_lists_vehicles_whose_outcome_changes,
    a_simulation_without_vehicles_uses_recorded_decisions,
    simulation_uses_the_latest_facts_of_each_open_case,
    repeated_request_id_returns_the_same_publication,
    an_exporter_may_not_publish,
    only_editor_tenants_publish_and_sandboxes_never,
}

/// Returns Kenya's pack with a limit of six years and another version.
pub(crate) async fn stricter_kenya_yaml(env: &TestEnv, version: &str) -> String {
    let request = pb::GetPackRequest {
        market: "KE".to_owned(),
        digest: String::new(),
    };
    let yaml = env
        .client()
        .get_pack(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner()
        .yaml;

    let rule = "year(trip.arrival) - 7'";
    assert!(yaml.contains(rule));
    with_version(version, &yaml)
        .replace(rule, "year(trip.arrival) - 6'")
        .replace(
            "given: { trip.arrival: 2026-06-01, vehicle.first_registered: 2019-01 }",
            "given: { trip.arrival: 2026-06-01, vehicle.first_registered: 2020-01 }",
        )
        .replace(
            "given: { trip.arrival: 2026-12-31, vehicle.first_registered: 2019-01-01 }",
            "given: { trip.arrival: 2026-12-31, vehicle.first_registered: 2020-01-01 }",
        )
        .replace(
            "given: { trip.arrival: 2027-01-01, vehicle.first_registered: 2020-01-01 }, expect: satisfied",
            "given: { trip.arrival: 2027-01-01, vehicle.first_registered: 2021-01-01 }, expect: satisfied",
        )
}

pub(crate) async fn simulate_pack(
    env: &TestEnv,
    yaml: &str,
    registered: &[&str],
) -> pb::ImpactReport {
    let vehicle = |date: &&str| {
        let mut facts = export_ready_car();
        facts["vehicle"]["first_registered"] = json!(date);
        facts["vehicle"]["manufactured"] = json!(date);
        pb::MatrixItem {
            key: (*date).to_owned(),
            facts: Some(to_struct(facts)),
            ..pb::MatrixItem::default()
        }
    };
    let request = pb::SimulatePackRequest {
        yaml: yaml.to_owned(),
        vehicles: registered.iter().map(vehicle).collect(),
    };
    env.client()
        .simulate_pack(env.as_editor("ada", request))
        .await
        .unwrap()
        .into_inner()
}

pub(crate) async fn publish_as(
    env: &TestEnv,
    subject: &str,
    request: pb::PublishPackRequest,
) -> Result<pb::Publication, Status> {
    Ok(env
        .client()
        .publish_pack(env.as_editor(subject, request))
        .await?
        .into_inner())
}

pub(crate) async fn simulated_proposal(env: &TestEnv, yaml: &str) -> pb::PublishPackRequest {
    let impact_report = simulate_pack(env, yaml, &["2019-03"]).await.impact_report;
    pb::PublishPackRequest {
        yaml: yaml.to_owned(),
        impact_report,
        reason: "the standard changed".to_owned(),
        ..pb::PublishPackRequest::default()
    }
}

/// Returns Kenya's verdict on a car that was first registered in 2019 and arrives in May.
pub(crate) async fn kenya_verdict(env: &TestEnv) -> pb::MarketVerdict {
    kenya_verdict_on_arrival(env, "2026-05-20").await
}

async fn kenya_verdict_on_arrival(env: &TestEnv, day: &str) -> pb::MarketVerdict {
    let mut facts = export_ready_car();
    facts["trip"]["arrival"] = json!(day);
    facts["vehicle"]["first_registered"] = json!("2019-03");
    facts["vehicle"]["manufactured"] = json!("2019-01");
    env.evaluate(facts, &["KE"]).await.unwrap().remove(0)
}

async fn pack_takes_effect_after_two_signatures_and_the_notice_period(database: Database) {
    let env = test_env(database).await;
    let before = kenya_verdict(&env).await;
    let request = simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await;

    let proposed = publish_as(&env, "ada", request.clone()).await.unwrap();
    assert_eq!(proposed.state(), pb::PublicationState::Proposed);
    env.world.clock.advance(time::Duration::hours(100));
    assert_eq!(
        kenya_verdict(&env).await.outcome(),
        pb::Outcome::Conditional,
        "one signature changes nothing"
    );

    let count_publications = async || {
        let request = pb::ListMarketsRequest {
            count_publications: true,
            skip_words: true,
            ..Default::default()
        };
        let page = env.client().list_markets(env.as_exporter(request)).await;
        page.unwrap().into_inner().confirmed_publications
    };
    assert_eq!(count_publications().await, Some(0));

    let confirmed = publish_as(&env, "bo", request).await.unwrap();
    assert_eq!(count_publications().await, Some(1));
    assert_eq!(
        (confirmed.state(), confirmed.confirmed_by.as_str()),
        (pb::PublicationState::Scheduled, "bo")
    );
    assert_eq!(confirmed.publication, proposed.publication);

    env.world.clock.advance(time::Duration::hours(47));
    for (arrival, outcome) in [
        ("2026-03-07", pb::Outcome::Conditional),
        ("2026-05-20", pb::Outcome::Prohibited),
    ] {
        let verdict = kenya_verdict_on_arrival(&env, arrival).await;
        assert_eq!(verdict.outcome(), outcome, "the law of the arrival counts");
    }

    let market = env
        .client()
        .get_market(env.as_exporter(pb::GetMarketRequest {
            market: "KE".to_owned(),
        }))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(market.scheduled.unwrap().pack.unwrap().version, "2099.1.3");

    env.world.clock.advance(time::Duration::hours(1));
    let after = kenya_verdict(&env).await;
    assert_eq!(after.outcome(), pb::Outcome::Prohibited);

    let request = pb::ReplayDecisionRequest {
        decision: before.decision,
    };
    let replayed = env
        .client()
        .replay_decision(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner();
    assert!(replayed.identical, "the old pack stays evaluable");
    assert_eq!(replayed.verdict.unwrap().pack, before.pack);
}

async fn one_person_cannot_sign_twice(database: Database) {
    let env = test_env(database).await;
    let request = simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await;
    publish_as(&env, "ada", request.clone()).await.unwrap();
    let refused = publish_as(&env, "ada", request).await.unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "SECOND_PERSON_REQUIRED");
}

async fn a_pack_without_an_impact_report_is_refused(database: Database) {
    let env = test_env(database).await;
    let request = simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await;
    let other = stricter_kenya_yaml(&env, "2099.1.4").await;

    let refused = publish_as(
        &env,
        "ada",
        pb::PublishPackRequest {
            yaml: other,
            ..request
        },
    )
    .await
    .unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "IMPACT_REPORT_MISSING");
}

async fn version_that_is_not_higher_is_refused(database: Database) {
    let env = test_env(database).await;
    for version in [built_in_kenya_version().as_str(), "2025.12.9"] {
        let request = simulated_proposal(&env, &stricter_kenya_yaml(&env, version).await).await;
        let refused = publish_as(&env, "ada", request).await.unwrap_err();
        assert_eq!(
            (refused.code(), reason_and_fields(&refused).0.as_str()),
            (Code::FailedPrecondition, "PACK_VERSION_NOT_RISING")
        );
    }
}

async fn only_an_emergency_skips_the_notice_period(database: Database) {
    let env = test_env(database).await;
    let soon = tongguan_rpc::wire::timestamp(env.world.clock.now() + time::Duration::hours(1));
    let request = pb::PublishPackRequest {
        effective_time: Some(soon),
        ..simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await
    };

    let refused = publish_as(&env, "ada", request.clone()).await.unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "NOTICE_TOO_SHORT");

    let emergency = pb::PublishPackRequest {
        emergency: true,
        ..request
    };
    let without_reason = pb::PublishPackRequest {
        reason: String::new(),
        ..emergency.clone()
    };
    assert_eq!(
        reason_and_fields(&publish_as(&env, "ada", without_reason).await.unwrap_err()).1,
        ["reason"]
    );

    publish_as(&env, "ada", emergency.clone()).await.unwrap();
    assert!(publish_as(&env, "bo", emergency).await.unwrap().emergency);
    env.world.clock.advance(time::Duration::hours(1));
    assert_eq!(kenya_verdict(&env).await.outcome(), pb::Outcome::Prohibited);
}

async fn unconfirmed_proposal_does_not_block_a_newer_version(database: Database) {
    let env = test_env(database).await;
    let years = env.world.clock.now() + time::Duration::days(3_650);
    let late = pb::PublishPackRequest {
        effective_time: Some(tongguan_rpc::wire::timestamp(years)),
        ..simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await
    };
    publish_as(&env, "ada", late.clone()).await.unwrap();

    let next = simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.4").await).await;
    publish_as(&env, "bo", next.clone()).await.unwrap();
    publish_as(&env, "cy", next).await.unwrap();

    let refused = publish_as(&env, "bo", late).await.unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "PACK_VERSION_NOT_RISING");
}

async fn only_an_emergency_can_precede_a_scheduled_version(database: Database) {
    let env = test_env(database).await;
    let days = |days| {
        let then = env.world.clock.now() + time::Duration::days(days);
        Some(tongguan_rpc::wire::timestamp(then))
    };
    let late = pb::PublishPackRequest {
        effective_time: days(3_650),
        ..simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await
    };
    publish_as(&env, "ada", late.clone()).await.unwrap();
    publish_as(&env, "bo", late).await.unwrap();

    let next = simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.4").await).await;
    let refused = publish_as(&env, "ada", next.clone()).await.unwrap_err();
    assert_eq!(reason_and_fields(&refused).0, "PACK_VERSION_NOT_RISING");

    let emergency = pb::PublishPackRequest {
        emergency: true,
        ..next
    };
    publish_as(&env, "ada", emergency.clone()).await.unwrap();
    publish_as(&env, "bo", emergency).await.unwrap();

    for passed in [0, 3_651] {
        env.world.clock.advance(time::Duration::days(passed));
        let request = pb::GetMarketRequest {
            market: "KE".to_owned(),
        };
        let market = env.client().get_market(env.as_exporter(request)).await;
        let market = market.unwrap().into_inner();
        assert_eq!(market.pack.unwrap().version, "2099.1.4", "{passed}");
        assert_eq!(market.scheduled, None);
    }
}

async fn broken_pack_is_refused_with_every_problem(database: Database) {
    let env = test_env(database).await;
    let yaml = stricter_kenya_yaml(&env, "2099.1.3")
        .await
        .replace(
            "vehicle.manufactured, vehicle.first",
            "vehicle.manufacturd, vehicle.first",
        )
        .replace("'vehicle.steering == \"RHD\"'", "'vehicle.steering == 7'");

    let request = pb::ValidatePackRequest { yaml: yaml.clone() };
    let validation = env
        .client()
        .validate_pack(env.as_editor("ada", request))
        .await
        .unwrap()
        .into_inner();
    assert!(
        !validation.valid && validation.problems.len() >= 2,
        "{}",
        validation.problems.len()
    );
    assert!(
        validation
            .problems
            .iter()
            .any(|problem| problem.rule == "KE-AGE-2"
                && problem.line > 0
                && problem.message.contains("vehicle.manufactured"))
    );

    let request = pb::PublishPackRequest {
        yaml,
        impact_report: "x".to_owned(),
        ..pb::PublishPackRequest::default()
    };
    let refused = publish_as(&env, "ada", request).await.unwrap_err();
    let (reason, fields) = reason_and_fields(&refused);
    assert_eq!(
        (reason.as_str(), fields.len()),
        ("PACK_REFUSED", validation.problems.len())
    );

    assert_eq!(
        kenya_verdict(&env).await.outcome(),
        pb::Outcome::Conditional,
        "the running packs stay in force"
    );
}

async fn base_pack_that_breaks_a_dependent_country_pack_is_refused(database: Database) {
    let env = test_env(database).await;
    let request = pb::GetPackRequest {
        market: "GCC".to_owned(),
        digest: String::new(),
    };
    let yaml = env
        .client()
        .get_pack(env.as_exporter(request))
        .await
        .unwrap()
        .into_inner()
        .yaml;

    let request = pb::ValidatePackRequest {
        yaml: yaml.replace("id: GCC-STE-01", "id: GCC-STE-1"),
    };
    let validation = env
        .client()
        .validate_pack(env.as_editor("ada", request))
        .await
        .unwrap()
        .into_inner();
    assert!(validation.problems.iter().any(
        |problem| problem.message.starts_with("SA:") && problem.message.contains("GCC-STE-01")
    ));
}

async fn simulation_lists_vehicles_whose_outcome_changes(database: Database) {
    let env = test_env(database).await;
    let report = simulate_pack(
        &env,
        &stricter_kenya_yaml(&env, "2099.1.3").await,
        &["2018-05", "2019-03", "2022-01"],
    )
    .await;

    assert_eq!((report.vehicles, report.changes.len()), (3, 1));
    assert_eq!(
        (report.changes[0].key.as_str(), report.changes[0].after()),
        ("2019-03", pb::Outcome::Prohibited)
    );
    assert_eq!(report.rules_changed, ["KE-AGE-1"]);
}

async fn a_simulation_without_vehicles_uses_recorded_decisions(database: Database) {
    let env = test_env(database).await;
    let recorded = kenya_verdict(&env).await.decision;
    let report = simulate_pack(&env, &stricter_kenya_yaml(&env, "2099.1.3").await, &[]).await;
    assert_eq!(
        (report.vehicles, report.changes[0].key.clone()),
        (1, recorded)
    );
}

async fn simulation_uses_the_latest_facts_of_each_open_case(database: Database) {
    let env = test_env(database).await;
    let evaluate_case = async |case: u128, registered: &str, arrival: &str| {
        let mut facts = export_ready_car();
        facts["vehicle"]["first_registered"] = json!(registered);
        facts["vehicle"]["manufactured"] = json!(registered);
        facts["trip"]["arrival"] = json!(arrival);
        let question = pb::EvaluateRequest {
            case_id: uuid::Uuid::from_u128(case).to_string(),
            ..evaluate_request(facts, &["KE"])
        };
        let question = env.as_person("exporter", "service", Role::Exporter, question);
        env.client().evaluate(question).await.unwrap();
    };
    let yaml = stricter_kenya_yaml(&env, "2099.1.3").await;
    let outcomes = async || {
        let report = simulate_pack(&env, &yaml, &[]).await;
        (report.vehicles, report.recorded, report.changes.len())
    };

    // A car of 2019 is too old under the new pack only; a car of 2022 is under neither.
    evaluate_case(1, "2019-03", "2026-05-20").await;
    assert_eq!(outcomes().await, (1, 1, 1));
    evaluate_case(1, "2022-03", "2026-05-20").await;
    assert_eq!(outcomes().await, (1, 1, 0), "corrected since");
    evaluate_case(1, "2019-03", "2026-05-20").await;
    assert_eq!(outcomes().await, (1, 1, 1), "and taken back");
    evaluate_case(2, "2019-03", "2026-03-01").await;
    assert_eq!(outcomes().await, (1, 1, 1), "its car has arrived");
}

async fn repeated_request_id_returns_the_same_publication(database: Database) {
    let env = test_env(database).await;
    let request = pb::PublishPackRequest {
        request_id: "p-1".to_owned(),
        ..simulated_proposal(&env, &stricter_kenya_yaml(&env, "2099.1.3").await).await
    };

    let first = publish_as(&env, "ada", request.clone()).await.unwrap();
    let again = publish_as(&env, "ada", request.clone()).await.unwrap();
    assert_eq!(first, again);

    let other = pb::PublishPackRequest {
        reason: "another".to_owned(),
        ..request
    };
    assert_eq!(
        reason_and_fields(&publish_as(&env, "ada", other).await.unwrap_err()).0,
        "IDEMPOTENCY_KEY_REUSED"
    );
}

async fn an_exporter_may_not_publish(database: Database) {
    let env = test_env(database).await;
    let request = env.as_person(
        "acme",
        "lin",
        Role::Exporter,
        pb::PublishPackRequest::default(),
    );
    assert_eq!(
        env.client().publish_pack(request).await.unwrap_err().code(),
        Code::PermissionDenied
    );
}

async fn only_editor_tenants_publish_and_sandboxes_never(database: Database) {
    let env = test_env(database).await;
    let yaml = stricter_kenya_yaml(&env, "2099.1.3").await;
    for tenant in ["other", "sandbox-ed"] {
        let request = pb::SimulatePackRequest {
            yaml: yaml.clone(),
            vehicles: Vec::new(),
        };
        let request = env.as_person(tenant, "ada", Role::RuleEditor, request);
        let report = env.client().simulate_pack(request).await.unwrap();

        let request = pb::PublishPackRequest {
            yaml: yaml.clone(),
            impact_report: report.into_inner().impact_report,
            emergency: true,
            reason: "a trial of the emergency lane".to_owned(),
            ..Default::default()
        };
        let request = env.as_person(tenant, "ada", Role::RuleEditor, request);
        let refused = env.client().publish_pack(request).await.unwrap_err();
        assert_eq!(
            (refused.code(), reason_and_fields(&refused).0.as_str()),
            (Code::PermissionDenied, "TENANT_MAY_NOT_PUBLISH"),
            "{tenant}"
        );
    }
}
