//! An inspection of a vehicle, and the facts that it states.

use serde::{Deserialize, Serialize};
use tongguan_facts::Fact;

use super::codes::inspection_standard_id;
use super::facts::FactCollector;
use super::{CarReading, FactMap, Reading, ReadingOrigin};
use crate::{Odometer, PartialDate};

/// The current inspection.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Inspection {
    /// Id of the inspection.
    pub id: String,
    /// Report number of the inspection body.
    pub report_number: String,
    /// Standard with its year.
    pub standard: String,
    /// Day of the test.
    pub date: Option<PartialDate>,
    /// Last day on which the inspection body allows use of the report.
    pub valid_until: Option<PartialDate>,
    /// PASSED, PASSED_WITH_WARNINGS, REFERRED or FAILED.
    pub verdict: String,
    /// Client's unified social credit code.
    pub client: String,
    /// SHA-256 of the canonical report.
    pub sha256: String,
    /// True if the report must be reviewed before use, for example after a later suspension of the inspection body.
    pub under_review: bool,
    /// True if an accreditation of the inspection body covered the test on its date.
    pub accredited: bool,
    /// Odometer reading of the inspector.
    pub odometer: Option<Odometer>,
    /// Engine number as the inspector read it.
    pub engine_number: String,
    /// Colour letters as the inspector saw them.
    pub colour: String,
    /// SHA-256 of the front photograph; empty if there is none.
    pub photograph: String,
    /// Items that failed or were referred, with the reason.
    pub objections: Vec<String>,
    /// Damage found by the inspector, as values of the fact schema: `flood`, `fire`, `structural`.
    pub damage: Vec<String>,
    /// Traction battery number as the inspector read it; empty if not read.
    pub battery_id: String,
    /// Measured state of health of the traction battery, percent.
    pub battery_soh_percent: Option<f64>,
    /// True if the inspection passed, but the inspection body was later asked to confirm values that the report may not state.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub confirmation_asked: bool,
    /// Id of the inspection whose values this one was sent to confirm; empty if none.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub confirms: String,
    /// The body that issued the report; `None` for reports that were stored before this was recorded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub body: Option<IssuingBody>,
    /// Values of the registration certificate that the inspector attests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registration: Option<AttestedRegistration>,
    /// Number of axles that were tested; `None` in evidence that an earlier release gathered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub axles: Option<u32>,
    /// The body's name, if the exporter entered the report from paper. Then `id` and `sha256` are those of its document, and no
    /// `body` attests it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper_issuer: Option<String>,
    /// `None` for a report on paper, and in evidence that an earlier release gathered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub form: Option<ReportForm>,
}

/// How a body sent its report, and how much the report holds beyond its verdict.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ReportForm {
    /// True if the body signed it.
    pub is_signed: bool,
    /// True if it has a measured value.
    pub has_measured_values: bool,
    /// True if it names a photograph.
    pub has_photographs: bool,
}

/// The body that issued a report, as it was registered at that time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct IssuingBody {
    /// Registered name.
    pub name: String,
    /// Unified social credit code.
    pub organisation: String,
    /// Who stands behind the report: an authority only if it admitted the body, and the body signed.
    pub admitted_by: AdmittedBy,
    /// True if an authority had admitted the body, but the report is not signed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_admitted_but_unsigned: bool,
}

impl IssuingBody {
    /// True if an authority is known to have admitted the body, whether or not it signed.
    pub fn is_admitted_by_authority(&self) -> bool {
        self.admitted_by == AdmittedBy::Authority || self.is_admitted_but_unsigned
    }
}

/// The party that admitted an inspection body.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum AdmittedBy {
    /// The exporter's own tenant.
    #[default]
    OwnTenant,
    /// An authority.
    Authority,
}

/// Values that the inspector read on the registration certificate and compared with the car.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AttestedRegistration {
    /// First registration.
    pub first_registered: Option<PartialDate>,
    /// Ex-factory date.
    pub manufactured: Option<PartialDate>,
    /// Use nature letter of GA/T 24; empty if not attested.
    pub use_nature: String,
    /// `LHD` or `RHD`; empty if not attested.
    pub steering: String,
}

