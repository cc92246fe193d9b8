//! A contract is shared by many cars and can be edited at any time. A car keeps its application and its buyer from its licence on,
//! and its whole contract from its exit on.

use serde::{Deserialize, Serialize};
use tongguan_language::{Language, text};
use tongguan_papers::Text;
use tongguan_vocabulary::Vin;

use super::entered::{EnteredValues, PRICE, is_about_buyer, is_same_value};
use super::{Contract, Price, TradeData};
use crate::cases::domain::Case;
use crate::cases::domain::text::normalise_text;

/// The name under which papers print the buyer.
pub const BUYER_NAME: &str = "buyer.name";
/// Stands for an erased text. An empty one would be filled from the contract, which may have another buyer by then.
const ERASED: &str = "—";

/// True unless both names are known and differ in more than spaces and letter case.
pub fn may_be_same_buyer(first: &str, second: &str) -> bool {
    first.is_empty() || second.is_empty() || normalise_text(first) == normalise_text(second)
}

/// The terms of one car's sale at one time.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct SaleTerms {
    /// The contract.
    pub contract: Option<Contract>,
    /// The price under that contract.
    pub price: Option<Price>,
    /// The values that were entered for papers alone.
    pub entered: EnteredValues,
}

impl SaleTerms {
    /// The buyer's name; empty if it is not stated.
    pub fn buyer_name(&self) -> &str {
        match &self.contract {
            Some(contract) => &contract.buyer.name,
            None => self.entered.get(BUYER_NAME).unwrap_or_default(),
        }
    }

    /// The terms whose change after the licence is shown, by their names on papers. One that is not stated is empty.
    fn list_terms(&self) -> [(&'static str, String); 11] {
        let term = |name: &'static str, read: &dyn Fn(&Contract) -> String| {
            let stated = self
                .contract
                .as_ref()
                .map(read)
                .filter(|value| !value.is_empty());
            let entered = self.entered.get(name).unwrap_or_default();
            (name, stated.unwrap_or_else(|| entered.to_owned()))
        };
        [
            term(PRICE, &|_| {
                self.price
                    .map(|price| price.to_string())
                    .unwrap_or_default()
            }),
            term("buyer.address", &|contract| contract.buyer.address.clone()),
            term("buyer.country", &|contract| {
                contract
                    .buyer
                    .country
                    .unwrap_or(contract.destination)
                    .to_string()
            }),
            term("buyer.kind", &|contract| contract.buyer.kind.clone()),
            term("buyer.purpose", &|contract| contract.buyer.purpose.clone()),
            term("contract.number", &|contract| contract.number.clone()),
            term("contract.date", &|contract| contract.date.to_string()),
            term("contract.currency", &|contract| contract.currency.clone()),
            term("contract.incoterm", &|contract| contract.incoterm.clone()),
            term("contract.payment", &|contract| contract.payment.clone()),
            term("contract.trade_mode", &|contract| {
                contract.trade_mode.clone()
            }),
        ]
    }
}

/// The copy of a car's terms that is stored before each edit.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct KeptTerms {
    /// The submission that led to the licence.
    round: u32,
    /// The terms when the licence was recorded.
    licensed: SaleTerms,
    /// The terms of the sale before the latest edit.
    latest: SaleTerms,
    /// True if the car had left by then.
    has_left: bool,
}

impl KeptTerms {
    /// These terms as far as they still hold, since a licence and an exit can be taken back.
    pub fn for_case(mut self, case: &Case) -> Option<Self> {
        self.has_left &= case.is_certificate_used;
        (case.licence.is_some() && case.round == self.round).then_some(self)
    }

    /// Forgets who the buyer was.
    pub fn erase_buyer(&mut self) {
        for terms in [&mut self.licensed, &mut self.latest] {
            terms.entered.erase_buyer();
            if let Some(contract) = &mut terms.contract {
                ERASED.clone_into(&mut contract.buyer.name);
                ERASED.clone_into(&mut contract.buyer.address);
                contract.buyer.tax_number = None;
            }
        }
    }

    /// The name of the buyer whom the car keeps.
    pub fn buyer_name(&self) -> &str {
        self.latest.buyer_name()
    }
}

/// A term that differs from the one under which the licence was granted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangedTerm {
    /// Its name on papers.
    pub name: &'static str,
    licensed: String,
    current: String,
}

impl ChangedTerm {
    /// Says what was changed, and what follows from it.
    pub fn describe(&self, vin: Vin) -> Text {
        let (licensed, current) = (self.licensed.as_str(), self.current.as_str());
        let [zh, en, ru] =
            [Language::Chinese, Language::English, Language::Russian].map(|language| {
                let term = match self.name {
                    BUYER_NAME => {
                        return text!(
                            language,
                            "licence-other-buyer",
                            licensed = licensed,
                            current = current
                        );
                    }
                    PRICE => text!(language, "licence-term-price", vin = vin.as_str()),
                    name if is_about_buyer(name) => {
                        text!(language, "licence-term-buyer").to_owned()
                    }
                    _ => text!(language, "licence-term-contract").to_owned(),
                };
                text!(
                    language,
                    "licence-term-changed",
                    term = term,
                    licensed = licensed,
                    current = current
                )
            });
        Text { zh, en, ru }
    }
}

