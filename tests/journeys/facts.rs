//! Readiness checks and decisions use equal facts about a car.

use std::collections::BTreeMap;

use tongguan::demo_env::DemoEnv;
use tongguan::dossier::Dossier;
use tongguan::journey::{Actors, Outcome};
use tongguan_api::destinations::v1 as destinations;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::google::r#type::Date;
use tongguan_api::maintenance::v1 as maintenance;

/// Facts that only a case has: about its documents, its exporter, and how they match the car.
const CASE_ONLY_FACTS: [&str; 7] = [
    "inspection.client_is_exporter",
    "inspection.sealed",
    "inspection.body_declared",
    "registry.certificate_matches",
    "registry.certificates_complete",
    "registry.modification_proved",
    "registry.in_miit_announcement",
];

/// Returns the facts about the car that the rules read, by rule and fact.
fn facts_read_by_rules(
    verdicts: &[destinations::MarketVerdict],
) -> BTreeMap<(String, String), (bool, String)> {
    let is_car_fact = |name: &str| {
        ["vehicle.", "registry.", "inspection.", "maintenance."]
            .iter()
            .any(|prefix| name.starts_with(prefix))
            && !CASE_ONLY_FACTS.contains(&name)
    };

    verdicts
        .iter()
        .flat_map(|verdict| &verdict.reasons)
        .flat_map(|reason| reason.facts.iter().map(|fact| (&reason.rule, fact)))
        .filter(|(_, fact)| is_car_fact(&fact.name))
        .map(|(rule, fact)| {
            (
                (rule.clone(), fact.name.clone()),
                (fact.known, fact.value.clone()),
            )
        })
        .collect()
}

/// Checks the readiness of each dossier's car, and compares the facts with those of the decision in its outcome.
pub(crate) async fn assert_readiness_uses_the_facts_of_each_decision(
    env: &DemoEnv,
    dossiers: &[Dossier],
    outcomes: Vec<Outcome>,
) {
    let routes = &env.started.suite.routes;
    let route = |name: &str| routes.get(name).unwrap().clone();
    let mut rules = DestinationRulesClient::new(route("tongguan.destinations.v1.DestinationRules"));
    let mut readiness = ExportReadinessClient::new(route("tongguan.gateway.v1.ExportReadiness"));

    let mut mismatches = Vec::new();
    let mut compared = 0;
    for (dossier, outcome) in dossiers.iter().zip(outcomes) {
        let Some(decision) = outcome.case.and_then(|case| case.decision) else {
            continue;
        };
        // The decision about another exporter's car withholds its facts.
        if dossier.name.ends_with("transferred-to-another") {
            assert!(!decision.facts_json.contains("vehicle."));
            continue;
        }
        let actors = Actors::for_dossier(
            &env.started.suite,
            &"demo".parse().unwrap(),
            dossier,
            &env.clock,
        )
        .unwrap();

        let decided: pbjson_types::Struct = serde_json::from_str(&decision.facts_json).unwrap();
        let evaluate = destinations::EvaluateRequest {
            facts: Some(decided),
            markets: vec!["CN-EXPORT".into(), dossier.destination.clone()],
            all_rules: true,
            unrecorded: true,
            skip_advice: true,
            ..Default::default()
        };
        let Ok(decided) = rules.evaluate(actors.as_exporter(evaluate)).await else {
            // A market without a rule pack: neither side reads any facts.
            continue;
        };

        let listing = gateway::Listing {
            vin: dossier.vehicle.vin.clone(),
            facts: serde_json::from_value(dossier.facts.clone().into()).ok(),
            consent: Some(maintenance::Consent {
                id: "marketplace-1".into(),
                basis: maintenance::consent::Basis::ExporterMandate.into(),
                given: Some(Date {
                    year: 2026,
                    month: 1,
                    day: 5,
                }),
                ..Default::default()
            }),
            ..Default::default()
        };
        let mut check = gateway::CheckReadinessRequest {
            listing: Some(listing),
            markets: vec![dossier.destination.clone()],
            wait: Some(pbjson_types::Duration {
                seconds: 20,
                nanos: 0,
            }),
            all_rules: true,
            ..Default::default()
        };
        let alone = readiness
            .check_readiness(actors.as_exporter(check.clone()))
            .await
            .unwrap()
            .into_inner();

        check.markets = ["KE", "RU", "AE"].map(str::to_owned).to_vec();
        check
            .markets
            .retain(|market| *market != dossier.destination);
        check.markets.push(dossier.destination.clone());
        let among_others = readiness.check_readiness(actors.as_exporter(check)).await;
        let among_others = among_others.unwrap().into_inner().markets.pop().unwrap();
        assert_eq!(
            among_others.outcome(),
            alone.markets[0].outcome(),
            "{}: a market among others is judged as it is alone",
            dossier.name
        );

        let mut verdicts: Vec<destinations::MarketVerdict> = alone.china.into_iter().collect();
        verdicts.extend(
            alone
                .markets
                .into_iter()
                .filter_map(|market| market.verdict),
        );
        let readiness_facts = facts_read_by_rules(&verdicts);
        let decision_facts = facts_read_by_rules(&decided.into_inner().verdicts);
        for ((rule, fact), in_decision) in &decision_facts {
            let Some(in_readiness) = readiness_facts.get(&(rule.clone(), fact.clone())) else {
                continue;
            };
            compared += 1;
            if in_readiness != in_decision {
                mismatches.push(format!(
                    "{}: {rule} reads {fact} as {in_readiness:?} in readiness, {in_decision:?} in the decision",
                    dossier.name
                ));
            }
        }
    }

    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
    assert!(compared > 1_000, "only {compared} facts were compared");
}
