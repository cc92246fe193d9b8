//! What an exporter enters once: its company, its contracts, and the terms of each car. A case receives these values when it is
//! opened and whenever it is submitted.

pub mod buyer;
pub mod clauses;
mod document_subject;
pub mod doubts;
pub mod entered;
pub mod kept_terms;
pub mod number_series;
mod precedence;
mod price;
pub mod replacement;
pub mod scan;
pub mod tasks;
pub mod unreadable_facts;
pub mod warning;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use time::{Date, OffsetDateTime};
use tongguan_facts::Fact;
use tongguan_vocabulary::{Country, PartialDate, latin_and_chinese_names_of_make};
use uuid::Uuid;

pub use self::buyer::Buyer;
use self::clauses::Clauses;
use self::entered::EnteredValues;
use self::kept_terms::KeptTerms;
use self::number_series::NumberSeries;
pub use self::price::{Price, PriceError};
use crate::cases::case::{Case, DeclaredFacts, Exporter, ExporterKind, Trip, is_about_sale};
use crate::cases::current_judgement::{CurrentContract, PlannedTrip};
use crate::cases::evidence::VehicleEvidence;
use crate::cases::state_chart::State;
use crate::cases::text::normalise_text;
use crate::named_enum::named_enum;

/// From this many days before its deadline, a deregistration counts as due.
pub const DEREGISTRATION_NOTICE_DAYS: i64 = 30;

/// The states between submission and licence. In them a case follows its contract and its price without a new submission,
/// because the engine or an officer can make it READY without one.
pub const STATES_THAT_FOLLOW_TERMS: [State; 6] = [
    State::NeedsInformation,
    State::Refused,
    State::Submitted,
    State::Gathering,
    State::Parked,
    State::Ready,
];

/// Facts of the group `trip` that describe the sale, not the way.
const PRICE_FACTS: [&str; 3] = [
    Fact::Price.name(),
    Fact::Currency.name(),
    Fact::Incoterm.name(),
];

/// The kind of change that an edited contract or price made to a submitted case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TermsUpdate {
    /// Other days or another route, and perhaps other terms too.
    Trip,
    /// Only another buyer, price or date of the contract.
    Sale,
}

named_enum! {
    /// Stage of a car on its way out of China.
    Stage {
        /// Data and documents are being collected or checked.
        Preparation "PREPARATION",
        /// The car waits for its inspection body.
        Inspection "INSPECTION",
        /// The car needs its licence.
        LicenceApplication "LICENCE_APPLICATION",
        /// The licence is recorded.
        Licensed "LICENSED",
        /// The car cleared customs.
        Exited "EXITED",
        /// The deadline of the deregistration is near, or has passed.
        DeregistrationDue "DEREGISTRATION_DUE",
        /// The car is deregistered.
        Done "DONE",
        /// The car may not be exported.
        Refused "REFUSED",
        /// The certificate expired, and the car has no later case. Only lists that ask for this stage have it.
        Expired "EXPIRED",
        /// The case ended without an export.
        Closed "CLOSED",
    }
}

/// The exporting company.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Company {
    /// Unified social credit code (GB 32100).
    pub code: String,
    /// Registered name.
    pub name: String,
    /// Kind of exporter.
    pub kind: ExporterKind,
    /// Last day of its filing (备案).
    pub filing_valid_until: Option<Date>,
    /// A value of the fact `exporter.credit_state`; empty if not stated.
    pub credit_state: String,
    /// True if it has unrectified violations.
    pub unrectified_violations: Option<bool>,
    /// Number of its appraisal staff.
    pub appraisers: Option<u32>,
    /// Name in Latin letters.
    pub name_en: String,
    /// Registered address.
    pub address: String,
    /// Address in Latin letters.
    pub address_en: String,
    /// Telephone number.
    pub phone: String,
    /// Commerce department that receives its licence applications.
    pub commerce_authority: String,
    /// Bank and account for invoices.
    pub bank_details: String,
    /// The series of its invoices; `None` for the usual one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invoice_series: Option<NumberSeries>,
    /// The series of its pro forma invoices; `None` for the usual one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub proforma_series: Option<NumberSeries>,
}

