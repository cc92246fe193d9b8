//! A case as it is stored: one flat record, with the names that every release has used.
//!
//! No release stores a combination of values that the parts of a [`Case`] cannot hold. If a row
//! has one all the same, it opens, and is read in the way that keeps the car from leaving.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize, Serializer};
use time::{Date, OffsetDateTime};
use tongguan_vocabulary::{Country, Tenant, Vin};
use uuid::Uuid;

use super::agents::MandateHistory;
use super::way_out::{AfterUse, Deregistration, Progress, RecordedExit};
use super::{
    Case, Certification, CustomsValues, DecisionRecords, DeclaredFacts, ExpiryLimit, Exporter,
    Licence, Mandates, OfficerAnswers, OverrideProposal, RetryWait, Suspension, Trip,
    VehicleSummary, WayOut,
};
use crate::cases::blocker::ExportBlocker;
use crate::cases::compliance::ComplianceStatus;
use crate::cases::correction::{Correction, PastSubmission};
use crate::cases::decision::ChangeAfterDecision;
use crate::cases::earlier_evidence::EarlierEvidence;
use crate::cases::exit::VehicleExit;
use crate::cases::ground::Ground;
use crate::cases::journal::JournalEntry;
use crate::cases::own_records::ObsoleteScan;
use crate::cases::sources::{ExportStep, Provenance};
use crate::cases::{Decision, Document, State};

/// The stored record. It borrows from the case while that is written, so that no write copies a
/// case. The fields stay in this order, because the dictionary for their compression has it.
#[derive(Serialize, Deserialize)]
pub(super) struct StoredCase<'a> {
    id: Uuid,
    vin: Vin,
    destination: Country,
    #[serde(default, skip_serializing_if = "str::is_empty")]
    reference: Cow<'a, str>,
    exporter: Cow<'a, Exporter>,
    #[serde(skip_serializing_if = "Option::is_none")]
    agent: Option<Cow<'a, str>>,
    #[serde(default, skip_serializing_if = "MandateHistory::is_empty")]
    mandate_history: Cow<'a, MandateHistory>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    waiting_mandates: Cow<'a, [Document]>,
    #[serde(rename = "standing")]
    #[serde(skip_serializing_if = "Option::is_none")]
    compliance: Option<Cow<'a, ComplianceStatus>>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    admitted_bars: Cow<'a, DeclaredFacts>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    obsolete_scans: Cow<'a, [ObsoleteScan]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    provenance: Option<Cow<'a, Provenance>>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    by_authority: Cow<'a, BTreeSet<ExportStep>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_attested_arrival: bool,
    trip: Cow<'a, Trip>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    exporters_customs_values: Option<Cow<'a, CustomsValues>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_unjudged_trip: bool,
    declared: Cow<'a, DeclaredFacts>,
    state: State,
    documents: Cow<'a, [Document]>,
    round: u32,
    steps: Cow<'a, [JournalEntry]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    decision: Option<Cow<'a, Decision>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    batch: Option<Uuid>,
    #[serde(skip_serializing_if = "Option::is_none")]
    licence: Option<Cow<'a, Licence>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate: Option<Uuid>,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate_until: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    certificate_limit: Option<ExpiryLimit>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reserved_until: Option<OffsetDateTime>,
    #[serde(rename = "consumed")]
    is_certificate_used: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    exit: Option<Cow<'a, VehicleExit>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_exit_reported_afterwards: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_sale_cancelled: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    deregister_by: Option<Date>,
    #[serde(skip_serializing_if = "Option::is_none")]
    deregistered: Option<Date>,
    #[serde(default, skip_serializing_if = "str::is_empty")]
    deregistration_document: Cow<'a, str>,
    #[serde(rename = "parked")]
    #[serde(skip_serializing_if = "Option::is_none")]
    retry_wait: Option<Cow<'a, RetryWait>>,
    #[serde(rename = "overridden")]
    #[serde(skip_serializing_if = "Option::is_none")]
    override_proposal: Option<Cow<'a, OverrideProposal>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    suspended_because: Option<Cow<'a, str>>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    grounds: Cow<'a, [Ground]>,
    #[serde(default)]
    barred: bool,
    #[serde(rename = "holds")]
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    blockers: Cow<'a, [ExportBlocker]>,
    #[serde(rename = "late_holds")]
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    late_blockers: Cow<'a, [ExportBlocker]>,
    #[serde(rename = "cleared_holds")]
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    waived_blockers: Cow<'a, BTreeSet<String>>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    corrections: Cow<'a, [Correction]>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    past_submissions: Cow<'a, [PastSubmission]>,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    former_vins: Cow<'a, [Vin]>,
    #[serde(default, skip_serializing_if = "EarlierEvidence::is_empty")]
    earlier_evidence: Cow<'a, EarlierEvidence>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    low_mileages: Cow<'a, BTreeSet<u32>>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_new_meter: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_self_settled: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    accepted_change: Option<Cow<'a, str>>,
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    settled_questions: Cow<'a, BTreeSet<String>>,
    #[serde(default, skip_serializing_if = "str::is_empty")]
    inspection_to_confirm: Cow<'a, str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    remind_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    submitted_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    submitted_on: Option<Date>,
    #[serde(skip_serializing_if = "Option::is_none")]
    applied_on: Option<Date>,
    #[serde(skip_serializing_if = "Option::is_none")]
    certified_at: Option<OffsetDateTime>,
    #[serde(skip_serializing_if = "Option::is_none")]
    vehicle: Option<Cow<'a, VehicleSummary>>,
    version: u64,
    #[serde(default, skip_serializing_if = "<[_]>::is_empty")]
    offices: Cow<'a, [Tenant]>,
    created_at: OffsetDateTime,
    updated_at: OffsetDateTime,
}

