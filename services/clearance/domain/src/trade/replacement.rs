//! A car whose case is replaced by a new draft, because it needs a new licence or one of the case's keys changes.

use time::OffsetDateTime;
use tongguan_vocabulary::Vin;
use uuid::Uuid;

use super::document_subject::DocumentSubject;
use super::{Company, Contract, ListedPrice, Price, TradeData};
use crate::cases::case::is_about_sale;
use crate::cases::{Case, Document, DocumentKind, State};

/// The reason for which a car gets a new case.
#[derive(Debug, Clone, Copy)]
pub enum Replacement<'a> {
    /// The car is sold under another contract.
    Sale {
        /// The new contract.
        contract: &'a Contract,
        /// The price in its currency, if that is known.
        price: Option<Price>,
    },
    /// The car needs a new licence for the same sale.
    Renewal,
    /// The VIN was mistyped.
    Vin(Vin),
    /// The company's credit code was mistyped.
    Company(&'a Company),
}

impl Replacement<'_> {
    /// Why the old case is closed, for its history.
    pub fn reason(self) -> String {
        match self {
            Self::Sale { contract, .. } => format!("moved to contract {}", contract.number),
            Self::Renewal => "the car needs a new licence".to_owned(),
            Self::Vin(_) => "the VIN was corrected".to_owned(),
            Self::Company(_) => "the company's credit code was corrected".to_owned(),
        }
    }

    /// The VIN of the draft that follows `old`.
    pub fn vin_after(self, old: &Case) -> Vin {
        match self {
            Self::Vin(vin) => vin,
            _ => old.vin,
        }
    }

    /// The draft that follows `old`, with its trade data.
    pub fn build_successor(
        self,
        old: &Case,
        old_trade: &TradeData,
        next_id: impl FnMut() -> Uuid,
        now: OffsetDateTime,
    ) -> (Case, TradeData) {
        let mut case = old.renew(next_id, now);
        let mut trade = old_trade.clone();
        if !matches!(self, Self::Renewal) {
            case.documents.retain(|document| self.keeps(document, old));
        }

        match self {
            Self::Sale { contract, price } => {
                case.declared.retain(|name, _| !is_about_sale(name));
                case.destination = contract.destination;
                case.trip.value_usd = 0;
                trade.terms.facts.retain(|name, _| !is_about_sale(name));
                trade
                    .entered
                    .drop_values_of_sale(contract.destination == old.destination);
                trade.move_to(contract, price);
            }
            // A car that gave its certificate up has missed its ship.
            Self::Renewal if old.state == State::Invalidated => trade.entered.drop_shipment(),
            Self::Renewal => {}
            Self::Vin(vin) => {
                case.replace_vin(vin);
                case.former_vins.retain(|former| *former != old.vin);
                case.former_vins.push(old.vin);
                case.trip = old.trip.clone();
            }
            Self::Company(company) => {
                case.exporter = company.to_exporter();
                case.trip = old.trip.clone();
                trade.company = Some(company.clone());
            }
        }

        trade.fill_case(&mut case);
        (case, trade)
    }

    /// True if the document still holds. Those that were written from the wrong value do not.
    fn keeps(self, document: &Document, old: &Case) -> bool {
        use DocumentKind as Kind;

        match (self, document.kind) {
            (_, Kind::DestinationStandardDeclaration | Kind::Invoice | Kind::Mandate)
            | (Self::Sale { .. }, Kind::Contract | Kind::ContractTranslation)
            | (Self::Vin(_), Kind::AfterSalesConfirmation) => false,
            // A body's own report is filed under the wrong VIN. A report on paper names the car.
            (Self::Vin(_), Kind::InspectionReport) => document.is_paper_report(),
            (Self::Sale { contract, .. }, Kind::AfterSalesConfirmation) => {
                document.statements.destination == Some(contract.destination)
            }
            (Self::Sale { contract, .. }, Kind::Other) => match DocumentSubject::of(&document.code)
            {
                DocumentSubject::Car => true,
                DocumentSubject::CarInMarket => contract.destination == old.destination,
                DocumentSubject::Sale => false,
            },
            _ => true,
        }
    }
}

impl TradeData {
    /// Puts the car under another contract. A price in another currency is only shown from then on.
    fn move_to(&mut self, contract: &Contract, price: Option<Price>) {
        if let Some(old) = self
            .contract
            .as_ref()
            .filter(|old| old.currency != contract.currency)
            && let Some(amount) = self.terms.price.take()
        {
            self.terms.listed_price = Some(ListedPrice {
                amount,
                currency: old.currency.clone(),
            });
        }

        self.terms.price = price.or(self.terms.price);
        self.terms.contract = Some(contract.id);
        self.contract = Some(contract.clone());
    }
}
