//! The facts about one import that a tariff can read.

use std::ops::RangeInclusive;

use rust_decimal::Decimal;
use serde::Deserialize;
use time::Date;
use tongguan_vocabulary::add_months;

use crate::car_fact::CarFact;
use crate::causes::UncertaintyCauses;
use crate::money::{Amount, Money};
use crate::quantity::UncertainNumber;
use crate::truth::Truth;
use crate::vehicle_class::{Body, VehicleClass, gross_mass_of_category};

/// One vehicle and its import. A fact that is `None` is not known, and gives a range.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Car {
    /// The UNECE vehicle category, such as M1.
    pub category: String,
    /// The body of a commercial vehicle.
    pub body: Option<Body>,
    /// The greatest permitted mass in kg.
    pub gross_mass_kg: Option<Amount>,
    /// The expected day of the import declaration. It selects the tariff, and ages count to it.
    pub declared_on: Date,
    /// The day of the registration at the destination, if it is stated. Charges that fall due then go by it.
    pub registered_on: Option<Date>,
    /// The first and the last possible day of manufacture.
    pub manufactured: Option<RangeInclusive<Date>>,
    /// The likeliest of those days, if something speaks for another than the middle one.
    pub likely_manufactured: Option<Date>,
    /// The last possible day of the first registration.
    pub first_registered: Option<Date>,
    /// The kind of drive.
    pub powertrain: Option<Powertrain>,
    /// The kinds that an unknown drive cannot be. A hybrid of no stated kind is no battery car.
    pub excluded_powertrains: Vec<Powertrain>,
    /// Whether the engine runs on diesel.
    pub is_diesel: Option<bool>,
    /// True if the engine is stated to run on liquefied petroleum gas.
    pub is_lpg: bool,
    /// The engine's displacement in cc.
    pub engine_cc: Option<Amount>,
    /// The engine's power in kW; of a battery car, the motors' peak power.
    pub power_kw: Option<Amount>,
    /// The peak power of a hybrid's electric motors in kW.
    pub motor_power_kw: Option<Amount>,
    /// The electric motors' 30-minute power in kW.
    pub power_30min_kw: Option<Amount>,
    /// The traction battery's capacity in kWh.
    pub battery_kwh: Option<Amount>,
    /// The number of seats, with the driver's.
    pub seats: Option<Amount>,
    /// The number of the Euro emission class.
    pub euro_class: Option<Amount>,
    /// The class that the Chinese emission stage suggests, if none is stated.
    pub likely_euro_class: Option<Decimal>,
    /// Whether the steering wheel is on the right.
    pub is_right_hand_drive: Option<bool>,
    /// True if the steering wheel is stated to have been moved to the other side.
    pub has_converted_steering: bool,
    /// Whether the car was ever registered.
    pub is_used: Option<bool>,
    /// Whether a private person imports the car for own use.
    pub is_private_import: Option<bool>,
    /// True if the importer is stated to hold a licence for international haulage.
    pub is_licensed_carrier: bool,
    /// True if the importer is stated to have imported another vehicle in the quota period.
    pub is_repeated_import: bool,
    /// Whether a duty-free quota still has room.
    pub is_quota_open: Option<bool>,
    /// The invoice price without freight.
    pub price: Option<Money>,
    /// Freight and insurance to the destination's border.
    pub freight: Option<Money>,
    /// The authority's price of the model when new, such as Kenya's CRSP.
    pub list_price: Option<Money>,
    /// The customs value that the authority assessed, with freight.
    pub customs_value: Option<Money>,
    /// The id of the customs procedure to use. Without it the estimate takes the cheapest.
    pub route: Option<String>,
}

impl Car {
    /// A car of which only the category and the day of the declaration are known.
    pub fn new(category: &str, declared_on: Date) -> Self {
        Self {
            category: category.to_owned(),
            body: None,
            gross_mass_kg: None,
            declared_on,
            registered_on: None,
            manufactured: None,
            likely_manufactured: None,
            first_registered: None,
            powertrain: None,
            excluded_powertrains: Vec::new(),
            is_diesel: None,
            is_lpg: false,
            engine_cc: None,
            power_kw: None,
            motor_power_kw: None,
            power_30min_kw: None,
            battery_kwh: None,
            seats: None,
            euro_class: None,
            likely_euro_class: None,
            is_right_hand_drive: None,
            has_converted_steering: false,
            is_used: None,
            is_private_import: None,
            is_licensed_carrier: false,
            is_repeated_import: false,
            is_quota_open: None,
            price: None,
            freight: None,
            list_price: None,
            customs_value: None,
            route: None,
        }
    }

