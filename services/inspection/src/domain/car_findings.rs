//! Derives the findings about a car from all its reports.
//!
//! A later report removes no lasting finding. If a body withdraws or supersedes its report, the finding is retracted: it is no fact
//! any more, but asks an officer and stays disclosed. Only an authority dismisses one.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use tongguan_vocabulary::Tenant;
use tongguan_vocabulary::evidence::{
    AdmittedBy, CarFinding, FindingKind, FindingSource, summarise_findings,
};

use super::inspection::{Inspection, InspectionState};
use super::item_verdict::ItemResult;
use super::report::{FindingResult, sha256_hex};
use super::verdict::{ItemVerdict, Verdict};

/// Length of a finding's id, in hexadecimal digits.
const ID_DIGITS: usize = 16;

/// An inspection with all its details, and the tenant that has it.
pub(crate) struct TenantInspection {
    pub(crate) tenant: Tenant,
    pub(crate) inspection: Inspection,
}

struct FindingInReport<'a> {
    kind: FindingKind,
    source: FindingSource,
    inspection: &'a Inspection,
}

impl FindingInReport<'_> {
    fn to_car_finding(&self) -> CarFinding {
        // Other tenants see the id, so it must not name the report.
        let mut id =
            sha256_hex(format!("{}/{}", self.inspection.id, self.kind.as_str()).as_bytes());
        id.truncate(ID_DIGITS);

        CarFinding {
            kind: self.kind,
            source: self.source,
            date: Some(self.inspection.report.date),
            id,
        }
    }
}

/// The findings of the current reports on one car, as `reader` sees them. `reports` holds the latest test first.
pub(crate) fn derive_car_findings(
    reader: &Tenant,
    reports: &[TenantInspection],
) -> Vec<CarFinding> {
    collect_findings(
        reader,
        reports
            .iter()
            .filter(|report| report.inspection.is_current()),
    )
}

/// The further findings that the car would have if no report with a defect had been withdrawn or superseded.
pub(crate) fn derive_retracted_findings(
    reader: &Tenant,
    reports: &[TenantInspection],
) -> Vec<CarFinding> {
    let standing = derive_car_findings(reader, reports);
    let still_stands = |finding: &CarFinding| {
        standing
            .iter()
            .any(|other| other.kind == finding.kind && other.source <= finding.source)
    };
    let with_retracted = reports
        .iter()
        .filter(|TenantInspection { inspection, .. }| {
            inspection.is_current()
                || inspection.has_lasting_finding()
                || inspection.has_open_defect()
        });

    // A failure that nobody ordered never counted as the car's inspection.
    let retracted = collect_findings(reader, with_retracted)
        .into_iter()
        .filter(|finding| finding.kind != FindingKind::FailedInspection && !still_stands(finding))
        .map(|finding| CarFinding {
            source: FindingSource::TakenBack,
            ..finding
        });
    summarise_findings(retracted.collect())
}

/// Of findings with the same kind and source, the one that was stored last is kept.
fn collect_findings<'a>(
    reader: &Tenant,
    reports: impl Iterator<Item = &'a TenantInspection>,
) -> Vec<CarFinding> {
    let mut by_tenant: BTreeMap<&Tenant, Vec<&Inspection>> = BTreeMap::new();
    for TenantInspection { tenant, inspection } in reports {
        by_tenant.entry(tenant).or_default().push(inspection);
    }

    let mut found = Vec::new();
    for (tenant, reports) in by_tenant {
        for (kind, inspection) in find_in_reports_of_one_tenant(&reports) {
            let source = inspection.to_finding_source(tenant == reader);
            found.push(FindingInReport {
                kind,
                source,
                inspection,
            });
        }
    }

    found.retain(|finding| finding.inspection.findings_dismissed_because.is_empty());
    found.sort_by_key(|finding| (finding.kind, finding.source, Reverse(finding.inspection.id)));
    found.dedup_by_key(|finding| (finding.kind, finding.source));
    found.iter().map(FindingInReport::to_car_finding).collect()
}

/// Each finding with the report that states it. `reports` holds the latest test first.
fn find_in_reports_of_one_tenant<'a>(
    reports: &[&'a Inspection],
) -> Vec<(FindingKind, &'a Inspection)> {
    let mut found = Vec::new();
    let mut satisfied_bodies = BTreeSet::new();
    for &inspection in reports {
        found.extend(inspection.lasting_findings().map(|kind| (kind, inspection)));

        // The failure of an ordered report stands in the register of bars instead.
        let body = inspection.report.body;
        if inspection.verdict.is_pass() {
            satisfied_bodies.insert(body);
        } else if inspection.is_unordered
            && inspection.verdict == Verdict::Failed
            && !satisfied_bodies.contains(&body)
        {
            found.push((FindingKind::FailedInspection, inspection));
        }
    }

    let ordered: Vec<&Inspection> = reports
        .iter()
        .copied()
        .filter(|inspection| !inspection.is_unordered)
        .collect();
    for inspection in find_defects_passed_by_other_body(&ordered) {
        found.push((FindingKind::PassedByOtherBody, inspection));
    }
    found
}

