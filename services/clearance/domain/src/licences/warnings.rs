//! Warns of what can make the authority refuse a batch's application, or make its licence end too early.
//!
//! These are warnings, not refusals: the rule of one contract, district and mode of transport was read in the licence rules of
//! 2009, and only the authority knows the day on which it will issue the licence.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use time::Date;
use tongguan_vocabulary::{
    PartialDate, Vin, is_declaration_number, is_deregistration_number,
    is_import_declaration_number, is_licence_number, latest_licence_end_date,
};

use super::{Batch, BatchState};
use crate::cases::case::Case;
use crate::cases::document::DocumentKind;

/// What a case stated about its shipment when it joined a batch. An empty text is unknown, and agrees with everything.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shipment {
    /// Number of the contract.
    pub contract: String,
    /// Customs office of the export declaration.
    pub customs_office: String,
    /// Mode of entry into the destination.
    pub entry_mode: String,
    /// Departure from China.
    pub departure: Option<PartialDate>,
    /// Last day of the inspection report, which limits the certificate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report_last_day: Option<Date>,
}

impl Shipment {
    pub(super) fn from_case(case: &Case) -> Self {
        let contract = case.latest_document(DocumentKind::Contract);

        Self {
            contract: contract.map_or_else(String::new, |contract| {
                contract.number.trim().to_uppercase()
            }),
            customs_office: case.trip.customs_office.trim().to_owned(),
            entry_mode: case.trip.entry_mode.clone(),
            departure: case.trip.departure,
            report_last_day: case.report_last_day(),
        }
    }

    /// The first two digits of an office's four-digit code. The name of an office does not tell its district.
    fn customs_district(&self) -> &str {
        const OFFICE_CODE_DIGITS: usize = 4;
        const DISTRICT_DIGITS: usize = 2;

        let office = self.customs_office.as_str();
        let is_code =
            office.len() == OFFICE_CODE_DIGITS && office.bytes().all(|byte| byte.is_ascii_digit());
        if is_code {
            &office[..DISTRICT_DIGITS]
        } else {
            ""
        }
    }

    /// A vehicle on its own wheels goes by road, like one on a lorry.
    fn transport_mode(&self) -> &str {
        match self.entry_mode.as_str() {
            "own_wheels" => "land",
            mode => mode,
        }
    }
}

/// Something to correct: before the application, or a number that looks mistyped.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BatchWarning {
    /// A licence issued today would end before these vehicles depart.
    LicenceEndsBeforeDeparture {
        /// The last day of that licence.
        last_day: Date,
        /// The vehicles that depart later.
        vins: Vec<Vin>,
    },
    /// The inspection reports of these vehicles have ended, so their certificates would expire at once.
    ReportsEnded(Vec<Vin>),
    /// The cases have these contract numbers.
    SeveralContracts(Vec<String>),
    /// The cases are declared in these customs districts.
    SeveralCustomsDistricts(Vec<String>),
    /// The cases travel by these modes.
    SeveralTransportModes(Vec<String>),
    /// The destination is the European Union, but a licence names a country.
    DestinationIsNoCountry,
    /// The licence number has another shape than real ones.
    OddLicenceNumber(String),
    /// The declaration number has another shape than real ones.
    OddDeclarationNumber(String),
    /// The declaration number seems to be that of an import.
    ImportDeclarationNumber(String),
    /// The number of the deregistration document cannot be a real one.
    OddDeregistrationNumber(String),
}

/// The official numbers of an export. One that is not known is empty. Releases up to 0.7.0 stored any text.
#[derive(Debug, Clone, Copy, Default)]
pub struct OfficialNumbers<'a> {
    /// Of the licence, unless that is simulated.
    pub licence: &'a str,
    /// Of the export declaration.
    pub declaration: &'a str,
    /// Of the deregistration document.
    pub deregistration: &'a str,
}

impl<'a> OfficialNumbers<'a> {
    /// The numbers that are recorded for a case.
    pub fn of_case(case: &'a Case) -> Self {
        let licence = case.licence.as_ref().filter(|licence| !licence.simulated);
        Self {
            licence: licence.map_or("", |licence| &licence.number),
            declaration: case.way_out.exit().map_or("", |exit| &exit.declaration),
            deregistration: case.way_out.deregistration_document(),
        }
    }

