//! Repeats decisions from the data stored in their case, as an auditor would, without asking a peer.

use std::collections::BTreeMap;

use serde_json::Value;
use sqlx::types::Json;
use tongguan_api::clearance::v1 as pb;
use tongguan_certificate::Digest;
use tongguan_clearance_domain::cases::decision::{DecisionInput, RulePackReference, decide_case};
use tongguan_clearance_domain::cases::evidence::{GatheredEvidence, RulesEvaluation};
use tongguan_clearance_domain::cases::journal::JournalEntry;
use tongguan_clearance_domain::cases::reconcile::{Reconciliation, reconcile_sources};
use tongguan_clearance_domain::cases::{Case, Decision, Document, facts};
use tongguan_storage::packed::unpack;
use tongguan_storage::{Database, Packed, decode_record, on};
use tongguan_testkit::on_every_database;
use tonic::Code;
use uuid::Uuid;

use crate::peers::{permitting_verdict, with_pack_version};
use crate::test_env::TestEnv;

on_every_database! { tongguan_clearance::migrations();
    every_decision_can_be_replayed_from_the_journal,
    decision_shows_its_rule_evaluation_ids_unless_stored_by_an_older_release,
}

/// Returns a case with its decision in force.
pub(crate) async fn read_case_and_decision(db: &Database, case_id: &str) -> (Case, Decision) {
    const READ: &str = "select case when c.packed is null then c.body end, c.packed, c.journal_packed, p.packed, d.body, \
                        coalesce(d.packed, (select packed from case_steps s where s.case_id = c.id and s.number = d.step)) from cases c \
                        join case_papers p on p.tenant_id = c.tenant_id and p.case_id = c.id \
                        join case_decisions d on d.tenant_id = c.tenant_id and d.case_id = c.id where c.id = $1";
    let id: Uuid = case_id.parse().unwrap();
    type Row = (
        Option<Json<Case>>,
        Option<Packed<Case>>,
        Packed<Vec<JournalEntry>>,
        Packed<Vec<Document>>,
        Json<Value>,
        Option<Packed<Decision>>,
    );
    let (case, packed_case, steps, papers, text, packed): Row =
        on!(db, |pool| sqlx::query_as(READ)
            .bind(id)
            .fetch_one(pool)
            .await)
        .unwrap();
    let documents = papers.0;
    let old = || serde_json::from_value(text.0).unwrap();
    (
        Case {
            documents,
            steps: steps.0,
            ..decode_record(case, packed_case).unwrap()
        },
        packed.map_or_else(old, |packed| packed.0),
    )
}

/// Repeats the decision in force from the answers pinned in the journal, and compares the result with the stored decision.
pub(crate) async fn assert_decision_replays(db: &Database, case_id: &str) {
    const READ: &str = "select kind, packed, number from case_steps \
                        where case_id = $1 and round = $2 and outcome <> 'UNREACHABLE' order by number";
    let (case, stored) = read_case_and_decision(db, case_id).await;
    let steps: Vec<(String, Vec<u8>, i64)> = on!(db, |pool| sqlx::query_as(READ)
        .bind(case.id)
        .bind(i64::from(case.round))
        .fetch_all(pool)
        .await)
    .unwrap();
    let mut pinned = BTreeMap::new();
    let mut outputs = Vec::new();
    for (kinds, record, first) in steps {
        let record = String::from_utf8(unpack(&record).unwrap()).unwrap();
        // A row with several steps has the decision on its first line.
        let lines = record.lines().skip(kinds.contains(' ').into());
        let of_row = kinds.split(' ').zip(lines).zip(first..);
        outputs.extend(
            of_row.map(|((kind, line), number)| (kind.to_owned(), line.to_owned(), number)),
        );
    }
    for (kind, output, number) in outputs {
        let noted = case
            .steps
            .iter()
            .find(|step| i64::from(step.number) == number);
        let digest = Digest::of(output.as_bytes()).to_string();
        assert_eq!(digest, noted.unwrap().output_sha256, "{kind}");
        pinned.insert(kind, output);
    }
    let gathered = GatheredEvidence {
        maintenance: serde_json::from_str(&pinned["MAINTENANCE"]).unwrap(),
        ..GatheredEvidence::from_records(
            serde_json::from_str(&pinned["REGISTRY"]).unwrap(),
            serde_json::from_str(&pinned["INSPECTION"]).unwrap(),
        )
    };
    let judgement: RulesEvaluation = serde_json::from_str(&pinned["RULES"]).unwrap();
    let RulesEvaluation::Verdicts(verdicts) = &judgement else {
        panic!("the facts were refused: {judgement:?}");
    };
    let packs = verdicts.iter().map(|verdict| RulePackReference {
        market: verdict.market.clone(),
        version: verdict.version.clone(),
        sha256: verdict.digest.clone(),
    });
    let packs: Vec<RulePackReference> = packs.collect();
    let vehicle = gathered.vehicle.as_ref();
    let reconciliation = reconcile_sources(&case, vehicle, gathered.inspection.as_ref());
    let compared: Reconciliation = serde_json::from_str(&pinned["RECONCILIATION"]).unwrap();
    assert_eq!(reconciliation, compared);

    let facts = facts::build_facts(&case, &gathered, &reconciliation);
    let inputs = serde_json::to_string(&(&packs, &facts, &reconciliation, &judgement)).unwrap();
    let ruling = decide_case(&DecisionInput {
        case: &case,
        gathered: &gathered,
        reconciliation: &reconciliation,
        facts: &facts,
        judgement: &judgement,
        checks: stored.checks,
    });
    let replayed = Decision {
        outcome: ruling.outcome,
        reasons: ruling.reasons,
        missing_facts: ruling.missing_facts,
        missing_documents: ruling.missing_documents,
        ship_by: ruling.ship_by,
        packs,
        facts,
        reconciliation,
        inputs_sha256: Digest::of(inputs.as_bytes()).to_string(),
        ..stored.clone()
    };
    assert_eq!(replayed, stored);
}

