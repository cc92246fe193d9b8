//! The values of the export declaration that customs can state in place of the exporter's.

use serde::{Deserialize, Serialize};

use super::Case;

/// Two values of a trip. Each is empty if it is unknown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CustomsValues {
    customs_office: String,
    consignment: String,
}

impl Case {
    /// Puts the values of a reservation into the trip. The exporter's value stays for an empty one.
    pub fn record_customs_values(&mut self, customs_office: &str, consignment: &str) {
        self.take_back_customs_values();
        if customs_office.is_empty() && consignment.is_empty() {
            return;
        }

        self.exporters_customs_values = Some(CustomsValues {
            customs_office: self.trip.customs_office.clone(),
            consignment: self.trip.consignment.clone(),
        });
        if !customs_office.is_empty() {
            customs_office.clone_into(&mut self.trip.customs_office);
        }
        if !consignment.is_empty() {
            consignment.clone_into(&mut self.trip.consignment);
        }
    }

    /// Gives the trip the exporter's values again, because the reservation ended without a use, or
    /// the use was undone.
    pub fn take_back_customs_values(&mut self) {
        if let Some(stated) = self.exporters_customs_values.take() {
            self.trip.customs_office = stated.customs_office;
            self.trip.consignment = stated.consignment;
        }
    }
}
