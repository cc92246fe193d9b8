//! The facts on which a decision rests, and how they are read from responses and reports.

use tongguan_api::clearance::v1::{self as pb, BorderAlert, CarIdentity, Side, Verdict};
use tongguan_api::common::v1::CarFinding;
use tongguan_certificate::{Comparison, Outcome, Report};
use tongguan_language::headline::HeadlineKind;
use tongguan_vocabulary::evidence::FindingKind;

use crate::headline::read_headline;
use crate::reason::Reason;
use crate::wire::{encode_comparisons, encode_verdict, identify_car, read_decision};

/// The call that asks for the decision.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Occasion {
    /// Anybody verifies one certificate.
    Verification,
    /// Customs checks a certificate by its id, or as a car of a declaration.
    Check,
    /// The certificate is a line of a ship's manifest.
    Manifest,
}

/// How the car compares with its certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CarMatch {
    /// The VIN agrees, and so does everything else that was compared. In a manifest, the VIN is listed once.
    Same,
    /// Nothing differs, but no VIN was compared, or a person must compare a value.
    Unconfirmed,
    /// A value differs.
    Other,
}

impl CarMatch {
    /// The match that these comparisons show.
    pub fn from_report(comparisons: &[Comparison]) -> Self {
        Self::from_comparisons(&encode_comparisons(comparisons))
    }

    fn from_comparisons(comparisons: &[pb::Comparison]) -> Self {
        match identify_car(comparisons) {
            CarIdentity::Same => Self::Same,
            CarIdentity::Other => Self::Other,
            CarIdentity::Unconfirmed | CarIdentity::Unspecified => Self::Unconfirmed,
        }
    }
}

/// True for a VIN that cannot stand on any car. It shows a slip of the officer, and no other car.
pub fn is_mistyped_vin(comparison: &Comparison) -> bool {
    const VIN_LENGTH: usize = 17;

    let characters = comparison
        .seen
        .chars()
        .filter(|character| character.is_alphanumeric());
    comparison.field == "vin" && characters.count() != VIN_LENGTH
}

/// Whether the issuer's own records went into the facts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IssuerReach {
    /// The check is offline.
    NotAsked,
    /// The issuer was asked, and gave no answer.
    Silent,
    /// The issuer has answered.
    Answered,
}

/// How far the car has come, as the caller's office may know it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    /// Customs has not cleared it, or that is not known.
    NotCleared,
    /// The caller's office holds its reservation.
    OwnReservation,
    /// Customs has cleared it, and its exit is still to be recorded.
    AwaitsExit,
    /// Customs has cleared it, and it has not arrived.
    OnItsWay,
    /// The caller's office has recorded its arrival, but not the result of its import.
    AwaitsImportReport,
    /// Its arrival is recorded.
    Arrived,
    /// Its arrival was taken back, and its exit was not.
    ArrivalTakenBack,
}

impl Progress {
    fn from_export(export: &pb::Export, is_own_arrival: bool) -> Self {
        if export.arrival_take_back_time.is_some() {
            Self::ArrivalTakenBack
        } else if export.arrival_time.is_none() {
            Self::OnItsWay
        } else if is_own_arrival && export.import_report_time.is_none() {
            Self::AwaitsImportReport
        } else {
            Self::Arrived
        }
    }
}

/// Everything from which the decision about one car follows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BorderFacts {
    /// The call that asks.
    pub occasion: Occasion,
    /// Only a manifest can state no side.
    pub side: Side,
    /// The verdict on the certificate.
    pub verdict: Verdict,
    /// Who stands behind it; `None` if its signature is not valid.
    pub headline: Option<HeadlineKind>,
    /// True if the caller lets a test certificate count like a real one.
    pub accepts_test: bool,
    /// How the car compares with it.
    pub car: CarMatch,
    /// Whether the issuer was heard.
    pub issuer: IssuerReach,
    /// How far the car has come.
    pub progress: Progress,
    /// The reasons that are on record beyond the verdict, such as an open difference.
    pub remarks: Vec<Reason>,
}

impl BorderFacts {
    /// Reads the fields that a verification has had in every release.
    pub fn from_verification(verification: &pb::Verification) -> Self {
        let mut remarks = list_remarks(
            &verification.alerts,
            &verification.warnings,
            verification.headline.as_ref(),
        );
        remarks.extend(list_remarks_of_findings(&verification.car_findings));
        remarks.extend((!verification.conditions.is_empty()).then_some(Reason::Conditions));

        let progress = match &verification.export {
            Some(export) => Progress::from_export(export, verification.own_arrival),
            None if verification.reservation.is_some() => Progress::OwnReservation,
            None => Progress::NotCleared,
        };
        Self {
            occasion: Occasion::Verification,
            // The first releases answered only for the exporting side, and named none.
            side: verification.side().max(Side::Export),
            verdict: verification.verdict(),
            headline: (!verification.record_json.is_empty()).then(|| {
                read_headline(verification.headline.as_ref(), verification.simulated).kind
            }),
            accepts_test: false,
            car: CarMatch::from_comparisons(&verification.comparisons),
            issuer: IssuerReach::Answered,
            progress,
            remarks,
        }
    }

