//! Page of one market: its rules, how old they are, and what they rest on.

use askama::Template;
use futures::future::try_join;
use tongguan_api::destinations::v1::{Market, Rule};

use super::{Page, PageContext, validate_id};
use crate::address;
use crate::page::{Layout, render_page};
use crate::rules::{SourceExt as _, fetch_rules};
use crate::texts::text;

#[derive(Template)]
#[template(path = "market.html")]
struct MarketPage {
    layout: Layout,
    name: String,
    market: Market,
    rules: Vec<Rule>,
}

/// Shows the rules of one market with their sources.
pub(super) async fn show_rules(
    address::Market(code): address::Market,
    context: PageContext,
) -> Page {
    let code = code.to_ascii_uppercase();
    let (market, rules) = try_join(
        context.gateway.get_market(validate_id(&code)?),
        fetch_rules(&context.gateway, &code),
    )
    .await?;

    // China's export rules and regional rule sets are not in the list of destinations, so take their name from the rules.
    let mut name = context.market_name(&code).await;
    if name == code && market.name.is_some() {
        let locale = context.request.locale();
        locale
            .select_text(market.name.as_ref())
            .clone_into(&mut name);
    }

    Ok(render_page(&MarketPage {
        layout: context.layout("home"),
        name,
        market,
        rules,
    }))
}
