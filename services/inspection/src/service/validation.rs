//! Checks reports in this order: the fields, the body, the vehicle, the verdict.
//! The data to check against is read once for all reports.

use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

use time::{Date, Duration};
use tongguan_access::Caller;
use tongguan_rpc::{Invalid, Violation, violation};
use tongguan_storage as storage;
use tongguan_vocabulary::{ClockAndIds, FieldFault, PartialDate, Vin, format_time_in_china};
use uuid::Uuid;

use super::check_caller_may_act_for_body;
use super::compare::compare_client_with_holder;
use super::intake::SubmitRequest;
use super::retest::{
    AssessmentFailure, AssessmentWithRetestDeadline, RepeatedInspection,
    assess_with_earlier_results, list_versions, versions_that_retest_depends_on,
};
use crate::config::{Config, SignaturePolicy};
use crate::domain::FieldError;
use crate::domain::anomaly::{build_reused_retracted_results_pattern, explain_referral};
use crate::domain::assess::retest::find_newest_inspection_after;
use crate::domain::assess::{Assessment, PERIODIC_INSPECTION};
use crate::domain::catalogue::{CatalogueVersions, InspectionStandard};
use crate::domain::inspection::{Inspection, InspectionState};
use crate::domain::inspection_body::InspectionBody;
use crate::domain::picture::{HashedPhoto, PerceptualHash};
use crate::domain::registry_comparison::RegisteredVehicle;
use crate::domain::report::{Report, sha256_hex};
use crate::domain::signature::{Signature, SignatureError, SignatureErrorCause, verify_signature};
use crate::domain::verdict::Verdict;
use crate::error::Error;
use crate::peers::RegistryClient;
use crate::store::{JudgedReport, Store, document};

/// How far the clock of a body may be ahead of ours.
const MAX_CLOCK_SKEW: Duration = Duration::minutes(5);

/// Stored data that reports are checked against.
struct ValidationContext {
    bodies: HashMap<Uuid, InspectionBody>,
    /// Inspections that the reports refer to.
    earlier: HashMap<Uuid, Inspection>,
    /// Current inspections of each vehicle, the newest first.
    current: HashMap<Vin, Vec<Inspection>>,
    /// All inspections, the newest first, of the vehicles whose new report may leave out measurements.
    history: HashMap<Vin, Vec<Inspection>>,
    /// Evidence whose bytes are stored here: SHA-256 and perceptual hash.
    evidence: HashMap<String, Option<PerceptualHash>>,
}

/// A report that passed all checks that need no registry.
struct CheckedReport<'a> {
    body: &'a InspectionBody,
    assessment: Assessment,
    /// Last day on which results of an earlier inspection are valid, if the assessment uses some.
    retest_until: Option<PartialDate>,
    accreditations: Vec<String>,
    signature: Option<Signature>,
}

/// Checks and judges reports before they are stored.
pub(crate) struct ReportValidator {
    pub(super) store: Store,
    pub(super) registry: RegistryClient,
    pub(super) catalogues: Arc<CatalogueVersions>,
    pub(super) config: Arc<Config>,
    pub(super) clock_and_ids: ClockAndIds,
}

impl ReportValidator {
    /// Validates and judges each report on its own, without storing it. The outer error is a failure of the database or the
    /// registry.
    pub(super) async fn judge_reports(
        &self,
        caller: &Caller,
        requests: &[&SubmitRequest],
    ) -> Result<Vec<Result<JudgedReport, Error>>, Error> {
        let stored = self.load_validation_context(caller, requests).await?;

        let checks: Vec<_> = requests
            .iter()
            .map(|request| self.check_report_without_registry(caller, request, &stored))
            .collect();

        // The registry is asked only about the vehicles of valid reports.
        let vins: BTreeSet<Vin> = requests
            .iter()
            .zip(&checks)
            .filter(|(_, check)| check.is_ok())
            .map(|(request, _)| request.report.vehicle.vin)
            .collect();
        let vehicles = self.registry.find_vehicles(&caller.tenant, vins).await?;

        let judgements = requests.iter().zip(checks).map(|(request, check)| {
            let checked = check?;
            let registered = vehicles
                .get(&request.report.vehicle.vin)
                .ok_or(Error::VehicleNotRegistered)?;
            self.compare_and_prepare_for_storage(request, checked, registered, &stored)
        });
        Ok(judgements.collect())
    }