impl Company {
    /// The opaque version of its data and its clauses.
    pub fn etag(&self, clauses: Option<&Clauses>) -> String {
        let mut data = serde_json::to_vec(self).unwrap_or_default();
        if let Some(clauses) = clauses {
            data.extend(serde_json::to_vec(clauses).unwrap_or_default());
        }
        tongguan_certificate::Digest::of(&data).to_string()
    }

    /// The company as the exporter of a case.
    pub fn to_exporter(&self) -> Exporter {
        Exporter {
            code: self.code.clone(),
            name: self.name.clone(),
            kind: self.kind,
            filing_valid_until: self.filing_valid_until,
        }
    }

    /// The facts that the company states about itself.
    pub fn to_declared_facts(&self) -> DeclaredFacts {
        collect_declared_facts([
            (Fact::CreditState.name(), text_or_null(&self.credit_state)),
            (
                Fact::UnrectifiedViolations.name(),
                self.unrectified_violations.into(),
            ),
            (Fact::Appraisers.name(), self.appraisers.into()),
        ])
    }
}

/// A sales contract. Texts that are not stated are empty.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Contract {
    /// Identity.
    pub id: Uuid,
    /// Unified social credit code of the exporter.
    pub exporter: String,
    /// Contract number.
    pub number: String,
    /// Day of signing.
    pub date: Date,
    /// The buyer.
    pub buyer: Buyer,
    /// The destination market.
    pub destination: Country,
    /// Currency of the prices (ISO 4217).
    pub currency: String,
    /// Incoterm, such as FOB.
    pub incoterm: String,
    /// Place that belongs to the Incoterm.
    pub incoterm_place: String,
    /// Way of payment: letter_of_credit, collection, remittance or other.
    pub payment: String,
    /// Mode of transport at the border: sea, rail, road or air.
    pub transport_mode: String,
    /// Customs office of the export declaration.
    pub customs_office: String,
    /// Port or place of loading.
    pub port_of_loading: String,
    /// Port or place of discharge.
    pub port_of_discharge: String,
    /// Kind of trade (贸易方式); empty means 一般贸易.
    pub trade_mode: String,
    /// Planned departure.
    pub departure: Option<Date>,
    /// Planned arrival.
    pub arrival: Option<Date>,
    /// True if the contract has after-sales terms.
    pub after_sales_terms: bool,
    /// Language of the contract (BCP 47); empty means Chinese.
    pub language: String,
    /// Further facts of every car. A null stands for a fact that was removed, and removes it from the cases.
    pub facts: DeclaredFacts,
    /// Credit code of the body that is asked to inspect each added car.
    pub inspection_body: String,
    /// Version, increased by one with each change.
    pub version: u64,
    /// When it was stored.
    pub created_at: OffsetDateTime,
}

impl Contract {
    /// Turns these terms into the next version of a stored contract. A fact that only the stored one has becomes null, which
    /// removes it from the cases.
    #[must_use]
    pub fn into_next_version_of(mut self, stored: &Self) -> Self {
        for name in stored.facts.keys() {
            self.facts.entry(name.clone()).or_insert(Value::Null);
        }

        Self {
            id: stored.id,
            exporter: stored.exporter.clone(),
            version: stored.version + 1,
            created_at: stored.created_at,
            ..self
        }
    }

    /// Copies the contract's dates, customs office and mode of transport into the trip of a case.
    pub fn fill_trip(&self, trip: &mut Trip) {
        // A value in the trip would override the contract's stated fact. So the declaration date and entry mode, which are only
        // inferred here, stay empty if such a fact exists.
        let is_stated = |name: &str| self.facts.get(name).is_some_and(|value| !value.is_null());

        trip.contract_date = Some(self.date.into());
        trip.departure = self.departure.map(PartialDate::from);
        trip.arrival = self.arrival.map(PartialDate::from);
        trip.declaration = trip
            .arrival
            .filter(|_| !is_stated(Fact::Declaration.name()));
        trip.customs_office.clone_from(&self.customs_office);
        trip.entry_mode = match self.transport_mode.as_str() {
            _ if is_stated(Fact::EntryMode.name()) => String::new(),
            "road" => "land".to_owned(),
            mode => mode.to_owned(),
        };
    }

