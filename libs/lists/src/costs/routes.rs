//! Groups the rows of a cost sheet into routes, and finds the faults that only several rows have together.

use std::collections::BTreeSet;

use tongguan_charges::{
    BodyKind, CostBase, CostLine, CostStage, Decimal, DriveKind, Insurance, Route, RouteTerms,
    Transport,
};
use tongguan_language::text;

use super::amount::format_cost;
use super::choices::settle_choices;
use super::double_counting::{check_alternatives, check_totals};
use super::faults::Faults;
use super::items::{ItemName, ItemWord, is_land_crossing};
use super::kinds::name_without_kinds;
use super::rows::{CostRow, Row, RowMarket, Stated};
use super::words::{BASES, Column};

/// One route for each market that a row names, or else a single route for any market.
pub(super) fn build_routes(rows: &[Row<'_>], faults: &mut Faults) -> Vec<Route> {
    let markets: BTreeSet<&str> = rows
        .iter()
        .filter_map(|row| match &row.market {
            RowMarket::Only(market) => Some(market.as_str()),
            _ => None,
        })
        .collect();

    if markets.len() > 1 {
        require_markets(rows, faults);
    }
    let mut routes: Vec<Route> = if markets.is_empty() {
        vec![build_route(None, rows, faults)]
    } else {
        markets
            .into_iter()
            .map(|market| build_route(Some(market), rows, faults))
            .collect()
    };

    // Only now, because one route can raise a doubt about a row that others share.
    for route in &mut routes {
        route.terms.is_doubtful = rows.iter().any(|row| {
            is_on_route(row, route.market.as_deref()) && faults.has_doubt_about(row.number)
        });
    }
    routes
}

fn is_on_route(row: &Row<'_>, market: Option<&str>) -> bool {
    match &row.market {
        RowMarket::Only(code) => Some(code.as_str()) == market,
        RowMarket::All | RowMarket::Unstated => true,
    }
}

/// Below a named market, people leave the cell empty for "as above". One route's cost must not reach every route that way.
fn require_markets(rows: &[Row<'_>], faults: &mut Faults) {
    let unstated = rows
        .iter()
        .skip_while(|row| !matches!(row.market, RowMarket::Only(_)))
        .filter(|row| row.market == RowMarket::Unstated);

    for cost in unstated.flat_map(|row| &row.cost) {
        faults.add_for_cell(
            cost.name,
            text!(faults.language, "costs-fault-which-market"),
        );
    }
}

fn build_route(market: Option<&str>, all_rows: &[Row<'_>], faults: &mut Faults) -> Route {
    let rows: Vec<&Row<'_>> = all_rows
        .iter()
        .filter(|row| is_on_route(row, market))
        .collect();
    let mut lines: Vec<CostRow<'_>> = rows.iter().filter_map(|row| row.cost.clone()).collect();
    settle_choices(&mut lines, faults);

    let mut route = Route {
        market: market.map(str::to_owned),
        lines: lines
            .iter()
            .map(|CostRow { line, .. }| line.clone())
            .collect(),
        terms: read_terms(&rows, faults),
    };
    route.terms.transport = route.terms.transport.or_else(|| infer_transport(&route));
    // The freight ends at the door's place, unless a line carries the car on from the port.
    if route.terms.cif_place.is_empty()
        && !route
            .lines_at(CostStage::Destination)
            .any(|line| ItemName::read(&line.name).names_carriage())
    {
        route.terms.cif_place = route.terms.door_place.clone();
    }

    check_totals(&lines, faults);
    check_alternatives(&lines, faults);
    warn_of_insurance_as_freight(&route, &lines, faults);
    check_shares_of_own_total(&route, &lines, faults);
    // A faulty line may be the hidden one that keeps the secret.
    if rows.iter().all(|row| !row.has_faulty_cost) {
        check_secrecy(&route, &lines, faults);

        let own_row = rows
            .iter()
            .find(|row| matches!(row.market, RowMarket::Only(_)));
        if let Some(row) = own_row.or(rows.first())
            && !route.terms.quotes_sale_price
            && route.lines_at(CostStage::China).next().is_none()
        {
            faults.add(
                row.number,
                text!(faults.language, "costs-fault-nothing-in-china"),
            );
        }
    }
    route
}

fn read_terms(rows: &[&Row<'_>], faults: &mut Faults) -> RouteTerms {
    let mut notes: Vec<&str> = Vec::new();
    for (_, note) in rows.iter().flat_map(|row| &row.note) {
        if !notes.contains(&note.as_str()) {
            notes.push(note);
        }
    }

    RouteTerms {
        fob_place: read_term(rows.iter().flat_map(|row| &row.fob_place), faults)
            .unwrap_or_default(),
        door_place: read_term(rows.iter().flat_map(|row| &row.door_place), faults)
            .unwrap_or_default(),
        cif_place: read_term(rows.iter().flat_map(|row| &row.cif_place), faults)
            .unwrap_or_default(),
        transport: read_term(rows.iter().flat_map(|row| &row.transport), faults),
        quotes_sale_price: read_term(rows.iter().flat_map(|row| &row.quotes_sale_price), faults)
            .unwrap_or_default(),
        currency: read_term(rows.iter().flat_map(|row| &row.quote_currency), faults),
        valid_until: rows.iter().filter_map(|row| row.valid_until).min(),
        note: notes.join(" · "),
        is_doubtful: false,
    }
}

/// The one value that the rows of a route state for a term.
fn read_term<'a, T: Clone + PartialEq + 'a>(
    mut statements: impl Iterator<Item = &'a Stated<'a, T>>,
    faults: &mut Faults,
) -> Option<T> {
    let (first_cell, first) = statements.next()?;

    for (cell, _) in statements.filter(|(_, value)| value != first) {
        let reason = text!(
            faults.language,
            "costs-fault-other-term",
            line = first_cell.line
        );
        faults.add_for_cell(*cell, &reason);
    }
    Some(first.clone())
}

/// The transport that the place of departure and the names of the freight show.
fn infer_transport(route: &Route) -> Option<Transport> {
    if is_land_crossing(&route.terms.fob_place) {
        return Some(Transport::Other);
    }

    let names: Vec<ItemName> = route
        .lines_at(CostStage::Freight)
        .map(|line| ItemName::read(&name_without_kinds(line)))
        .collect();
    // In "RoRo truck", the truck is the cargo.
    let by_water = |name: &ItemName| name.has(ItemWord::By(Transport::Water));
    if names
        .iter()
        .any(|name| name.has(ItemWord::By(Transport::Other)) && !by_water(name))
    {
        return Some(Transport::Other);
    }
    names.iter().any(by_water).then_some(Transport::Water)
}

/// Warns of a row that is taken for the carriage, although it may be only an insurance.
fn warn_of_insurance_as_freight(route: &Route, lines: &[CostRow<'_>], faults: &mut Faults) {
    if !route
        .lines_at(CostStage::Freight)
        .all(CostLine::is_insurance)
    {
        return;
    }

    for CostRow { name, line, .. } in lines {
        if line.stage == CostStage::Freight && line.insurance == Insurance::AloneOrIncluded {
            let reason = text!(
                faults.language,
                "costs-doubt-insurance",
                amount = format_cost(line.cost, faults.language)
            );
            faults.warn(*name, Column::Kind, &reason);
        }
    }
}

fn check_shares_of_own_total(route: &Route, lines: &[CostRow<'_>], faults: &mut Faults) {
    let language = faults.language;

    for (stage, total) in [
        (CostStage::China, CostBase::Fob),
        (CostStage::Freight, CostBase::Cif),
    ] {
        let last_share = lines.iter().rfind(|CostRow { line, .. }| {
            line.stage == stage && line.cost.percent_of(total).is_some()
        });
        let takes_whole_price = |body: &BodyKind| {
            let shares = route
                .lines_at(stage)
                .filter(|line| line.is_for(*body))
                .filter_map(|line| line.cost.percent_of(total));
            shares.sum::<Decimal>() >= Decimal::ONE_HUNDRED
        };
        if let Some(row) = last_share
            && BodyKind::ALL.iter().any(takes_whole_price)
        {
            let base = BASES.list(language, |base| base == total);
            faults.add(
                row.name.line,
                text!(language, "costs-fault-whole-price", base = base),
            );
        }
    }
}

/// Refuses a route whose prices would give the buyer the purchase price or the margin by a subtraction.
fn check_secrecy(route: &Route, lines: &[CostRow<'_>], faults: &mut Faults) {
    let language = faults.language;
    let counted_lines_at = |stage| route.lines_at(stage).filter(|line| line.has_amount());

    let first_shown_in_china = lines
        .iter()
        .find(|CostRow { line, .. }| line.stage == CostStage::China && line.is_shown);
    if let Some(row) = first_shown_in_china
        && counted_lines_at(CostStage::China).all(|line| line.is_shown)
    {
        faults.add(row.name.line, text!(language, "costs-fault-all-shown"));
    }

    for margin in lines
        .iter()
        .filter(|row| row.is_margin && row.line.stage != CostStage::China)
    {
        let mut others = lines.iter().filter(|row| {
            !row.is_margin && row.line.stage == margin.line.stage && row.line.has_amount()
        });
        // A surcharge hides the margin only for the cars that pay it.
        if others
            .clone()
            .any(|row| !(row.line.is_surcharge && row.line.is_limited()))
        {
            continue;
        }

        // Releases accepted a margin beside a surcharge that names a body.
        let reason = text!(language, "costs-fault-lone-margin");
        if others.any(|row| row.kind.is_none() && row.line.drives == DriveKind::ALL) {
            faults.warn(margin.name, Column::Stage, reason);
        } else {
            faults.add_for_cell(margin.name, reason);
        }
    }
}