    /// Reads a line of a manifest. Its findings are not among its fields.
    pub(crate) fn from_manifest_line(
        line: &pb::ManifestLine,
        side: Side,
        is_listed_once: bool,
    ) -> Self {
        Self {
            occasion: Occasion::Manifest,
            side,
            verdict: line.verdict(),
            headline: (!line.vin.is_empty())
                .then(|| read_headline(line.headline.as_ref(), line.simulated).kind),
            accepts_test: false,
            car: if is_listed_once {
                CarMatch::Same
            } else {
                CarMatch::Unconfirmed
            },
            issuer: IssuerReach::Answered,
            progress: line.export.as_ref().map_or(Progress::NotCleared, |export| {
                Progress::from_export(export, false)
            }),
            remarks: list_remarks(&line.alerts, &line.warnings, line.headline.as_ref()),
        }
    }

    /// The facts of a verifier that has checked the certificate itself, with the issuer's answer if it got one.
    pub fn from_report(
        report: &Report,
        side: Side,
        issuer: IssuerReach,
        answer: Option<&pb::Verification>,
    ) -> Self {
        let of_issuer = answer.map(Self::from_verification);
        let mut facts = Self {
            occasion: Occasion::Verification,
            side,
            verdict: encode_verdict(report.verdict),
            headline: report.record.as_ref().map(|record| {
                read_headline(
                    answer.and_then(|answer| answer.headline.as_ref()),
                    record.simulated,
                )
                .kind
            }),
            // The issuer knows whether the caller's token belongs to the certificate's sandbox.
            accepts_test: answer
                .is_some_and(|answer| read_decision(answer).has(Reason::TestCertificate)),
            car: CarMatch::from_report(&report.comparisons),
            issuer,
            progress: of_issuer
                .as_ref()
                .map_or(Progress::NotCleared, |facts| facts.progress),
            remarks: of_issuer.map_or_default(|facts| facts.remarks),
        };

        if report.comparisons.iter().any(is_mistyped_vin) {
            facts.remarks.push(Reason::VinMistyped);
        }

        // Only the issuer's decision has these.
        let stated = answer.and_then(|answer| answer.decision.as_ref());
        let codes = stated
            .iter()
            .flat_map(|decision| &decision.reasons)
            .map(|reason| reason.code.as_str());
        facts
            .remarks
            .extend(codes.filter_map(Reason::from_code).filter(|reason| {
                [
                    Reason::IssuerSimulated,
                    Reason::NotChecked,
                    Reason::RecordsUnread,
                    Reason::DataLost,
                    Reason::DifferenceAccepted,
                    Reason::DemandNotMet,
                    Reason::NearlyNew,
                    Reason::RecordsNotLookedUp,
                ]
                .contains(reason)
            }));
        facts.remarks.extend(
            report
                .record
                .as_ref()
                .and_then(|record| read_outcome(record.decision.outcome)),
        );
        facts
    }

    /// Adds the findings about the car. One of them may say that they could not be read.
    pub fn add_findings(&mut self, findings: &[CarFinding]) {
        self.remarks.extend(list_remarks_of_findings(findings));
    }

    /// Like [`Self::add_findings`], for the issuer's own record of one finding.
    pub fn add_finding(&mut self, kind: FindingKind) {
        self.remarks.push(read_finding(kind));
    }

    /// Adds the outcome of the signed decision.
    pub fn add_outcome(&mut self, outcome: Outcome) {
        self.remarks.extend(read_outcome(outcome));
    }
}

fn read_outcome(outcome: Outcome) -> Option<Reason> {
    (outcome == Outcome::PermittedByOverride).then_some(Reason::Overridden)
}

fn list_remarks(
    alerts: &[i32],
    warnings: &[pb::LicenceBatchWarning],
    headline: Option<&pb::Headline>,
) -> Vec<Reason> {
    let of_alerts =
        alerts.iter().map(
            |alert| match BorderAlert::try_from(*alert).unwrap_or_default() {
                BorderAlert::ReportedStolen => Reason::ReportedStolen,
                BorderAlert::TheftNotChecked => Reason::TheftNotChecked,
                BorderAlert::OtherDestination => Reason::OtherDestination,
                BorderAlert::OpenDifference => Reason::OpenDifference,
                BorderAlert::MissesLastDay => Reason::MissesLastDay,
                BorderAlert::Unspecified => Reason::OtherWarning,
            },
        );
    let has_waivers = headline.is_some_and(|headline| !headline.waivers.is_empty());

    of_alerts
        .chain(warnings.iter().map(read_warning))
        .chain(has_waivers.then_some(Reason::Waivers))
        .collect()
}

/// A warning about a certificate has the code of its reason.
pub(crate) fn read_warning(warning: &pb::LicenceBatchWarning) -> Reason {
    Reason::from_code(&warning.code).unwrap_or(Reason::OtherWarning)
}

fn list_remarks_of_findings(findings: &[CarFinding]) -> impl Iterator<Item = Reason> {
    findings
        .iter()
        .map(|finding| read_finding(FindingKind::from_code(&finding.kind)))
}

fn read_finding(kind: FindingKind) -> Reason {
    match kind {
        FindingKind::NotChecked => Reason::RecordsUnread,
        _ => Reason::Findings,
    }
}