impl TradeData {
    fn terms_of_today(&self) -> SaleTerms {
        SaleTerms {
            contract: self.contract.clone(),
            price: self.terms.price,
            entered: self.entered.clone(),
        }
    }

    /// The terms that hold for this car.
    pub fn terms_of_sale(&self) -> SaleTerms {
        let mut terms = self.terms_of_today();
        let Some(KeptTerms {
            latest, has_left, ..
        }) = &self.kept
        else {
            return terms;
        };
        let has_other_buyer = terms.buyer_name().is_empty() && !latest.buyer_name().is_empty()
            || !may_be_same_buyer(terms.buyer_name(), latest.buyer_name());

        match (&mut terms.contract, &latest.contract) {
            (Some(contract), Some(kept)) if has_other_buyer => contract.clone_from(kept),
            (Some(contract), Some(kept)) if *has_left => {
                *contract = fill_gaps(kept.clone(), &latest.entered, contract);
            }
            (None, _) if has_other_buyer => {
                let of_buyer = latest
                    .entered
                    .0
                    .clone()
                    .into_iter()
                    .filter(|(name, _)| is_about_buyer(name));
                terms.entered.0.retain(|name, _| !is_about_buyer(name));
                terms.entered.0.extend(of_buyer);
            }
            _ => {}
        }
        terms
    }

    /// The terms under which the licence was granted; `None` unless any term was edited since.
    pub fn terms_of_licence(&self) -> Option<&SaleTerms> {
        self.kept.as_ref().map(|kept| &kept.licensed)
    }

    /// The copy to store before an edit.
    pub fn terms_to_keep(&self, case: &Case) -> KeptTerms {
        let latest = self.terms_of_sale();

        // A term that was not on record at the licence counts as it was first entered.
        let mut licensed = self.terms_of_licence().unwrap_or(&latest).clone();
        if licensed.entered.get(PRICE).is_none_or(str::is_empty) {
            licensed.price = licensed.price.or(latest.price);
        }
        if let Some(later) = &latest.contract {
            licensed.contract = licensed
                .contract
                .map(|contract| fill_gaps(contract, &licensed.entered, later));
        }

        KeptTerms {
            round: case.round,
            licensed,
            latest,
            has_left: case.is_certificate_used,
        }
    }

    /// One sentence for each of the [changes](Self::find_changes_after_licence).
    pub fn warn_of_changes_after_licence(&self, vin: Vin) -> Vec<Text> {
        self.find_changes_after_licence()
            .iter()
            .map(|change| change.describe(vin))
            .collect()
    }

    /// The terms that were stated at the licence, and are different now.
    pub fn find_changes_after_licence(&self) -> Vec<ChangedTerm> {
        let Some(licensed) = self.terms_of_licence() else {
            return Vec::new();
        };
        let (sale, today) = (self.terms_of_sale(), self.terms_of_today());

        let mut changes = Vec::new();
        if !may_be_same_buyer(sale.buyer_name(), today.buyer_name()) {
            changes.push(ChangedTerm {
                name: BUYER_NAME,
                licensed: sale.buyer_name().to_owned(),
                current: today.buyer_name().to_owned(),
            });
        }
        for ((name, licensed), (_, current)) in
            licensed.list_terms().into_iter().zip(sale.list_terms())
        {
            if !licensed.is_empty() && !is_same_value(&licensed, &current) {
                changes.push(ChangedTerm {
                    name,
                    licensed,
                    current,
                });
            }
        }
        changes
    }
}

/// Gives a kept contract the texts that neither it nor an entered value had, so that a paper which lacks one can be completed.
fn fill_gaps(mut kept: Contract, entered: &EnteredValues, today: &Contract) -> Contract {
    for (name, text, todays_text) in [
        (
            "buyer.address",
            &mut kept.buyer.address,
            &today.buyer.address,
        ),
        ("contract.incoterm", &mut kept.incoterm, &today.incoterm),
        ("contract.payment", &mut kept.payment, &today.payment),
        (
            "shipment.transport",
            &mut kept.transport_mode,
            &today.transport_mode,
        ),
        (
            "shipment.customs_office",
            &mut kept.customs_office,
            &today.customs_office,
        ),
    ] {
        if text.is_empty() && entered.get(name).is_none_or(str::is_empty) {
            text.clone_from(todays_text);
        }
    }
    kept
}
