//! The typical values of the facts that listings leave vague.

use rust_decimal::Decimal;
use time::Date;

use crate::car::{Car, FormulaInput};
use crate::car_fact::CarFact;
use crate::money::{Amount, Currency, Money};

/// The tariffs take freight that nobody stated as up to this many US dollars. The middle counts as typical.
const MAX_FREIGHT_DOLLARS: i64 = 3_000;
/// The share of the peak power that laboratories take for an undocumented 30-minute power. Russia's tariff has the source.
const TYPICAL_30_MINUTE_PERCENT: i64 = 45;
/// The lowest and the highest share among tested models, from the same source.
const TESTED_30_MINUTE_PERCENTS: [i64; 2] = [25, 54];

/// A value that is assumed for a vague or missing fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Assumption {
    /// The day of manufacture.
    Manufactured(Date),
    /// The displacement in cc.
    EngineCc(Decimal),
    /// The 30-minute power in kW.
    Power30MinKw(Decimal),
    /// The 30-minute power in percent of a peak power that is unknown.
    Power30MinPercent(Decimal),
    /// The peak power in kW. It has no typical value, and is only tried.
    PowerKw(Decimal),
    /// The peak power of a hybrid's motors in kW, which is likewise only tried.
    MotorPowerKw(Decimal),
    /// The number of the Euro emission class.
    EuroClass(Decimal),
    /// Freight and insurance in US dollars.
    FreightDollars(Decimal),
    /// The dearest case that this fact leaves open; without a fact, the dearest reading of sources that differ.
    DearerCase(Option<CarFact>),
}

impl Assumption {
    /// The typical value of a fact; `None` if it has none, as a price has not, or if the car has an exact one.
    pub(super) fn typical(fact: CarFact, car: &Car) -> Option<Self> {
        match fact {
            CarFact::Manufactured => {
                let (first, last) = car.manufactured.clone()?.into_inner();
                let day = car
                    .likely_manufactured
                    .unwrap_or(first + (last - first) / 2);
                (first < last).then(|| Self::Manufactured(day.clamp(first, last)))
            }
            CarFact::EngineCc => {
                // Only a size that was rounded to a tenth of a litre has a typical value: that size.
                let range = car.engine_cc?;
                let high = range
                    .high
                    .filter(|high| *high > range.low && high - range.low < Decimal::ONE_HUNDRED)?;
                let nominal = high - high % Decimal::ONE_HUNDRED;
                Some(Self::EngineCc(nominal.max(range.low)))
            }
            CarFact::Power30MinKw => Self::share_of_peak_power(car, TYPICAL_30_MINUTE_PERCENT),
            CarFact::EuroClass if car.euro_class.is_none() => {
                car.likely_euro_class.map(Self::EuroClass)
            }
            CarFact::Freight if car.freight.is_none() => {
                Some(Self::FreightDollars((MAX_FREIGHT_DOLLARS / 2).into()))
            }
            _ => None,
        }
    }

    /// The lowest and the highest value that the fact can have for the car as it was stated.
    pub(super) fn extremes(self, car: &Car) -> Option<[Self; 2]> {
        Some(match self {
            Self::Manufactured(_) => {
                let days = car.manufactured.as_ref()?;
                [*days.start(), *days.end()].map(Self::Manufactured)
            }
            Self::EngineCc(_) => [car.engine_cc?.low, car.engine_cc?.high?].map(Self::EngineCc),
            Self::Power30MinKw(_) => {
                let [low, high] = TESTED_30_MINUTE_PERCENTS
                    .map(|percent| Self::share_of_peak_power(car, percent));
                [low?, high?]
            }
            Self::EuroClass(class) => {
                [class - Decimal::ONE, class + Decimal::ONE].map(Self::EuroClass)
            }
            Self::FreightDollars(_) => {
                [Decimal::ZERO, MAX_FREIGHT_DOLLARS.into()].map(Self::FreightDollars)
            }
            Self::Power30MinPercent(_)
            | Self::PowerKw(_)
            | Self::MotorPowerKw(_)
            | Self::DearerCase(_) => return None,
        })
    }

    /// Returns `None` if the 30-minute power is stated, or the peak power of the motors is not known exactly.
    fn share_of_peak_power(car: &Car, percent: i64) -> Option<Self> {
        let peak = car
            .read_input(FormulaInput::MotorPowerKw, car.declared_on)
            .to_amount()
            .as_exact()
            .filter(|_| car.power_30min_kw.is_none())?;

        Some(Self::Power30MinKw(peak * Decimal::new(percent, 2)))
    }

    /// The same assumption for any peak power.
    pub(super) fn without_peak_power(self) -> Self {
        match self {
            Self::Power30MinKw(_) => Self::Power30MinPercent(TYPICAL_30_MINUTE_PERCENT.into()),
            other => other,
        }
    }

    /// The number of a displacement or a power.
    pub(super) fn size(self) -> Option<Decimal> {
        match self {
            Self::EngineCc(size) | Self::PowerKw(size) | Self::MotorPowerKw(size) => Some(size),
            _ => None,
        }
    }

    /// The fact that the assumption is about; `None` for sources that differ.
    pub fn fact(self) -> Option<CarFact> {
        match self {
            Self::Manufactured(_) => Some(CarFact::Manufactured),
            Self::EngineCc(_) => Some(CarFact::EngineCc),
            Self::Power30MinKw(_) | Self::Power30MinPercent(_) => Some(CarFact::Power30MinKw),
            Self::PowerKw(_) => Some(CarFact::PowerKw),
            Self::MotorPowerKw(_) => Some(CarFact::MotorPowerKw),
            Self::EuroClass(_) => Some(CarFact::EuroClass),
            Self::FreightDollars(_) => Some(CarFact::Freight),
            Self::DearerCase(fact) => fact,
        }
    }

    pub(super) fn apply(self, car: &mut Car) {
        match self {
            Self::Manufactured(day) => car.manufactured = Some(day..=day),
            Self::EngineCc(cc) => car.engine_cc = Some(Amount::exactly(cc)),
            Self::Power30MinKw(kw) => car.power_30min_kw = Some(Amount::exactly(kw)),
            Self::EuroClass(class) => car.euro_class = Some(Amount::exactly(class)),
            Self::FreightDollars(amount) => {
                car.freight = Some(Money {
                    amount,
                    currency: Currency::USD,
                });
            }
            Self::PowerKw(kw) => car.power_kw = Some(Amount::exactly(kw)),
            Self::MotorPowerKw(kw) => car.motor_power_kw = Some(Amount::exactly(kw)),
            Self::Power30MinPercent(_) | Self::DearerCase(_) => {}
        }
    }
}
