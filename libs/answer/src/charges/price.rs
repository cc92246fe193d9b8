//! The price of a car by the seller's cost sheet, in the API.

use time::Date;
use tongguan_api::common::v1::{self as api, LandedPrice, PriceGap, SellerCosts};
use tongguan_charges::{
    Amount, CostSheet, CostStage, Currency, FreightTerm, Money, Offer, PriceError, PricedLine,
    RateTable, Route, Transport,
};

use super::facts::{ChargeInputs, read_freight_term};
use super::offered_car::read_offered_car;
use super::{parse_money, to_api_amount};

/// A cost sheet, and who will read the prices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pricing {
    /// The seller's costs.
    pub sheet: CostSheet,
    /// The reader of the prices.
    pub view: PriceView,
}

/// The reader of a price.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PriceView {
    /// Sees neither the purchase price nor a hidden line.
    Buyer,
    /// Sees everything.
    Seller,
}

impl PriceView {
    /// The buyer's view, unless the seller's is asked for.
    pub const fn of(is_for_seller: bool) -> Self {
        if is_for_seller {
            Self::Seller
        } else {
            Self::Buyer
        }
    }
}

/// The reason why a car has no landed price.
pub(super) enum NoPrice {
    Gap(PriceGap),
    MissingRate(Currency, Currency),
}

impl From<PriceError> for NoPrice {
    fn from(error: PriceError) -> Self {
        Self::Gap(match error {
            PriceError::MissingRate(from, to) => return Self::MissingRate(from, to),
            PriceError::ImpossibleSum => PriceGap::ImpossibleSum,
            PriceError::NoPurchasePrice => PriceGap::PurchasePrice,
            PriceError::NoSalePrice => PriceGap::SalePrice,
            PriceError::NoRateForBody => PriceGap::Body,
        })
    }
}

impl Pricing {
    /// The sale price and the freight of a car on the route to a market.
    pub(super) fn make_offer(
        &self,
        market: &str,
        inputs: &ChargeInputs<'_>,
    ) -> Result<Offer<'_>, NoPrice> {
        let route = self
            .sheet
            .find_route(market)
            .ok_or(NoPrice::Gap(PriceGap::Route))?;
        if route
            .terms
            .valid_until
            .is_some_and(|day| day < inputs.today)
        {
            return Err(NoPrice::Gap(PriceGap::Expired));
        }
        Ok(route.make_offer(&read_offered_car(inputs.facts, market), &inputs.rates)?)
    }
}

/// True if the quoted price, or without a cost sheet the listed one, contains the import charges.
pub(super) fn is_duty_paid(price: Option<&LandedPrice>, inputs: &ChargeInputs<'_>) -> bool {
    let term = match price {
        Some(price) => FreightTerm::from_code(&price.cif_term),
        None => read_freight_term(inputs.facts),
    };
    term == Some(FreightTerm::Ddp)
}

/// The price of a car in a market whose likely charges are known, or as much of it as there is. `None` without a cost sheet.
pub(super) fn price_car(
    market: &str,
    likely_charges: Option<&api::Amount>,
    inputs: &ChargeInputs<'_>,
) -> Option<LandedPrice> {
    let pricing = inputs.pricing?;
    let mut price = pricing
        .sheet
        .find_route(market)
        .map(describe_route)
        .unwrap_or_default();

    let added = pricing.make_offer(market, inputs).and_then(|offer| {
        add_offer(&mut price, &offer, pricing.view, inputs.today);
        add_delivery(&mut price, &offer, likely_charges, inputs)
    });
    match added {
        Ok(()) => {}
        Err(NoPrice::Gap(gap)) => price.set_gap(gap),
        Err(NoPrice::MissingRate(from, to)) => {
            price.set_gap(PriceGap::ExchangeRate);
            price.missing_rate = format!("{from}/{to}");
        }
    }
    Some(price)
}

fn describe_route(route: &Route) -> LandedPrice {
    let terms = &route.terms;

    LandedPrice {
        fob_place: terms.fob_place.clone(),
        cif_place: terms.cif_place.clone(),
        door_place: terms.door_place.clone(),
        valid_until: terms
            .valid_until
            .map(|day| day.to_string())
            .unwrap_or_default(),
        note: terms.note.clone(),
        ..LandedPrice::default()
    }
}

fn add_offer(price: &mut LandedPrice, offer: &Offer<'_>, view: PriceView, today: Date) {
    if !offer.has_freight_in_fob {
        price.fob = Some(to_api(offer.fob));
        price.freight = offer.freight.map(to_api);
        price.fob_term = String::from(match offer.transport {
            Transport::Water => "FOB",
            Transport::Other => "FCA",
        });
    }
    if let Some(cif) = offer.cif() {
        price.cif = Some(to_api(cif));
        price.cif_term = offer.term.code().into();
    }
    price.seller = (view == PriceView::Seller).then(|| SellerCosts {
        purchase: offer.purchase.map(to_api),
        lines: Vec::new(),
    });

    add_lines(price, offer, &offer.lines);
    set_rates_day(price, offer.rates_day, today);
}

fn add_delivery(
    price: &mut LandedPrice,
    offer: &Offer<'_>,
    likely_charges: Option<&api::Amount>,
    inputs: &ChargeInputs<'_>,
) -> Result<(), NoPrice> {
    let cif = offer.cif().ok_or(NoPrice::Gap(PriceGap::Freight))?;
    let charges = likely_charges
        .and_then(parse_money)
        .ok_or(NoPrice::Gap(PriceGap::Charges))?;
    let delivery = offer.deliver(cif, charges, &inputs.rates)?;

    price.destination_costs = (!delivery.lines.is_empty()).then(|| to_api(delivery.costs));
    price.landed = Some(to_api(delivery.landed));
    add_lines(price, offer, &delivery.lines);
    set_rates_day(price, delivery.rates_day, inputs.today);
    Ok(())
}

fn add_lines(price: &mut LandedPrice, offer: &Offer<'_>, lines: &[PricedLine<'_>]) {
    let shown = lines
        .iter()
        .filter(|priced| offer.shows_to_buyer(priced.line));
    price.lines.extend(shown.map(to_api_line));

    if let Some(seller) = &mut price.seller {
        seller.lines.extend(lines.iter().map(to_api_line));
    }
}

fn set_rates_day(price: &mut LandedPrice, day: Option<Date>, today: Date) {
    if let Some(day) = day {
        price.rates_day = day.to_string();
        price.old_exchange_rates = RateTable::is_old(day, today);
    }
}

fn to_api_line(priced: &PricedLine<'_>) -> api::CostLine {
    let stage = match priced.line.stage {
        CostStage::China => api::CostStage::China,
        CostStage::Freight => api::CostStage::Freight,
        CostStage::Destination => api::CostStage::Destination,
    };

    api::CostLine {
        name: priced.line.name.clone(),
        stage: stage.into(),
        amount: Some(to_api(priced.amount)),
    }
}

fn to_api(money: Money) -> api::Amount {
    to_api_amount(Amount::exactly(money.amount), Some(money.currency))
}
