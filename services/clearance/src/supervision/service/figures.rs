//! Open movements and statistics.

use time::Date;
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::parse_day;
use uuid::Uuid;

use super::Supervision;
use crate::cases::store::owning_tenant::RecordOwner;
use crate::domain::cases::exit::DeregistrationScore;
use crate::error::Error;
use crate::supervision::store::figures::{CaseStatistics, PendingDeregistration};

const DEFAULT_PAGE_SIZE: u32 = 50;
const MAX_PAGE_SIZE: u32 = 1_000;

/// An exported car that is not yet deregistered in China, with the days left until its deadline.
pub(crate) struct PendingDeregistrationView {
    pub(crate) movement: PendingDeregistration,
    pub(crate) days_left: i32,
}

/// A page of open movements with the scores of their exporters.
pub(crate) struct PendingDeregistrationPage {
    pub(crate) items: Vec<PendingDeregistrationView>,
    pub(crate) next: String,
    pub(crate) scores: Vec<(String, DeregistrationScore)>,
}

/// The filters of a list of open movements.
pub(crate) struct PendingDeregistrationQuery {
    /// Only this exporter's movements; empty for all.
    pub(crate) exporter: String,
    pub(crate) due_until: Option<Date>,
    /// Only movements whose deadline has passed.
    pub(crate) overdue: bool,
    pub(crate) page_token: String,
    pub(crate) page_size: i32,
}

impl Supervision {
    /// Lists the exported cars that are not yet deregistered in China, earliest deadline first, with their exporters' scores.
    /// Officers of authorities see those of every exporter.
    pub(crate) async fn list_open_movements(
        &self,
        caller: &Caller,
        query: &PendingDeregistrationQuery,
    ) -> Result<PendingDeregistrationPage, Error> {
        const METHOD: &str = "ListOpenMovements";
        let scope = self.supervision_scope(caller, &query.exporter)?;
        let today = self.clock.today_in_china();
        let overdue_limit = if query.overdue {
            today.previous_day()
        } else {
            None
        };
        let due_until = [query.due_until, overdue_limit]
            .into_iter()
            .flatten()
            .min()
            .map_or_default(|day| day.to_string());

        let tokens =
            PageToken::for_query(&[caller.tenant.as_str(), METHOD, scope.exporter, &due_until]);
        let key = tokens.decode(&query.page_token)?.unwrap_or_default();
        // The page token holds the deadline and the case id of the previous page's last entry.
        let (day, id) = key.split_once(' ').unwrap_or_default();
        let after = (day, Uuid::try_parse(id).unwrap_or_default());
        let size = PageToken::clamp_size(query.page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let items = self
            .store
            .list_open_movements(scope, &due_until, after, size + 1)
            .await?;
        let key_of = |movement: &PendingDeregistration| {
            let deadline = movement.deregister_by.as_deref().unwrap_or_default();
            format!("{deadline} {}", movement.id)
        };
        let (items, next) = tokens.cut_page(items, size, key_of);
        let items = self
            .callers
            .retain_visible_to_agent(caller, items, |movement| movement.id)
            .await?;

        let owners = items
            .iter()
            .map(|movement| RecordOwner::new(&movement.tenant_id, &movement.exporter))
            .collect();
        self.callers
            .record_list_access(caller, METHOD, owners)
            .await?;

        // An exporter named in the request gets a score even if nothing is open.
        let requested_exporter = Some(scope.exporter).filter(|exporter| {
            !exporter.is_empty() && !caller.lacks_company() && caller.can_see_party(exporter)
        });
        let exporters = items.iter().map(|movement| movement.exporter.as_str());
        let scores = self
            .score_exporters(scope, exporters.chain(requested_exporter).collect())
            .await?;

        let with_days_left = |movement: PendingDeregistration| {
            let deadline = movement.deregister_by.as_deref().and_then(parse_day);
            let days_left = deadline.map_or(0, |deadline| (deadline - today).whole_days() as i32);
            PendingDeregistrationView {
                movement,
                days_left,
            }
        };
        Ok(PendingDeregistrationPage {
            items: items.into_iter().map(with_days_left).collect(),
            next,
            scores,
        })
    }

    /// Figures of cases opened in a span of months. An exporter sees its own figures, an officer of an authority those of all.
    pub(crate) async fn get_statistics(
        &self,
        caller: &Caller,
        (from, until): (Option<Date>, Option<Date>),
    ) -> Result<CaseStatistics, Error> {
        let format_month = |day: Option<Date>| {
            day.map_or_default(|day| format!("{:04}-{:02}", day.year(), u8::from(day.month())))
        };

        let scope = self.supervision_scope(caller, "")?;
        if scope.tenant.is_none() {
            let owners = self.store.list_all_owners().await?;
            self.callers
                .record_list_access(caller, "GetStatistics", owners)
                .await?;
        }

        Ok(self
            .store
            .read_statistics(scope, &format_month(from), &format_month(until))
            .await?)
    }
}
