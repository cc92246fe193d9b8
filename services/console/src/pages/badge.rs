//! Badge for a listing: today's answer as a picture that is embedded in the page.

use askama::Template;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tongguan_api::common::v1::MarketAnswer;
use tongguan_api::gateway::v1::Listing;

use super::home::{MarketNameList, fetch_short_answer, is_vin};
use super::{Page, PageContext};
use crate::address;
use crate::answers::{CarAnswerExt as _, MarketAnswerExt as _};
use crate::locale::Locale;
use crate::page::{Layout, render_page};
use crate::texts::text;

/// Width of a Latin letter in pixels.
const LATIN_WIDTH: usize = 10;
/// Width of a Chinese character in pixels.
const CHINESE_WIDTH: usize = 15;
/// The first of the wide characters of East Asian scripts.
const FIRST_WIDE_CHARACTER: char = '\u{2e80}';
/// Width of a badge besides its text, in pixels.
const MARGIN_WIDTH: usize = 56;

#[derive(Template)]
#[template(path = "badge.html")]
struct BadgePage {
    layout: Layout,
    markets: MarketNameList,
    vin: String,
    market: String,
    problem: &'static str,
    /// The picture as a data URL, and its text.
    badge: Option<(String, String)>,
}

#[derive(Template)]
#[template(path = "badge.svg")]
struct Badge<'a> {
    as_of: &'a str,
    market: &'a MarketAnswer,
    text: &'a str,
    day: &'a str,
    width: usize,
}

/// Maximum width of a text in pixels.
fn estimate_text_width(text: &str) -> usize {
    text.chars()
        .map(|character| {
            if character >= FIRST_WIDE_CHARACTER {
                CHINESE_WIDTH
            } else {
                LATIN_WIDTH
            }
        })
        .sum()
}

/// Shows the form for a badge, a small picture for a sales listing that says whether a car may go to a market. Draws it once
/// VIN and market are valid.
pub(super) async fn show_badge_page(_: address::Badge, context: PageContext) -> Page {
    let request = &context.request;
    let locale = &request.locale();
    let vin = request.vin();
    let markets = context.market_names().await;
    let market = request.field("market").to_ascii_uppercase();

    let is_known_market = markets.iter().any(|(code, _)| *code == market);
    let is_valid_vin = is_vin(&vin);
    let badge = if is_valid_vin && is_known_market {
        let car = Listing {
            vin: vin.clone(),
            ..Default::default()
        };
        let markets_to_check = [market.clone()];
        let answer =
            fetch_short_answer(&context.gateway, &car, &markets_to_check, request.language).await?;
        Some(draw_badge(
            locale,
            &answer.into_deciding_answer(),
            &context.market_name(&market).await,
            &locale.format_date(&context.user.today),
        ))
    } else {
        None
    };

    Ok(render_page(&BadgePage {
        layout: context.layout("integrator"),
        markets,
        problem: if vin.is_empty() || is_valid_vin {
            ""
        } else {
            text!(locale.language, "console-vin-invalid")
        },
        vin,
        market,
        badge,
    }))
}

/// Draws the badge; returns the picture as a data URL, and its text.
fn draw_badge(
    locale: &Locale,
    answer: &MarketAnswer,
    market_name: &str,
    day: &str,
) -> (String, String) {
    let mut text = format!("{market_name}: {}", answer.answer_kind().label(locale));
    if !answer.until_text.is_empty() {
        text = format!("{text}, {}", answer.until_text);
    }

    let as_of = text!(locale.language, "console-badge-as-of");
    let badge_width = estimate_text_width(&text)
        .max(estimate_text_width(as_of) + estimate_text_width(day))
        + MARGIN_WIDTH;
    let badge = Badge {
        as_of,
        market: answer,
        text: &text,
        day,
        width: badge_width,
    };

    let picture = badge.render().unwrap_or_default();
    (
        format!("data:image/svg+xml;base64,{}", STANDARD.encode(picture)),
        text,
    )
}