    /// The class of the vehicle; `None` if it is unknown, or another one such as a motorcycle.
    pub fn class(&self) -> Option<VehicleClass> {
        VehicleClass::of(&self.category, self.body)
    }

    fn is_trailer(&self) -> bool {
        self.class() == Some(VehicleClass::Trailer)
    }

    /// The value of an input on the day of a declaration. A sum of money stays in its own currency.
    pub(crate) fn read_input(&self, input: FormulaInput, day: Date) -> UncertainNumber {
        let causes = input
            .fact()
            .map_or(UncertaintyCauses::NONE, UncertaintyCauses::from_fact);
        let unknown = UncertainNumber::unknown(causes);
        let number = |amount: Option<Amount>| {
            amount.map_or(unknown, |amount| {
                UncertainNumber::from_amount(amount, causes)
            })
        };
        let age = |count_age: fn(Date, Date) -> Decimal| match &self.manufactured {
            // The latest possible day of manufacture gives the lowest age.
            Some(days) => UncertainNumber::between(
                count_age(*days.end(), day),
                count_age(*days.start(), day),
                causes,
            ),
            None => unknown,
        };

        match input {
            FormulaInput::Day => UncertainNumber::exactly(date_as_yyyymmdd(day)),
            FormulaInput::Year => UncertainNumber::exactly(day.year().into()),
            FormulaInput::Age => age(age_in_years),
            FormulaInput::CalendarAge => age(age_in_calendar_years),
            FormulaInput::YearsRegistered => {
                UncertainNumber::exactly(age_in_years(self.first_registered.unwrap_or(day), day))
            }
            FormulaInput::EngineCc
            | FormulaInput::PowerKw
            | FormulaInput::MotorPowerKw
            | FormulaInput::Power30MinKw
            | FormulaInput::BatteryKwh
                if self.is_trailer() =>
            {
                UncertainNumber::ZERO
            }
            FormulaInput::EngineCc if self.powertrain == Some(Powertrain::Battery) => {
                UncertainNumber::ZERO
            }
            FormulaInput::EngineCc => number(self.engine_cc),
            FormulaInput::PowerKw => number(self.power_kw),
            FormulaInput::MotorPowerKw if self.powertrain == Some(Powertrain::Battery) => {
                self.read_input(FormulaInput::PowerKw, day)
            }
            FormulaInput::MotorPowerKw => number(self.motor_power_kw),
            FormulaInput::Power30MinKw => number(self.power_30min_kw),
            FormulaInput::BatteryKwh => number(self.battery_kwh),
            FormulaInput::Seats => number(self.seats),
            FormulaInput::EuroClass => number(self.euro_class),
            FormulaInput::GrossMassKg => number(
                self.gross_mass_kg
                    .or_else(|| gross_mass_of_category(&self.category)),
            ),
            FormulaInput::Money(money_input) => UncertainNumber {
                follows_invoice: money_input == MoneyInput::Price,
                ..number(
                    self.stated_money(money_input)
                        .map(|money| Amount::exactly(money.amount)),
                )
            },
        }
    }

