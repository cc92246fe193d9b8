//! Customs of the destination country reports whether a car was imported.

use serde::Serialize;
use time::OffsetDateTime;
use tongguan_access::Caller;
use tongguan_certificate::{Reason, SeenOnCar};

use super::arrival::{build_arrival, verification_to_error};
use super::requests::ImportReportRequest;
use super::verified::{ExportRecord, Verifications};
use crate::cases::store::AuditEvent;
use crate::certificates::store::IssuedCertificate;
use crate::domain::cases::Case;
use crate::domain::certificates::car::ImportResult;
use crate::domain::certificates::certificate::CertificateRefusal;
use crate::error::Error;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(crate) enum ImportOutcome {
    Accepted,
    Refused,
    /// The certificate came with another car.
    OtherCar,
}

/// A report to be recorded.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct ImportReport {
    pub(crate) outcome: ImportOutcome,
    pub(crate) reason: String,
    pub(crate) seen: SeenOnCar,
}

/// An import report as recorded, with the car's export.
pub(crate) struct RecordedImport {
    pub(crate) outcome: ImportOutcome,
    pub(crate) reason: String,
    pub(crate) at: OffsetDateTime,
    /// `None` if the car did not leave under the certificate.
    pub(crate) exported: Option<ExportRecord>,
}

impl Verifications {
    /// Records what customs at the destination did with a car: accepted it, refused it, or found the certificate with another
    /// car. The first two also count as its arrival.
    pub(crate) async fn report_import(
        &self,
        caller: &Caller,
        request: ImportReportRequest,
    ) -> Result<RecordedImport, Error> {
        let ImportReportRequest {
            request_id,
            presented,
            report,
        } = request;

        self.issuer.ensure_signing_not_blocked()?;

        let is_other_car = report.outcome == ImportOutcome::OtherCar;
        let verified = self.verify_abroad(caller, &presented, &report.seen).await;
        let reason = verified.report.reason;
        let id = verified.id.unwrap_or_default();
        let is_reportable = if is_other_car {
            // The certificate need only be genuine. Even if its own car never left, it can be presented with another car.
            verified.report.record.is_some() && reason != Reason::StatusUnavailable
        } else {
            let arrived = reason == Reason::Presented && verified.exported.is_some();
            arrived || reason == Reason::Exported
        };
        if !is_reportable {
            return Err(verification_to_error(verified));
        }

        let owner = self.authorize_importing_office(caller, id).await?;
        if !is_other_car {
            self.ensure_presented_at_destination(caller, &verified)
                .await?;
        }

        let caller = &owner;
        let context = self.callers.change_context(caller);
        let idempotency =
            self.callers
                .idempotent_request(caller, "ReportImport", &request_id, &(id, &report));
        let presentation = build_arrival(caller, context.at);
        let outcome = report.outcome;
        let reported_reason = report.reason;
        let at = context.at;
        let change = |issued: &mut IssuedCertificate, case: &mut Case| {
            let kind = match outcome {
                ImportOutcome::Accepted => "IMPORT_ACCEPTED",
                ImportOutcome::Refused => "IMPORT_REFUSED",
                ImportOutcome::OtherCar => "IMPORT_OTHER_CAR",
            };

            if !is_other_car {
                let arrival = issued.arrival.get_or_insert_with(|| presentation.clone());
                // Only the country where the car arrived may report the result.
                if arrival.country != presentation.country {
                    return Err(CertificateRefusal::Presented.into());
                }
                if !arrival.is_on_record() {
                    return Err(CertificateRefusal::ArrivalTakenBack.into());
                }
                // The exporter's own officers must not take back what an office abroad confirms.
                if caller.office.is_some() && !case.has_attested_arrival {
                    case.has_attested_arrival = true;
                    arrival.office.clone_from(&presentation.office);
                    arrival.by_organisation = presentation.by_organisation;
                }
                arrival.imported = Some(ImportResult {
                    accepted: outcome == ImportOutcome::Accepted,
                    reason: reported_reason.clone(),
                    at: context.at,
                });
            }
            Ok(AuditEvent::with_reason(kind, &reported_reason).with_certificate(issued.id))
        };

        let issued = self
            .store
            .change_certificate_notes(&idempotency, &context, id, &change)
            .await?;
        Ok(RecordedImport {
            outcome,
            reason: reported_reason,
            at,
            exported: ExportRecord::from_certificate(&issued),
        })
    }
}