    /// Copies a price under this contract into a case.
    pub fn fill_price(&self, case: &mut Case, price: Price) {
        case.declared
            .insert(Fact::Price.name().to_owned(), price.to_number().into());
        if self.currency == "USD" {
            case.trip.value_usd = price.hundredths / 100;
        }
    }

    fn buyer_and_price_term_facts(&self) -> DeclaredFacts {
        collect_declared_facts([
            (Fact::ImporterKind.name(), text_or_null(&self.buyer.kind)),
            (Fact::Purpose.name(), text_or_null(&self.buyer.purpose)),
            (Fact::Incoterm.name(), text_or_null(&self.incoterm)),
            (Fact::Currency.name(), text_or_null(&self.currency)),
        ])
    }
}

impl From<&Contract> for CurrentContract {
    fn from(contract: &Contract) -> Self {
        let mut buyer_facts = contract.buyer_and_price_term_facts();
        buyer_facts.retain(|name, value| !PRICE_FACTS.contains(&name.as_str()) && !value.is_null());

        Self {
            trip: contract
                .departure
                .zip(contract.arrival)
                .map(|(departure, arrival)| PlannedTrip { departure, arrival }),
            buyer_facts,
        }
    }
}

/// A price of the exporter's stock list, in another currency than the contract's. It is only shown.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedPrice {
    /// The amount.
    pub amount: Price,
    /// Its currency (ISO 4217).
    pub currency: String,
}

/// The exporter's request to an inspection body.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InspectionRequest {
    /// Credit code of the body.
    pub body: String,
    /// Day by which the report is needed.
    pub due: Option<Date>,
    /// When the exporter asked.
    pub requested_at: OffsetDateTime,
    /// Id of the inspection that the new one is to follow; empty if any inspection will do.
    pub earlier_inspection: String,
}

impl InspectionRequest {
    /// True while the inspection body has not delivered the requested report, so that the car has no inspection or still the
    /// earlier one.
    pub fn is_open(&self, current_inspection: Option<&str>) -> bool {
        current_inspection.is_none_or(|id| id == self.earlier_inspection)
    }
}

/// The data that the exporter entered for one car outside its case: contract, price, commodity code, facts and inspection
/// request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct CarTerms {
    /// The contract; `None` if the case was opened without one.
    pub contract: Option<Uuid>,
    /// Price in the contract's currency.
    pub price: Option<Price>,
    /// Ten-digit commodity code; empty if not stated here.
    pub commodity_code: String,
    /// Further facts. A null removes the fact from the case.
    pub facts: DeclaredFacts,
    /// The latest request for an inspection.
    pub inspection: Option<InspectionRequest>,
    /// Plate, brand and model, folded for searches.
    pub search_text: String,
    /// What people call the car; empty if brand and model say it.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub name: String,
    /// The price in the exporter's stock list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub listed_price: Option<ListedPrice>,
    /// The trip of a case without a contract, if it was changed after the case was opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trip: Option<Trip>,
}

impl CarTerms {
    /// The opaque version of the price.
    pub fn price_etag(&self) -> String {
        format!("p{:x}", self.price.map_or(0, |price| price.hundredths))
    }

    /// The text by which a search finds the car.
    pub fn search_text_with_name(&self) -> String {
        format!("{} {}", self.search_text, normalise_text(&self.name))
    }
}

/// The text by which a search finds a vehicle.
pub fn search_text_of(vehicle: &VehicleEvidence) -> String {
    let (latin_make, chinese_make) =
        latin_and_chinese_names_of_make(&vehicle.brand).unwrap_or_default();
    let parts = [
        vehicle.plate.as_str(),
        vehicle.brand.as_str(),
        latin_make,
        chinese_make,
        vehicle.model.as_str(),
    ];
    parts.map(normalise_text).join(" ")
}

