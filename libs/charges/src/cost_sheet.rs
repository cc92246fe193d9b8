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

    /// The sum of the percentages that the lines of a stage take of a base.
    pub fn sum_percentages(&self, stage: CostStage, of: CostBase) -> Decimal {
        self.lines_at(stage)
            .filter_map(|line| match line.cost {
                Cost::Share { percent, base } if base == of => Some(percent),
                _ => None,
            })
            .sum()
    }

    /// True if the buyer sees the amount of a line. After China the buyer knows the sum of each stage, so its lines are shown
    /// all or none: otherwise a subtraction would give the hidden one.
    pub fn shows_to_buyer(&self, line: &CostLine) -> bool {
        match line.stage {
            CostStage::China => line.is_shown,
            stage => self.lines_at(stage).all(|line| line.is_shown),
        }
    }
}

/// The places, the currency and the last day of a route. A text is empty if the sheet does not state it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RouteTerms {
    /// The place of the FOB price, such as Khorgos.
    pub fob_place: String,
    /// The place of delivery, such as Almaty.
    pub door_place: String,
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
    /// True for an insurance, which does not say what the carrier takes.
    pub is_insurance: bool,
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
    /// The price of the listing.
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
