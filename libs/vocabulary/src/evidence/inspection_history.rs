//! The inspection history of a car: the report that counts, and the findings of all reports.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{CarFinding, CarReading, FindingKind, GatheredEvidence, Inspection, Vehicle};

/// The answer of the inspection service about one car.
///
/// Journals hash its JSON. Without findings and other reports, that is the JSON of `current` alone, as earlier releases stored it.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct InspectionHistory {
    /// The inspection that counts, if there is one.
    pub current: Option<Inspection>,
    /// The findings of all reports on the car, also of other tenants.
    pub findings: Vec<CarFinding>,
    /// The readings and findings of the other reports.
    pub other_reports: OtherReports,
}

/// The evidence in reports that do not count as the car's inspection.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OtherReports {
    /// Their odometer readings.
    pub readings: Vec<CarReading>,
    /// Lasting findings of withdrawn and superseded reports, which no current report establishes.
    pub retracted_findings: Vec<CarFinding>,
    /// The kinds of finding that an authority has dismissed.
    pub dismissed_findings: Vec<FindingKind>,
}

impl OtherReports {
    /// True for nearly every car.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// The JSON of a history: the fields of the inspection, and the findings beside them.
#[derive(Serialize, Deserialize)]
struct StoredHistory<I, F, O> {
    #[serde(flatten)]
    current: I,
    #[serde(default)]
    findings: F,
    #[serde(skip_serializing_if = "Option::is_none")]
    other_reports: Option<O>,
}

impl<'de> Deserialize<'de> for InspectionHistory {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let stored =
            Option::<StoredHistory<Inspection, Vec<CarFinding>, OtherReports>>::deserialize(
                deserializer,
            )?;
        let Some(StoredHistory {
            current,
            findings,
            other_reports,
        }) = stored
        else {
            return Ok(Self::default());
        };

        let lacks_current =
            (!findings.is_empty() || other_reports.is_some()) && current == Inspection::default();
        Ok(Self {
            current: (!lacks_current).then_some(current),
            findings,
            other_reports: other_reports.unwrap_or_default(),
        })
    }
}

struct BorrowedHistory<'a>(&'a GatheredEvidence);

impl Serialize for BorrowedHistory<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (current, findings) = (&self.0.inspection, &self.0.findings);
        let other_reports = Some(&self.0.other_reports).filter(|reports| !reports.is_empty());
        if findings.is_empty() && other_reports.is_none() {
            current.serialize(serializer)
        } else {
            StoredHistory {
                current,
                findings,
                other_reports,
            }
            .serialize(serializer)
        }
    }
}

impl GatheredEvidence {
    /// The evidence from the registry and the inspection service, without repair records.
    pub fn from_records(vehicle: Option<Vehicle>, history: InspectionHistory) -> Self {
        Self {
            vehicle,
            inspection: history.current,
            findings: history.findings,
            other_reports: history.other_reports,
            maintenance: None,
            stored_answers: Vec::new(),
        }
    }

    /// The findings that no counting report states, one of each kind.
    pub fn list_unconfirmed_findings(&self) -> Vec<CarFinding> {
        let mut findings = super::summarise_findings(
            [&self.findings[..], &self.other_reports.retracted_findings].concat(),
        );
        findings.retain(|finding| finding.source.is_unconfirmed());
        findings
    }

    /// Takes the answer of the inspection service.
    pub fn set_inspection_history(&mut self, history: InspectionHistory) {
        self.inspection = history.current;
        self.findings = history.findings;
        self.other_reports = history.other_reports;
    }

    /// The answer of the inspection service, in the form that [`InspectionHistory`] reads.
    pub fn inspection_history(&self) -> impl Serialize {
        BorrowedHistory(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::FindingSource;

    fn sample_inspection() -> Inspection {
        Inspection {
            id: "first".to_owned(),
            battery_soh_percent: Some(82.4),
            ..Inspection::default()
        }
    }

    fn to_json(history: InspectionHistory) -> String {
        let mut gathered = GatheredEvidence::default();
        gathered.set_inspection_history(history);
        serde_json::to_string(&gathered.inspection_history()).unwrap()
    }

    #[test]
    fn history_without_findings_keeps_the_json_of_earlier_releases() {
        for current in [None, Some(sample_inspection())] {
            let released = serde_json::to_string(&current).unwrap();
            let history = InspectionHistory {
                current,
                ..InspectionHistory::default()
            };

            assert_eq!(to_json(history.clone()), released);
            assert_eq!(
                serde_json::from_str::<InspectionHistory>(&released).unwrap(),
                history
            );
        }
    }

    #[test]
    fn findings_are_stored_also_without_an_inspection() {
        for current in [None, Some(sample_inspection())] {
            let findings = vec![CarFinding::new(
                FindingKind::Flood,
                FindingSource::OtherTenant,
            )];
            let history = InspectionHistory {
                current,
                findings,
                other_reports: OtherReports {
                    dismissed_findings: vec![FindingKind::Fire],
                    ..OtherReports::default()
                },
            };

            let json = to_json(history.clone());

            assert_eq!(
                serde_json::from_str::<InspectionHistory>(&json).unwrap(),
                history
            );
        }
    }
}
