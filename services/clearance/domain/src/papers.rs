//! Printed papers, and the documents that their sealed scans become.

pub mod changes;
pub mod flaws;
pub mod history;
pub mod issue;
pub mod price;
pub mod rules;
pub mod scans;
pub mod signed;
pub mod values;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime};
use tongguan_certificate::Digest;
use tongguan_papers::{Draft, IssueMark, Kind, PrintOptions, PrintedValue, SecondLanguage};
use tongguan_vocabulary::PartialDate;
use uuid::Uuid;

use self::values::AFTER_SALES;
use crate::cases::case::Case;
use crate::cases::document::{Document, DocumentContent, DocumentKind, IssuerKind, ServiceOutlet};
use crate::trade::buyer::BuyerId;
use crate::trade::entered::is_about_buyer;
use crate::trade::kept_terms::BUYER_NAME;
use crate::trade::scan::{PRINTED_CONTRACT_LANGUAGE, ScannedFile};

const PRINT_NUMBER_DIGITS: usize = 12;

/// The record of a paper that was printed for some cases, with the values that it showed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrintedPaper {
    /// The number at the foot of each page.
    pub number: String,
    /// Name of its [`Kind`].
    pub kind: String,
    /// The cases on it, in order.
    pub case_ids: Vec<Uuid>,
    /// The batch whose cars it must name exactly; `None` if it holds for its own cases.
    pub batch: Option<Uuid>,
    /// The contract of a sales contract; `None` for other kinds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contract: Option<Uuid>,
    /// The date on the paper: the day of the first print with these values.
    pub date: Date,
    /// The values whose change makes it outdated.
    pub values: Vec<PrintedValue>,
    /// The number and revision under which it was issued. Read it with [`PrintedPaper::issue_mark`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    issue: Option<IssueMark>,
    /// The print number of the first issue, if this is a reprint or a revision.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    first_print: Option<String>,
    /// True for a packing list of other cars than those of one invoice. It only refers to the invoices that have them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_part_of_invoices: bool,
    /// The buyer, by its id under each contract of the cars. Read them with [`PrintedPaper::buyers`].
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub buyer_ids: BTreeSet<BuyerId>,
    /// True if its buyer and its copy were erased. A later revision may have another buyer.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_erased: bool,
}

impl PrintedPaper {
    /// The record of a draft. Its number is a hash of its cases and content, so printing the same again adds no record.
    pub fn new(draft: &Draft, case_ids: Vec<Uuid>, batch: Option<Uuid>, date: Date) -> Self {
        let batch = batch.filter(|_| draft.kind.covers_whole_batch());
        let id_bytes: Vec<u8> = batch
            .iter()
            .chain(&case_ids)
            .flat_map(|id| id.into_bytes())
            .collect();

        Self {
            number: hash_to_print_number(&[
                draft.kind.as_str().as_bytes(),
                &id_bytes,
                draft.content().as_bytes(),
            ]),
            kind: draft.kind.to_string(),
            case_ids,
            batch,
            contract: None,
            date,
            values: draft.printed_values(),
            issue: None,
            first_print: None,
            is_part_of_invoices: false,
            buyer_ids: BTreeSet::new(),
            is_erased: false,
        }
    }

    /// The numbers and dates with which this print is written.
    pub fn to_imprint(&self, language: SecondLanguage) -> PrintOptions {
        PrintOptions {
            number: self.number.clone(),
            date: self.date,
            language,
            issue: self.issue.clone(),
        }
    }

    /// A printed value that belongs to the whole paper; empty if the paper does not show it.
    pub fn shared_value(&self, name: &str) -> String {
        self.car_value("", name)
    }

    /// The ids of the buyer for whom it was printed. An earlier version recorded only the name.
    pub fn buyers(&self) -> BTreeSet<BuyerId> {
        if self.buyer_ids.is_empty() {
            return BuyerId::from_name(&self.shared_value(BUYER_NAME))
                .into_iter()
                .collect();
        }
        self.buyer_ids.clone()
    }

    /// Forgets who the buyer was.
    pub fn erase_buyer(&mut self) {
        self.values.retain(|printed| !is_about_buyer(&printed.name));
        self.buyer_ids.clear();
        self.is_erased = true;
    }

    /// The VINs that the paper shows.
    pub fn vins(&self) -> impl Iterator<Item = &str> {
        self.values
            .iter()
            .filter(|printed| printed.name == "car.vin")
            .map(|printed| printed.value.as_str())
    }

