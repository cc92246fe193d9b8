//! Reads the car and the exchange rates of an estimate from the facts.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use time::Date;
use tongguan_charges::{
    Amount, Body, Car, CarFact, Currency, Decimal, Incoterm, Money, Powertrain, Rates, Route,
    Tariff, VehicleClass,
};
use tongguan_rules::{Fact, Facts, Kind, Pack, day};

use super::{Pricing, Tariffs};

use crate::assume::{CarWithAssumptions, known_set_members};
use crate::dates::add_days;
use crate::emission::{china_level_if_euro_class_unknown, read_level};

pub(super) const KW_PER_HORSEPOWER: Decimal = Decimal::from_parts(73_549_875, 0, 0, false, 8);
/// Currencies in which cars are valued anywhere, so that they do not show which market assessed a value.
const TRADE_CURRENCIES: [&str; 3] = ["USD", "EUR", "CNY"];
/// Displacements above which taxes rise in many countries. Makers keep engines of these nominal sizes just below them.
const TAXED_SIZES: [i64; 8] = [1_000, 1_500, 1_600, 1_800, 2_000, 2_500, 3_000, 4_000];

/// The car and the exchange rates, read once for the estimates of all markets.
pub(crate) struct ChargeInputs<'a> {
    pub(crate) facts: &'a Facts,
    /// The car without the authority's values, which count for one market only.
    car: Car,
    /// True if the question is about one market, so that an authority's value can only be meant for it.
    pub(super) is_single_market: bool,
    pub(crate) rates: Cow<'a, Rates>,
    pub(crate) today: Date,
    /// With a cost sheet, the charges follow the sale price.
    pub(crate) pricing: Option<&'a Pricing>,
}

impl<'a> ChargeInputs<'a> {
    /// Reads the car and the exchange rates from facts that include the assumed trip. Rates stated among the facts take
    /// precedence over `loaded_rates`.
    pub(crate) fn read(
        car: &'a CarWithAssumptions,
        stated: &Facts,
        loaded_rates: &'a Rates,
        today: Date,
        market_count: usize,
        pricing: Option<&'a Pricing>,
    ) -> Self {
        let facts = &car.facts;

        Self {
            facts,
            car: Car {
                // An assumed registration follows the assumed arrival, which may lie long after a stated declaration.
                registered_on: read_latest_possible_day(stated, Fact::RegistrationAtDestination),
                likely_manufactured: find_likely_manufacture_day(car),
                ..read_car(facts, today)
            },
            is_single_market: market_count == 1,
            rates: with_stated_rates(facts, loaded_rates, today),
            today,
            pricing,
        }
    }

    /// Whether an assumption about this fact can change an estimate.
    pub(crate) fn depends_on(fact: Fact) -> bool {
        matches!(fact, Fact::Arrival | Fact::Category)
            || CarFact::ALL
                .into_iter()
                .any(|read| to_schema_fact(read) == fact)
    }

    pub(crate) fn declared_on(&self) -> Date {
        self.car.declared_on
    }

    /// True if a route of the cost sheet starts from a purchase price that the car states.
    pub(super) fn reads_purchase_price(&self) -> bool {
        self.facts.is_known(Fact::PurchasePrice) && self.routes().any(Route::starts_from_purchase)
    }

    /// False if every figure starts from the purchase price.
    pub(super) fn reads_sale_price(&self) -> bool {
        !self.reads_purchase_price() || !self.routes().all(Route::starts_from_purchase)
    }

    fn routes(&self) -> impl Iterator<Item = &Route> {
        self.pricing
            .iter()
            .flat_map(|pricing| &pricing.sheet.routes)
    }

    /// True for a truck, a bus or a trailer.
    pub(super) fn is_commercial_vehicle(&self) -> bool {
        self.car
            .class()
            .is_some_and(|class| class != VehicleClass::Car)
    }

    pub(super) fn is_trailer(&self) -> bool {
        self.car.class() == Some(VehicleClass::Trailer)
    }

    /// True if neither the category nor the body says what class of vehicle this is.
    pub(crate) fn lacks_category(&self) -> bool {
        self.facts.word(Fact::Category).is_none() && self.car.class().is_none()
    }