impl Serialize for Case {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        StoredCase::from(self).serialize(serializer)
    }
}

impl Case {
    /// The case without its documents, its decision and its journal, which are stored apart.
    pub fn to_stored_body(&self) -> impl Serialize {
        StoredCase {
            documents: Cow::default(),
            decision: None,
            steps: Cow::default(),
            ..self.into()
        }
    }
}

impl<'a> From<&'a Case> for StoredCase<'a> {
    fn from(case: &'a Case) -> Self {
        Self {
            id: case.id,
            vin: case.vin,
            destination: case.destination,
            reference: Cow::Borrowed(&case.reference),
            exporter: Cow::Borrowed(&case.exporter),
            agent: case.mandates.recorded_agent().map(Cow::Borrowed),
            mandate_history: Cow::Borrowed(&case.mandates.history),
            waiting_mandates: Cow::Borrowed(case.mandates.waiting()),
            compliance: case.decision_records.compliance().map(Cow::Borrowed),
            admitted_bars: Cow::Borrowed(case.decision_records.admitted_bars()),
            obsolete_scans: Cow::Borrowed(case.decision_records.obsolete_scans()),
            provenance: case.decision_records.provenance().map(Cow::Borrowed),
            by_authority: Cow::Borrowed(&case.by_authority),
            has_attested_arrival: case.has_attested_arrival,
            trip: Cow::Borrowed(&case.trip),
            exporters_customs_values: case.exporters_customs_values.as_ref().map(Cow::Borrowed),
            has_unjudged_trip: case.has_unjudged_trip,
            declared: Cow::Borrowed(&case.declared),
            state: case.state,
            documents: Cow::Borrowed(&case.documents),
            round: case.round,
            steps: Cow::Borrowed(&case.steps),
            decision: case.decision.as_ref().map(Cow::Borrowed),
            batch: case.batch,
            licence: case.licence.as_ref().map(Cow::Borrowed),
            certificate: case.certificate(),
            certificate_until: case.certificate_until(),
            certificate_limit: case.certificate_limit(),
            reserved_until: case.way_out.reserved_until(),
            is_certificate_used: case.way_out.is_certificate_used(),
            exit: case.way_out.exit().map(Cow::Borrowed),
            is_exit_reported_afterwards: case.way_out.is_exit_reported_afterwards(),
            is_sale_cancelled: case.is_sale_cancelled,
            deregister_by: case.way_out.deregister_by(),
            deregistered: case.way_out.deregistered(),
            deregistration_document: Cow::Borrowed(case.way_out.deregistration_document()),
            retry_wait: case.retry_wait.as_ref().map(Cow::Borrowed),
            override_proposal: case.officer_answers.override_proposal().map(Cow::Borrowed),
            suspended_because: case.suspended_because().map(Cow::Borrowed),
            grounds: Cow::Borrowed(case.grounds_of_suspension()),
            barred: case.is_barred(),
            blockers: Cow::Borrowed(case.decision_records.blockers()),
            late_blockers: Cow::Borrowed(case.late_blockers()),
            waived_blockers: Cow::Borrowed(case.officer_answers.waived_blockers()),
            corrections: Cow::Borrowed(&case.corrections),
            past_submissions: Cow::Borrowed(&case.past_submissions),
            former_vins: Cow::Borrowed(&case.former_vins),
            earlier_evidence: Cow::Borrowed(&case.earlier_evidence),
            low_mileages: Cow::Borrowed(&case.low_mileages),
            has_new_meter: case.has_new_meter,
            is_self_settled: case.officer_answers.is_self_settled(),
            accepted_change: case.officer_answers.accepted_change().map(Cow::Borrowed),
            settled_questions: Cow::Borrowed(case.officer_answers.settled_questions()),
            inspection_to_confirm: Cow::Borrowed(&case.inspection_to_confirm),
            remind_at: case.way_out.remind_at(),
            submitted_at: case.submitted_at,
            submitted_on: case.submitted_on,
            applied_on: case.applied_on,
            certified_at: case.certified_at(),
            vehicle: case.vehicle.as_ref().map(Cow::Borrowed),
            version: case.version,
            offices: Cow::Borrowed(&case.offices),
            created_at: case.created_at,
            updated_at: case.updated_at,
        }
    }
}