    /// The value of a yes-or-no input. It is open if the fact behind it is missing.
    pub(crate) fn read_flag(&self, flag: FlagInput) -> Truth {
        let (value, fact) = match flag {
            FlagInput::Class(class) => return Truth::from(self.class() == Some(class)),
            FlagInput::SpecialPurpose => {
                return Truth::from(self.body == Some(Body::SpecialPurpose));
            }
            FlagInput::ConvertedSteering => return Truth::from(self.has_converted_steering),
            FlagInput::LicensedCarrier => return Truth::from(self.is_licensed_carrier),
            FlagInput::Lpg => return Truth::from(self.is_lpg),
            FlagInput::RepeatedImport => return Truth::from(self.is_repeated_import),
            FlagInput::Powertrain(_) | FlagInput::Diesel if self.is_trailer() => {
                return Truth::False;
            }
            // Only categories N2 and N3 have tractor units.
            FlagInput::TractorUnit if !matches!(self.category.as_str(), "" | "N2" | "N3") => {
                return Truth::False;
            }
            FlagInput::TractorUnit => (
                self.body.map(|body| body == Body::TractorUnit),
                CarFact::Body,
            ),
            FlagInput::Powertrain(kind)
                if self.powertrain.is_none() && self.excluded_powertrains.contains(&kind) =>
            {
                return Truth::False;
            }
            FlagInput::Powertrain(kind) => (
                self.powertrain.map(|powertrain| powertrain == kind),
                CarFact::Powertrain,
            ),
            FlagInput::Diesel => (self.is_diesel, CarFact::Fuel),
            FlagInput::RightHandDrive => (self.is_right_hand_drive, CarFact::Steering),
            FlagInput::Used => (self.is_used, CarFact::Used),
            FlagInput::Private => (self.is_private_import, CarFact::Importer),
            FlagInput::QuotaOpen => (self.is_quota_open, CarFact::QuotaOpen),
        };
        value.map_or(Truth::Open(UncertaintyCauses::from_fact(fact)), Truth::from)
    }

    /// The sum that a money input names, if it is stated.
    pub(crate) fn stated_money(&self, input: MoneyInput) -> Option<Money> {
        match input {
            MoneyInput::Price => self.price,
            MoneyInput::Freight => self.freight,
            MoneyInput::ListPrice => self.list_price,
            MoneyInput::CustomsValue => self.customs_value,
        }
    }
}

/// The kinds of drive that tariffs tell apart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Powertrain {
    /// A combustion engine alone.
    Engine,
    /// An engine with a small motor that cannot drive the car.
    MildHybrid,
    /// A parallel hybrid without a plug.
    Hybrid,
    /// A parallel hybrid with a plug.
    PlugInHybrid,
    /// A range extender: the engine only charges the battery.
    SeriesHybrid,
    /// A battery alone.
    Battery,
    /// A fuel cell.
    FuelCell,
}

/// A name that formulas use for a fact that is a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FormulaInput {
    /// The day of the declaration as a number YYYYMMDD.
    Day,
    Year,
    /// Years from manufacture to the declaration; a whole number on the anniversary.
    Age,
    /// The year of the declaration less the year of manufacture.
    CalendarAge,
    /// The years that have surely passed since the first registration; 0 if that is unknown.
    YearsRegistered,
    EngineCc,
    PowerKw,
    MotorPowerKw,
    Power30MinKw,
    BatteryKwh,
    Seats,
    EuroClass,
    GrossMassKg,
    Money(MoneyInput),
}

/// An input that is a sum of money.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MoneyInput {
    Price,
    Freight,
    ListPrice,
    CustomsValue,
}

impl FormulaInput {
    /// The input that formulas call by this name.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "day" => Self::Day,
            "year" => Self::Year,
            "age" => Self::Age,
            "calendar_age" => Self::CalendarAge,
            "years_registered" => Self::YearsRegistered,
            "engine_cc" => Self::EngineCc,
            "power_kw" => Self::PowerKw,
            "motor_power_kw" => Self::MotorPowerKw,
            "power_30min_kw" => Self::Power30MinKw,
            "battery_kwh" => Self::BatteryKwh,
            "seats" => Self::Seats,
            "euro_class" => Self::EuroClass,
            "gross_mass_kg" => Self::GrossMassKg,
            "price" => Self::Money(MoneyInput::Price),
            "freight" => Self::Money(MoneyInput::Freight),
            "list_price" => Self::Money(MoneyInput::ListPrice),
            "customs_value" => Self::Money(MoneyInput::CustomsValue),
            _ => return None,
        })
    }

    /// The fact behind the input; `None` for an input that always has a value.
    pub(crate) fn fact(self) -> Option<CarFact> {
        Some(match self {
            Self::Day | Self::Year | Self::YearsRegistered => return None,
            Self::Age | Self::CalendarAge => CarFact::Manufactured,
            Self::EngineCc => CarFact::EngineCc,
            Self::PowerKw => CarFact::PowerKw,
            Self::MotorPowerKw => CarFact::MotorPowerKw,
            Self::Power30MinKw => CarFact::Power30MinKw,
            Self::BatteryKwh => CarFact::BatteryKwh,
            Self::Seats => CarFact::Seats,
            Self::EuroClass => CarFact::EuroClass,
            Self::GrossMassKg => CarFact::GrossMassKg,
            Self::Money(MoneyInput::Price) => CarFact::Price,
            Self::Money(MoneyInput::Freight) => CarFact::Freight,
            Self::Money(MoneyInput::ListPrice) => CarFact::ListPrice,
            Self::Money(MoneyInput::CustomsValue) => CarFact::CustomsValue,
        })
    }
}