    /// The currency of the list price and the customs value, if they count for this market. They count for the market that
    /// the facts name, else for the one in whose own currency they are, else for the only market of the question.
    fn assessed_currency_in(&self, market: &str, local: Option<Currency>) -> Option<Currency> {
        let stated = read_currency(self.facts, Fact::AssessedCurrency);
        let national = stated.filter(|currency| !TRADE_CURRENCIES.contains(&currency.as_str()));
        let assessed_by = self
            .facts
            .text(Fact::AssessedBy)
            .or_else(|| self.facts.text(Fact::Destination));

        let counts = match (assessed_by, national) {
            (_, Some(_)) if national != local => false,
            (Some(assessor), _) => assessor == market,
            (None, Some(_)) => true,
            (None, None) => self.is_single_market,
        };
        stated.or(local).filter(|_| counts)
    }

    /// The currency of the list price and the customs value; `None` if they count for none of these markets.
    pub(crate) fn find_assessed_currency(
        &self,
        markets: &[&Pack],
        tariffs: &dyn Tariffs,
    ) -> Option<Currency> {
        markets.iter().find_map(|market| {
            let local = tariffs
                .find_tariff(&market.market, self.declared_on())
                .and_then(|pack| pack.tariff.as_deref()?.currency());
            self.assessed_currency_in(&market.market, local)
        })
    }

    /// The car with the prices and the customs value that count for a market with this tariff.
    pub(crate) fn car_for_market(&self, market: &str, tariff: &Tariff) -> Cow<'_, Car> {
        let currency = self.assessed_currency_in(market, tariff.currency());
        let read_assessed = |fact| read_money(self.facts, fact, currency?);
        let list_price = read_assessed(Fact::ListPrice);
        let customs_value = read_assessed(Fact::CustomsValue);

        let mut car = Cow::Borrowed(&self.car);
        if list_price.or(customs_value).is_some() {
            car.to_mut().list_price = list_price;
            car.to_mut().customs_value = customs_value;
        }

        let mut term = read_freight_term(self.facts);
        // Without an offer the price is unknown: charges on the purchase price would reveal it to the buyer.
        if let Some(pricing) = self.pricing {
            let offer = pricing.make_offer(market, self).ok();
            term = offer.as_ref().map(|offer| offer.term);
            car.to_mut().price = offer.as_ref().map(|offer| offer.fob);
            car.to_mut().freight = offer.and_then(|offer| offer.freight);
        }
        if term == Some(Incoterm::Ddp)
            && let Some(price) = tariff.find_price_before_charges(&car, &self.rates)
        {
            car.to_mut().price = Some(price);
        }
        car
    }
}

/// The Incoterm of the car's price, if that includes the freight.
pub(super) fn read_freight_term(facts: &Facts) -> Option<Incoterm> {
    Incoterm::from_code(facts.word(Fact::Incoterm)?).filter(|term| term.includes_freight())
}

pub(super) fn read_currency(facts: &Facts, fact: Fact) -> Option<Currency> {
    facts.text(fact)?.parse().ok()
}

/// The rates among the facts, followed by the loaded ones.
fn with_stated_rates<'a>(facts: &Facts, loaded_rates: &'a Rates, today: Date) -> Cow<'a, Rates> {
    let day = read_latest_possible_day(facts, Fact::ExchangeRatesDate).unwrap_or(today);
    let stated_rates = facts
        .text(Fact::ExchangeRates)
        .and_then(|text| Rates::parse(text, day).ok());

    let Some(mut rates) = stated_rates else {
        return Cow::Borrowed(loaded_rates);
    };
    rates.tables.extend_from_slice(&loaded_rates.tables);
    rates.reference = loaded_rates.reference;
    Cow::Owned(rates)
}

/// The range of cc that a displacement rounded to a tenth of a litre can mean: 1.4 L is 1,350 to 1,449 cc. At a tax limit
/// such as 2.0 L the range ends at the limit, because makers stay below it. `None` if the displacement is exact or unknown.
pub(crate) fn range_of_rounded_displacement(facts: &Facts) -> Option<RangeInclusive<i64>> {
    /// Listings round to a tenth of a litre.
    const STEP_CC: i64 = 100;

    let cc = facts.slot(Fact::EngineCc).lo;
    // The registry's exact figure may have replaced the rounded one of a listing.
    let is_rounded =
        read_flag(facts, Fact::EngineCcRounded) == Some(true) && cc > 0 && cc % STEP_CC == 0;
    if !is_rounded {
        return None;
    }

    let smallest = cc - STEP_CC / 2;
    let largest = if TAXED_SIZES.contains(&cc) {
        cc
    } else {
        cc + STEP_CC / 2 - 1
    };
    Some(smallest..=largest)
}

