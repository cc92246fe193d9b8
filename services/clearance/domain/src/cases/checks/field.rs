//! Values that checks compare: facts, and values known only from the case or its evidence.

use std::collections::BTreeMap;

use serde_json::Value;
use time::Date;
use tongguan_facts::Fact;
use tongguan_vocabulary::{Odometer, PartialDate, latest_licence_end_date};

use crate::cases::case::{Case, Trip};
use crate::cases::evidence::{FactMap, GatheredEvidence};

/// Name of a value, and its label in English and Chinese.
#[derive(Debug, Clone, Copy)]
pub(super) struct CheckedField {
    pub(super) name: &'static str,
    pub(super) en: &'static str,
    pub(super) zh: &'static str,
}

pub(super) const fn field(name: &'static str, en: &'static str, zh: &'static str) -> CheckedField {
    CheckedField { name, en, zh }
}

// The trip.
pub(super) const CONTRACT: CheckedField =
    field(Fact::ContractDate.name(), "contract date", "合同日期");
pub(super) const APPLICATION: CheckedField = field(
    Fact::ApplicationDate.name(),
    "licence application",
    "许可证申请日",
);
pub(super) const BILL_OF_LADING: CheckedField =
    field(Fact::BillOfLading.name(), "bill of lading", "提单日期");
pub(super) const DEPARTURE: CheckedField = field(Fact::Departure.name(), "departure", "启运日期");
pub(super) const ARRIVAL: CheckedField = field(Fact::Arrival.name(), "arrival", "到达日期");
pub(super) const DECLARATION: CheckedField = field(
    Fact::Declaration.name(),
    "import declaration",
    "进口申报日期",
);
pub(super) const REGISTERED_ABROAD: CheckedField = field(
    Fact::RegistrationAtDestination.name(),
    "registration at the destination",
    "目的地登记日期",
);
pub(super) const VALUE: CheckedField = field(
    "trip.value_usd",
    "contract value in dollars",
    "合同金额（美元）",
);

// The licence.
pub(super) const LICENCE_END: CheckedField = field(
    "licence.valid_until",
    "last day of the licence",
    "许可证有效期止日",
);
pub(super) const LONGEST_LICENCE: CheckedField = field(
    "licence.longest",
    "last day that a licence applied for then can have",
    "届时申领的许可证最长有效期止日",
);

// The vehicle.
pub(super) const SUBMITTED: CheckedField = field("case.submitted", "day of submission", "提交日期");
pub(super) const MANUFACTURED: CheckedField =
    field(Fact::Manufactured.name(), "manufacture", "出厂日期");
pub(super) const FIRST_REGISTERED: CheckedField = field(
    Fact::FirstRegistered.name(),
    "first registration",
    "初次登记日期",
);
pub(super) const MODEL_YEAR: CheckedField = field(Fact::ModelYear.name(), "model year", "车型年份");
pub(super) const TRANSFER: CheckedField = field(
    Fact::TransferPendingExport.name(),
    "transfer pending export",
    "转让待出口日期",
);
pub(super) const CATEGORY: CheckedField = field(Fact::Category.name(), "category", "车辆类别");
pub(super) const POWERTRAIN: CheckedField =
    field(Fact::Powertrain.name(), "powertrain", "动力类型");
pub(super) const EMISSION_STAGE: CheckedField =
    field(Fact::EmissionChina.name(), "emission stage", "排放阶段");
pub(super) const SEATS: CheckedField = field(Fact::Seats.name(), "number of seats", "座位数");
pub(super) const DISPLACEMENT: CheckedField =
    field(Fact::EngineCc.name(), "displacement in cm³", "排量（毫升）");
pub(super) const FUEL: CheckedField = field("registry.fuel", "fuel", "燃料种类");
pub(super) const POWER: CheckedField = field(Fact::PowerKw.name(), "power in kW", "功率（千瓦）");
pub(super) const GROSS_MASS: CheckedField = field(
    Fact::GrossMassKg.name(),
    "gross mass in kg",
    "总质量（千克）",
);
pub(super) const CURB_MASS: CheckedField = field(
    Fact::CurbMassKg.name(),
    "curb mass in kg",
    "整备质量（千克）",
);

// The inspection.
pub(super) const INSPECTED: CheckedField =
    field(Fact::InspectionPerformed.name(), "inspection", "检测日期");
pub(super) const REPORT_END: CheckedField = field(
    "inspection.valid_until",
    "last day of the inspection report",
    "检测报告有效期止日",
);
pub(super) const ODOMETER: CheckedField = field(
    "inspection.odometer_km",
    "odometer at the inspection in km",
    "检测时里程（公里）",
);
pub(super) const BATTERY_HEALTH: CheckedField = field(
    Fact::BatterySoh.name(),
    "battery health in percent",
    "电池健康度（%）",
);

