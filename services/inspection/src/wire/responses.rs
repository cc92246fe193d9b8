//! Encodes domain types as protobuf messages.

use tongguan_api::inspection::v1 as pb;
use tongguan_rpc::wire;
use tongguan_vocabulary::evidence::CarFinding;
use uuid::Uuid;

use super::attestation::{encode_admitted_by, encode_issuing_body};
use crate::domain::catalogue::Confidence;
use crate::domain::inspection::Inspection;
use crate::domain::inspection_body::{Accreditation, InspectionBody};
use crate::domain::item_verdict::ItemResult;
use crate::domain::report::Report;
use crate::domain::signature::Signature;
use crate::domain::signing_key::SigningPublicKey;

/// An absent or nil id is the empty text.
pub(super) fn encode_optional_id(id: Option<Uuid>) -> String {
    id.filter(|id| !id.is_nil())
        .map_or_default(|id| id.to_string())
}

impl From<InspectionBody> for pb::InspectionBody {
    fn from(body: InspectionBody) -> Self {
        let etag = body.etag();
        let suspensions = body
            .suspensions
            .into_iter()
            .map(|suspension| pb::Suspension {
                from: Some(wire::date(suspension.from)),
                until: suspension.until.map(wire::date),
                reason: suspension.reason,
                by_authority: suspension.by_authority,
            });

        Self {
            id: body.id.to_string(),
            etag,
            name: body.name,
            organisation: body.organisation,
            accreditations: body.accreditations.into_iter().map(Into::into).collect(),
            suspensions: suspensions.collect(),
            create_time: Some(wire::timestamp(body.created_at)),
            update_time: Some(wire::timestamp(body.updated_at)),
            keys: body.keys.into_iter().map(Into::into).collect(),
            retest_days: body.retest_days.into(),
            admitted_by: encode_admitted_by(body.admitted_by_authority),
            invited_by: body.invited_by,
        }
    }
}

impl From<Accreditation> for pb::Accreditation {
    fn from(accreditation: Accreditation) -> Self {
        let scopes = accreditation
            .scopes
            .into_iter()
            .map(|scope| pb::AccreditationScope {
                standard: scope.standard,
                categories: scope.categories.into_iter().map(Into::into).collect(),
            });
        Self {
            scheme: accreditation.scheme.into(),
            number: accreditation.number,
            valid_from: Some(wire::date(accreditation.valid_from)),
            valid_until: Some(wire::date(accreditation.valid_until)),
            scopes: scopes.collect(),
        }
    }
}

impl From<SigningPublicKey> for pb::BodyKey {
    fn from(key: SigningPublicKey) -> Self {
        Self {
            public_key: key.to_jwk(),
            algorithm: key.algorithm.into(),
            id: key.id,
            valid_from: Some(wire::date(key.valid_from)),
            valid_until: key.valid_until.map(wire::date),
        }
    }
}

impl From<Signature> for pb::ReportSignature {
    fn from(signature: Signature) -> Self {
        Self {
            jws: signature.jws,
            key: signature.key,
            algorithm: signature.algorithm.into(),
        }
    }
}

/// The verdict of an inspection, which is no pass if it or these findings show damage.
pub(crate) fn encode_verdict(inspection: &Inspection, car_findings: &[CarFinding]) -> i32 {
    if inspection.passes_damaged_car(car_findings) {
        pb::Verdict::DamageFound.into()
    } else {
        inspection.verdict.into()
    }
}

impl From<Inspection> for pb::Inspection {
    fn from(inspection: Inspection) -> Self {
        let verdict = encode_verdict(&inspection, &[]);
        let has_measured_values = Some(inspection.has_measured_values());
        let items = inspection.assessment.items.into_iter();
        let differences =
            inspection
                .differences
                .into_iter()
                .map(|difference| pb::VehicleDifference {
                    field: difference.field,
                    reported: difference.reported,
                    registered: difference.registered,
                });
        let notices = inspection.notices.into_iter().map(|notice| pb::Notice {
            code: notice.code,
            message: notice.message,
        });

        Self {
            id: encode_optional_id(Some(inspection.id)),
            report: Some(encode_report(inspection.report, &inspection.stored)),
            state: inspection.state.into(),
            verdict,
            items: items.map(Into::into).collect(),
            catalogue_version: inspection.assessment.catalogue,
            differences: differences.collect(),
            notices: notices.collect(),
            supersedes: encode_optional_id(inspection.supersedes),
            superseded_by: encode_optional_id(inspection.superseded_by),
            reason: inspection.reason,
            accreditations: inspection.accreditations,
            report_sha256: inspection.report_sha256,
            version: inspection.version as u64,
            create_time: Some(wire::timestamp(inspection.created_at)),
            update_time: Some(wire::timestamp(inspection.updated_at)),
            etag: format!("v{}", inspection.version),
            under_review: inspection.under_review,
            signature: inspection.signature.map(Into::into),
            canonical_report: String::new(),
            confirmation_asked: inspection.confirmation_asked,
            confirms: encode_optional_id(inspection.confirms),
            issuing_body: inspection.issuing_body.map(encode_issuing_body),
            car_findings: Vec::new(),
            findings_dismissed_because: inspection.findings_dismissed_because,
            has_measured_values,
        }
    }
}

/// Encodes a report. `stored_hashes` names its evidence files that were uploaded.
pub(super) fn encode_report(report: Report, stored_hashes: &[String]) -> pb::InspectionReport {
    let measurements = report
        .measurements
        .into_iter()
        .map(|measurement| pb::Measurement {
            value: measurement.stated_value(),
            item: measurement.item,
            position: measurement.position,
            unit: measurement.unit,
            typed: String::new(),
        });
    let findings = report.findings.into_iter().map(|finding| pb::Finding {
        item: finding.item,
        result: finding.found.into(),
        note: finding.note,
    });
    let evidence = report.evidence.into_iter().map(|evidence| pb::Evidence {
        stored: stored_hashes.contains(&evidence.sha256),
        sha256: evidence.sha256,
        shot: evidence.shot,
    });

    pb::InspectionReport {
        body: report.body.to_string(),
        report_number: report.report_number,
        standard: report.standard,
        date: Some(wire::date(report.date)),
        start_time: report.times.map(|(start, _)| wire::timestamp(start)),
        end_time: report.times.map(|(_, end)| wire::timestamp(end)),
        inspector: report.inspector,
        vehicle: Some(report.vehicle.into()),
        measurements: measurements.collect(),
        findings: findings.collect(),
        evidence: evidence.collect(),
        claimed_verdict: report.claimed.map_or(0, Into::into),
        reinspection_of: encode_optional_id(report.reinspection_of),
        valid_until: report.valid_until.map(wire::date),
        client: report.client,
        registration: report.registration.map(Into::into),
    }
}

impl From<ItemResult> for pb::ItemResult {
    fn from(item: ItemResult) -> Self {
        Self {
            unanswered: (!item.reason.is_empty()).then(|| item.is_unanswered()),
            item: item.item,
            position: item.position,
            verdict: item.verdict.into(),
            value: item.value,
            unit: item.unit,
            derived: item.derived,
            limit: item.limit,
            confidence: item.confidence.map_or("", Confidence::as_str).to_owned(),
            source: item.source,
            reason: item.reason,
            taken_from: encode_optional_id(item.taken_from),
        }
    }
}
