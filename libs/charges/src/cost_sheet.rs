//! A seller's costs on the way from the purchase of a car to the buyer's door.

use rust_decimal::Decimal;
use time::Date;
use tongguan_facts::Incoterm;

use crate::money::{Currency, Money};
use crate::offer::PriceError;

/// The costs of a seller's routes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CostSheet {
    /// One route for each market, or a single one for any market.
    pub routes: Vec<Route>,
}

impl CostSheet {
    /// The route to a market.
    pub fn find_route(&self, market: &str) -> Option<&Route> {
        self.routes
            .iter()
            .find(|route| route.market.as_deref().is_none_or(|code| code == market))
    }
}

/// The costs of bringing a car to one market.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Route {
    /// The code of the market; `None` if the sheet names no market.
    pub market: Option<String>,
    /// The costs, in the order of the sheet.
    pub lines: Vec<CostLine>,
    /// What holds for the whole route.
    pub terms: RouteTerms,
}

impl Route {
    /// The lines of one stage.
    pub fn lines_at(&self, stage: CostStage) -> impl Iterator<Item = &CostLine> + Clone {
        self.lines.iter().filter(move |line| line.stage == stage)
    }

    /// True if it adds costs to the purchase price, for some body at least.
    pub fn starts_from_purchase(&self) -> bool {
        !self.terms.quotes_sale_price && self.lines_at(CostStage::China).any(CostLine::has_amount)
    }

    /// The lines that count for a car. Fails if a cost has no rate that surely fits it.
    pub(crate) fn select_lines(
        &self,
        car: CarKinds,
        counts: impl Fn(&CostLine) -> bool,
    ) -> Result<Vec<&CostLine>, PriceError> {
        let lines: Vec<&CostLine> = self.lines.iter().filter(|line| counts(line)).collect();

        let mut selected = Vec::new();
        for &line in &lines {
            if line.choice.is_none() {
                selected.push(line);
                continue;
            }
            let mut fitting_rates = lines
                .iter()
                .filter(|rate| rate.choice == line.choice && rate.surely_fits(car));

            if !line.surely_fits(car) {
                let is_open = line.may_fit(car.bodies, car.drives)
                    || fitting_rates.next().is_none() && !line.is_surcharge;
                if !is_open {
                    continue;
                }
                if !line.surely_fits_drive(car) {
                    return Err(PriceError::NoRateForDrive);
                }
                if !line.counts_in_doubt {
                    return Err(PriceError::NoRateForBody);
                }
                selected.push(line);
            } else if fitting_rates.clone().all(|rate| line.is_as_narrow_as(rate)) {
                // The rate for SUVs beats that for all cars.
                selected.push(line);
            } else if !fitting_rates
                .any(|rate| rate.is_as_narrow_as(line) && !line.is_as_narrow_as(rate))
            {
                // One rate is for the car's body and another for its drive, and neither beats the other.
                return Err(PriceError::NoRateForDrive);
            }
        }
        Ok(selected)
    }
}

/// The places, the currency and the last day of a route. A text is empty if the sheet does not state it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RouteTerms {
    /// The place of the FOB price, such as Khorgos.
    pub fob_place: String,
    /// The place of delivery, such as Almaty.
    pub door_place: String,
    /// The place to which the freight is paid, such as Aktau.
    pub cif_place: String,
    /// How the car travels; `None` if the sheet does not show it.
    pub transport: Option<Transport>,
    /// True if the seller has chosen to quote sale prices, whatever the costs in China are.
    pub quotes_sale_price: bool,
    /// The currency of the FOB and the CIF price; US dollars if it is not stated.
    pub currency: Option<Currency>,
    /// The last day on which all costs hold.
    pub valid_until: Option<Date>,
    /// A note for the buyer.
    pub note: String,
    /// True if a row can be read in two ways. The route then gives no price.
    pub is_doubtful: bool,
}

/// One cost, margin or rebate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CostLine {
    /// The seller's name for it.
    pub name: String,
    /// Where it arises.
    pub stage: CostStage,
    /// How much it is; negative for a rebate.
    pub cost: Cost,
    /// True if the seller lets the buyer see it.
    pub is_shown: bool,
    /// The least amount for one car.
    pub minimum: Option<Money>,
    /// Whether it pays for an insurance.
    pub insurance: Insurance,
    /// The kinds of body for which it counts.
    pub bodies: Vec<BodyKind>,
    /// The kinds of drive for which it counts.
    pub drives: Vec<DriveKind>,
    /// Lines with the same number are the rates of one cost for different bodies or drives.
    pub choice: Option<usize>,
    /// True if other cars do not pay this cost, and so need no rate for it.
    pub is_surcharge: bool,
    /// True if its bodies are only a guess. A car that no rate surely fits then pays it, instead of getting no price.
    pub counts_in_doubt: bool,
}

impl CostLine {
    /// True if it counts for this kind of body.
    pub fn is_for(&self, body: BodyKind) -> bool {
        self.bodies.contains(&body)
    }

    /// True if it counts only for some bodies or drives.
    pub fn is_limited(&self) -> bool {
        self.bodies != BodyKind::ALL || self.drives != DriveKind::ALL
    }

    /// True if it counts for some car with one of these bodies and one of these drives.
    pub fn may_fit(&self, bodies: &[BodyKind], drives: &[DriveKind]) -> bool {
        bodies.iter().any(|body| self.is_for(*body))
            && drives.iter().any(|drive| self.drives.contains(drive))
    }

    fn surely_fits(&self, car: CarKinds) -> bool {
        car.bodies.iter().all(|body| self.is_for(*body)) && self.surely_fits_drive(car)
    }