impl From<StoredCase<'_>> for Case {
    fn from(mut stored: StoredCase<'_>) -> Self {
        let certification = stored.to_certification();
        let way_out = stored.take_way_out();
        let suspension = stored.take_suspension();

        Self {
            id: stored.id,
            vin: stored.vin,
            destination: stored.destination,
            reference: stored.reference.into_owned(),
            exporter: stored.exporter.into_owned(),
            mandates: Mandates {
                agent: stored.agent.map(Cow::into_owned),
                history: stored.mandate_history.into_owned(),
                waiting: stored.waiting_mandates.into_owned(),
            },
            decision_records: DecisionRecords {
                compliance: stored.compliance.map(Cow::into_owned),
                admitted_bars: stored.admitted_bars.into_owned(),
                obsolete_scans: stored.obsolete_scans.into_owned(),
                provenance: stored.provenance.map(Cow::into_owned),
                blockers: stored.blockers.into_owned(),
            },
            by_authority: stored.by_authority.into_owned(),
            has_attested_arrival: stored.has_attested_arrival,
            trip: stored.trip.into_owned(),
            exporters_customs_values: stored.exporters_customs_values.map(Cow::into_owned),
            has_unjudged_trip: stored.has_unjudged_trip,
            declared: stored.declared.into_owned(),
            state: stored.state,
            documents: stored.documents.into_owned(),
            round: stored.round,
            steps: stored.steps.into_owned(),
            decision: stored.decision.map(Cow::into_owned),
            batch: stored.batch,
            licence: stored.licence.map(Cow::into_owned),
            certification,
            way_out,
            is_sale_cancelled: stored.is_sale_cancelled,
            retry_wait: stored.retry_wait.map(Cow::into_owned),
            officer_answers: OfficerAnswers {
                override_proposal: stored.override_proposal.map(Cow::into_owned),
                waived_blockers: stored.waived_blockers.into_owned(),
                is_self_settled: stored.is_self_settled,
                accepted_change: stored.accepted_change.map(Cow::into_owned),
                settled_questions: stored.settled_questions.into_owned(),
            },
            suspension,
            corrections: stored.corrections.into_owned(),
            past_submissions: stored.past_submissions.into_owned(),
            former_vins: stored.former_vins.into_owned(),
            earlier_evidence: stored.earlier_evidence.into_owned(),
            low_mileages: stored.low_mileages.into_owned(),
            has_new_meter: stored.has_new_meter,
            inspection_to_confirm: stored.inspection_to_confirm.into_owned(),
            submitted_at: stored.submitted_at,
            submitted_on: stored.submitted_on,
            applied_on: stored.applied_on,
            vehicle: stored.vehicle.map(Cow::into_owned),
            version: stored.version,
            offices: stored.offices.into_owned(),
            created_at: stored.created_at,
            updated_at: stored.updated_at,
        }
    }
}