/// The fact of the schema that states a fact of an estimate.
pub(crate) fn to_schema_fact(fact: CarFact) -> Fact {
    match fact {
        CarFact::Price => Fact::Price,
        CarFact::Manufactured => Fact::Manufactured,
        CarFact::GrossMassKg => Fact::GrossMassKg,
        CarFact::Body => Fact::Body,
        CarFact::Powertrain => Fact::Powertrain,
        CarFact::EngineCc => Fact::EngineCc,
        CarFact::Power30MinKw => Fact::Power30MinKw,
        CarFact::MotorPowerKw => Fact::MotorPowerKw,
        CarFact::PowerKw => Fact::PowerKw,
        CarFact::BatteryKwh => Fact::BatteryKwh,
        CarFact::Seats => Fact::Seats,
        CarFact::EuroClass => Fact::EmissionEuro,
        CarFact::Fuel => Fact::Fuel,
        CarFact::Importer => Fact::ImporterKind,
        CarFact::Steering => Fact::Steering,
        CarFact::Used => Fact::EverRegistered,
        CarFact::QuotaOpen => Fact::QuotaOpen,
        CarFact::ListPrice => Fact::ListPrice,
        CarFact::CustomsValue => Fact::CustomsValue,
        CarFact::Freight => Fact::Freight,
    }
}

/// Converts the facts to the car that a tariff reads. Freight that the Incoterm includes in the price is taken out of it.
fn read_car(facts: &Facts, today: Date) -> Car {
    let declared_on = read_latest_possible_day(facts, Fact::Declaration).unwrap_or(today);
    let manufactured = facts
        .is_known(Fact::Manufactured)
        .then(|| facts.slot(Fact::Manufactured));
    let currency = read_currency(facts, Fact::Currency).unwrap_or(Currency::CNY);

    let mut price = read_money(facts, Fact::Price, currency);
    let mut freight = read_money(facts, Fact::Freight, currency);
    if read_freight_term(facts).is_some() {
        let included_freight = freight.get_or_insert(Money {
            amount: Decimal::ZERO,
            currency,
        });
        if let Some(price) = &mut price {
            price.amount = (price.amount - included_freight.amount).max(Decimal::ZERO);
        }
    }

    Car {
        body: facts.word(Fact::Body).and_then(parse_body),
        gross_mass_kg: read_number(facts, Fact::GrossMassKg),
        manufactured: manufactured
            .and_then(|days| Some(day::to_date(days.lo)?..=day::to_date(days.hi)?)),
        first_registered: read_latest_possible_day(facts, Fact::FirstRegistered),
        powertrain: facts.word(Fact::Powertrain).and_then(parse_powertrain),
        excluded_powertrains: list_excluded_powertrains(facts),
        is_diesel: facts.word(Fact::Fuel).map(|fuel| fuel == "diesel"),
        is_lpg: facts.word(Fact::Fuel) == Some("lpg"),
        engine_cc: range_of_rounded_displacement(facts)
            .map(|cc| Amount::between((*cc.start()).into(), (*cc.end()).into()))
            .or_else(|| read_number(facts, Fact::EngineCc)),
        power_kw: read_number(facts, Fact::PowerKw).or_else(|| read_power_without_unit(facts)),
        motor_power_kw: read_number(facts, Fact::MotorPowerKw),
        power_30min_kw: read_number(facts, Fact::Power30MinKw),
        battery_kwh: read_number(facts, Fact::BatteryKwh),
        seats: read_number(facts, Fact::Seats),
        euro_class: read_level(facts, Fact::EmissionEuro)
            .map(|level| Amount::exactly(level.into())),
        likely_euro_class: china_level_if_euro_class_unknown(facts).map(Decimal::from),
        is_right_hand_drive: facts.word(Fact::Steering).map(|side| side == "RHD"),
        has_converted_steering: read_flag(facts, Fact::ConvertedSteering) == Some(true),
        // A car must be registered before it may leave China as a used car.
        is_used: read_flag(facts, Fact::EverRegistered).or(Some(true)),
        is_private_import: facts
            .word(Fact::ImporterKind)
            .map(|kind| kind == "individual" && facts.word(Fact::Purpose) == Some("personal")),
        is_licensed_carrier: known_set_members(facts, Fact::ImporterStatus)
            .contains(&"licensed_carrier"),
        is_repeated_import: facts.slot(Fact::ImportsThisPeriod).lo > 0,
        is_quota_open: read_flag(facts, Fact::QuotaOpen),
        price,
        freight,
        route: facts.text(Fact::CustomsRoute).map(str::to_owned),
        ..Car::new(facts.word(Fact::Category).unwrap_or_default(), declared_on)
    }
}