    /// True if the paper shows the VIN of this car, or the one that it had before a correction.
    pub fn names_car(&self, case: &Case) -> bool {
        self.vins().any(|vin| is_vin_of(case, vin))
    }

    /// A printed value of one car; empty if the paper does not show it.
    fn car_value(&self, vin: &str, name: &str) -> String {
        let printed = self
            .values
            .iter()
            .find(|printed| printed.vin == vin && printed.name == name);
        printed.map_or_default(|printed| printed.value.clone())
    }

    /// The service outlet that a maker's letter names; `None` if it leaves the outlet to the maker.
    pub fn service_outlet(&self) -> Option<ServiceOutlet> {
        let outlet = ServiceOutlet {
            provider: self.shared_value("outlet.provider"),
            address: self.shared_value("outlet.address"),
            country: None,
        };
        (!outlet.provider.is_empty() && !outlet.address.is_empty()).then_some(outlet)
    }

    /// Builds the document of one case from the scan of this paper after it was sealed, with the printed values as its content.
    /// `None` if no rule asks for this kind of paper.
    pub fn scan_to_document(
        &self,
        case: &Case,
        file: &ScannedFile,
        outlets: &[ServiceOutlet],
    ) -> Option<Document> {
        let (kind, code) = scans::document_of_paper(Kind::from_name(&self.kind)?)?;

        let is_letter = kind == DocumentKind::AfterSalesConfirmation;
        let own_number = self
            .issue_mark()
            .filter(|_| matches!(kind, DocumentKind::Invoice | DocumentKind::Contract))
            .map(|issue| issue.number);
        let vin = case.vin.as_str();

        let mut document = Document {
            id: Uuid::nil(),
            kind,
            code: code.to_owned(),
            number: own_number.unwrap_or_else(|| self.number.clone()),
            issuer: self.shared_value(if is_letter {
                "maker.name"
            } else {
                "exporter.name"
            }),
            issuer_kind: if is_letter {
                IssuerKind::Manufacturer
            } else {
                IssuerKind::Exporter
            },
            issued: Some(self.date),
            valid_until: None,
            sha256: file.sha256.clone(),
            media_type: file.media_type.clone(),
            size_bytes: file.size_bytes,
            sealed: true,
            statements: DocumentContent {
                owner_name: self.shared_value("exporter.name"),
                vins: self.vins().filter_map(|vin| vin.parse().ok()).collect(),
                brand: self.car_value(vin, "car.brand"),
                model: self.car_value(vin, "car.model"),
                first_registered: self.car_value(vin, "car.first_registered").parse().ok(),
                destination: self.shared_value("shipment.destination").parse().ok(),
                engine_number: self.car_value(vin, "car.engine_number"),
                manufacturer: self.shared_value("maker.name"),
                service_outlets: if is_letter {
                    outlets.to_vec()
                } else {
                    Vec::new()
                },
                language: "zh".to_owned(),
                ..DocumentContent::default()
            },
            attached_at: OffsetDateTime::UNIX_EPOCH,
            attached_by: String::new(),
            replaced_by: None,
            file_name: String::new(),
        };
        if kind == DocumentKind::Contract {
            self.add_contract_statements(&mut document);
        }
        Some(document)
    }

    /// A contract may name a car by its sales title, so it says nothing about the registered model.
    fn add_contract_statements(&self, document: &mut Document) {
        let signed_on = self.shared_value("contract.date").parse().ok();
        document.issued = signed_on.and_then(PartialDate::exact).or(document.issued);
        document.file_name = format!("{}-{}", self.kind, self.number);

        let statements = &mut document.statements;
        statements.after_sales_terms = Some(!self.shared_value(AFTER_SALES).is_empty());
        PRINTED_CONTRACT_LANGUAGE.clone_into(&mut statements.language);
        statements.brand.clear();
        statements.model.clear();
    }
}

fn is_vin_of(case: &Case, vin: &str) -> bool {
    let mut vins = case.former_vins.iter().chain([&case.vin]);
    vins.any(|own| own.as_str() == vin)
}

fn hash_to_print_number(parts: &[&[u8]]) -> String {
    let mut number = Digest::of_parts(parts).to_string().to_uppercase();
    number.truncate(PRINT_NUMBER_DIGITS);
    number
}