    /// Reads, once for all requests, the bodies, earlier inspections and evidence files that they refer to.
    async fn load_validation_context(
        &self,
        caller: &Caller,
        requests: &[&SubmitRequest],
    ) -> storage::Result<ValidationContext> {
        let tenant = &caller.tenant;
        let reports = || requests.iter().map(|request| &request.report);

        let body_ids = sorted_unique(reports().map(|report| report.body));
        let replaced_ids = requests
            .iter()
            .filter_map(|request| Some(request.replaces.as_ref()?.0));
        let repeated_ids = reports().filter_map(|report| report.reinspection_of);
        let earlier_ids = sorted_unique(replaced_ids.chain(repeated_ids));
        let vins = sorted_unique(reports().map(|report| report.vehicle.vin));
        let exempt_vins = sorted_unique(
            reports()
                .filter(|report| report.has_conforming_finding(PERIODIC_INSPECTION))
                .map(|report| report.vehicle.vin),
        );
        let hashes = sorted_unique(
            reports()
                .flat_map(|report| &report.evidence)
                .map(|evidence| evidence.sha256.as_str()),
        );

        let bodies = self.store.find_inspection_bodies(tenant, &body_ids).await?;
        let earlier = self.store.find_inspections(tenant, &earlier_ids).await?;
        Ok(ValidationContext {
            bodies: bodies.into_iter().map(|body| (body.id, body)).collect(),
            earlier: earlier
                .into_iter()
                .map(|inspection| (inspection.id, inspection))
                .collect(),
            current: self.store.find_current_inspections(tenant, &vins).await?,
            history: self
                .store
                .find_all_inspections(tenant, &exempt_vins)
                .await?,
            evidence: self.store.find_stored_evidence(tenant, &hashes).await?,
        })
    }

