//! Adds the costs of a route to a purchase price: FOB, CIF, and the price to the door.
//!
//! Each line is rounded once, to a whole unit, and a price is the sum of its lines.

use rust_decimal::Decimal;
use time::Date;

use crate::bounds::round_to_whole;
use crate::cost_sheet::{Cost, CostBase, CostLine, CostStage, Route};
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
}

/// A line of a route with its amount for one car.
#[derive(Debug, Clone, Copy)]
pub struct PricedLine<'a> {
    /// The line of the sheet.
    pub line: &'a CostLine,
    /// Its amount, in the currency of its stage.
    pub amount: Money,
}

/// The sale price of a car, and its freight.
#[derive(Debug, Clone)]
pub struct Offer<'a> {
    /// The route that gave the prices.
    pub route: &'a Route,
    /// The price of the listing.
    pub purchase: Money,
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
    /// Prices a car up to the border. The freight of the listing counts only if the route has none but insurance.
    pub fn make_offer(
        &self,
        purchase: Money,
        listed_freight: Option<Money>,
        rates: &Rates,
    ) -> Result<Offer<'_>, PriceError> {
        let mut converter = Converter {
            rates,
            oldest_day: None,
        };
        let currency = self.terms.currency.unwrap_or(Currency::USD);

        let mut china = StageSum::begin(self, CostStage::China, purchase, &mut converter)?;
        china.add_shares(CostBase::Purchase, purchase.amount);
        china.add_shares(CostBase::Cost, china.total().amount);
        china.add_shares_of_own_total(CostBase::Fob)?;
        let fob = converter.convert(china.total(), currency)?;
        if fob.amount <= Decimal::ZERO {
            return Err(PriceError::ImpossibleSum);
        }

        let shipping = self.price_shipping(fob, listed_freight, &mut converter)?;
        let freight = shipping.as_ref().map(|shipping| Money {
            amount: shipping.total().amount - fob.amount,
            currency,
        });
        if freight.is_some_and(|freight| freight.amount < Decimal::ZERO) {
            return Err(PriceError::ImpossibleSum);
        }

        let mut lines = china.lines;
        lines.extend(shipping.into_iter().flat_map(|shipping| shipping.lines));
        Ok(Offer {
            route: self,
            purchase,
            fob,
            freight,
            lines,
            rates_day: converter.oldest_day,
        })
    }

    /// The stage from FOB to CIF; `None` if nobody stated what the carrier takes.
    fn price_shipping(
        &self,
        fob: Money,
        listed_freight: Option<Money>,
        converter: &mut Converter<'_>,
    ) -> Result<Option<StageSum<'_>>, PriceError> {
        let mut price_before = fob;
        if self
            .lines_at(CostStage::Freight)
            .all(|line| line.is_insurance)
        {
            let Some(freight) = listed_freight else {
                return Ok(None);
            };
            price_before.amount += converter.convert(freight, fob.currency)?.amount;
        }

        let mut shipping = StageSum::begin(self, CostStage::Freight, price_before, converter)?;
        shipping.add_shares(CostBase::Fob, fob.amount);
        shipping.add_shares_of_own_total(CostBase::Cif)?;
        Ok(Some(shipping))
    }
}

impl<'a> Offer<'a> {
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
        let cleared = Money {
            amount: local_cif.amount + converter.convert(charges, currency)?.amount,
            currency,
        };

        let mut stage =
            StageSum::begin(self.route, CostStage::Destination, cleared, &mut converter)?;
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
    route: &'a Route,
    stage: CostStage,
    price_before: Money,
    /// In the order of the sheet. A share is zero until its base is known.
    lines: Vec<PricedLine<'a>>,
}

impl<'a> StageSum<'a> {
    /// Begins with the fixed lines.
    fn begin(
        route: &'a Route,
        stage: CostStage,
        price_before: Money,
        converter: &mut Converter<'_>,
    ) -> Result<Self, PriceError> {
        let mut lines = Vec::new();
        for line in route.lines_at(stage) {
            let amount = match line.cost {
                Cost::Fixed(money) => converter.convert(money, price_before.currency)?,
                Cost::Share { .. } => Money {
                    amount: Decimal::ZERO,
                    ..price_before
                },
            };
            lines.push(PricedLine { line, amount });
        }

        Ok(Self {
            route,
            stage,
            price_before,
            lines,
        })
    }

    fn add_shares(&mut self, of: CostBase, base_amount: Decimal) {
        for priced in &mut self.lines {
            if let Cost::Share { percent, base } = priced.line.cost
                && base == of
            {
                priced.amount.amount = round_to_whole(base_amount * percent / Decimal::ONE_HUNDRED);
            }
        }
    }

    /// Adds the shares of the price that they are part of: with a margin of 20 % of FOB, the rest is 80 % of it.
    fn add_shares_of_own_total(&mut self, of: CostBase) -> Result<(), PriceError> {
        let percent_of_rest = Decimal::ONE_HUNDRED - self.route.sum_percentages(self.stage, of);
        let own_total = (self.total().amount * Decimal::ONE_HUNDRED)
            .checked_div(percent_of_rest)
            .filter(|total| (Decimal::ZERO..=MAX_AMOUNT.into()).contains(total))
            .ok_or(PriceError::ImpossibleSum)?;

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