/// If nobody stated when the car was made: three months before its registration, or else the middle of its model year.
pub(crate) fn find_likely_manufacture_day(car: &CarWithAssumptions) -> Option<Date> {
    const USUAL_DAYS_IN_STOCK: i64 = 91;
    const JULY: i64 = 7;

    if !car.assumptions.contains(&Fact::Manufactured) {
        return None;
    }
    if car.assumptions.contains(&Fact::FirstRegistered) {
        return day::to_date(day::pack(car.facts.slot(Fact::ModelYear).lo, JULY, 1));
    }

    let last = read_latest_possible_day(&car.facts, Fact::FirstRegistered)?;
    let first = day::to_date(car.facts.slot(Fact::FirstRegistered).lo)?;
    Some(add_days(
        first,
        (last - first).whole_days() / 2 - USUAL_DAYS_IN_STOCK,
    ))
}

/// `None` for a body that leaves the class open: a van may carry passengers or goods.
pub(super) fn parse_body(code: &str) -> Option<Body> {
    Some(match code {
        "van" | "mpv" | "minibus" | "other" => return None,
        "tractor_unit" => Body::TractorUnit,
        "bus" | "coach" | "double_deck_bus" | "articulated_bus" => Body::Bus,
        "pickup" | "panel_van" | "truck" | "dump_truck" | "tanker" | "refrigerated_truck"
        | "garbage_truck" | "low_speed_truck" => Body::Truck,
        "crane_truck" | "concrete_mixer" | "special_purpose" | "fire_engine" | "tow_truck"
        | "road_works" => Body::SpecialPurpose,
        "trailer" | "semi_trailer" => Body::Trailer,
        _ => Body::Other,
    })
}

/// The range of kW between the two readings of a power without a unit: horsepower and kilowatts.
pub(super) fn read_power_without_unit(facts: &Facts) -> Option<Amount> {
    let power = read_number(facts, Fact::PowerWithoutUnit)?.low;

    Some(Amount::between(
        (power * KW_PER_HORSEPOWER).round_dp(2),
        power,
    ))
}

fn parse_powertrain(code: &str) -> Option<Powertrain> {
    Some(match code {
        "ICE" => Powertrain::Engine,
        "MHEV" => Powertrain::MildHybrid,
        "HEV" => Powertrain::Hybrid,
        "PHEV" => Powertrain::PlugInHybrid,
        "EREV" => Powertrain::SeriesHybrid,
        "BEV" => Powertrain::Battery,
        "FCEV" => Powertrain::FuelCell,
        _ => return None,
    })
}

/// The powertrains outside the range that a vague word such as "hybrid" allows; none if the powertrain is known.
fn list_excluded_powertrains(facts: &Facts) -> Vec<Powertrain> {
    if facts.word(Fact::Powertrain).is_some() {
        return Vec::new();
    }

    let possible = facts.slot(Fact::Powertrain);
    (0..)
        .zip(Fact::Powertrain.kind().words())
        .filter(|(index, _)| !(possible.lo..=possible.hi).contains(index))
        .filter_map(|(_, code)| parse_powertrain(code))
        .collect()
}

/// The last day that a date fact can mean. The last is chosen because charges rise with age.
fn read_latest_possible_day(facts: &Facts, fact: Fact) -> Option<Date> {
    facts
        .is_known(fact)
        .then(|| day::to_date(facts.slot(fact).hi))
        .flatten()
}

/// The value of a yes-or-no fact, if it is known.
fn read_flag(facts: &Facts, fact: Fact) -> Option<bool> {
    facts.is_known(fact).then(|| facts.slot(fact).lo == 1)
}

/// The value or range of a numeric fact, if it is known.
pub(super) fn read_number(facts: &Facts, fact: Fact) -> Option<Amount> {
    // A slot holds a decimal number in thousandths.
    let decimals = if matches!(fact.kind(), Kind::Number(..)) {
        3
    } else {
        0
    };
    let slot = facts.slot(fact);

    facts.is_known(fact).then(|| {
        Amount::between(
            Decimal::new(slot.lo, decimals),
            Decimal::new(slot.hi, decimals),
        )
    })
}

/// A numeric fact as a sum in this currency, if it is known.
pub(super) fn read_money(facts: &Facts, fact: Fact, currency: Currency) -> Option<Money> {
    read_number(facts, fact).map(|amount| Money {
        amount: amount.low,
        currency,
    })
}
