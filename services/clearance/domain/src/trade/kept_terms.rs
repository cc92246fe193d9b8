//! A contract is shared by many cars and can be edited at any time. A car keeps its application and its buyer from its licence on,
//! and its whole contract from its exit on. A withdrawn case never gets the contract's next buyer.

use serde::{Deserialize, Serialize};
use tongguan_facts::Fact;
use tongguan_language::text;
use tongguan_vocabulary::Vin;

use super::buyer::{BuyerId, is_same_spelling};
use super::entered::{EnteredValues, PRICE, is_about_buyer, is_same_value};
use super::warning::{ChangedTerm, SaleWarning};
use super::{Buyer, Contract, Price, TradeData};
use crate::cases::sources::ExportStep;
use crate::cases::{Case, State};

/// The name under which papers print the buyer.
pub const BUYER_NAME: &str = "buyer.name";
/// Stands for an erased text. An empty one would be filled from the contract, which may have another buyer by then.
const ERASED: &str = "—";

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

    /// The buyer's id; `None` if no buyer is stated, or it was erased.
    pub fn buyer_id(&self) -> Option<BuyerId> {
        match &self.contract {
            Some(contract) => contract
                .buyer
                .id()
                .filter(|_| contract.buyer.name != ERASED),
            None => BuyerId::from_name(self.buyer_name()),
        }
    }

    /// The terms that have another value in `later`.
    pub fn find_changes(&self, later: &Self) -> Vec<ChangedTerm> {
        self.list_terms()
            .into_iter()
            .zip(later.list_terms())
            .filter(|((name, old), (_, new))| match *name {
                BUYER_NAME => !is_same_spelling(old, new),
                _ => !is_same_value(old, new),
            })
            .map(|((name, old), (_, new))| ChangedTerm {
                name: name.to_owned(),
                old,
                new,
            })
            .collect()
    }

    /// Takes the name and the id of the buyer in `other`.
    fn copy_buyer_name(&mut self, other: &Self) {
        let name = other.buyer_name().to_owned();
        if let Some(contract) = &mut self.contract {
            contract.buyer.name = name;
            contract.buyer.kept_id = other.buyer_id();
        } else {
            self.entered.0.insert(BUYER_NAME.to_owned(), name);
        }
    }

    /// The terms whose change after the licence is shown, by their names on papers. One that is not stated is empty.
    fn list_terms(&self) -> [(&'static str, String); 12] {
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
            term(BUYER_NAME, &|contract| contract.buyer.name.clone()),
            term(PRICE, &|_| {
                self.price.map_or_default(|price| price.to_string())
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
    /// True if the car got its licence without a price.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    lacked_price: bool,
    /// The number of amendments and erasures. A copy that was made before one of them does not overwrite it.
    #[serde(default)]
    revision: u32,
    /// True if an authority recorded the licence, so that only it can confirm another spelling of the buyer's name.
    #[serde(skip)]
    is_licensed_by_authority: bool,
    /// False for a withdrawn case.
    #[serde(skip)]
    is_licensed: bool,
}

impl KeptTerms {
    /// These terms as far as they still hold, since a licence and an exit can be taken back.
    pub fn for_case(mut self, case: &Case) -> Option<Self> {
        self.has_left &= case.way_out.is_certificate_used();
        self.is_licensed_by_authority = case.by_authority.contains(&ExportStep::Licence);
        self.is_licensed = case.licence.is_some();

        let holds = if self.is_licensed {
            case.round == self.round
        } else {
            case.state == State::Withdrawn && self.buyer_id().is_none()
        };
        holds.then_some(self)
    }

    /// These terms for the case that takes the place of theirs on the licence.
    #[must_use]
    pub fn pass_to(self, successor: &Case) -> Self {
        Self {
            round: successor.round,
            ..self
        }
    }

    /// Forgets who the buyer was.
    pub fn erase_buyer(&mut self) {
        self.revision += 1;
        for terms in [&mut self.licensed, &mut self.latest] {
            terms.entered.erase_buyer();
            if let Some(contract) = &mut terms.contract {
                ERASED.clone_into(&mut contract.buyer.name);
                ERASED.clone_into(&mut contract.buyer.address);
                contract.buyer.tax_number = None;
                contract.buyer.kept_id = None;
            }
        }
    }

    /// The id of the buyer whom the car keeps.
    pub fn buyer_id(&self) -> Option<BuyerId> {
        self.latest.buyer_id()
    }

    /// Corrects the buyer of a car that has left, if `today` is the same one.
    pub fn correct_departed_buyer(&mut self, today: &Buyer) {
        if self.has_left
            && self.buyer_id() == today.id()
            && let Some(contract) = &mut self.latest.contract
        {
            contract.buyer.correct_from(today);
        }
    }

    /// Records that the licence now names the buyer of these terms. Returns false if it did so before.
    pub fn amend_buyer_name(&mut self, today: &SaleTerms) -> bool {
        let is_new = self.licensed.buyer_name() != today.buyer_name();
        self.revision += 1;
        self.licensed.copy_buyer_name(today);
        self.latest.copy_buyer_name(today);
        is_new
    }

    /// Records that the licence now has this price. Returns the one that it had.
    pub fn amend_price(&mut self, price: Price) -> Option<Price> {
        self.revision += 1;
        let lacked_price = std::mem::take(&mut self.lacked_price);
        self.licensed.price.replace(price).filter(|_| !lacked_price)
    }

    /// Records that the licence of a case without a contract has the price among these values.
    pub fn amend_entered_price(&mut self, entered: &EnteredValues) {
        self.revision += 1;
        self.lacked_price = false;
        if let Some(amount) = entered.get(PRICE) {
            for terms in [&mut self.licensed, &mut self.latest] {
                terms.entered.0.insert(PRICE.to_owned(), amount.to_owned());
            }
        }
    }

    /// The name of the buyer whom the car keeps.
    pub fn buyer_name(&self) -> &str {
        self.latest.buyer_name()
    }
}

impl TradeData {
    /// True if the car keeps a buyer whom its contract no longer has.
    pub fn keeps_former_buyer(&self) -> bool {
        self.kept.as_ref().is_some_and(|kept| {
            !kept.buyer_name().is_empty() && kept.buyer_id() != self.terms_of_today().buyer_id()
        })
    }

    /// Removes what the contract says about a buyer who came after this case. An agent's mandate
    /// does not reach that buyer.
    pub fn withhold_later_buyer(&mut self, case: &Case) {
        if self.keeps_former_buyer() {
            self.contract = self.terms_of_sale().contract;
        } else if case.state == State::Withdrawn {
            // Version 0.5.0 kept nothing for a withdrawn case, so any edit may hide a new buyer.
            self.contract.take_if(|contract| contract.version > 1);
        }
    }

    /// Warns if the car has left, and so keeps an earlier address or tax number of its buyer.
    pub fn warn_of_buyer_kept_after_exit(&self) -> Option<SaleWarning> {
        let (kept, today) = (
            self.terms_of_sale().contract?.buyer,
            &self.contract.as_ref()?.buyer,
        );
        let differs = kept.address != today.address
            || kept.tax_number.as_deref().unwrap_or_default()
                != today.tax_number.as_deref().unwrap_or_default();
        (differs && !self.keeps_former_buyer()).then(|| {
            SaleWarning::new("KEPT_AFTER_EXIT", |language| {
                text!(language, "licence-kept-after-exit")
            })
        })
    }

    /// The terms as they were last entered.
    pub fn terms_of_today(&self) -> SaleTerms {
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
            latest,
            licensed,
            has_left,
            is_licensed_by_authority,
            ..
        }) = &self.kept
        else {
            return terms;
        };
        let has_other_buyer = self.keeps_former_buyer();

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

        if *is_licensed_by_authority
            && terms.contract.is_some()
            && !is_same_spelling(terms.buyer_name(), licensed.buyer_name())
        {
            terms.copy_buyer_name(licensed);
        }
        terms
    }

    /// The terms under which the licence was granted; `None` unless any term was edited since.
    pub fn terms_of_licence(&self) -> Option<&SaleTerms> {
        let kept = self.kept.as_ref().filter(|kept| kept.is_licensed)?;
        Some(&kept.licensed)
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

        let has_price = latest.price.is_some()
            || latest.entered.get(PRICE).is_some()
            || case.declared.contains_key(Fact::Price.name());
        KeptTerms {
            round: case.round,
            revision: self.kept.as_ref().map_or(0, |kept| kept.revision),
            lacked_price: self
                .kept
                .as_ref()
                .map_or(!has_price, |kept| kept.lacked_price),
            is_licensed_by_authority: case.by_authority.contains(&ExportStep::Licence),
            is_licensed: case.licence.is_some(),
            licensed,
            latest,
            has_left: case.way_out.is_certificate_used(),
        }
    }

    /// One sentence for each of the [changes](Self::find_changes_after_licence).
    pub fn warn_of_changes_after_licence(&self, vin: Vin) -> Vec<SaleWarning> {
        self.find_changes_after_licence(vin)
            .into_iter()
            .map(|(_, warning)| warning)
            .collect()
    }

    /// The names of the terms that differ from the licence, each with its warning.
    pub fn find_changes_after_licence(&self, vin: Vin) -> Vec<(String, SaleWarning)> {
        let Some(kept) = self.kept.as_ref().filter(|kept| kept.is_licensed) else {
            return Vec::new();
        };
        let (mut sale, today) = (self.terms_of_sale(), self.terms_of_today());
        if today.buyer_id().is_some() {
            sale.copy_buyer_name(&today);
        }

        let mut changes = kept.licensed.find_changes(&sale);
        changes.retain(|change| !change.old.is_empty());
        if kept.lacked_price
            && let Some(price) = kept.licensed.price.or(sale.price)
        {
            changes.push(ChangedTerm {
                name: PRICE.to_owned(),
                old: String::new(),
                new: price.to_string(),
            });
        }

        let is_other_buyer = self.keeps_former_buyer();
        if is_other_buyer
            && today.buyer_id().is_some()
            && changes.iter().all(|change| change.name != BUYER_NAME)
        {
            changes.push(ChangedTerm {
                name: BUYER_NAME.to_owned(),
                old: kept.buyer_name().to_owned(),
                new: today.buyer_name().to_owned(),
            });
        }
        changes
            .iter()
            .map(|change| {
                (
                    change.name.clone(),
                    change.warn_after_licence(vin, is_other_buyer),
                )
            })
            .collect()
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
