//! The evidence that the reports on a car add to the one that counts as its inspection.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use tongguan_vocabulary::Tenant;
use tongguan_vocabulary::evidence::{CarReading, OtherReports, Reading, ReadingOrigin};
use uuid::Uuid;

use super::car_findings::{TenantInspection, derive_retracted_findings};

/// Most readings of one car. The holder's reports come before those of strangers, and higher readings before lower ones.
const MAX_READINGS: usize = 100;

/// Derives the evidence of all reports but `counting`, as `reader` sees it. `reports` holds the latest test first.
pub(crate) fn derive_other_reports(
    reader: &Tenant,
    reports: &[TenantInspection],
    counting: Option<Uuid>,
) -> OtherReports {
    let mut readings: Vec<CarReading> = reports
        .iter()
        .filter(|report| Some(report.inspection.id) != counting)
        // A mistyped reading ends once its body has taken the report back and an authority has dismissed it.
        .filter(|report| {
            report.inspection.is_current()
                || report.inspection.findings_dismissed_because.is_empty()
        })
        .filter_map(|report| to_car_reading(reader, report))
        .collect();
    readings.sort_by_key(|entry| (entry.origin, Reverse(entry.reading.odometer.to_km())));
    readings.truncate(MAX_READINGS);

    let dismissed: BTreeSet<_> = reports
        .iter()
        .filter(|report| !report.inspection.findings_dismissed_because.is_empty())
        .flat_map(|report| report.inspection.lasting_findings())
        .collect();

    OtherReports {
        readings,
        retracted_findings: derive_retracted_findings(reader, reports),
        dismissed_findings: dismissed.into_iter().collect(),
    }
}

fn to_car_reading(
    reader: &Tenant,
    TenantInspection { tenant, inspection }: &TenantInspection,
) -> Option<CarReading> {
    let report = &inspection.report;
    let (origin, document) = if tenant != reader {
        (ReadingOrigin::OtherTenant, String::new())
    } else if inspection.is_unordered {
        (ReadingOrigin::UnorderedReport, String::new())
    } else {
        (ReadingOrigin::Report, report.report_number.clone())
    };

    Some(CarReading {
        reading: Reading::new(
            report.odometer()?,
            Some(report.date),
            "INSPECTION".to_owned(),
            document,
        ),
        origin,
        is_taken_back: !inspection.is_current(),
        is_settled: false,
    })
}