/// The values of a case that the consistency checks compare, looked up by [`CheckedField`].
#[derive(Default)]
pub(super) struct CaseValues<'a> {
    /// Dates of the trip, the licence and the evidence. They take precedence over the facts, which have dates as text.
    days: BTreeMap<&'static str, PartialDate>,
    /// Other values that no rule reads.
    other_values: BTreeMap<&'static str, Value>,
    /// The facts that the rules evaluated.
    facts: Option<&'a FactMap>,
    pub(super) gathered: Option<&'a GatheredEvidence>,
    pub(super) case: Option<&'a Case>,
    pub(super) vin: &'a str,
    /// The version of the checks that judges the case.
    pub(super) version: u32,
}

impl<'a> CaseValues<'a> {
    /// Collects the dates and values of the trip, the vehicle and the inspection, for checks before a decision.
    pub(super) fn from_case(
        version: u32,
        case: &'a Case,
        gathered: &'a GatheredEvidence,
        facts: &'a FactMap,
    ) -> Self {
        let mut values = Self {
            facts: Some(facts),
            gathered: Some(gathered),
            case: Some(case),
            vin: case.vin.as_str(),
            version,
            ..Self::from_trip(&case.trip)
        };

        // The date as planned at submission. Submitting the licence batch later does not change it.
        let application = case.trip.application_date.or(case.submitted_on);
        values.set_date(APPLICATION, application);
        values.set_date(LONGEST_LICENCE, application.map(latest_licence_end_date));
        values.set_date(SUBMITTED, case.submitted_on);

        if let Some(vehicle) = &gathered.vehicle {
            values.set_date(MANUFACTURED, vehicle.manufactured);
            values.set_date(FIRST_REGISTERED, vehicle.first_registered);
            let transfer = vehicle.transfer.as_ref();
            values.set_date(TRANSFER, transfer.and_then(|transfer| transfer.date));
            let fuel = Some(vehicle.fuel.as_str());
            values.set_value(FUEL, fuel.filter(|fuel| !fuel.is_empty()));
        }

        if let Some(inspection) = &gathered.inspection {
            values.set_date(INSPECTED, inspection.date);
            values.set_date(REPORT_END, inspection.valid_until);
            values.set_value(ODOMETER, inspection.odometer.map(Odometer::to_km));
        }
        values
    }

    /// Values of the planned trip only.
    pub(super) fn from_trip(trip: &Trip) -> Self {
        let mut values = Self::default();
        values.set_date(APPLICATION, trip.application_date);
        values.set_date(CONTRACT, trip.contract_date);
        values.set_date(BILL_OF_LADING, trip.bill_of_lading);
        values.set_date(DEPARTURE, trip.departure);
        values.set_date(ARRIVAL, trip.arrival);
        values.set_date(DECLARATION, trip.declaration);
        values.set_date(REGISTERED_ABROAD, trip.registration_at_destination);
        values.set_value(VALUE, Some(trip.value_usd).filter(|value| *value > 0));
        values
    }

    /// Values of the trip and of the licence granted for it.
    pub(super) fn from_licensed_trip(trip: &Trip, licence_end: Date) -> Self {
        let mut values = Self::from_trip(trip);
        values.set_date(LICENCE_END, Some(licence_end));
        values
    }

    fn set_date(&mut self, field: CheckedField, day: Option<impl Into<PartialDate>>) {
        if let Some(day) = day {
            self.days.insert(field.name, day.into());
        }
    }

    fn set_value(&mut self, field: CheckedField, value: Option<impl Into<Value>>) {
        if let Some(value) = value {
            self.other_values.insert(field.name, value.into());
        }
    }

    fn get(&self, field: &CheckedField) -> Option<&Value> {
        let fact = || self.facts?.get(field.name);
        self.other_values.get(field.name).or_else(fact)
    }

    pub(super) fn date_of(&self, field: &CheckedField) -> Option<PartialDate> {
        let declared = || self.text_of(field)?.parse::<PartialDate>().ok();
        self.days.get(field.name).copied().or_else(declared)
    }

    /// The year of a date, or a plain year number.
    pub(super) fn year_of(&self, field: &CheckedField) -> Option<i32> {
        let plain_year = || i32::try_from(self.get(field)?.as_i64()?).ok();
        self.date_of(field)
            .map(PartialDate::year)
            .or_else(plain_year)
    }

    pub(super) fn number_of(&self, field: &CheckedField) -> Option<f64> {
        self.get(field)?.as_f64()
    }

    pub(super) fn text_of(&self, field: &CheckedField) -> Option<&str> {
        self.get(field)?.as_str()
    }

    /// The value formatted for people; empty if unknown.
    pub(super) fn display_text_of(&self, field: &CheckedField) -> String {
        if let Some(day) = self.days.get(field.name) {
            return day.to_string();
        }
        match self.get(field) {
            Some(Value::String(text)) => text.clone(),
            Some(other) => other.to_string(),
            None => String::new(),
        }
    }

    /// Returns true if the fact `documents`, which lists the case's acceptable documents, has one with this code.
    pub(super) fn has_document(&self, code: &str) -> bool {
        let documents = self
            .facts
            .and_then(|facts| facts.get("documents"))
            .and_then(Value::as_array);
        documents.is_some_and(|documents| documents.iter().any(|document| document["code"] == code))
    }
}
