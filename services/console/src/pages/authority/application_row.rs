//! One car of an application in words. A row states facts, and gives no verdict.

use tongguan_api::clearance::v1::demand::Particulars;
use tongguan_api::clearance::v1::document::Kind;
use tongguan_api::clearance::v1::{ApplicationCar, Case, CaseState, LicenceBatch, ScanList};
use tongguan_api::common::v1::CarReading;

use super::selection::{CONFIRMATION_DAYS, JUST_PAST_DAYS, MAX_WATCHED_KM};
use crate::address::Url;
use crate::cases::CaseExt as _;
use crate::documents::DocumentNames;
use crate::locale::Locale;
use crate::pages::scans::findings::{TypedValue, ValueFinding, describe_foreign_scans};
use crate::pages::scans::viewer_url;
use crate::pages::shipping::format_car_name;
use crate::texts::{TEXTS, text};

pub(super) struct ApplicationRow {
    pub(super) car: ApplicationCar,
    pub(super) case: Case,
    pub(super) name: String,
    pub(super) first_registered: String,
    pub(super) is_in_batch: bool,
    pub(super) scans: Vec<Scan>,
    pub(super) foreign_scans: Vec<(String, Url)>,
    pub(super) vin_finding: Option<ValueFinding>,
    pub(super) date_finding: Option<ValueFinding>,
    pub(super) odometer_finding: Option<ValueFinding>,
    /// Empty if unknown.
    pub(super) inspection_verdict: String,
    pub(super) findings: Vec<String>,
    /// Retyped values, readings that do not fit, and decisions of people.
    pub(super) remarks: Vec<String>,
}

pub(super) struct Scan {
    pub(super) name: String,
    /// `None` if only the hash of the file is on record.
    pub(super) file: Option<Url>,
    is_letter: bool,
}

impl ApplicationRow {
    pub(super) fn has_signature_of_admitted_body(&self) -> bool {
        self.car.demands.iter().any(|demand| {
            // A decision of version 0.7.0 counts a body as admitted only if it signed.
            matches!(&demand.particulars, Some(Particulars::Inspection(report))
                if report.body_admitted_by_authority && report.signed != Some(false))
        })
    }

    pub(super) fn new(
        mut car: ApplicationCar,
        batch: &LicenceBatch,
        readings: &ScanList,
        names: &DocumentNames,
        locale: &Locale,
    ) -> Self {
        let case = car.export_case.take().unwrap_or_default();
        let line = batch
            .schedule
            .iter()
            .find(|line| line.case_id == case.case_id)
            .cloned()
            .unwrap_or_default();

        let scans = case
            .current_documents()
            .map(|document| Scan {
                name: names.name_of(&document.code),
                file: car
                    .stored_document_ids
                    .contains(&document.document_id)
                    .then(|| viewer_url(&case.case_id, &document.document_id, &batch.batch_id)),
                is_letter: document.kind() == Kind::AfterSalesConfirmation,
            })
            .collect();

        let language = locale.language;
        let read = readings
            .cars
            .iter()
            .find(|read| read.case_id == case.case_id);
        let find = |value: TypedValue| value.find_in_proof(read?, &batch.batch_id, language);

        Self {
            foreign_scans: read.map_or_default(|read| {
                describe_foreign_scans(read, names, &batch.batch_id, language)
            }),
            vin_finding: find(TypedValue::Vin),
            date_finding: find(TypedValue::FirstRegistration),
            odometer_finding: find(TypedValue::Odometer),
            inspection_verdict: TEXTS
                .for_code("console-inspection-verdict", &car.inspection_verdict)
                .map_or_default(|label| label.text(language).to_owned()),
            name: format_car_name(&line.brand, &line.model, 0, locale),
            first_registered: locale.format_day(line.first_registered.as_ref()),
            is_in_batch: case.batch_id == batch.batch_id,
            scans,
            findings: case
                .car_findings
                .iter()
                .map(|finding| locale.describe_car_finding(finding))
                .collect(),
            remarks: list_remarks(&car, &case, batch, locale),
            car,
            case,
        }
    }

    pub(super) fn letter(&self) -> Option<&Scan> {
        self.scans.iter().rfind(|scan| scan.is_letter)
    }

    pub(super) fn is_recently_registered(&self) -> bool {
        self.car.days.is_some_and(|days| days <= JUST_PAST_DAYS)
    }

    pub(super) fn is_past_letter_age(&self) -> bool {
        self.car.days.is_some_and(|days| days > CONFIRMATION_DAYS)
    }

    pub(super) fn is_hardly_driven(&self) -> bool {
        self.car.odometer_km.is_some_and(|km| km <= MAX_WATCHED_KM)
    }

    /// True if the car has left the application, or has lost its certificate.
    pub(super) fn has_dropped_out(&self) -> bool {
        !self.is_in_batch
            || matches!(
                self.case.state(),
                CaseState::Invalidated | CaseState::Expired
            )
    }
}

fn list_remarks(
    car: &ApplicationCar,
    case: &Case,
    batch: &LicenceBatch,
    locale: &Locale,
) -> Vec<String> {
    // A value that was retyped after the first submission is in both lists.
    let only_in_case = case.corrections.iter().filter(|correction| {
        !car.retyped_values
            .iter()
            .any(|retyped| correction.fact.ends_with(&retyped.fact))
    });
    let mut remarks: Vec<String> = car
        .retyped_values
        .iter()
        .chain(only_in_case)
        .map(|change| describe_change(&change.fact, &change.before, &change.after, locale))
        .collect();

    remarks.extend(
        case.odometer_history
            .iter()
            .filter_map(|reading| describe_odd_reading(reading, locale)),
    );
    remarks.extend(
        car.lowest_odometer_km
            .map(|km| text!(locale.language, "authority-submitted-with-km", km = km)),
    );
    remarks.extend(car.differences.iter().map(|difference| {
        text!(
            locale.language,
            "authority-documents-differ",
            field = locale.compared_field_label(&difference.field),
            expected = difference.expected.as_str(),
            actual = difference.actual.as_str()
        )
    }));
    if !car.officer_reason.is_empty() {
        remarks.push(text!(
            locale.language,
            "authority-decided-by-people",
            reason = car.officer_reason.as_str()
        ));
    }
    if !["", batch.returned_because.as_str()].contains(&car.returned_because.as_str()) {
        remarks.push(text!(
            locale.language,
            "authority-returned-before",
            reason = car.returned_because.as_str()
        ));
    }
    if case.state() == CaseState::Certified && !case.suspended_because.is_empty() {
        remarks.push(text!(locale.language, "console-suspended").to_owned());
    }
    remarks
}

/// Says what a fact or a field of the registry was before it was changed.
pub(in crate::pages) fn describe_change(
    fact: &str,
    before: &str,
    after: &str,
    locale: &Locale,
) -> String {
    let label = locale
        .label_field_path(fact)
        .unwrap_or(text!(locale.language, "authority-other-value"));

    text!(
        locale.language,
        "authority-value-changed",
        fact = label,
        before = locale.format_changed_value(before),
        after = locale.format_changed_value(after)
    )
}

pub(super) fn describe_odd_reading(reading: &CarReading, locale: &Locale) -> Option<String> {
    let mileage = locale.describe_reading(reading.odometer.as_ref()?, reading.date.as_ref());
    if reading.taken_back {
        Some(text!(
            locale.language,
            "authority-reading-taken-back",
            mileage = mileage
        ))
    } else if reading.disputed {
        Some(text!(
            locale.language,
            "authority-reading-disputed",
            mileage = mileage
        ))
    } else {
        None
    }
}
