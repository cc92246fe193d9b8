//! Every sample dossier reaches its expected state: in process and over sockets, on SQLite and on PostgreSQL.

use std::io::ErrorKind;
use std::path::PathBuf;

use tongguan::demo_env::{DemoEnv, compare_with_expectation};
use tongguan::dossier::{self, Dossier};
use tongguan::journey::Outcome;
use tongguan::{Role, Settings};
use tongguan_api::destinations::v1::ReplayDecisionRequest;
use tongguan_api::destinations::v1::destination_rules_client::DestinationRulesClient;
use tongguan_testkit::databases::postgres_url;
use tongguan_vocabulary::Ids;

use crate::facts::assert_readiness_uses_the_facts_of_each_decision;
use crate::split_suite::{SplitSuite, set_all_databases};
use crate::webhooks::{operator_request, route};

/// A folder for one test, removed when the test passes.
pub(crate) struct TempFolder(pub(crate) PathBuf);

impl TempFolder {
    pub(crate) fn fresh() -> Self {
        let folder =
            std::env::temp_dir().join(format!("tongguan-journey-{}", Ids::random().next()));
        std::fs::create_dir_all(&folder).unwrap();
        Self(folder)
    }

    pub(crate) fn sqlite_url(&self, role: Role) -> String {
        format!("sqlite://{}", self.0.join(format!("{role}.db")).display())
    }

    pub(crate) fn remove(self) {
        // SQLite opens each connection on a thread of its own, which can still create a file after the tasks have stopped.
        if let Err(error) = std::fs::remove_dir_all(self.0) {
            assert_eq!(error.kind(), ErrorKind::DirectoryNotEmpty, "{error}");
        }
    }
}

pub(crate) fn sample_dossiers() -> Vec<Dossier> {
    dossier::samples()
        .into_iter()
        .map(|(name, text)| dossier::parse(name, text).unwrap())
        .collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_dossier_reaches_its_expected_state_on_the_facts_of_its_readiness_check_on_sqlite() {
    let folder = TempFolder::fresh();
    let dossiers = sample_dossiers();
    let env = DemoEnv::set_up(Settings::in_folder(&folder.0), &dossiers)
        .await
        .unwrap();

    let outcomes = Box::pin(check_dossiers_in_process(&env, &dossiers)).await;

    Box::pin(assert_readiness_uses_the_facts_of_each_decision(
        &env, &dossiers, outcomes,
    ))
    .await;
    env.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs a PostgreSQL cluster: tests/run all starts one"]
async fn every_dossier_reaches_its_expected_state_in_process_on_postgres() {
    let folder = TempFolder::fresh();
    let mut settings = Settings::in_folder(&folder.0);
    set_all_databases(&mut settings, async |_| postgres_url().await).await;
    let dossiers = sample_dossiers();
    let env = DemoEnv::set_up(settings, &dossiers).await.unwrap();

    Box::pin(check_dossiers_in_process(&env, &dossiers)).await;

    env.stop().await;
    folder.remove();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "a long run: tests/run long"]
async fn long_run_every_dossier_reaches_its_expected_state_over_sockets_on_sqlite() {
    let folder = TempFolder::fresh();
    let dossiers = sample_dossiers();
    check_dossiers_over_sockets(
        SplitSuite::start(&folder.0, &dossiers, async |role| folder.sqlite_url(role)).await,
        &dossiers,
    )
    .await;
    folder.remove();
}

/// Runs each dossier, checks its outcome, and returns the outcomes in order.
async fn check_dossiers_in_process(env: &DemoEnv, dossiers: &[Dossier]) -> Vec<Outcome> {
    let mut failures = Vec::new();
    let mut outcomes = Vec::new();
    for dossier in dossiers {
        let outcome = env.run(dossier).await.unwrap();
        check_outcome(&mut failures, dossier, &outcome);
        assert_decision_replays(env, &outcome).await;
        outcomes.push(outcome);
    }

    assert!(failures.is_empty(), "{}", failures.join("\n"));
    outcomes
}

#[test]
fn no_sample_dossier_reuses_the_vin_of_a_certified_sample() {
    let dossiers = sample_dossiers();
    let is_certified = |dossier: &&Dossier| {
        dossier
            .expect
            .as_ref()
            .is_some_and(|expected| expected.state == "CERTIFIED")
    };

    // A second registration raises an alarm on the first car, which suspends its certificate in the demo.
    for certified in dossiers.iter().filter(is_certified) {
        let same_vin = dossiers
            .iter()
            .filter(|other| other.vehicle.vin == certified.vehicle.vin);
        assert_eq!(same_vin.count(), 1, "{}", certified.name);
    }
}

/// Replays the decision of each rule pack in the case; the result must be identical.
async fn assert_decision_replays(env: &DemoEnv, outcome: &Outcome) {
    let decision = outcome.case.as_ref().and_then(|case| case.decision.clone());
    let rules = route(env, "tongguan.destinations.v1.DestinationRules");
    let mut rules = DestinationRulesClient::new(rules);

    // The decision about another exporter's car withholds its ids, because a replay would show the car's facts.
    let mut packs = decision.unwrap_or_default().packs;
    if outcome.name.ends_with("transferred-to-another") {
        packs.retain(|pack| !pack.decision.is_empty());
        assert_eq!(packs, []);
    }

    for pack in packs {
        let decision = pack.decision;
        let request = operator_request(env, ReplayDecisionRequest { decision });
        let replayed = rules.replay_decision(request).await.unwrap().into_inner();
        assert!(replayed.identical, "{} by {}", outcome.name, pack.market);
        let replayed_pack = replayed.verdict.unwrap().pack.unwrap();
        assert_eq!(replayed_pack.digest, pack.sha256, "{}", outcome.name);
    }
}

async fn check_dossiers_over_sockets(split_suite: SplitSuite, dossiers: &[Dossier]) {
    let mut failures = Vec::new();
    for dossier in dossiers {
        check_outcome(&mut failures, dossier, &split_suite.run(dossier).await);
    }
    split_suite.stop().await;
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

fn check_outcome(failures: &mut Vec<String>, dossier: &Dossier, outcome: &Outcome) {
    let differences = compare_with_expectation(dossier, outcome);
    failures.extend(
        differences
            .into_iter()
            .map(|difference| format!("{}: {difference}", dossier.name)),
    );

    let Some(issued) = &outcome.certificate else {
        return;
    };

    // A certificate of the journey, with any one byte changed, is never VALID.
    let root = tongguan_certificate::PublicKey::new(
        tongguan_certificate::Algorithm::Es256,
        &issued.trust.root_key,
    )
    .unwrap();
    let bundle = tongguan_certificate::TrustBundle::open(&issued.trust.bundle, &[root]).unwrap();
    let status = tongguan_certificate::StatusList::open(&issued.status_list, &bundle).unwrap();
    let options = tongguan_certificate::VerifyOptions {
        status: Some(&status),
        ..Default::default()
    };
    let verifier = tongguan_certificate::Verifier::new(bundle);

    let cose = &issued.certificate.cose;
    // Each journey starts at another offset, so that together they flip every byte.
    let offset = dossier.name.bytes().map(usize::from).sum::<usize>() % 7;
    for position in (offset..cose.len()).step_by(7) {
        let mut flipped = cose.to_vec();
        flipped[position] ^= 0x01;
        let report = verifier.verify(&flipped, &options, issued.offline.freshness.checked_at);
        if report.verdict == tongguan_certificate::Verdict::Valid {
            failures.push(format!(
                "{}: byte {position} flipped and still VALID",
                dossier.name
            ));
        }
    }
}
