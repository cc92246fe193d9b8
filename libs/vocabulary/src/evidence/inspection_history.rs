//! The inspection history of a car: the report that counts, and the findings of all reports.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{CarFinding, GatheredEvidence, Inspection, Vehicle};

/// The answer of the inspection service about one car.
///
/// Journals hash its JSON. Without findings, that is the JSON of `current` alone, as earlier releases stored it.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct InspectionHistory {
    /// The inspection that counts, if there is one.
    pub current: Option<Inspection>,
    /// The findings of all reports on the car, also of other tenants.
    pub findings: Vec<CarFinding>,
}

/// The JSON of a history: the fields of the inspection, and the findings beside them.
#[derive(Serialize, Deserialize)]
struct StoredHistory<I, F> {
    #[serde(flatten)]
    current: I,
    #[serde(default)]
    findings: F,
}

impl<'de> Deserialize<'de> for InspectionHistory {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let stored =
            Option::<StoredHistory<Inspection, Vec<CarFinding>>>::deserialize(deserializer)?;
        let Some(StoredHistory { current, findings }) = stored else {
            return Ok(Self::default());
        };

        let has_only_findings = !findings.is_empty() && current == Inspection::default();
        Ok(Self {
            current: (!has_only_findings).then_some(current),
            findings,
        })
    }
}

struct BorrowedHistory<'a>(&'a GatheredEvidence);

impl Serialize for BorrowedHistory<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (current, findings) = (&self.0.inspection, &self.0.findings);
        if findings.is_empty() {
            current.serialize(serializer)
        } else {
            StoredHistory { current, findings }.serialize(serializer)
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
            maintenance: None,
        }
    }

    /// Takes the answer of the inspection service.
    pub fn set_inspection_history(&mut self, history: InspectionHistory) {
        self.inspection = history.current;
        self.findings = history.findings;
    }

    /// The answer of the inspection service, in the form that [`InspectionHistory`] reads.
    pub fn inspection_history(&self) -> impl Serialize {
        BorrowedHistory(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::evidence::{FindingKind, FindingSource};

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
                findings: Vec::new(),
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
            let history = InspectionHistory { current, findings };

            let json = to_json(history.clone());

            assert_eq!(
                serde_json::from_str::<InspectionHistory>(&json).unwrap(),
                history
            );
        }
    }
}
