//! Adds the costs of a route to a car's price: FOB, CIF, and the price to the door.
//!
//! Each line is rounded once, to a whole unit, and a price is the sum of its lines.

use rust_decimal::Decimal;
use time::Date;
use tongguan_facts::Incoterm;

use crate::bounds::round_to_whole;
use crate::cost_sheet::{
    CarKinds, Cost, CostBase, CostLine, CostStage, DriveKind, Insurance, Route, Transport,
};
use crate::money::{Currency, Money};
use crate::rates::Rates;

/// No vehicle costs more in any currency, and the arithmetic below cannot overflow with such amounts.
const MAX_AMOUNT: i64 = 1_000_000_000_000;

/// The reason why the lines of a route give no price.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PriceError {
    /// No table connects two currencies.
    #[error("the exchange rate {0}/{1} is missing")]
    MissingRate(Currency, Currency),
    /// A price is not positive, or is too large.
    #[error("the costs add up to an impossible amount")]
    ImpossibleSum,
    /// The listing has no price to which the costs could be added.
    #[error("the purchase price is missing")]
    NoPurchasePrice,
    /// The route adds nothing in China, and a purchase price must not be quoted.
    #[error("the sale price is missing")]
    NoSalePrice,
    /// A cost depends on the body, and has no rate that surely fits the car.
    #[error("the route has no rate for this body")]
    NoRateForBody,
    /// A cost depends on the drive, and has no rate that surely fits the car.
    #[error("the route has no rate for this drive")]
    NoRateForDrive,
}

/// The part of a listing from which a route makes its price.
#[derive(Debug, Clone, Copy)]
pub struct OfferedCar {
    /// The sale price, or the only price of the listing.
    pub price: Option<Money>,
    /// The purchase price. It is zero if the list has purchase prices, but none for this car.
    pub purchase: Option<Money>,
    /// Freight and insurance, as the listing states them.
    pub freight: Option<Money>,
    /// The term of `price`, if that includes the freight.
    pub term: Option<Incoterm>,
    /// The bodies and drives that the car may have.
    pub kinds: CarKinds,
    /// How the car travels, unless the route says so.
    pub transport: Transport,
}

impl OfferedCar {
    /// Chooses the price from which a quote starts, with its term if it includes the freight.
    fn choose_start(
        &self,
        has_costs_in_china: bool,
    ) -> Result<(Money, Option<Incoterm>), PriceError> {
        let is_stated = |money: &Money| !money.amount.is_zero();

        match (self.purchase, self.price.filter(is_stated)) {
            (Some(purchase), _) if has_costs_in_china => {
                // The term describes `price`, which is usually the other one.
                let term = self
                    .term
                    .filter(|_| self.price.is_none_or(|price| price == purchase));
                is_stated(&purchase)
                    .then_some((purchase, term))
                    .ok_or(PriceError::NoPurchasePrice)
            }
            (purchase, Some(price)) if purchase != Some(price) => Ok((price, self.term)),
            (Some(_), _) => Err(PriceError::NoSalePrice),
            (None, _) => Err(PriceError::NoPurchasePrice),
        }
    }
}

/// A line of a route with its amount for one car.
#[derive(Debug, Clone, Copy)]
pub struct PricedLine<'a> {
    /// The line of the sheet.
    pub line: &'a CostLine,
    /// Its amount, in the currency of its stage.
    pub amount: Money,
    /// The line's minimum in that currency.
    minimum: Option<Decimal>,
}

impl PricedLine<'_> {
    fn set_amount(&mut self, amount: Decimal) {
        self.amount.amount = round_to_whole(amount).max(self.minimum.unwrap_or(Decimal::MIN));
    }
}

/// The sale price of a car, and its freight.
#[derive(Debug, Clone)]
pub struct Offer<'a> {
    route: &'a Route,
    kinds: CarKinds,
    /// The purchase price, or the only price of the listing.
    pub purchase: Option<Money>,
    /// How the car travels.
    pub transport: Transport,
    /// The term of the price with the freight.
    pub term: Incoterm,
    /// The term of the listed price, if the offer starts from it and it includes the freight.
    pub paid_term: Option<Incoterm>,
    /// True if `fob` contains a freight of unknown size, so that it must not be shown as FOB.
    pub has_freight_in_fob: bool,
    /// The sale price.
    pub fob: Money,
    /// Freight and insurance, in the currency of `fob`; `None` if nobody stated them.
    pub freight: Option<Money>,
    /// The lines in China and those of the freight.
    pub lines: Vec<PricedLine<'a>>,
    /// The day of the oldest exchange rates that were used.
    pub rates_day: Option<Date>,
}

/// The last stage of an offer, in the currency of the destination.
#[derive(Debug, Clone)]
pub struct Delivery<'a> {
    /// The lines at the destination.
    pub lines: Vec<PricedLine<'a>>,
    /// Their sum.
    pub costs: Money,
    /// The price to the door.
    pub landed: Money,
    /// The day of the oldest exchange rates that the offer and this stage used.
    pub rates_day: Option<Date>,
}

