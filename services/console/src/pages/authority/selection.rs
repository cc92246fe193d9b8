//! The cars that a supervisor looks at, as the query of an address names them.

use tongguan_api::clearance::v1::{GetZeroKmSharesRequest, ListZeroKmCarsRequest};
use tongguan_certificate::demands::ZERO_KM;
use tongguan_vocabulary::parse_day;

use crate::address::{self, Address as _, Url};
use crate::pages::PageContext;

// The limits of `supervision.proto`.
pub(super) const MAX_WATCHED_KM: u32 = 5_000;
pub(super) const CONFIRMATION_DAYS: u32 = 180;
pub(super) const JUST_PAST_DAYS: u32 = 240;

/// A trader can drive a car past one limit, so the supervisor chooses.
pub(super) const MILEAGE_LIMITS: [u32; 4] = [ZERO_KM, 1_000, 2_000, MAX_WATCHED_KM];
/// Stands in a query for the cars without a named seller, because an empty field selects all.
const NO_SELLER: &str = "-";

/// The things that cars are grouped by.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Grouping {
    Month,
    Exporter,
    Seller,
    Maker,
}

/// An empty field selects all cars.
#[derive(Clone, Default)]
pub(super) struct Selection {
    /// The last twelve months, the earliest first. They count unless one month is selected.
    pub(super) recent_months: Vec<String>,
    pub(super) month: String,
    pub(super) exporter: String,
    pub(super) seller: String,
    pub(super) maker: String,
    pub(super) max_km: u32,
}

impl Selection {
    pub(super) fn of_exporter(context: &PageContext, credit_code: &str) -> Self {
        Self {
            recent_months: list_recent_months(&context.user.today),
            exporter: credit_code.to_owned(),
            max_km: ZERO_KM,
            ..Self::default()
        }
    }

    pub(super) fn from_query(context: &PageContext) -> Self {
        let request = &context.request;
        Self {
            month: request.field("month").to_owned(),
            seller: request.field("seller").to_owned(),
            maker: request.field("maker").to_owned(),
            max_km: request
                .field("km")
                .parse()
                .ok()
                .filter(|km| MILEAGE_LIMITS.contains(km))
                .unwrap_or(ZERO_KM),
            ..Self::of_exporter(context, request.field("exporter"))
        }
    }

    /// The key of the selected group; empty if all groups are selected.
    pub(super) fn key_of(&self, grouping: Grouping) -> &str {
        match grouping {
            Grouping::Month => &self.month,
            Grouping::Exporter => &self.exporter,
            Grouping::Seller => &self.seller,
            Grouping::Maker => &self.maker,
        }
    }

    pub(super) fn narrowed_to(&self, grouping: Grouping, key: &str) -> Self {
        let mut narrowed = self.clone();
        match grouping {
            Grouping::Month => key.clone_into(&mut narrowed.month),
            Grouping::Exporter => key.clone_into(&mut narrowed.exporter),
            Grouping::Seller if key.is_empty() => NO_SELLER.clone_into(&mut narrowed.seller),
            Grouping::Seller => key.clone_into(&mut narrowed.seller),
            Grouping::Maker => key.clone_into(&mut narrowed.maker),
        }
        narrowed
    }

    pub(super) fn url(&self) -> Url {
        address::Supervision.with_query(&[
            ("month", &self.month),
            ("exporter", &self.exporter),
            ("seller", &self.seller),
            ("maker", &self.maker),
            ("km", &self.max_km.to_string()),
        ])
    }

    pub(super) fn to_shares_request(&self) -> GetZeroKmSharesRequest {
        let from_month = self.recent_months.first().filter(|_| self.month.is_empty());
        GetZeroKmSharesRequest {
            month: self.month.clone(),
            from_month: from_month.cloned().unwrap_or_default(),
            exporter_code: self.exporter.clone(),
            seller: match self.seller.as_str() {
                "" => None,
                NO_SELLER => Some(String::new()),
                seller => Some(seller.to_owned()),
            },
            maker: self.maker.clone(),
            max_odometer_km: self.max_km,
        }
    }

    pub(super) fn to_cars_request(
        &self,
        page_size: i32,
        page_token: &str,
    ) -> ListZeroKmCarsRequest {
        let shares = self.to_shares_request();
        ListZeroKmCarsRequest {
            page_size,
            page_token: page_token.to_owned(),
            month: shares.month,
            from_month: shares.from_month,
            exporter_code: shares.exporter_code,
            seller: shares.seller,
            maker: shares.maker,
            max_odometer_km: shares.max_odometer_km,
        }
    }
}

fn list_recent_months(today: &str) -> Vec<String> {
    let Some(today) = parse_day(today) else {
        return Vec::new();
    };

    let current = today.year() * 12 + i32::from(u8::from(today.month())) - 1;
    (current - 11..=current)
        .map(|month| format!("{}-{:02}", month / 12, month % 12 + 1))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn twelve_recent_months_end_with_the_current_one() {
        let months = list_recent_months("2026-01-31");

        assert_eq!(months[0], "2025-02");
        assert_eq!(months[10..], ["2025-12", "2026-01"]);
    }
}