async fn every_decision_can_be_replayed_from_the_journal(db: Database) {
    let env = TestEnv::with_database(db.clone()).await;
    env.make_age_rule_undetermined();
    let case_id = env.prepared_case().await;
    env.mock_peers.destinations.fail_next(1, Code::Unavailable);
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Parked).await;
    // The registry's answer is now different, but the decision rests on the pinned answer.
    let engine = |number: &str| {
        let mut script = env.mock_peers.lock_script();
        let details = script.vehicle.as_mut().unwrap().details.as_mut().unwrap();
        details.engine_number = number.into();
        // A less precise parser would change the last bit of this number.
        details.power_kw = Some(95.615_000_000_000_01);
    };
    engine("CLS999999");
    env.clock.advance(time::Duration::seconds(31));
    env.wait_for_state(&case_id, pb::CaseState::NeedsInformation)
        .await;
    let (_, asked) = read_case_and_decision(&db, &case_id).await;
    assert!(asked.reconciliation.is_consistent());

    assert_decision_replays(&db, &case_id).await;

    engine("CLS123456");
    env.mock_peers.lock_script().verdicts[1] = permitting_verdict("KZ");
    env.submit_case(&case_id).await;
    env.wait_for_state(&case_id, pb::CaseState::Ready).await;
    assert_decision_replays(&db, &case_id).await;

    env.mock_peers.lock_script().verdicts[1] =
        with_pack_version(permitting_verdict("KZ"), "2026.12.1", "ef");
    env.wait_for_event(&case_id, "DECIDED_AGAIN").await;
    assert_decision_replays(&db, &case_id).await;
    let (_, again) = read_case_and_decision(&db, &case_id).await;
    assert_eq!(again.packs[1].version, "2026.12.1");
    assert_ne!(again.inputs_sha256, asked.inputs_sha256);
}

async fn decision_shows_its_rule_evaluation_ids_unless_stored_by_an_older_release(db: Database) {
    const WRITE: &str =
        "update case_decisions set body = $1, packed = null, step = null where case_id = $2";
    let env = TestEnv::with_database(db.clone()).await;
    let case_id = env.ready_case().await;
    let recorded = async || {
        let packs = env.get_case(&case_id).await.decision.unwrap().packs;
        let evaluations = packs.into_iter().map(|pack| pack.decision);
        evaluations.collect::<Vec<String>>()
    };
    assert_eq!(
        recorded().await,
        ["CN-EXPORT as recorded", "KZ as recorded"]
    );

    let (case, decision) = read_case_and_decision(&db, &case_id).await;
    let mut old = serde_json::to_value(&decision).unwrap();
    old.as_object_mut().unwrap().remove("evaluations").unwrap();
    on!(&db, |pool| sqlx::query(WRITE)
        .bind(Json(&old))
        .bind(case.id)
        .execute(pool)
        .await
        .map(|_| ()))
    .unwrap();
    assert_eq!(recorded().await, ["", ""]);
}