impl Route {
    /// Prices a car up to the border. The freight of the listing counts if its price includes it, or if the route has no carrier.
    pub fn make_offer(&self, car: &OfferedCar, rates: &Rates) -> Result<Offer<'_>, PriceError> {
        let mut converter = Converter {
            rates,
            oldest_day: None,
        };
        let currency = self.terms.currency.unwrap_or(Currency::USD);

        let china_lines = self.select_lines(car.kinds, |line| {
            line.stage == CostStage::China && !self.terms.quotes_sale_price
        })?;
        let has_costs_in_china = china_lines.iter().any(|line| line.has_amount());
        // For the other bodies, the list's only price is a purchase price.
        if !has_costs_in_china && self.starts_from_purchase() && car.purchase.is_none() {
            let depends_on_drive = self
                .lines_at(CostStage::China)
                .any(|line| line.drives != DriveKind::ALL);
            return Err(if depends_on_drive {
                PriceError::NoRateForDrive
            } else {
                PriceError::NoRateForBody
            });
        }
        let (mut start, paid_term) = car.choose_start(has_costs_in_china)?;
        if let Some(freight) = car.freight.filter(|_| paid_term.is_some()) {
            start.amount -= converter.convert(freight, start.currency)?.amount;
        }

        let mut china = StageSum::begin(&china_lines, start, &mut converter)?;
        china.add_shares(CostBase::Purchase, start.amount);
        china.add_shares(CostBase::Cost, china.total().amount);
        china.add_shares_of_own_total(CostBase::Fob)?;
        let fob = converter.convert(china.total(), currency)?;
        if fob.amount <= Decimal::ZERO {
            return Err(PriceError::ImpossibleSum);
        }

        let transport = self.terms.transport.unwrap_or(car.transport);
        let mut offer = Offer {
            route: self,
            kinds: car.kinds,
            purchase: car
                .purchase
                .or(car.price)
                .filter(|price| !price.amount.is_zero()),
            transport,
            term: paid_term.unwrap_or(transport.term_with_freight()),
            paid_term,
            has_freight_in_fob: paid_term.is_some() && car.freight.is_none(),
            fob,
            freight: None,
            lines: china.lines,
            rates_day: None,
        };
        offer.add_shipping(car.freight, &mut converter)?;
        offer.rates_day = converter.oldest_day;
        Ok(offer)
    }
}

impl<'a> Offer<'a> {
    /// Adds the stage from FOB to CIF, unless nobody stated what the carrier takes. It leaves out what `paid_term` already covers.
    fn add_shipping(
        &mut self,
        listed_freight: Option<Money>,
        converter: &mut Converter<'_>,
    ) -> Result<(), PriceError> {
        let paid_term = self.paid_term;
        let is_due = |line: &CostLine| {
            line.stage == CostStage::Freight
                && paid_term.is_none_or(|term| line.is_insurance() && !term.includes_insurance())
        };
        let lines = self.route.select_lines(self.kinds, is_due)?;
        let mut is_insured = lines
            .iter()
            .any(|line| line.insurance != Insurance::Absent && line.has_amount());

        let mut price_before = self.fob;
        if lines.iter().all(|line| line.is_insurance()) && !self.has_freight_in_fob {
            if let Some(freight) = listed_freight {
                price_before.amount += converter.convert(freight, self.fob.currency)?.amount;
                // The freight of a listing is defined with its insurance.
                is_insured |= paid_term.is_none();
            } else if lines.iter().all(|line| line.insurance == Insurance::Alone) {
                return Ok(());
            }
        }

        let mut shipping = StageSum::begin(&lines, price_before, converter)?;
        shipping.add_shares(CostBase::Fob, self.fob.amount);
        shipping.add_shares_of_own_total(CostBase::Cif)?;
        let amount = shipping.total().amount - self.fob.amount;
        if amount < Decimal::ZERO {
            return Err(PriceError::ImpossibleSum);
        }

        self.freight = Some(Money { amount, ..self.fob });
        self.lines.extend(shipping.lines);
        if is_insured {
            self.term = self.term.with_insurance();
        }
        Ok(())
    }

    /// True if the buyer sees the amount of a line. No subtraction may give the purchase price or a hidden line: in China some
    /// cost must stay hidden, and a later stage shows all its lines or none.
    pub fn shows_to_buyer(&self, line: &CostLine) -> bool {
        let hides_cost_in_china = |priced: &PricedLine<'_>| {
            priced.line.stage == CostStage::China
                && !priced.line.is_shown
                && priced.line.has_amount()
        };

