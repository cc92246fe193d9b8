//! Takes the import charges out of a price that contains them, because they are no part of the customs value.

use rust_decimal::Decimal;

use crate::car::Car;
use crate::money::Money;
use crate::rates::Rates;
use crate::tariff::Tariff;

impl Tariff {
    /// The price that gives the car's own price when its least charges are added. `None` if the charges have no total, or if
    /// they exceed that price for any car.
    pub fn find_price_before_charges(&self, car: &Car, rates: &Rates) -> Option<Money> {
        let duty_paid = car.price?;
        let mut trial = car.clone();

        // Charges rise with the price in steps and tiers, so no formula reverses them.
        let (mut low, mut high) = (Decimal::ZERO, duty_paid.amount.floor() + Decimal::ONE);
        while high - low > Decimal::ONE {
            let amount = ((low + high) / Decimal::TWO).floor();
            trial.price = Some(Money {
                amount,
                ..duty_paid
            });

            let estimate = self.estimate_amounts(&trial, rates).ok()?;
            let charges = Money {
                amount: estimate.total?.low,
                currency: estimate.currency,
            };
            if amount.checked_add(rates.convert(charges, duty_paid.currency)?)? <= duty_paid.amount
            {
                low = amount;
            } else {
                high = amount;
            }
        }
        (!low.is_zero()).then_some(Money {
            amount: low,
            ..duty_paid
        })
    }
}
