//! The price of a car by the seller's cost sheet, in the API.

use time::Date;
use tongguan_api::common::v1::{
    self as api, AmountCase, LandedPrice, LikelyDetails, Need, PriceGap, SellerCosts,
};
use tongguan_charges::{
    Amount, CostSheet, CostStage, Currency, Delivery, Incoterm, Money, Offer, PriceError,
    PricedLine, RateTable, Route,
};
use tongguan_rules::Fact;

use super::cases::round_amount_of_case;
use super::facts::{ChargeInputs, read_freight_term};
use super::offered_car::read_offered_car;
use super::{parse_money, to_api_amount};
use crate::codes::{BELOW_CHARGES, DUTY_PAID, FREIGHT_MARKET, need_from_code, remark_with_value};

/// A cost sheet, and who will read the prices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pricing {
    /// The seller's costs.
    pub sheet: CostSheet,
    /// The reader of the prices.
    pub view: PriceView,
    /// The warnings about the sheet.
    pub warnings: Vec<String>,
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
            PriceError::NoRateForDrive => PriceGap::Drive,
        })
    }
}

impl Pricing {
    /// The warnings that the reader of the prices may see. A buyer sees none.
    pub fn visible_warnings(&self) -> Vec<String> {
        match self.view {
            PriceView::Buyer => Vec::new(),
            PriceView::Seller => self.warnings.clone(),
        }
    }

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
        if route.terms.is_doubtful {
            return Err(NoPrice::Gap(PriceGap::DoubtfulCosts));
        }
        Ok(route.make_offer(&read_offered_car(inputs.facts, market), &inputs.rates)?)
    }
}

/// The remarks on a listed price that already contains the freight or the import charges, if the figures start from it.
pub(crate) fn list_incoterm_remarks(
    market: &str,
    likely_charges: Option<&api::Amount>,
    inputs: &ChargeInputs<'_>,
) -> Vec<Need> {
    let paid_term = read_freight_term(inputs.facts).and_then(|listed| match inputs.pricing {
        Some(pricing) => pricing.make_offer(market, inputs).ok()?.paid_term,
        None => Some(listed),
    });
    let Some(term) = paid_term else {
        return Vec::new();
    };

    let mut remarks = Vec::new();
    if term == Incoterm::Ddp {
        remarks.push(need_from_code(DUTY_PAID));
        // With a cost sheet, the gap of the price says this.
        if inputs.pricing.is_none()
            && let Some(charges) = likely_charges.and_then(parse_money)
            && let Some(price) = read_offered_car(inputs.facts, market).price
            && inputs.rates.convert(charges, price.currency) >= Some(price.amount)
        {
            remarks.push(need_from_code(BELOW_CHARGES));
        }
    }
    if !inputs.is_single_market && inputs.facts.text(Fact::Destination) != Some(market) {
        remarks.push(remark_with_value(FREIGHT_MARKET, term.code()));
    }
    remarks
}

/// The price of a car in a market whose likely charges are known, or as much of it as there is. `None` without a cost sheet.
pub(crate) fn price_car(
    market: &str,
    likely_charges: Option<&api::Amount>,
    details: Option<&LikelyDetails>,
    inputs: &ChargeInputs<'_>,
) -> Option<LandedPrice> {
    let pricing = inputs.pricing?;
    let mut price = pricing
        .sheet
        .find_route(market)
        .map_or_default(describe_route);

    let added = pricing.make_offer(market, inputs).and_then(|offer| {
        add_offer(&mut price, &offer, pricing.view, inputs.today);
        if let Some(details) = details {
            add_landed_cases(&mut price, &offer, &details.cases, inputs);
        }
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
        valid_until: terms.valid_until.map_or_default(|day| day.to_string()),
        note: terms.note.clone(),
        ..LandedPrice::default()
    }
}

fn add_offer(price: &mut LandedPrice, offer: &Offer<'_>, view: PriceView, today: Date) {
    if !offer.has_freight_in_fob {
        price.fob = Some(to_api(offer.fob));
        price.freight = offer.freight.map(to_api);
        price.fob_term = offer.transport.term_without_freight().code().into();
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

    add_destination_costs(price, offer, &delivery);
    price.landed = Some(to_api(delivery.landed));
    set_rates_day(price, delivery.rates_day, inputs.today);
    Ok(())
}

/// A DDP price contains the charges, so it has no cases.
fn add_landed_cases(
    price: &mut LandedPrice,
    offer: &Offer<'_>,
    cases: &[AmountCase],
    inputs: &ChargeInputs<'_>,
) {
    let Some(cif) = offer.cif().filter(|_| offer.term != Incoterm::Ddp) else {
        return;
    };

    let deliver = |case: &AmountCase| {
        let charges = parse_money(case.amount.as_ref()?)?;
        offer.deliver(cif, charges, &inputs.rates).ok()
    };
    let Some(deliveries) = cases.iter().map(deliver).collect::<Option<Vec<_>>>() else {
        return;
    };

    for (case, delivery) in cases.iter().zip(&deliveries) {
        let is_lower_limit = case.amount.as_ref().is_some_and(|amount| amount.at_least);
        price.landed_cases.push(AmountCase {
            amount: Some(round_amount_of_case(delivery.landed, is_lower_limit)),
            in_cny: None,
            ..case.clone()
        });
        set_rates_day(price, delivery.rates_day, inputs.today);
    }

    // Costs that are a share of the charges differ between the cases.
    if let Some(first) = deliveries.first()
        && deliveries.iter().all(|other| other.costs == first.costs)
    {
        add_destination_costs(price, offer, first);
    }
}

fn add_destination_costs(price: &mut LandedPrice, offer: &Offer<'_>, delivery: &Delivery<'_>) {
    price.destination_costs = (!delivery.lines.is_empty()).then(|| to_api(delivery.costs));
    add_lines(price, offer, &delivery.lines);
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