    fn surely_fits_drive(&self, car: CarKinds) -> bool {
        car.drives.iter().all(|drive| self.drives.contains(drive))
    }

    /// True if it counts for no more bodies and no more drives than the other line.
    pub fn is_as_narrow_as(&self, other: &Self) -> bool {
        self.bodies.len() <= other.bodies.len() && self.drives.len() <= other.drives.len()
    }

    /// True for an insurance, which does not say what the carrier takes.
    pub const fn is_insurance(&self) -> bool {
        matches!(
            self.insurance,
            Insurance::Alone | Insurance::AloneOrIncluded
        )
    }

    /// True if it is not zero for every car.
    pub fn has_amount(&self) -> bool {
        !self.cost.number().is_zero() || self.minimum.is_some()
    }
}

/// Whether a line pays for an insurance.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Insurance {
    /// The line has no insurance.
    Absent,
    /// The line is a carriage with its insurance.
    Included,
    /// The line is only an insurance.
    Alone,
    /// The name allows both readings. The line counts as the carriage if nobody states another.
    AloneOrIncluded,
}

/// The kinds to which a car may belong. An unknown body or drive gives several.
#[derive(Debug, Clone, Copy)]
pub struct CarKinds {
    /// Its possible bodies.
    pub bodies: &'static [BodyKind],
    /// Its possible drives.
    pub drives: &'static [DriveKind],
}

/// The kinds of drive by which forwarders set their rates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DriveKind {
    /// An engine for petrol or gas, also in a mild hybrid.
    Petrol,
    /// A diesel engine, also in a mild hybrid.
    Diesel,
    /// A hybrid without a plug.
    Hybrid,
    /// A plug-in hybrid or a range extender.
    PlugIn,
    /// A battery or a fuel cell, without an engine.
    Electric,
    /// A trailer has no drive.
    Towed,
}

impl DriveKind {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::Petrol,
        Self::Diesel,
        Self::Hybrid,
        Self::PlugIn,
        Self::Electric,
        Self::Towed,
    ];
    /// The kinds with only an engine.
    pub const COMBUSTION: &[Self] = &[Self::Petrol, Self::Diesel];
    /// The hybrids, with and without a plug.
    pub const HYBRIDS: &[Self] = &[Self::Hybrid, Self::PlugIn];
    /// The kinds that China calls new energy vehicles.
    pub const NEW_ENERGY: &[Self] = &[Self::PlugIn, Self::Electric];
}

/// The kinds of body by which forwarders set their rates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BodyKind {
    /// A saloon, or another low passenger car.
    Saloon,
    /// An SUV or a crossover.
    Suv,
    /// An MPV.
    Mpv,
    /// A pickup.
    Pickup,
    /// A van or a minibus.
    Van,
    /// A bus or a coach.
    Bus,
    /// A truck with any equipment.
    Truck,
    /// A trailer or a semi-trailer.
    Trailer,
}

impl BodyKind {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::Saloon,
        Self::Suv,
        Self::Mpv,
        Self::Pickup,
        Self::Van,
        Self::Bus,
        Self::Truck,
        Self::Trailer,
    ];
    /// The kinds of passenger cars.
    pub const PASSENGER: &[Self] = &[Self::Saloon, Self::Suv, Self::Mpv];
}

/// How a car travels. Incoterms 2020 keep FOB, CFR and CIF for water.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transport {
    /// By ship alone.
    Water,
    /// By road, rail or air, at least in part.
    Other,
}

impl Transport {
    /// The term of a price at the place where the car leaves China.
    pub const fn term_without_freight(self) -> Incoterm {
        match self {
            Self::Water => Incoterm::Fob,
            Self::Other => Incoterm::Fca,
        }
    }

    pub(crate) const fn term_with_freight(self) -> Incoterm {
        match self {
            Self::Water => Incoterm::Cfr,
            Self::Other => Incoterm::Cpt,
        }
    }
}

/// The part of a route in which a cost arises.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CostStage {
    /// Up to the FOB price.
    China,
    /// From the FOB to the CIF price.
    Freight,
    /// From the CIF price to the door, without the state's charges.
    Destination,
}

impl CostStage {
    /// The bases of which a line of this stage can be a share. After China, none of them reveals the purchase price.
    pub const fn bases(self) -> &'static [CostBase] {
        match self {
            Self::China => &[CostBase::Purchase, CostBase::Cost, CostBase::Fob],
            Self::Freight => &[CostBase::Fob, CostBase::Cif],
            Self::Destination => &[CostBase::Fob, CostBase::Cif, CostBase::Charges],
        }
    }
}

/// The amount of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cost {
    /// The same sum for every car.
    Fixed(Money),
    /// A share of a price.
    Share {
        /// The share in per cent.
        percent: Decimal,
        /// The price.
        base: CostBase,
    },
}

impl Cost {
    /// The percentage that it takes of this base; `None` for a sum, or a share of another base.
    pub fn percent_of(self, of: CostBase) -> Option<Decimal> {
        match self {
            Self::Share { percent, base } if base == of => Some(percent),
            _ => None,
        }
    }

    /// The sum or the percentage.
    pub const fn number(self) -> Decimal {
        match self {
            Self::Fixed(money) => money.amount,
            Self::Share { percent, .. } => percent,
        }
    }
}

/// A price of which a line can be a share.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CostBase {
    /// The purchase price.
    Purchase,
    /// The purchase price with the lines in China that are fixed or a share of it.
    Cost,
    /// The FOB price.
    Fob,
    /// The CIF price.
    Cif,
    /// The state's likely charges.
    Charges,
}
