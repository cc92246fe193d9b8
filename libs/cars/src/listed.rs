//! What a row of a car list states for the registry. The command `import` and the console register and update cars through it.

pub mod comparison;

use std::sync::Arc;

use serde_json::{Map, Value};
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1 as pb;
use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::DeclaredHistory;

use crate::evidence::{decode_doubt, encode_history};

/// A vehicle to register, and which of its fields the list states.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct ListedVehicle {
    /// The data of the registration certificate.
    pub details: pb::VehicleDetails,
    /// The mileage.
    pub reading: Option<pb::OdometerReading>,
    /// The police status.
    pub status_letters: Vec<String>,
    /// A mortgage.
    pub mortgage: Option<pb::Encumbrance>,
    /// Damage, former uses and doubts.
    pub history: DeclaredHistory,
    /// The headings of its list.
    pub headings: Arc<[String]>,
    /// The transfer to the exporter.
    pub transfer: Option<pb::TransferPendingExport>,
    /// The fields of `details` that a cell states.
    pub stated: Vec<Arc<str>>,
}

impl ListedVehicle {
    /// Reads a row of a list that the gateway has checked, with the facts of its listing. It has no transfer.
    pub fn from_checked_row(
        row: gateway::ListedVehicle,
        facts: &Map<String, Value>,
        headings: Arc<[String]>,
        today: Option<Date>,
    ) -> Self {
        Self {
            details: row.details.unwrap_or_default(),
            reading: row.odometer_reading,
            status_letters: row.status_letters,
            mortgage: stated_mortgage(facts, today),
            history: DeclaredHistory::from_facts(
                facts,
                row.doubts.iter().map(decode_doubt).collect(),
            ),
            headings,
            transfer: None,
            stated: row.stated_fields.into_iter().map(Into::into).collect(),
        }
    }

    /// The facts of the list about the car, besides its registration certificate.
    pub fn known_facts(&self) -> pb::KnownFacts {
        pb::KnownFacts {
            odometer_readings: self.reading.iter().cloned().collect(),
            encumbrances: self.mortgage.iter().cloned().collect(),
            status_letters: self.status_letters.clone(),
            transfer: self.transfer.clone(),
            history: encode_history(self.history.clone()),
        }
    }
}

/// The mortgage that the facts of a row state. A list does not say since when, so it counts from `today`.
pub fn stated_mortgage(facts: &Map<String, Value>, today: Option<Date>) -> Option<pb::Encumbrance> {
    let is_encumbered = facts.get(Fact::Encumbered.name()) == Some(&Value::Bool(true));

    is_encumbered.then(|| pb::Encumbrance {
        kind: pb::encumbrance::Kind::Mortgage.into(),
        legal_basis: "stated in the exporter's car list".to_owned(),
        since: today,
        ..Default::default()
    })
}
