//! The price of a car in words: for the buyer, and apart from it for the seller.

use tongguan_api::common::v1::{
    Amount, CarAnswer, CostLine, CostStage, LandedPrice, MarketAnswer, PriceGap,
};
use tongguan_charges::Incoterm;
use tongguan_language::{Language, text};

use super::find_private_answer;
use crate::charges::cases::describe_cases;
use crate::charges::{format_amount, format_figure};
use crate::dates::format_day;
use crate::verdict::Verdict;

/// The price of a market for one kind of buyer.
#[derive(Debug, Clone, Copy)]
pub struct PricedBuyer<'a> {
    /// The kind of buyer; empty if the market has one answer for all.
    pub name: &'static str,
    /// The market's answer for this buyer.
    pub answer: &'a MarketAnswer,
    /// The price in that answer.
    pub price: &'a LandedPrice,
}

/// The prices of a market for the buyers who may import the car, the private one first.
pub fn list_priced_buyers<'a>(
    car: &'a CarAnswer,
    market: &'a MarketAnswer,
    language: Language,
) -> Vec<PricedBuyer<'a>> {
    let buyers = match find_private_answer(car, market) {
        None => vec![("", market)],
        Some(private) => vec![
            (text!(language, "answer-buyer-private"), private),
            (text!(language, "answer-buyer-company"), market),
        ],
    };

    buyers
        .into_iter()
        .filter(|(_, answer)| !Verdict::of_trip(car, answer).is_refusal())
        .filter_map(|(name, answer)| {
            Some(PricedBuyer {
                name,
                answer,
                price: answer.price.as_ref()?,
            })
        })
        .collect()
}

/// The lines of a market's price that a buyer may read. They never use the seller's part.
pub fn describe_price(car: &CarAnswer, market: &MarketAnswer, language: Language) -> Vec<String> {
    merge_buyers(car, market, language, |price| {
        let describe_sum = |label: &str, sum: Option<&Amount>, stage| {
            let parts = list_lines(&price.lines, stage, language).map(|lines| match stage {
                CostStage::China => text!(language, "costs-including", lines = lines),
                _ => lines,
            });
            let sum = format_amount(sum?, language);
            let text = match parts {
                Some(parts) => text!(language, "answer-with-details", step = sum, details = parts),
                None => sum,
            };
            Some(label_text(label, &text, language))
        };

        [
            describe_sum(
                &name_fob(price, language),
                price.fob.as_ref(),
                CostStage::China,
            ),
            describe_sum(
                name_freight(price, language),
                price.freight.as_ref(),
                CostStage::Freight,
            ),
            price.cif.as_ref().map(|cif| {
                label_text(
                    &name_cif(price, language),
                    &format_amount(cif, language),
                    language,
                )
            }),
            describe_sum(
                text!(language, "costs-at-destination"),
                price.destination_costs.as_ref(),
                CostStage::Destination,
            ),
            describe_landed(price, language),
            describe_price_terms(price, language),
        ]
    })
}

/// The purchase price and every line of each stage; empty in a buyer's view.
pub(crate) fn describe_seller_costs(
    car: &CarAnswer,
    market: &MarketAnswer,
    language: Language,
) -> Vec<String> {
    merge_buyers(car, market, language, |price| {
        let seller = price.seller.as_ref();
        let purchase = seller.and_then(|seller| seller.purchase.as_ref());
        let describe_stage = |label, stage| {
            let lines = list_lines(&seller?.lines, stage, language)?;
            Some(label_text(label, &lines, language))
        };

        [
            purchase.map(|purchase| {
                let amount = format_amount(purchase, language);
                label_text(text!(language, "costs-purchase"), &amount, language)
            }),
            describe_stage(text!(language, "costs-in-china"), CostStage::China),
            describe_stage(name_freight(price, language), CostStage::Freight),
            describe_stage(
                text!(language, "costs-at-destination"),
                CostStage::Destination,
            ),
        ]
    })
}

/// Describes the price of each kind of buyer. A line that both share stands once, and any other after its buyer's name.
fn merge_buyers<const LINES: usize>(
    car: &CarAnswer,
    market: &MarketAnswer,
    language: Language,
    describe: impl Fn(&LandedPrice) -> [Option<String>; LINES],
) -> Vec<String> {
    let buyers = list_priced_buyers(car, market, language);
    let described: Vec<_> = buyers.iter().map(|buyer| describe(buyer.price)).collect();
    let Some(first) = described.first() else {
        return Vec::new();
    };

    let mut merged = Vec::new();
    for (index, line) in first.iter().enumerate() {
        if described.iter().all(|lines| lines[index] == *line) {
            merged.extend(line.clone());
            continue;
        }
        for (buyer, lines) in buyers.iter().zip(&described) {
            let own_line = lines[index].as_ref();
            merged.extend(own_line.map(|line| label_text(buyer.name, line, language)));
        }
    }
    merged
}