    /// Runs all checks that need no registry: the body's identity and accreditation, dates, references, evidence, items and
    /// signature.
    fn check_report_without_registry<'a>(
        &self,
        caller: &Caller,
        request: &SubmitRequest,
        stored: &'a ValidationContext,
    ) -> Result<CheckedReport<'a>, Error> {
        let report = &request.report;
        let undecodable = request.violations.clone();

        let Some(body) = stored.bodies.get(&report.body) else {
            // If some fields could not be decoded, the body's id may be one of them. The call below then fails with all
            // field errors.
            if !undecodable.is_empty() {
                self.assess_report_or_list_errors(report, undecodable, Vec::new(), None)?;
            }
            return Err(Error::BodyNotFound(report.body));
        };
        check_caller_may_act_for_body(caller, body)?;

        let today = self.clock_and_ids.clock.today_in_china();
        let first_inspection = report
            .reinspection_of
            .and_then(|id| stored.earlier.get(&id));
        let mut errors = Vec::new();
        self.check_not_in_future(report, today, &mut errors);
        check_referenced_inspections(request, stored, &mut errors)?;
        self.check_evidence_is_stored(report, stored, &mut errors);
        self.check_required_photos(report, body, first_inspection, &mut errors);

        let replaced = request.replaces.as_ref().map(|(id, _)| *id);
        let repeated = first_inspection.map(|first_inspection| RepeatedInspection {
            first: first_inspection,
            body,
            newest: stored.current.get(&report.vehicle.vin).and_then(|current| {
                find_newest_inspection_after(
                    first_inspection,
                    current,
                    replaced,
                    report.test_date(),
                )
            }),
        });
        let (assessment, retest_until) =
            self.assess_report_or_list_errors(report, undecodable, errors, repeated)?;

        // A body that is suspended today may still correct an earlier report, so a correction counts as reported on the
        // test day.
        let reported_on = if replaced.is_some() {
            report.test_date()
        } else {
            today
        };
        let accreditations = body
            .check_accreditation(
                &report.standard,
                report.vehicle.category,
                report.test_date(),
                reported_on,
            )
            .map_err(Error::NotAccredited)?;

        Ok(CheckedReport {
            body,
            assessment,
            retest_until,
            accreditations,
            signature: self.check_signature(body, request)?,
        })
    }

    /// Adds an error if the day or the end of the test lies in the future.
    fn check_not_in_future(&self, report: &Report, today: Date, errors: &mut Vec<FieldError>) {
        if report.test_date() > today {
            errors.push(FieldError::new(
                "date",
                FieldFault::in_future(
                    report.date,
                    today,
                    format!("{} is in the future", report.date),
                ),
            ));
        }

        let now = self.clock_and_ids.clock.now();
        if let Some((_, end)) = report.times
            && end > now + MAX_CLOCK_SKEW
        {
            errors.push(FieldError::new(
                "end_time",
                FieldFault::time_in_future(
                    format_time_in_china(end),
                    format_time_in_china(now),
                    "is in the future",
                ),
            ));
        }
    }

    /// Adds an error for each file of the report that was not uploaded, if the configuration requires uploads.
    fn check_evidence_is_stored(
        &self,
        report: &Report,
        stored: &ValidationContext,
        errors: &mut Vec<FieldError>,
    ) {
        if !self.config.evidence_must_be_stored {
            return;
        }

        for (index, evidence) in report.evidence.iter().enumerate() {
            let hash = &evidence.sha256;
            if !stored.evidence.contains_key(hash) {
                let description = format!("{hash} is not stored here: upload it first");
                errors.push(FieldError::new(
                    format!("evidence[{index}].sha256"),
                    FieldFault::file_missing(description),
                ));
            }
        }
    }

    /// Adds an error for each required photograph that is missing, if the configuration requires them all. `first` is the
    /// inspection that a retest repeats.
    fn check_required_photos(
        &self,
        report: &Report,
        body: &InspectionBody,
        first: Option<&Inspection>,
        errors: &mut Vec<FieldError>,
    ) {
        if !self.config.shots_must_be_complete {
            return;
        }

        // If only some items are tested again, the earlier photographs cover the other shots.
        let earlier_evidence = match first {
            Some(first) if body.retest_days > 0 => first.report.evidence.as_slice(),
            _ => &[],
        };

        for shot in self.find_missing_photos(report) {
            if earlier_evidence
                .iter()
                .all(|evidence| evidence.shot != shot)
            {
                errors.push(FieldError::new(
                    "evidence",
                    FieldFault::file_missing(format!("the required shot {shot} is missing")),
                ));
            }
        }
    }

    /// Compares a checked report with the registry and with the body's own verdict, and prepares it for the store.
    fn compare_and_prepare_for_storage(
        &self,
        request: &SubmitRequest,
        mut checked: CheckedReport,
        registered: &RegisteredVehicle,
        stored: &ValidationContext,
    ) -> Result<JudgedReport, Error> {
        let report = &request.report;
        let first_registered = registered.registration.first_registered;
        if let Some(first_registered) = first_registered
            && report.test_date() < first_registered.first()
        {
            let text = "is before the first registration of the vehicle";
            return Err(Invalid(vec![to_report_violation(FieldError::new(
                "date",
                FieldFault::before_registration(report.date, first_registered, text),
            ))])
            .into());
        }

        self.refer_doubtful_axles(request, registered, stored, &mut checked.assessment);
        let has_exempt_items = checked.assessment.has_exempt_items();
        if has_exempt_items {
            self.refer_unmeasured_defects(report, stored, &mut checked.assessment);
        }

        let body = checked.body;
        let mut inspection = self.new_inspection(request, checked, stored);
        if let Some(attested) = &report.registration {
            inspection
                .notices
                .extend(attested.compare_with_registry(&registered.registration));
        }

        let replaced = inspection.supersedes.and_then(|id| stored.earlier.get(&id));
        let mut patterns = Vec::new();
        patterns.extend(self.detect_correction_by_suspended_body(&inspection, body));
        if let Some(replaced) = replaced
            && inspection.reuses_results_of(replaced.id)
        {
            patterns.push(build_reused_retracted_results_pattern(
                replaced.report.date,
                replaced.id,
            ));
        }
        self.compare_vehicle_with_registry(&mut inspection, registered, &mut patterns)?;
        self.compare_claimed_with_computed_verdict(&mut inspection, &mut patterns)?;
        let current = stored
            .current
            .get(&report.vehicle.vin)
            .map_or(&[][..], Vec::as_slice);
        compare_client_with_holder(&mut inspection, body, registered, current);

        // If the report needs a person's decision, put the anomaly that says why at the front of the list.
        patterns.splice(..0, explain_referral(&inspection));
        inspection.confirms = replaced.and_then(id_of_inspection_awaiting_confirmation);

        // Only files that are stored here and have a perceptual hash can be compared with other photographs.
        let photos = report.evidence.iter().filter_map(|evidence| {
            Some(HashedPhoto {
                perceptual_hash: (*stored.evidence.get(&evidence.sha256)?)?,
                sha256: evidence.sha256.clone(),
            })
        });
        let (_, reason) = request.replaces.clone().unwrap_or_default();
        Ok(JudgedReport {
            document: document::encode_inspection_columns(&mut inspection)?,
            fingerprint: report.measurement_fingerprint(),
            inspection_versions: versions_that_retest_depends_on(
                &inspection,
                &stored.earlier,
                &stored.current,
            )
            .or_else(|| has_exempt_items.then(|| list_versions(current))),
            inspection: Arc::new(inspection),
            body_version: body.version,
            patterns,
            readings: registered.readings.clone(),
            photos: photos.collect(),
            document_hashes: self.hashes_of_non_vehicle_evidence(report),
            thresholds: self.config.anomalies.clone(),
            reason,
        })
    }

    /// Refers a report to a person if an axle may not have been tested: nobody stated their number, or another report counts more.
    fn refer_doubtful_axles(
        &self,
        request: &SubmitRequest,
        registered: &RegisteredVehicle,
        stored: &ValidationContext,
        assessment: &mut Assessment,
    ) {
        let vehicle = &request.report.vehicle;
        let catalogue = self.catalogues.in_force_on(request.report.test_date());
        if vehicle.axles_assumed && registered.axles.is_none() {
            assessment.refer_assumed_axles(catalogue);
        }

        let replaced = request.replaces.as_ref().map(|(id, _)| *id);
        let mut others = stored.current.get(&vehicle.vin).into_iter().flatten();
        let with_more_axles = others.find(|other| {
            Some(other.id) != replaced
                && !other.is_unordered
                && other.report.vehicle.axles > vehicle.axles
        });
        if let Some(other) = with_more_axles {
            let reason = format!(
                "this report tests {} axles, but that of {} counts {}: test every axle, or correct that report",
                vehicle.axles, other.report.date, other.report.vehicle.axles
            );
            assessment.refer_axles(catalogue, &reason);
        }
    }

    /// Refers a report to a person if it leaves out a measurement that did not pass earlier, and that no report which stands has
    /// repeated since. Withdrawn reports count too.
    fn refer_unmeasured_defects(
        &self,
        report: &Report,
        stored: &ValidationContext,
        assessment: &mut Assessment,
    ) {
        let catalogue = self.catalogues.in_force_on(report.test_date());
        let history = stored
            .history
            .get(&report.vehicle.vin)
            .into_iter()
            .flatten();

        let mut later: Vec<&Assessment> = Vec::new();
        for other in history.filter(|other| !other.is_unordered) {
            // A reviewer may have cleared the values of a report that passes.
            let defects = other.assessment.measured_defects();
            for defect in defects.filter(|_| !other.verdict.is_pass()) {
                if !later
                    .iter()
                    .any(|later| later.measures_again(catalogue, defect))
                {
                    assessment.refer_unmeasured_defect(catalogue, defect);
                }
            }
            if other.state == InspectionState::Current {
                later.push(&other.assessment);
            }
        }
    }

    /// Builds the inspection to store from a report that passed its checks, with a new id.
    fn new_inspection(
        &self,
        request: &SubmitRequest,
        checked: CheckedReport,
        context: &ValidationContext,
    ) -> Inspection {
        let report = &request.report;
        let now = self.clock_and_ids.clock.now();
        let stored_hashes: Vec<String> = report
            .evidence
            .iter()
            .map(|evidence| &evidence.sha256)
            .filter(|hash| context.evidence.contains_key(*hash))
            .cloned()
            .collect();

        let mut notices = request.conversion_notices.clone();
        notices.extend(self.collect_completeness_notices(
            report,
            &checked.assessment,
            &stored_hashes,
            checked.retest_until.is_none(),
        ));

        Inspection {
            id: self.clock_and_ids.ids.next(),
            report: report.clone(),
            state: InspectionState::Current,
            verdict: checked.assessment.verdict,
            notices,
            retest_until: checked.retest_until,
            assessment: checked.assessment,
            differences: Vec::new(),
            report_sha256: sha256_hex(&request.canonical),
            issuing_body: Some(checked.body.to_issuing_body(checked.signature.is_some())),
            had_measured_values: None,
            signature: checked.signature,
            stored: stored_hashes,
            accreditations: checked.accreditations,
            supersedes: request.replaces.as_ref().map(|(id, _)| *id),
            confirms: None,
            confirmation_asked: false,
            superseded_by: None,
            reason: String::new(),
            under_review: false,
            is_unordered: false,
            findings_dismissed_because: String::new(),
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }

    /// Checks the body's signature; `None` if there is none and none is needed.
    ///
    /// The key must be valid on the day of submission, because only the signer knows the day of signing.
    fn check_signature(
        &self,
        body: &InspectionBody,
        request: &SubmitRequest,
    ) -> Result<Option<Signature>, Error> {
        let today = self.clock_and_ids.clock.today_in_china();
        let is_required = match self.config.signatures {
            SignaturePolicy::Optional => false,
            SignaturePolicy::BodiesWithKeys => body.has_valid_signing_key(today),
            SignaturePolicy::Everybody => true,
        };

        let signature = if !request.jws.is_empty() {
            verify_signature(&request.jws, &request.canonical, &body.keys, today).map(Some)
        } else if is_required && !request.validate_only {
            let reason = "this body has to sign its reports";
            Err(SignatureError::new(SignatureErrorCause::Missing, reason))
        } else {
            Ok(None)
        };
        signature.map_err(|error| Error::SignatureRefused {
            cause: error.cause.as_str(),
            why: error.reason,
            report_sha256: sha256_hex(&request.canonical),
        })
    }

    /// Judges a report by the catalogue in force on its test day. If anything is wrong, the error lists everything: the
    /// `undecodable` fields, the `errors` of earlier checks, and those found here.
    fn assess_report_or_list_errors(
        &self,
        report: &Report,
        undecodable: Vec<Violation>,
        mut errors: Vec<FieldError>,
        repeated: Option<RepeatedInspection>,
    ) -> Result<AssessmentWithRetestDeadline, Error> {
        let catalogue = self.catalogues.in_force_on(report.test_date());
        let standard = catalogue.standard(&report.standard);
        if standard.is_none() {
            let standards: Vec<_> = catalogue
                .standards
                .iter()
                .map(|standard| standard.id.as_str())
                .collect();
            let message = format!("is not one of {}", standards.join(", "));
            errors.push(FieldError::new(
                "standard",
                FieldFault::not_a_choice(standards.join(", "), message),
            ));
        }

        // Stands in for an unknown standard, so that every other field is still checked.
        let placeholder = InspectionStandard {
            categories: vec![report.vehicle.category],
            ..InspectionStandard::default()
        };
        let standard = standard.unwrap_or(&placeholder);

        let AssessmentFailure {
            errors: mut report_errors,
            retest_refusal,
        } = match assess_with_earlier_results(catalogue, standard, report, repeated) {
            Ok(assessed) if errors.is_empty() && undecodable.is_empty() => return Ok(assessed),
            Ok(_) => AssessmentFailure::default(),
            Err(failure) => failure,
        };
        if !report_errors.missing.is_empty()
            && let Some(retest_refusal) = retest_refusal
        {
            report_errors.missing.push(FieldError::new(
                "reinspection_of",
                FieldFault::not_retestable(retest_refusal),
            ));
        }

        errors.extend(report_errors.invalid);
        let is_only_incomplete = errors.is_empty() && undecodable.is_empty();

        // A field that could not be decoded is named only once, with that reason.
        let other_violations: Vec<Violation> = errors
            .into_iter()
            .chain(report_errors.missing)
            .map(to_report_violation)
            .filter(|other| {
                undecodable
                    .iter()
                    .all(|violation| violation.field != other.field)
            })
            .collect();
        let violations = [undecodable, other_violations].concat();

        Err(if is_only_incomplete {
            Error::Incomplete(violations)
        } else {
            Invalid(violations).into()
        })
    }
}