/// Everything that was entered for one car outside its case.
#[derive(Debug, Clone, Default)]
pub struct TradeData {
    /// The exporter's company, if it is stored.
    pub company: Option<Company>,
    /// The car's contract as it is today. [`TradeData::terms_of_sale`] has the one that holds for a licensed car.
    pub contract: Option<Contract>,
    /// The car's own terms.
    pub terms: CarTerms,
    /// The values that were entered for papers alone.
    pub entered: EnteredValues,
    /// The earlier terms of a licensed car, if any was edited since.
    pub kept: Option<KeptTerms>,
}

/// A case with its company, contract and terms of sale.
pub struct Car {
    /// The case.
    pub case: Case,
    /// What the exporter entered for it.
    pub trade: TradeData,
}

impl TradeData {
    /// Copies the values of the company, the contract and the car into a case.
    pub fn fill_case(&self, case: &mut Case) {
        merge_facts(&mut case.declared, &self.resolve_facts());

        if let Some(company) = &self.company {
            case.exporter = company.to_exporter();
        }
        if let Some(contract) = &self.contract {
            contract.fill_trip(&mut case.trip);
            if let Some(price) = self.terms.price {
                contract.fill_price(case, price);
            }
        } else if let Some(trip) = &self.terms.trip {
            case.trip = Trip {
                commodity_code: std::mem::take(&mut case.trip.commodity_code),
                ..trip.clone()
            };
        }
        if !self.terms.commodity_code.is_empty() {
            case.trip
                .commodity_code
                .clone_from(&self.terms.commodity_code);
        }
    }

    /// Gives a submitted case its current trip, buyer and price, and marks it to be judged again. Returns `None`, and changes
    /// nothing, if the case has them already.
    pub fn update_case(&self, case: &mut Case) -> Option<TermsUpdate> {
        let mut filled = case.clone();
        self.fill_case(&mut filled);
        let trip = Trip {
            commodity_code: case.trip.commodity_code.clone(),
            ..filled.trip
        };

        let mut declared = case.declared.clone();
        declared.retain(|name, _| !is_about_sale(name));
        declared.extend(
            filled
                .declared
                .into_iter()
                .filter(|(name, _)| is_about_sale(name)),
        );
        if trip == case.trip && declared == case.declared {
            return None;
        }

        let has_same_way =
            describe_way(&trip, &declared) == describe_way(&case.trip, &case.declared);
        case.trip = trip;
        case.declared = declared;
        case.has_unjudged_trip = true;
        Some(if has_same_way {
            TermsUpdate::Sale
        } else {
            TermsUpdate::Trip
        })
    }
}

/// The days and the route of a case, without its price and its buyer.
fn describe_way(trip: &Trip, declared: &DeclaredFacts) -> (Trip, DeclaredFacts) {
    let mut facts = declared.clone();
    facts.retain(|name, _| name.starts_with("trip.") && !PRICE_FACTS.contains(&name.as_str()));
    (
        Trip {
            contract_date: None,
            value_usd: 0,
            ..trip.clone()
        },
        facts,
    )
}

/// Adds or replaces facts. A null removes its fact.
fn merge_facts(declared: &mut DeclaredFacts, changes: &DeclaredFacts) {
    for (name, value) in changes {
        if value.is_null() {
            declared.remove(name);
        } else {
            declared.insert(name.clone(), value.clone());
        }
    }
}

fn collect_declared_facts<const N: usize>(facts: [(&str, Value); N]) -> DeclaredFacts {
    facts
        .into_iter()
        .map(|(name, value)| (name.to_owned(), value))
        .collect()
}

/// A text as a fact; null if it is empty.
fn text_or_null(text: &str) -> Value {
    if text.is_empty() {
        Value::Null
    } else {
        text.into()
    }
}
