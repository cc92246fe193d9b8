//! The supervision of 0-km cars: their share by month, exporter, seller and maker, their ages, and the cars themselves.

use askama::Template;
use tongguan_api::clearance::v1::{AgeBand, MonthlyExits, ZeroKmCar, ZeroKmShare, ZeroKmShares};
use tongguan_language::Language;

use super::chart::{Chart, Column};
use super::selection::{CONFIRMATION_DAYS, Grouping, MILEAGE_LIMITS, Selection};
use crate::address::{self, Url};
use crate::page::{Layout, render_page};
use crate::pages::{Page, PageContext};
use crate::texts::text;

/// Groups in each table. The monthly report has the others.
const MAX_GROUPS: usize = 12;
const CARS_PER_PAGE: i32 = 100;
/// Every third band of the histogram has a label.
const DAYS_PER_LABEL: u32 = 30;

/// The groups of one kind, each with a name for people.
pub(super) struct ShareTable {
    pub(super) heading: &'static str,
    pub(super) grouping: Grouping,
    pub(super) shares: Vec<ZeroKmShare>,
}

impl ShareTable {
    pub(super) fn list_all(shares: ZeroKmShares, language: Language) -> [Self; 4] {
        [
            (
                Grouping::Month,
                text!(language, "console-month"),
                shares.months,
            ),
            (
                Grouping::Exporter,
                text!(language, "shipping-exporter"),
                shares.exporters,
            ),
            (
                Grouping::Seller,
                text!(language, "authority-seller"),
                shares.sellers,
            ),
            (
                Grouping::Maker,
                text!(language, "authority-maker"),
                shares.makers,
            ),
        ]
        .map(|(grouping, heading, mut shares)| {
            for share in shares.iter_mut().filter(|share| share.name.is_empty()) {
                share.name = match share.key.as_str() {
                    "" => text!(language, "authority-not-named").to_owned(),
                    key => key.to_owned(),
                };
            }
            Self {
                heading,
                grouping,
                shares,
            }
        })
    }
}

/// The 0-km cars of a group in per cent of its cars, rounded.
pub(super) fn zero_km_percent(share: &ZeroKmShare) -> u64 {
    (share.zero_km * 100 + share.cars / 2) / share.cars.max(1)
}

#[derive(Template)]
#[template(path = "authority/supervision.html")]
struct SupervisionPage {
    layout: Layout,
    selection: Selection,
    total: ZeroKmShare,
    months: Chart,
    ages: Chart,
    /// The cars that are too old for the histogram.
    older: AgeBand,
    exits: Vec<MonthlyExits>,
    tables: [ShareTable; 4],
    cars: Vec<ZeroKmCar>,
    next_page: Option<Url>,
}

impl SupervisionPage {
    fn count_exits(&self) -> u64 {
        self.exits.iter().map(|month| month.cars).sum()
    }

    fn count_zero_km_exits(&self) -> u64 {
        self.exits.iter().map(|month| month.zero_km).sum()
    }

    fn link_to(&self, table: &ShareTable, share: &ZeroKmShare) -> Url {
        self.selection.narrowed_to(table.grouping, &share.key).url()
    }

    /// The name of the group to which the page is narrowed, if it is.
    fn selected_name<'a>(&'a self, table: &'a ShareTable) -> Option<&'a str> {
        let key = self.selection.key_of(table.grouping);
        (!key.is_empty()).then(|| table.shares.first().map_or(key, |share| &share.name))
    }

    fn report_month(&self) -> &str {
        match self.selection.month.as_str() {
            "" => self
                .selection
                .recent_months
                .last()
                .map_or("", String::as_str),
            month => month,
        }
    }
}

pub(super) async fn show_supervision(_: address::Supervision, context: PageContext) -> Page {
    let language = context.request.language;
    let selection = Selection::from_query(&context);

    let mut shares = context.gateway.call(&selection.to_shares_request()).await?;
    let cars_query = selection.to_cars_request(CARS_PER_PAGE, context.request.field("page"));
    let listed = context.gateway.call(&cars_query).await?;

    let older = shares.ages.pop().unwrap_or_default();
    let token = listed.next_page_token;
    Ok(render_page(&SupervisionPage {
        layout: context.layout("supervision"),
        total: shares.total.take().unwrap_or_default(),
        months: chart_months(&selection.recent_months, &shares.months, language),
        ages: chart_ages(&shares.ages, language),
        older,
        exits: std::mem::take(&mut shares.exits),
        tables: ShareTable::list_all(shares, language),
        cars: listed.cars,
        next_page: (!token.is_empty()).then(|| selection.url().with_query(&[("page", &token)])),
        selection,
    }))
}

fn chart_months(months: &[String], shares: &[ZeroKmShare], language: Language) -> Chart {
    let columns = months.iter().map(|month| {
        let share = shares
            .iter()
            .find(|share| share.key == *month)
            .cloned()
            .unwrap_or_default();
        Column {
            label: month.clone(),
            caption: format!("{} · {}%", share.cars, zero_km_percent(&share)),
            description: text!(
                language,
                "authority-month-column",
                month = month.as_str(),
                cars = share.cars,
                zero = share.zero_km
            ),
            cars: share.cars,
            zero_km: share.zero_km,
        }
    });

    Chart {
        title: text!(language, "authority-by-month"),
        columns: columns.collect(),
        threshold: None,
    }
}

fn chart_ages(bands: &[AgeBand], language: Language) -> Chart {
    let columns = bands.iter().map(|band| {
        let has_label = band.from_days % DAYS_PER_LABEL <= 1;
        Column {
            label: if has_label {
                format!("{}–{}", band.from_days, band.until_days())
            } else {
                String::new()
            },
            caption: band.cars.to_string(),
            description: text!(
                language,
                "authority-age-column",
                from = band.from_days,
                until = band.until_days(),
                cars = band.cars,
                zero = band.zero_km
            ),
            cars: band.cars,
            zero_km: band.zero_km,
        }
    });
    let first_without_letter = bands
        .iter()
        .position(|band| band.from_days > CONFIRMATION_DAYS);

    Chart {
        title: text!(language, "authority-by-age"),
        columns: columns.collect(),
        threshold: first_without_letter
            .map(|index| (index, text!(language, "authority-letter-threshold"))),
    }
}