impl StoredCase<'_> {
    /// A certificate without an expiry counts as expired.
    fn to_certification(&self) -> Option<Certification> {
        let was_certified = self.certificate.is_some()
            || self.certificate_until.is_some()
            || self.certified_at.is_some();

        was_certified.then(|| Certification {
            certificate: self.certificate,
            expires_at: self.certificate_until.unwrap_or(self.updated_at),
            limit: self.certificate_limit,
            first_issued_at: self.certified_at.unwrap_or(self.created_at),
        })
    }

    /// A ban or a blocker suspends the decision, also without a sentence.
    fn take_suspension(&mut self) -> Option<Suspension> {
        let blockers = std::mem::take(&mut self.late_blockers).into_owned();
        let Some(reason) = self.suspended_because.take() else {
            return Suspension::with_unknown_ground(self.barred, blockers);
        };

        Some(Suspension(ChangeAfterDecision {
            reason: reason.into_owned(),
            grounds: std::mem::take(&mut self.grounds).into_owned(),
            bans_export: self.barred,
            blockers,
        }))
    }

    /// An exit or a deregistration shows that the certificate was used.
    fn take_way_out(&mut self) -> WayOut {
        if !self.is_certificate_used && self.exit.is_none() && self.deregistered.is_none() {
            let reserved = self
                .reserved_until
                .map(|until| Progress::Reserved { until });
            return WayOut(reserved.unwrap_or_default());
        }

        let exit = self.exit.take().map(|exit| RecordedExit {
            exit: exit.into_owned(),
            is_reported_afterwards: self.is_exit_reported_afterwards,
        });
        let deregistration = match self.deregistered {
            Some(day) => Deregistration::Done {
                day,
                document: self.deregistration_document.to_string(),
            },
            None => Deregistration::Due {
                remind_at: self.remind_at,
            },
        };
        WayOut(Progress::Cleared(AfterUse {
            exit,
            deadline: self.deregister_by,
            deregistration,
        }))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};
    use time::macros::{date, datetime};

    use super::*;
    use crate::samples::sample_case;

    const DAY: Date = date!(2026 - 03 - 10);
    const NOON: OffsetDateTime = datetime!(2026-03-10 04:00 UTC);

    /// The record of a draft with these fields added.
    fn record_with(fields: &[&Value]) -> Value {
        let mut record = json!(sample_case());
        for (name, value) in fields.iter().flat_map(|part| part.as_object().unwrap()) {
            record[name] = value.clone();
        }
        record
    }

    fn read_case(fields: &[&Value]) -> Case {
        serde_json::from_value(record_with(fields)).unwrap()
    }

    fn assert_is_written_as_read(fields: &[&Value]) {
        assert_eq!(json!(read_case(fields)), record_with(fields));
    }

    fn exit() -> Value {
        json!({ "exit": { "date": DAY, "declaration": "D-1", "port": "Khorgos" } })
    }

    #[test]
    fn each_stage_of_the_way_out_is_written_as_it_was_read() {
        let reserved = json!({ "reserved_until": NOON });
        let used = json!({ "consumed": true });
        let due = json!({ "deregister_by": DAY, "remind_at": NOON });
        let late = json!({ "is_exit_reported_afterwards": true });
        let done =
            json!({ "deregister_by": DAY, "deregistered": DAY, "deregistration_document": "Z-1" });

        assert_is_written_as_read(&[&reserved]);
        assert_is_written_as_read(&[&used]);
        assert_is_written_as_read(&[&used, &due]);
        assert_is_written_as_read(&[&used, &due, &exit()]);
        assert_is_written_as_read(&[&used, &done]);
        assert_is_written_as_read(&[&used, &done, &exit(), &late]);
    }

    #[test]
    fn certification_is_written_as_it_was_read() {
        let revoked = json!({ "certificate_until": NOON, "certified_at": NOON });
        let live = json!({ "certificate": Uuid::nil() });
        let limit = json!({ "certificate_limit": "MARKET" });

        assert_is_written_as_read(&[&revoked]);
        assert_is_written_as_read(&[&revoked, &live]);
        assert_is_written_as_read(&[&revoked, &live, &limit]);
    }

    #[test]
    fn certificate_without_an_expiry_counts_as_expired() {
        let case = read_case(&[&json!({ "certificate": Uuid::nil(), "state": "CERTIFIED" })]);

        assert_eq!(case.lapsed_certificate(NOON), Some(Uuid::nil()));
    }

    #[test]
    fn suspension_is_written_as_it_was_read() {
        let sentence = json!({ "suspended_because": "the vehicle was deregistered" });
        let ban = json!({
            "grounds": [Ground::Deregistered],
            "barred": true,
            "late_holds": [ExportBlocker::for_certified_case(Uuid::nil())],
        });

        assert_is_written_as_read(&[&sentence]);
        assert_is_written_as_read(&[&sentence, &ban]);
    }

    #[test]
    fn ban_without_a_sentence_still_bans() {
        assert!(read_case(&[&json!({ "barred": true })]).is_barred());
    }

    #[test]
    fn exit_without_a_use_counts_as_used() {
        let case = read_case(&[&exit(), &json!({ "reserved_until": NOON })]);

        assert!(case.way_out.is_certificate_used());
        assert_eq!(case.way_out.exit().map(|exit| exit.date), Some(DAY));
        assert_eq!(case.way_out.reserved_until(), None);
    }
}