/// The reports with a defect that only another body has tested since. `reports` holds the one that counts first.
fn find_defects_passed_by_other_body<'a>(reports: &[&'a Inspection]) -> Vec<&'a Inspection> {
    let passing = reports
        .split_first()
        .filter(|(newest, _)| newest.verdict != Verdict::Failed);
    let Some((newest, earlier)) = passing else {
        return Vec::new();
    };

    // A body's own later pass ends the defects that it found.
    let mut satisfied_bodies = BTreeSet::from([newest.report.body]);
    let mut open = Vec::new();
    for inspection in earlier {
        if inspection.verdict.is_pass() {
            satisfied_bodies.insert(inspection.report.body);
        } else if inspection.has_open_defect()
            && !satisfied_bodies.contains(&inspection.report.body)
        {
            open.push(*inspection);
        }
    }
    open
}

impl Inspection {
    /// True unless the report was withdrawn or superseded.
    pub(crate) fn is_current(&self) -> bool {
        self.state == InspectionState::Current
    }

    /// The findings of this report that no repair ends: flood, fire, structural damage and a false identity.
    pub(crate) fn lasting_findings(&self) -> impl Iterator<Item = FindingKind> {
        self.assessment
            .items
            .iter()
            .filter(|result| self.is_marked_not_met(result))
            .filter_map(|result| FindingKind::of_unmet_item(&result.item))
    }

    /// True if the verdict of the items would call a damaged car passed.
    pub(crate) fn passes_damaged_car(&self, car_findings: &[CarFinding]) -> bool {
        let states_damage = self.findings_dismissed_because.is_empty()
            && self
                .lasting_findings()
                .any(|kind| kind.to_damage().is_some());

        let is_damaged = states_damage || car_findings.iter().any(CarFinding::is_confirmed_damage);

        self.verdict.is_pass() && is_damaged
    }

    /// True if the report gives the car a finding in every tenant.
    pub(crate) fn has_lasting_finding(&self) -> bool {
        self.lasting_findings().next().is_some()
    }

    /// True if the car's holder did not order the report, and no authority admitted its body. The holder did not order a report
    /// that names another client, or whose body another company invited: such a body can name any client.
    ///
    /// Each party is given by its credit code. One that is not known is empty, and does not count as another company.
    pub(crate) fn lacks_order_of(&self, holder: &str, body_invited_by: &str) -> bool {
        let is_other_company =
            |code: &str| !holder.is_empty() && !code.is_empty() && code != holder;
        let has_other_client =
            is_other_company(&self.report.client) || is_other_company(body_invited_by);
        has_other_client && !self.is_by_admitted_body()
    }

    /// True if the report fails the car, has a lasting finding, or would take the place of another body's valid pass.
    pub(crate) fn could_harm_holder(&self, current: &[Self]) -> bool {
        let is_displaced = |other: &Self| {
            let is_valid = other
                .report
                .valid_until
                .is_none_or(|until| self.report.test_date() <= until.last());
            other.report.body != self.report.body
                && other.verdict.is_pass()
                && !other.is_unordered
                && is_valid
        };
        self.verdict == Verdict::Failed
            || self.has_lasting_finding()
            || current.iter().any(is_displaced)
    }

    /// True if the inspector marked this item of the checklist as not met, here or in the report that this one repeats.
    pub(crate) fn is_marked_not_met(&self, result: &ItemResult) -> bool {
        if result.verdict <= ItemVerdict::Pass {
            return false;
        }
        if result.taken_from.is_some() {
            return result.value.is_none() && !result.is_unanswered();
        }
        self.report.findings.iter().any(|finding| {
            finding.item == result.item && finding.found == FindingResult::Nonconforming
        })
    }

    /// True if the car failed, also by its body's verdict alone, or was referred for something that the inspector saw or measured.
    /// A missing answer is no defect.
    fn has_open_defect(&self) -> bool {
        if self.report.claimed == Some(Verdict::Failed) || !self.differences.is_empty() {
            return true;
        }

        self.assessment
            .items
            .iter()
            .any(|result| match result.verdict {
                ItemVerdict::Fail => true,
                ItemVerdict::Refer => result.value.is_some() || self.is_marked_not_met(result),
                _ => false,
            })
    }

    fn is_by_admitted_body(&self) -> bool {
        self.issuing_body
            .as_ref()
            .is_some_and(|body| body.admitted_by == AdmittedBy::Authority)
    }

    fn to_finding_source(&self, is_of_readers_tenant: bool) -> FindingSource {
        if self.is_by_admitted_body() || is_of_readers_tenant && !self.is_unordered {
            FindingSource::Inspection
        } else if is_of_readers_tenant {
            FindingSource::UnorderedReport
        } else {
            FindingSource::OtherTenant
        }
    }
}