        match line.stage {
            CostStage::China => line.is_shown && self.lines.iter().any(hides_cost_in_china),
            stage => self.route.lines_at(stage).all(|line| line.is_shown),
        }
    }

    /// The price with freight and insurance; `None` if the freight is not known.
    pub fn cif(&self) -> Option<Money> {
        Some(Money {
            amount: self.fob.amount + self.freight?.amount,
            ..self.fob
        })
    }

    /// Adds the state's charges and the costs at the destination to the CIF price.
    pub fn deliver(
        &self,
        cif: Money,
        charges: Money,
        rates: &Rates,
    ) -> Result<Delivery<'a>, PriceError> {
        let mut converter = Converter {
            rates,
            oldest_day: self.rates_day,
        };
        let currency = charges.currency;
        let local_fob = converter.convert(self.fob, currency)?;
        let local_cif = converter.convert(cif, currency)?;
        let mut cleared = local_cif;
        if self.term != Incoterm::Ddp {
            cleared.amount += converter.convert(charges, currency)?.amount;
        } else if charges.amount >= cleared.amount {
            return Err(PriceError::ImpossibleSum);
        }

        let lines = self
            .route
            .select_lines(self.kinds, |line| line.stage == CostStage::Destination)?;
        let mut stage = StageSum::begin(&lines, cleared, &mut converter)?;
        stage.add_shares(CostBase::Fob, local_fob.amount);
        stage.add_shares(CostBase::Cif, local_cif.amount);
        stage.add_shares(CostBase::Charges, charges.amount);
        if stage.total().amount <= Decimal::ZERO {
            return Err(PriceError::ImpossibleSum);
        }

        Ok(Delivery {
            costs: stage.costs(),
            landed: stage.total(),
            lines: stage.lines,
            rates_day: converter.oldest_day,
        })
    }
}

/// Converts sums to whole units, and remembers the day of the oldest rates.
struct Converter<'a> {
    rates: &'a Rates,
    oldest_day: Option<Date>,
}

impl Converter<'_> {
    fn convert(&mut self, money: Money, currency: Currency) -> Result<Money, PriceError> {
        let amount = self
            .rates
            .convert(money, currency)
            .ok_or(PriceError::MissingRate(money.currency, currency))?;
        if amount.abs() > MAX_AMOUNT.into() {
            return Err(PriceError::ImpossibleSum);
        }

        if money.currency != currency {
            let day = self.rates.find_day(money.currency, currency);
            self.oldest_day = self.oldest_day.into_iter().chain(day).min();
        }
        Ok(Money {
            amount: round_to_whole(amount),
            currency,
        })
    }
}

/// The lines of one stage on top of the price before it, in that price's currency.
struct StageSum<'a> {
    price_before: Money,
    /// In the order of the sheet. A share is zero until its base is known.
    lines: Vec<PricedLine<'a>>,
}

impl<'a> StageSum<'a> {
    /// Begins with the fixed lines.
    fn begin(
        counted: &[&'a CostLine],
        price_before: Money,
        converter: &mut Converter<'_>,
    ) -> Result<Self, PriceError> {
        let mut convert = |money| {
            converter
                .convert(money, price_before.currency)
                .map(|money| money.amount)
        };

        let mut lines = Vec::new();
        for line in counted {
            let mut priced = PricedLine {
                line,
                amount: Money {
                    amount: Decimal::ZERO,
                    ..price_before
                },
                minimum: line.minimum.map(&mut convert).transpose()?,
            };
            if let Cost::Fixed(money) = line.cost {
                priced.set_amount(convert(money)?);
            }
            lines.push(priced);
        }
        Ok(Self {
            price_before,
            lines,
        })
    }

    fn add_shares(&mut self, of: CostBase, base_amount: Decimal) {
        for priced in &mut self.lines {
            if let Some(percent) = priced.line.cost.percent_of(of) {
                priced.set_amount(base_amount * percent / Decimal::ONE_HUNDRED);
            }
        }
    }

    /// Adds the shares of the price that they are part of: with a margin of 20 % of FOB, the rest is 80 % of it.
    fn add_shares_of_own_total(&mut self, of: CostBase) -> Result<(), PriceError> {
        // Each round takes as fixed the shares that stay below their minimum. The total only grows, so their number only falls.
        let mut own_total = Decimal::ZERO;
        loop {
            let mut rest = self.total().amount;
            let mut percent_of_rest = Decimal::ONE_HUNDRED;
            for priced in &self.lines {
                match (priced.line.cost.percent_of(of), priced.minimum) {
                    (Some(percent), Some(minimum))
                        if own_total * percent < minimum * Decimal::ONE_HUNDRED =>
                    {
                        rest += minimum;
                    }
                    (Some(percent), _) => percent_of_rest -= percent,
                    (None, _) => {}
                }
            }

            let total = (rest * Decimal::ONE_HUNDRED)
                .checked_div(percent_of_rest)
                .filter(|total| (Decimal::ZERO..=MAX_AMOUNT.into()).contains(total))
                .ok_or(PriceError::ImpossibleSum)?;
            if total <= own_total {
                break;
            }
            own_total = total;
        }

        self.add_shares(of, own_total);
        Ok(())
    }

    fn costs(&self) -> Money {
        Money {
            amount: self.lines.iter().map(|line| line.amount.amount).sum(),
            ..self.price_before
        }
    }

    fn total(&self) -> Money {
        Money {
            amount: self.price_before.amount + self.costs().amount,
            ..self.price_before
        }
    }
}