impl AttestedRegistration {
    /// The fields in which these values and those of the registry cannot both be true.
    pub fn find_differences(&self, registered: &Self) -> Vec<&'static str> {
        let dates_differ = |left: Option<PartialDate>, right: Option<PartialDate>| {
            left.zip(right)
                .is_some_and(|(left, right)| !left.overlaps(right))
        };
        let texts_differ =
            |left: &str, right: &str| !left.is_empty() && !right.is_empty() && left != right;

        [
            (
                "first_registered",
                dates_differ(self.first_registered, registered.first_registered),
            ),
            (
                "manufactured",
                dates_differ(self.manufactured, registered.manufactured),
            ),
            (
                "use_nature",
                texts_differ(&self.use_nature, &registered.use_nature),
            ),
            (
                "steering",
                texts_differ(&self.steering, &registered.steering),
            ),
        ]
        .into_iter()
        .filter_map(|(field, differs)| differs.then_some(field))
        .collect()
    }
}

impl Inspection {
    /// True if the values measured in inspection `inspection_id` still await confirmation by the inspection body. `self` is the
    /// car's current inspection: either that same one, for which a confirmation was requested, or the follow-up that should
    /// confirm it but was referred to an officer. False while `self` is under review.
    pub fn awaits_confirmation_of(&self, inspection_id: &str) -> bool {
        let is_asked_to_confirm = self.id == inspection_id && self.confirmation_asked;
        let is_referred_confirmation = self.confirms == inspection_id && self.verdict == "REFERRED";
        !inspection_id.is_empty()
            && !self.under_review
            && (is_asked_to_confirm || is_referred_confirmation)
    }

    /// True if the exporter entered the report from paper.
    pub fn is_on_paper(&self) -> bool {
        self.paper_issuer.is_some()
    }

    /// The id under which the inspection service has the report; `None` for a report on paper.
    pub fn submitted_id(&self) -> Option<&str> {
        (!self.is_on_paper()).then_some(&self.id)
    }

    /// The name of the body; empty if it is unknown.
    pub fn body_name(&self) -> &str {
        match (&self.body, &self.paper_issuer) {
            (Some(body), _) => &body.name,
            (None, Some(issuer)) => issuer,
            (None, None) => "",
        }
    }

    /// The reading as an entry of the car's odometer history.
    pub fn car_reading(&self) -> Option<CarReading> {
        let origin = if self.is_on_paper() {
            ReadingOrigin::PaperReport
        } else {
            ReadingOrigin::Report
        };
        Some(CarReading::new(self.reading()?, origin))
    }

    /// The reading that the inspector took.
    pub fn reading(&self) -> Option<Reading> {
        Some(Reading::new(
            self.odometer?,
            self.date,
            "INSPECTION".to_owned(),
            self.report_number.clone(),
        ))
    }
}

/// Converts an inspection into the named facts that rules read, such as `inspection.passed`. Unknown values are left out. The
/// client is left out too, because only a clearance case knows the exporter to compare it with.
pub fn inspection_facts(inspection: &Inspection) -> FactMap {
    let mut facts = FactCollector::default();

    // Neither passed nor failed while the report is under review or referred to an officer.
    let passed = match inspection.verdict.as_str() {
        _ if inspection.under_review => None,
        "PASSED" | "PASSED_WITH_WARNINGS" => Some(true),
        "FAILED" => Some(false),
        _ => None,
    };
    facts.set_optional(Fact::InspectionPassed, passed);
    facts.set(
        Fact::InspectionStandard,
        inspection_standard_id(&inspection.standard),
    );
    facts.set_date(Fact::InspectionPerformed, inspection.date);

    // While the report is under review, the accreditation of its inspection body counts as unknown.
    let accredited = (!inspection.under_review).then_some(inspection.accredited);
    facts.set_optional(Fact::BodyAccredited, accredited);

    facts.set_optional(Fact::BatterySoh, inspection.battery_soh_percent);
    facts.set_optional(Fact::OdometerKm, inspection.odometer.map(Odometer::to_km));
    facts.0
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;

    #[test]
    fn accreditation_is_unknown_while_the_report_is_under_review() {
        for (accredited, under_review, expected) in [
            (true, false, Some(true)),
            (false, false, Some(false)),
            (true, true, None),
        ] {
            let inspection = Inspection {
                under_review,
                accredited,
                ..Inspection::default()
            };
            let facts = inspection_facts(&inspection);
            assert_eq!(
                facts.get("inspection.body_accredited"),
                expected.map(Value::Bool).as_ref()
            );
        }
    }
}