    /// One warning for each number that looks mistyped.
    pub fn find_warnings(self) -> Vec<BatchWarning> {
        let if_odd = |number: &str, fits: fn(&str) -> bool| {
            (!number.is_empty() && !fits(number)).then(|| number.to_owned())
        };
        let warnings = [
            if_odd(self.licence, is_licence_number).map(BatchWarning::OddLicenceNumber),
            if_odd(self.declaration, is_declaration_number).map(BatchWarning::OddDeclarationNumber),
            if_odd(self.declaration, |number| {
                !is_import_declaration_number(number)
            })
            .map(BatchWarning::ImportDeclarationNumber),
            if_odd(self.deregistration, is_deregistration_number)
                .map(BatchWarning::OddDeregistrationNumber),
        ];
        warnings.into_iter().flatten().collect()
    }
}

impl Batch {
    /// Copies the trips of these cases into their lines. The cases need no documents.
    pub fn update_shipments(&mut self, cases: &[Case]) {
        for line in &mut self.lines {
            if let Some(case) = cases.iter().find(|case| case.id == line.case) {
                line.shipment = Shipment {
                    contract: std::mem::take(&mut line.shipment.contract),
                    ..Shipment::from_case(case)
                };
            }
        }
    }

    /// Finds what could make the authority refuse the licence application, or make the licence end before a car departs.
    /// Once the batch is licensed, finds only numbers that look mistyped.
    pub fn find_warnings(&self, today: Date) -> Vec<BatchWarning> {
        if !matches!(self.state, BatchState::Open | BatchState::Submitted) {
            let licence = self.licence.as_ref().filter(|licence| !licence.simulated);
            let numbers = OfficialNumbers {
                licence: licence.map_or("", |licence| &licence.number),
                declaration: &self.declaration,
                deregistration: "",
            };
            return numbers.find_warnings();
        }

        let last_day = latest_licence_end_date(today);
        let departs_later = |shipment: &Shipment| {
            shipment
                .departure
                .is_some_and(|departure| departure.first() > last_day)
        };
        let has_report_ended =
            |shipment: &Shipment| shipment.report_last_day.is_some_and(|day| day < today);

        let mut warnings = Vec::new();
        if let Some(vins) = self.find_vins(has_report_ended) {
            warnings.push(BatchWarning::ReportsEnded(vins));
        }
        if let Some(vins) = self.find_vins(departs_later) {
            warnings.push(BatchWarning::LicenceEndsBeforeDeparture { last_day, vins });
        }
        if let Some(contracts) = self.find_differing_values(|shipment| &shipment.contract) {
            warnings.push(BatchWarning::SeveralContracts(contracts));
        }
        if let Some(districts) = self.find_differing_values(Shipment::customs_district) {
            warnings.push(BatchWarning::SeveralCustomsDistricts(districts));
        }
        if let Some(modes) = self.find_differing_values(Shipment::transport_mode) {
            warnings.push(BatchWarning::SeveralTransportModes(modes));
        }
        if self.destination.as_str() == "EU" {
            warnings.push(BatchWarning::DestinationIsNoCountry);
        }
        warnings
    }

    /// The vehicles whose shipments meet a condition, if there are any.
    fn find_vins(&self, condition: impl Fn(&Shipment) -> bool) -> Option<Vec<Vin>> {
        let vins: Vec<Vin> = self
            .lines
            .iter()
            .filter(|line| condition(&line.shipment))
            .map(|line| line.vin)
            .collect();

        (!vins.is_empty()).then_some(vins)
    }

    /// The known values of one property of the shipments, if they differ.
    fn find_differing_values(&self, property: fn(&Shipment) -> &str) -> Option<Vec<String>> {
        let values: BTreeSet<&str> = self
            .lines
            .iter()
            .map(|line| property(&line.shipment))
            .filter(|value| !value.is_empty())
            .collect();

        (values.len() > 1).then(|| values.into_iter().map(str::to_owned).collect())
    }
}