/// An inspection body can be asked to confirm that the zeros in a report were really measured, and does so by correcting
/// the report. Returns the inspection that a correction of `replaced` would confirm; `None` if no such request is open.
fn id_of_inspection_awaiting_confirmation(replaced: &Inspection) -> Option<Uuid> {
    if replaced.confirmation_asked {
        return Some(replaced.id);
    }

    // If `replaced` was itself such a correction but still needs a person's decision, the original request stays open.
    replaced
        .confirms
        .filter(|_| replaced.verdict == Verdict::Referred)
}

/// Sorts the values and removes duplicates.
fn sorted_unique<T: Ord>(values: impl Iterator<Item = T>) -> Vec<T> {
    values.collect::<BTreeSet<T>>().into_iter().collect()
}

/// Checks the inspections that a report replaces or repeats: they must be of the same vehicle, and in a state that allows
/// it.
fn check_referenced_inspections(
    request: &SubmitRequest,
    stored: &ValidationContext,
    errors: &mut Vec<FieldError>,
) -> Result<(), Error> {
    let report = &request.report;
    let vin = report.vehicle.vin;

    if let Some((id, _)) = request.replaces {
        let replaced = stored
            .earlier
            .get(&id)
            .ok_or(Error::InspectionNotFound(id))?;
        if replaced.state != InspectionState::Current {
            return Err(Error::NotCurrent {
                id,
                state: replaced.state.as_str(),
            });
        }
        if replaced.report.body != report.body {
            errors.push(FieldError::new(
                "body",
                FieldFault::differs_from_earlier_report("differs from the report it replaces"),
            ));
        }
        if replaced.report.vehicle.vin != vin {
            let text = "differs from the report it replaces";
            errors.push(FieldError::new(
                "vehicle.vin",
                FieldFault::differs_from_earlier_report(text),
            ));
        }
    }

    // If the VIN could not be decoded, comparing it with the repeated inspection's would only add a misleading error.
    let has_valid_vin = request
        .violations
        .iter()
        .all(|violation| violation.field != "report.vehicle.vin");
    let Some(id) = report.reinspection_of.filter(|_| has_valid_vin) else {
        return Ok(());
    };

    let text = match stored.earlier.get(&id) {
        None => "is not known".to_owned(),
        Some(first) if first.report.vehicle.vin != vin => "is of another vehicle".to_owned(),
        Some(first) if first.verdict.is_pass() => "is an inspection that passed".to_owned(),
        Some(first) if first.report.test_date() > report.test_date() => {
            format!("is dated {}, after this report", first.report.date)
        }
        Some(_) => return Ok(()),
    };
    errors.push(FieldError::new(
        "reinspection_of",
        FieldFault::not_retestable(text),
    ));
    Ok(())
}

fn to_report_violation(error: FieldError) -> Violation {
    violation(format!("report.{}", error.field), error.fault)
}
