//! The walk's own books, against which it checks the register of invoices.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::trade::office::text;
use crate::trade::yard::items;

/// A car as its clerk knows it from the calls that she made.
#[derive(Debug, Clone)]
pub(super) struct LedgerCar {
    pub(super) vin: String,
    pub(super) case_id: String,
    /// The index of its contract; `None` after a cancellation.
    pub(super) contract: Option<usize>,
    pub(super) price: f64,
    /// The number of the invoice that must bill it. No other one may.
    pub(super) invoice: Option<String>,
    pub(super) has_left: bool,
}

#[derive(Default)]
pub(super) struct Ledger {
    pub(super) cars: Vec<LedgerCar>,
    /// The id of each invoice that was ever issued, by its number.
    pub(super) invoices: BTreeMap<String, String>,
}

impl Ledger {
    pub(super) fn note_invoice(&mut self, invoice: &Value, case_ids: &[String]) {
        let number = text(&invoice["paperNumber"]);
        let earlier = self
            .invoices
            .insert(number.clone(), text(&invoice["paperId"]));
        assert_eq!(earlier, None, "{number} is used twice");

        for car in self
            .cars
            .iter_mut()
            .filter(|car| case_ids.contains(&car.case_id))
        {
            car.invoice = Some(number.clone());
        }
    }

    /// Returns the first difference from the register.
    pub(super) fn compare(&self, register: &[Value]) -> Result<(), String> {
        if register.len() != self.invoices.len() {
            return Err(format!(
                "{} invoices are registered for {:?}",
                register.len(),
                self.invoices
            ));
        }

        for invoice in register {
            let number = text(&invoice["paperNumber"]);
            let (latest, is_live) = (&invoice["revisions"][0], invoice["voidTime"].is_null());
            let cars = self
                .cars
                .iter()
                .filter(|car| car.invoice.as_ref() == Some(&number));

            let sold: BTreeSet<String> = cars.clone().map(|car| car.vin.clone()).collect();
            let billed: BTreeSet<String> = items(&latest["vins"])
                .iter()
                .filter(|_| is_live)
                .map(text)
                .collect();
            if billed != sold {
                return Err(format!("{number} bills {billed:?} instead of {sold:?}"));
            }

            let total: f64 = text(&latest["total"]).parse().unwrap();
            let sum: f64 = cars.map(|car| car.price).sum();
            if is_live && (total - sum).abs() > 0.001 && invoice["changes"].is_null() {
                return Err(format!(
                    "{number} has {total} instead of {sum}, and no revision is due"
                ));
            }
        }
        Ok(())
    }
}
