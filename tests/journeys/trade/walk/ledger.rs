//! The walk's own books, against which it checks invoices and signed papers.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::trade::office::text;
use crate::trade::yard::items;

/// A car as its clerk knows it from the calls that she made.
#[derive(Debug, Clone)]
pub(super) struct LedgerCar {
    /// Stays when the VIN is corrected.
    pub(super) number: usize,
    pub(super) vin: String,
    pub(super) case_id: String,
    /// The index of its contract; `None` after a cancellation.
    pub(super) contract: Option<usize>,
    pub(super) price: f64,
    /// The number of the invoice that must bill it. No other one may.
    pub(super) invoice: Option<String>,
    pub(super) has_left: bool,
    /// The vehicle and its report, as they were sent.
    pub(super) sample: Value,
    pub(super) is_flooded: bool,
}

#[derive(Debug, Clone)]
pub(super) struct LedgerContract {
    pub(super) buyer: String,
    pub(super) has_after_sales_terms: bool,
    /// The hash of its print that was signed last.
    pub(super) last_scan: Option<String>,
}

/// The sale that a scanned paper was signed for.
#[derive(Debug, Clone)]
pub(super) struct Signature {
    pub(super) cars: Vec<LedgerCar>,
    /// The index of the contract and its buyer; `None` for a declaration of conformity.
    pub(super) contract: Option<(usize, String)>,
    /// True once the paper was voided or revised.
    pub(super) is_obsolete: bool,
}

impl Signature {
    fn judge(&self, car: &LedgerCar, contract: &LedgerContract, is_licensed: bool) -> ScanState {
        if self.is_obsolete {
            return ScanState::Obsolete;
        }
        let Some(signed) = self.cars.iter().find(|signed| signed.vin == car.vin) else {
            return ScanState::Outdated;
        };

        match &self.contract {
            _ if signed.is_flooded != car.is_flooded => ScanState::Outdated,
            None => ScanState::Current,
            Some(_) if (signed.price - car.price).abs() > 0.001 => ScanState::Outdated,
            Some((_, buyer)) if *buyer == contract.buyer => ScanState::Current,
            Some(_) if is_licensed => ScanState::Debatable,
            Some(_) => ScanState::Outdated,
        }
    }
}

/// How the scans of a car stand, the mildest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ScanState {
    Current,
    /// The car keeps the buyer of its licence, or its case could not take a contract that has changed since.
    Debatable,
    Outdated,
    Obsolete,
}

#[derive(Default)]
pub(super) struct Ledger {
    pub(super) cars: Vec<LedgerCar>,
    pub(super) contracts: Vec<LedgerContract>,
    /// By the hash of the scan.
    pub(super) signatures: BTreeMap<String, Signature>,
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

    /// Notes that the printed contract with this index was voided or revised.
    pub(super) fn note_obsolete_contract(&mut self, contract: usize) {
        for signature in self.signatures.values_mut() {
            signature.is_obsolete |= signature
                .contract
                .as_ref()
                .is_some_and(|(signed, _)| *signed == contract);
        }
    }

    /// The state of the worst scan that the case of a car has.
    pub(super) fn judge_scans(&self, index: usize, case: &Value) -> ScanState {
        let car = &self.cars[index];
        let contract = &self.contracts[car.contract.unwrap()];
        let documents: Vec<&Value> = list_current_documents(case).collect();
        let is_licensed = case["licenceNumber"].is_string();

        // A decided case takes no further scan, but its licence may rest on one.
        let later = contract
            .last_scan
            .iter()
            .filter(|scan| {
                documents
                    .iter()
                    .all(|document| document["sha256"] != **scan)
            })
            .map(|scan| &self.signatures[scan])
            .find(|signature| {
                let mut cars = signature.cars.iter();
                cars.any(|signed| signed.number == car.number && signed.contract == car.contract)
            });

        let judge_document = |document: &Value| match self
            .signatures
            .get(&text(&document["sha256"]))
        {
            Some(signature) if signature.contract.is_some() && is_licensed && later.is_some() => {
                ScanState::Current
            }
            Some(signature) => signature.judge(car, contract, is_licensed),
            None if document["statements"]["afterSalesTerms"] == true
                && !contract.has_after_sales_terms =>
            {
                ScanState::Outdated
            }
            None => ScanState::Current,
        };
        let of_later = later.map(|signature| {
            signature
                .judge(car, contract, is_licensed)
                .min(ScanState::Debatable)
        });
        documents
            .into_iter()
            .map(judge_document)
            .chain(of_later)
            .max()
            .unwrap_or(ScanState::Current)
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

pub(super) fn list_current_documents(case: &Value) -> impl Iterator<Item = &Value> {
    let documents = items(&case["documents"]).iter();
    documents.filter(|document| document["replacedBy"].is_null())
}
