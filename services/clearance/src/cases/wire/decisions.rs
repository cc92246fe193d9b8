//! Encodes decisions and reconciliations as protobuf.

use tongguan_api::clearance::v1 as pb;
use tongguan_rpc::wire;

use super::enums::{
    encode_decider, encode_decision_outcome, encode_reason_severity, encode_severity,
};
use crate::domain::cases::decision::{Decision, Reason};
use crate::domain::cases::reconcile::{DifferenceKind, Reconciliation};
use crate::wire::{encode_day, text_or_empty};

pub(super) fn encode_decision(decision: Decision) -> pb::Decision {
    // Lists of cases leave out the facts, and with them their sources.
    let sources = (!decision.facts.is_empty())
        .then(|| crate::cases::wire::sources::encode_sources(decision.sources()));
    let mut evaluations = decision.evaluations.into_iter();

    pb::Decision {
        decision_id: decision.id.to_string(),
        simulated: decision.simulated,
        outcome: encode_decision_outcome(decision.outcome).into(),
        reasons: decision.reasons.into_iter().map(encode_reason).collect(),
        missing_facts: decision
            .missing_facts
            .into_iter()
            .map(|fact| pb::MissingFact {
                name: fact.name,
                rule_ids: fact.rules,
                text_en: fact.en,
                text_zh: fact.zh,
            })
            .collect(),
        missing_documents: decision
            .missing_documents
            .into_iter()
            .map(|document| pb::MissingDocument {
                code: document.code,
                rule_ids: document.rules,
                who: document.who,
                blocks: document.blocks,
                problem: document.problem,
            })
            .collect(),
        ship_by: encode_day(decision.ship_by),
        apply_by: encode_day(decision.apply_by),
        packs: decision
            .packs
            .into_iter()
            .map(|pack| pb::PackReference {
                market: pack.market,
                version: pack.version,
                sha256: pack.sha256,
                decision: evaluations.next().unwrap_or_default(),
            })
            .collect(),
        engine_version: decision.engine,
        evidence: decision
            .evidence
            .into_iter()
            .map(|reference| pb::EvidenceReference {
                kind: reference.kind.into(),
                id: reference.id,
                sha256: reference.sha256,
            })
            .collect(),
        facts_json: serde_json::to_string(&decision.facts).unwrap_or_default(),
        sources,
        inputs_sha256: decision.inputs_sha256,
        decided_by: decision.decided_by,
        decider: decision.decider.map_or_default(encode_decider).into(),
        officer_reason: decision.officer_reason,
        decide_time: Some(wire::timestamp(decision.decided_at)),
        by_override: decision.by_override,
        market_verdict: decision.market_verdict.into(),
        china_verdict: decision.china_verdict.into(),
        reconciliation: Some(encode_reconciliation(decision.reconciliation)),
    }
}

pub(crate) fn encode_reason(reason: Reason) -> pb::Reason {
    let rule = reason.rule;
    pb::Reason {
        rule_id: rule.rule,
        weight: encode_reason_severity(reason.severity).into(),
        result: rule.verdict.into(),
        text_en: rule.en,
        text_zh: rule.zh,
        text_ru: rule.ru,
        instrument: rule.instrument,
        source_url: rule.url,
        confidence: rule.confidence,
        facts: rule.facts,
    }
}

pub(crate) fn encode_reconciliation(reconciliation: Reconciliation) -> pb::Reconciliation {
    let consistent = reconciliation.is_consistent();
    pb::Reconciliation {
        differences: reconciliation
            .differences
            .into_iter()
            .map(|difference| pb::Difference {
                kind: difference
                    .kind()
                    .map_or("", encode_difference_kind)
                    .to_owned(),
                field: difference.field,
                severity: encode_severity(difference.severity).into(),
                expected_source: difference.expected_source,
                expected: difference.expected,
                actual_source: difference.actual_source,
                actual: difference.actual,
                message: difference.message,
                document_id: text_or_empty(difference.document),
            })
            .collect(),
        agreed: reconciliation.agreed_fields,
        faults: reconciliation
            .faults
            .into_iter()
            .map(|fault| pb::DocumentFault {
                code: fault.code,
                fault: fault.fault,
                message: fault.message,
                document_id: text_or_empty(fault.document),
                severity: encode_severity(fault.severity).into(),
            })
            .collect(),
        consistent,
        vehicle_version: reconciliation.vehicle_version,
        unreachable: reconciliation.unreachable,
    }
}

fn encode_difference_kind(kind: DifferenceKind) -> &'static str {
    match kind {
        DifferenceKind::Spelling => "SPELLING",
        DifferenceKind::Script => "SCRIPT",
        DifferenceKind::Precision => "PRECISION",
        DifferenceKind::Value => "VALUE",
    }
}