/// A name that conditions use for a fact that is yes or no.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FlagInput {
    Class(VehicleClass),
    TractorUnit,
    SpecialPurpose,
    Powertrain(Powertrain),
    Diesel,
    Lpg,
    RightHandDrive,
    ConvertedSteering,
    Used,
    Private,
    LicensedCarrier,
    RepeatedImport,
    QuotaOpen,
}

impl FlagInput {
    /// The input that conditions call by this name.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "truck" => Self::Class(VehicleClass::Truck),
            "bus" => Self::Class(VehicleClass::Bus),
            "trailer" => Self::Class(VehicleClass::Trailer),
            "tractor_unit" => Self::TractorUnit,
            "special_purpose" => Self::SpecialPurpose,
            "mild_hybrid" => Self::Powertrain(Powertrain::MildHybrid),
            "hybrid" => Self::Powertrain(Powertrain::Hybrid),
            "plug_in_hybrid" => Self::Powertrain(Powertrain::PlugInHybrid),
            "series_hybrid" => Self::Powertrain(Powertrain::SeriesHybrid),
            "battery" => Self::Powertrain(Powertrain::Battery),
            "diesel" => Self::Diesel,
            "lpg" => Self::Lpg,
            "right_hand_drive" => Self::RightHandDrive,
            "converted_steering" => Self::ConvertedSteering,
            "used" => Self::Used,
            "private" => Self::Private,
            "licensed_carrier" => Self::LicensedCarrier,
            "repeated_import" => Self::RepeatedImport,
            "quota_open" => Self::QuotaOpen,
            _ => return None,
        })
    }
}

/// A day as the number YYYYMMDD, which formulas and tables can compare.
pub(crate) fn date_as_yyyymmdd(day: Date) -> Decimal {
    (day.year() * 10_000 + i32::from(u8::from(day.month())) * 100 + i32::from(day.day())).into()
}

/// The age in years. It is a whole number on an anniversary, and a half on the day six months later.
pub(crate) fn age_in_years(manufactured: Date, day: Date) -> Decimal {
    const MONTHS_PER_HALF_YEAR: i32 = 6;

    if day <= manufactured {
        return Decimal::ZERO;
    }

    // Start with an overestimate, and count down to the half years that are complete.
    let mut half_years = (day.year() - manufactured.year()) * 2 + 1;
    while add_months(manufactured, half_years * MONTHS_PER_HALF_YEAR) > day {
        half_years -= 1;
    }

    // A day counts as 0.0027 years, so that the 183 days before the next half year stay below it.
    const HALF_YEAR_IN_TEN_THOUSANDTHS: i64 = 5_000;
    const DAY_IN_TEN_THOUSANDTHS: i64 = 27;
    let days = (day - add_months(manufactured, half_years * MONTHS_PER_HALF_YEAR)).whole_days();
    let ten_thousandths =
        i64::from(half_years) * HALF_YEAR_IN_TEN_THOUSANDTHS + days * DAY_IN_TEN_THOUSANDTHS;
    Decimal::new(ten_thousandths, 4)
}

/// The year of `day` minus the year of manufacture, but at least zero.
fn age_in_calendar_years(manufactured: Date, day: Date) -> Decimal {
    (day.year() - manufactured.year()).max(0).into()
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;

    #[test]
    fn age_reaches_a_full_year_only_on_the_anniversary() {
        let age_on = |day| age_in_years(date!(2023 - 08 - 15), day);

        assert!(age_on(date!(2026 - 08 - 14)) < 3.into());
        assert_eq!(age_on(date!(2026 - 08 - 15)), 3.into());
        assert!(age_on(date!(2026 - 08 - 16)) > 3.into());
        assert_eq!(age_on(date!(2027 - 02 - 15)), Decimal::new(35, 1));
    }

    #[test]
    fn car_of_29_february_has_its_anniversary_on_the_28th() {
        assert_eq!(
            age_in_years(date!(2024 - 02 - 29), date!(2027 - 02 - 28)),
            3.into()
        );
    }
}