/// The Incoterm of each sum that the price has, with its place.
pub fn name_incoterms(price: &LandedPrice, language: Language) -> Vec<String> {
    let fob = price.fob.as_ref().map(|_| name_fob(price, language));
    let cif = price.cif.as_ref().map(|_| name_cif(price, language));
    fob.into_iter().chain(cif).collect()
}

fn name_fob(price: &LandedPrice, language: Language) -> String {
    name_term(&price.fob_term, "FOB", &price.fob_place, language)
}

fn name_cif(price: &LandedPrice, language: Language) -> String {
    name_term(&price.cif_term, "CIF", &price.cif_place, language)
}

/// A price from a suite of 0.3.0 has no term, and gets the `fallback`.
fn name_term(term: &str, fallback: &str, place: &str, language: Language) -> String {
    let term = if term.is_empty() { fallback } else { term };
    let name = text!(language, "costs-term", term = term);
    match place {
        "" => name,
        place => text!(language, "costs-at-place", price = name, place = place),
    }
}

fn name_freight(price: &LandedPrice, language: Language) -> &'static str {
    if Incoterm::from_code(&price.cif_term).is_some_and(|term| !term.includes_insurance()) {
        text!(language, "costs-carriage")
    } else {
        text!(language, "costs-freight")
    }
}

fn describe_landed(price: &LandedPrice, language: Language) -> Option<String> {
    let Some(landed) = &price.landed else {
        return describe_price_gap(price, language);
    };

    let about = text!(
        language,
        "answer-about",
        figure = format_figure(landed, language)
    );
    Some(label_landed(price, &about, language))
}

fn label_landed(price: &LandedPrice, amounts: &str, language: Language) -> String {
    let label = match price.door_place.as_str() {
        "" => text!(language, "costs-landed").to_owned(),
        place => text!(language, "costs-landed-at", place = place),
    };
    label_text(&label, amounts, language)
}

/// Describes the cases of a missing landed price, or else the reason why it is missing. `None` if the car has one.
pub fn describe_price_gap(price: &LandedPrice, language: Language) -> Option<String> {
    if let Some(cases) = describe_cases(&price.landed_cases, language) {
        return Some(label_landed(price, &cases, language));
    }

    Some(match price.gap() {
        PriceGap::Unspecified => return None,
        PriceGap::Route => text!(language, "costs-gap-route").to_owned(),
        PriceGap::Expired => text!(
            language,
            "costs-gap-expired",
            day = format_day(&price.valid_until, language)
        ),
        PriceGap::DoubtfulCosts => text!(language, "costs-gap-doubtful").to_owned(),
        PriceGap::PurchasePrice => text!(language, "costs-gap-purchase-price").to_owned(),
        PriceGap::SalePrice => text!(language, "costs-gap-sale-price").to_owned(),
        PriceGap::Body => text!(language, "costs-gap-body").to_owned(),
        PriceGap::Drive => text!(language, "costs-gap-drive").to_owned(),
        PriceGap::Incoterm => text!(language, "costs-gap-incoterm").to_owned(),
        PriceGap::ExchangeRate => {
            text!(
                language,
                "costs-gap-exchange-rate",
                pair = &price.missing_rate
            )
        }
        PriceGap::ImpossibleSum if price.cif_term == Incoterm::Ddp.code() => {
            text!(language, "costs-gap-below-charges").to_owned()
        }
        PriceGap::ImpossibleSum => text!(language, "costs-gap-impossible-sum").to_owned(),
        PriceGap::Freight => text!(language, "costs-gap-freight").to_owned(),
        PriceGap::Charges => text!(language, "costs-gap-charges").to_owned(),
    })
}

/// The last day and the seller's note, if there is a price to which they apply.
pub fn describe_price_terms(price: &LandedPrice, language: Language) -> Option<String> {
    let mut terms = Vec::new();
    if !price.valid_until.is_empty() {
        let day = format_day(&price.valid_until, language);
        terms.push(text!(language, "costs-valid-until", day = day));
    }
    if !price.note.is_empty() {
        terms.push(price.note.clone());
    }

    let is_priced = price.fob.is_some() || price.cif.is_some();
    (is_priced && !terms.is_empty()).then(|| terms.join(" · "))
}

/// The lines of one stage with their amounts; `None` if it has none.
fn list_lines(lines: &[CostLine], stage: CostStage, language: Language) -> Option<String> {
    let described: Vec<String> = lines
        .iter()
        .filter(|line| line.stage() == stage)
        .filter_map(|line| {
            let amount = format_amount(line.amount.as_ref()?, language);
            Some(text!(
                language,
                "costs-line",
                name = &line.name,
                amount = amount
            ))
        })
        .collect();

    (!described.is_empty()).then(|| described.join(text!(language, "answer-list-separator")))
}

fn label_text(label: &str, text: &str, language: Language) -> String {
    text!(language, "answer-labelled", label = label, text = text)
}
