//! A seller's costs on the way from the purchase of a car to the buyer's door.

use rust_decimal::Decimal;
use time::Date;

use crate::money::{Currency, Money};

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

    /// The lines that count for a car which has one of these bodies. `None` if a cost has no rate that surely fits it.
    pub(crate) fn select_lines(
        &self,
        bodies: &[BodyKind],
        counts: impl Fn(&CostLine) -> bool,
    ) -> Option<Vec<&CostLine>> {
        let lines: Vec<&CostLine> = self.lines.iter().filter(|line| counts(line)).collect();
        let is_certain = |line: &CostLine| bodies.iter().all(|body| line.is_for(*body));

        let mut selected = Vec::new();
        for &line in &lines {
            let Some(choice) = line.choice else {
                selected.push(line);
                continue;
            };
            let mut rates = lines
                .iter()
                .filter(|other| other.choice == Some(choice) && is_certain(other));

            if is_certain(line) {
                // The rate for SUVs beats that for all cars.
                if rates.all(|other| other.bodies.len() >= line.bodies.len()) {
                    selected.push(line);
                }
            } else if bodies.iter().any(|body| line.is_for(*body))
                || rates.next().is_none() && !line.is_surcharge
            {
                return None;
            }
        }
        Some(selected)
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
    /// True if it pays for an insurance, alone or with the carriage.
    pub insures: bool,
    /// True for an insurance alone, which does not say what the carrier takes.
    pub is_insurance: bool,
    /// The kinds of body for which it counts.
    pub bodies: Vec<BodyKind>,
    /// Lines with the same number are the rates of one cost for different bodies.
    pub choice: Option<usize>,
    /// True if other bodies do not pay this cost, and so need no rate for it.
    pub is_surcharge: bool,
}

impl CostLine {
    /// True if it counts for this kind of body.
    pub fn is_for(&self, body: BodyKind) -> bool {
        self.bodies.contains(&body)
    }

    /// True if it is not zero for every car.
    pub fn has_amount(&self) -> bool {
        !self.cost.number().is_zero() || self.minimum.is_some()
    }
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
