//! Supervision: authorities see the cars of every exporter, other callers their own, and exporters see who looked.

pub(crate) mod figures;
pub(crate) mod officers;
pub(crate) mod settlements;
pub(crate) mod shares;
mod subscriptions;
pub(crate) mod zero_km;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Instant;

use time::{Date, Duration, OffsetDateTime};
use tokio::sync::Mutex;
use tongguan_access::Caller;
use tongguan_rpc::{PageToken, Tasks};
use tongguan_storage::outbox::StoredEvent;
use tongguan_vocabulary::{Clock, Ids, Tenant};
use uuid::Uuid;

use tongguan_storage as storage;

use crate::cases::service::Page;
use crate::cases::service::callers::Callers;
use crate::cases::service::rights::{
    agent_credit_code, counted_exporter, visible_exporter, withhold_text_about_batch,
};
use crate::cases::store::CaseStore;
use crate::cases::store::officer_accesses::{AuthorityStore, OfficerAccess};
use crate::cases::store::owning_tenant::RecordOwner;
use crate::config::Config;
use crate::domain::cases::calendar::start_of_day_in_china;
use crate::domain::cases::compliance::RecordedComplianceStatus;
use crate::domain::cases::exit::DeregistrationScore;
use crate::error::Error;
use crate::supervision::store::{
    DeregistrationCounts, ExportCount, OverrideAuditLine, RecentlyRegisteredCar, SupervisionScope,
    SupervisionStore,
};

const DEFAULT_PAGE_SIZE: u32 = 50;

/// Maximum number of rows per page.
const MAX_PAGE_SIZE: u32 = 5_000;
/// The same for lists that are counted again for each page, so that a table file needs only one page.
const MAX_COUNTED_PAGE_SIZE: u32 = 50_000;

/// Up to this number of exporters, each one's figures are counted separately.
const MAX_SINGLE_QUERIES: usize = 20;
/// How long the figures of all exporters stay cached for further pages.
const CACHE_TTL: std::time::Duration = std::time::Duration::from_secs(10);

/// The latest deregistration counts of all exporters, kept for the next pages of a list.
pub(crate) type DeregistrationCountsCache = Mutex<Option<CachedCounts>>;

pub(crate) struct CachedCounts {
    /// The tenant and the day that were counted.
    key: String,
    counted_at: Instant,
    counts: Arc<Vec<DeregistrationCounts>>,
}

/// The common parameters of all supervision lists.
#[derive(Debug, Default)]
pub(crate) struct SupervisionQuery {
    /// The first and the last day of the month; `None` if no month is named.
    pub(crate) month: Option<(Date, Date)>,
    /// One exporter; empty for all.
    pub(crate) exporter: String,
    pub(crate) page_token: String,
    pub(crate) page_size: i32,
}

pub(crate) struct ExportFigures {
    pub(crate) page: Page<ExportCount>,
    pub(crate) total: i64,
    pub(crate) month: String,
}

/// An exporter with its deregistration counts and its compliance status.
pub(crate) struct ExporterRecord {
    pub(crate) name: String,
    pub(crate) deregistrations: DeregistrationCounts,
    pub(crate) compliance: Option<RecordedComplianceStatus>,
}

/// Changes and views of cases by officers of authorities.
pub(crate) struct OfficerAccessPage {
    pub(crate) accesses: Vec<(StoredEvent, OfficerAccess)>,
    /// The number after which the next page begins.
    pub(crate) next_after: u64,
    pub(crate) latest_number: u64,
}

/// The lists, figures and subscriptions of supervisors.
pub(crate) struct Supervision {
    pub(crate) store: SupervisionStore,
    pub(crate) authority_store: AuthorityStore,
    pub(crate) case_store: CaseStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) config: Arc<Config>,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    pub(crate) tasks: Tasks,
    /// Cached figures of exporters, for the next pages of a list.
    pub(crate) exporter_cache: Arc<DeregistrationCountsCache>,
}

impl Supervision {
    /// Determines whose cars the caller's lists contain: those of all tenants for a supervisor (`tenant` is `None`), and
    /// otherwise those of the caller's tenant, optionally of one exporter.
    pub(super) fn supervision_scope<'a>(
        &self,
        caller: &'a Caller,
        exporter: &'a str,
    ) -> Result<SupervisionScope<'a>, Error> {
        Ok(SupervisionScope {
            tenant: self.callers.reach(caller).only_tenant(),
            exporter: visible_exporter(caller, exporter)?,
        })
    }

    /// Like [`Self::supervision_scope`], for figures. They cannot be filtered by case, so an agent gets none that names a company.
    pub(super) fn scope_of_figures<'a>(
        &self,
        caller: &'a Caller,
        exporter: &'a str,
        names_companies: bool,
    ) -> Result<SupervisionScope<'a>, Error> {
        self.supervision_scope(caller, counted_exporter(caller, exporter, names_companies)?)
    }

    /// Cars that left in a month, by destination, make, powertrain and age.
    pub(crate) async fn list_export_figures(
        &self,
        caller: &Caller,
        query: &SupervisionQuery,
    ) -> Result<ExportFigures, Error> {
        const METHOD: &str = "ListExportFigures";
        let scope = self.scope_of_figures(caller, &query.exporter, false)?;
        let today = self.clock.today_in_china();
        let (first, last) = query.month.unwrap_or_else(|| month_bounds(today));
        let first_day = first.to_string();
        let last_day = last.to_string();
        let days = (first_day.as_str(), last_day.as_str());
        let tokens = page_token_for_query(caller, METHOD, scope, &first_day);
        let offset = decode_offset(&tokens, &query.page_token)?;

        let mut figures = self.store.count_exports(scope, days).await?;
        figures.sort_by_cached_key(|figure| {
            (
                figure.destination.clone(),
                figure.make.clone(),
                figure.powertrain.clone(),
                figure.age_years,
            )
        });

        if scope.tenant.is_none() {
            let owners = self
                .store
                .list_owners_of_exports(days, scope.exporter)
                .await?;
            self.callers
                .record_list_access(caller, METHOD, owners)
                .await?;
        }

        Ok(ExportFigures {
            total: figures.iter().map(|figure| figure.cars).sum(),
            page: page_at_offset(&tokens, figures, offset, query.page_size),
            month: first_day[.."YYYY-MM".len()].to_owned(),
        })
    }

    /// Cars whose licence was applied for soon after their first registration, the newest case first.
    pub(crate) async fn list_recently_registered_cars(
        &self,
        caller: &Caller,
        query: &SupervisionQuery,
    ) -> Result<Page<RecentlyRegisteredCar>, Error> {
        const METHOD: &str = "ListYoungCars";
        let scope = self.supervision_scope(caller, &query.exporter)?;
        let month = query
            .month
            .map_or_default(|(first_day, _)| first_day.to_string()[.."YYYY-MM".len()].to_owned());
        let tokens = page_token_for_query(caller, METHOD, scope, &month);

        let before = tokens
            .decode(&query.page_token)?
            .and_then(|key| Uuid::try_parse(&key).ok());
        let size = PageToken::clamp_size(query.page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
        let cars = self
            .store
            .list_recently_registered_cars(scope, &month, before.unwrap_or(Uuid::max()), size + 1)
            .await?;
        let (items, next) = tokens.cut_page(cars, size, |car| car.id.to_string());
        let items = self
            .callers
            .retain_visible_to_agent(caller, items, |car| car.id)
            .await?;

        let owners = items
            .iter()
            .map(|car| RecordOwner::new(&car.tenant_id, &car.exporter))
            .collect();
        self.callers
            .record_list_access(caller, METHOD, owners)
            .await?;
        Ok(Page { items, next })
    }

    /// Lists the audit entries in which officers proposed or confirmed an override of a decision, the latest first.
    pub(crate) async fn list_overrides(
        &self,
        caller: &Caller,
        query: &SupervisionQuery,
    ) -> Result<Page<OverrideAuditLine>, Error> {
        const METHOD: &str = "ListOverrides";
        let scope = self.supervision_scope(caller, &query.exporter)?;
        let month_key = query.month.map(|(first_day, _)| first_day.to_string());
        let tokens = page_token_for_query(caller, METHOD, scope, &month_key.unwrap_or_default());

        let (from, until) = match query.month {
            Some((first_day, last_day)) => (
                start_of_day_in_china(first_day),
                start_of_day_in_china(last_day.saturating_add(Duration::DAY)),
            ),
            None => (OffsetDateTime::UNIX_EPOCH, self.clock.now() + Duration::DAY),
        };

        let before = tokens
            .decode(&query.page_token)?
            .and_then(|key| parse_override_page_key(&key));
        // The first page starts just before `until`: the nil id and version 0 sort before every real entry of that instant.
        let before = before.unwrap_or((storage::Instant(until), Uuid::nil(), 0));
        let size = PageToken::clamp_size(query.page_size, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);

        let steps = self
            .store
            .list_override_audit_lines(scope, storage::Instant(from), before, size + 1)
            .await?;
        let (items, next) = tokens.cut_page(steps, size, |step| {
            let nanos = step.recorded_at.0.unix_timestamp_nanos();
            format!("{nanos} {} {}", step.case_id, step.version)
        });
        let mut items = self
            .callers
            .retain_visible_to_agent(caller, items, |step| step.case_id)
            .await?;
        self.mark_pending_overrides(&mut items).await?;

        let owners = items
            .iter()
            .map(|step| RecordOwner::new(&step.tenant_id, &step.exporter))
            .collect();
        self.callers
            .record_list_access(caller, METHOD, owners)
            .await?;
        Ok(Page { items, next })
    }

    async fn mark_pending_overrides(&self, steps: &mut [OverrideAuditLine]) -> Result<(), Error> {
        let mut by_tenant: BTreeMap<Tenant, Vec<Uuid>> = BTreeMap::new();
        for step in steps.iter() {
            let owner = RecordOwner::new(&step.tenant_id, &step.exporter);
            by_tenant
                .entry(owner.tenant()?)
                .or_default()
                .push(step.case_id);
        }

        let authorities = self.callers.authorities();
        let mut pending = BTreeSet::new();
        for (tenant, ids) in by_tenant {
            let cases = self
                .case_store
                .find_cases_without_documents(&tenant, &ids)
                .await?;
            pending.extend(
                cases
                    .iter()
                    .filter(|case| case.officer_answers.pending_override().is_some())
                    .filter(|case| {
                        case.state.is_open()
                            || case.state.is_closed()
                                && authorities.find_proposed_outcome(case).is_some()
                    })
                    .map(|case| case.id),
            );
        }

        for step in steps {
            step.is_pending = pending.contains(&step.case_id);
        }
        Ok(())
    }

    /// Exporters, those with the most overdue deregistrations first.
    pub(crate) async fn list_exporter_records(
        &self,
        caller: &Caller,
        query: &SupervisionQuery,
    ) -> Result<Page<ExporterRecord>, Error> {
        const METHOD: &str = "ListExporterRecords";
        let scope = self.scope_of_figures(caller, &query.exporter, true)?;
        let tokens = page_token_for_query(caller, METHOD, scope, "");
        let offset = decode_offset(&tokens, &query.page_token)?;

        let today = self.clock.today_in_china().to_string();
        let mut all_counts = self.store.count_deregistrations(scope, &today).await?;
        all_counts.sort_by_cached_key(|counts| {
            (
                Reverse((counts.overdue, counts.late, counts.cars)),
                counts.exporter.clone(),
            )
        });
        let page = page_at_offset(&tokens, all_counts, offset, query.page_size);

        let codes: Vec<&str> = page
            .items
            .iter()
            .map(|counts| counts.exporter.as_str())
            .collect();
        if scope.tenant.is_none() {
            let owners = self.store.list_owners_by_exporter(&codes).await?;
            self.callers
                .record_list_access(caller, METHOD, owners)
                .await?;
        }

        let mut names: BTreeMap<String, Option<String>> = self
            .store
            .find_exporter_names(&codes)
            .await?
            .into_iter()
            .collect();
        let mut compliance_statuses = self
            .case_store
            .find_compliance_statuses(&caller.tenant, &codes)
            .await?;
        let to_record = |counts: DeregistrationCounts| ExporterRecord {
            name: names.remove(&counts.exporter).flatten().unwrap_or_default(),
            compliance: compliance_statuses.remove(&counts.exporter),
            deregistrations: counts,
        };

        Ok(Page {
            items: page.items.into_iter().map(to_record).collect(),
            next: page.next,
        })
    }

    /// Counts for each of these exporters how many exported cars were deregistered in time, late, or not yet.
    pub(super) async fn score_exporters(
        &self,
        scope: SupervisionScope<'_>,
        exporters: BTreeSet<&str>,
    ) -> Result<Vec<(String, DeregistrationScore)>, Error> {
        let today = self.clock.today_in_china().to_string();
        let mut scores = Vec::with_capacity(exporters.len());
        // For many exporters, one cached count of all is cheaper than a query for each.
        if exporters.len() > MAX_SINGLE_QUERIES {
            let all_counts = self.cached_deregistration_counts(scope, &today).await?;
            let requested = all_counts
                .iter()
                .filter(|counts| exporters.contains(counts.exporter.as_str()));
            scores.extend(requested.map(|counts| (counts.exporter.clone(), counts.score())));
            return Ok(scores);
        }

        for exporter in exporters {
            let counts = self
                .store
                .count_deregistrations(SupervisionScope { exporter, ..scope }, &today)
                .await?
                .into_iter()
                .next();
            let score = counts.map_or_default(|counts| counts.score());
            scores.push((exporter.to_owned(), score));
        }
        Ok(scores)
    }

    /// The figures of every exporter, cached for the pages of a long list.
    async fn cached_deregistration_counts(
        &self,
        scope: SupervisionScope<'_>,
        today: &str,
    ) -> Result<Arc<Vec<DeregistrationCounts>>, Error> {
        let key = format!("{} {today}", scope.tenant.map_or("", Tenant::as_str));
        let mut cache = self.exporter_cache.lock().await;
        if let Some(cached) = cache.as_ref()
            && cached.key == key
            && cached.counted_at.elapsed() < CACHE_TTL
        {
            return Ok(cached.counts.clone());
        }

        let all_exporters = SupervisionScope {
            exporter: "",
            ..scope
        };
        let counts = Arc::new(
            self.store
                .count_deregistrations(all_exporters, today)
                .await?,
        );
        *cache = Some(CachedCounts {
            key,
            counted_at: Instant::now(),
            counts: counts.clone(),
        });
        Ok(counts)
    }

    /// Lists when officers of authorities viewed or changed the caller's cases, beginning after the event number `after`.
    pub(crate) async fn list_officer_accesses(
        &self,
        caller: &Caller,
        after: u64,
        page_size: i32,
    ) -> Result<OfficerAccessPage, Error> {
        let after = i64::try_from(after).unwrap_or(i64::MAX);
        let size = PageToken::clamp_size(page_size, 100, 1_000);

        let mut accesses = self
            .authority_store
            .list_officer_accesses(&caller.tenant, after, size)
            .await?;
        let last_sequence = accesses.last().map_or(after, |(event, _)| event.seq);

        // An access that names no exporter concerns everybody. An agent also sees those to the cases that it handles.
        let cases: Vec<Uuid> = accesses
            .iter()
            .flat_map(|(event, _)| event.aggregate.parse())
            .collect();
        let handled = match agent_credit_code(caller) {
            Some(_) => {
                self.callers
                    .retain_visible_to_agent(caller, cases, |id| *id)
                    .await?
            }
            None => Vec::new(),
        };
        accesses.retain(|(event, access)| {
            access.exporter.is_empty()
                || caller.can_see_party(&access.exporter)
                || event
                    .aggregate
                    .parse()
                    .is_ok_and(|id| handled.contains(&id))
        });

        for (event, access) in &mut accesses {
            withhold_text_about_batch(caller, &access.exporter, &event.kind, &mut access.reason);
        }

        let latest_number = self
            .authority_store
            .find_latest_access_number(&caller.tenant)
            .await?;
        Ok(OfficerAccessPage {
            accesses,
            next_after: last_sequence.unsigned_abs(),
            latest_number,
        })
    }
}

impl DeregistrationCounts {
    pub(crate) fn score(&self) -> DeregistrationScore {
        DeregistrationScore {
            open: self.open.unsigned_abs(),
            overdue: self.overdue.unsigned_abs(),
            closed_in_time: self.in_time.unsigned_abs(),
            closed_late: self.late.unsigned_abs(),
        }
    }
}

fn page_token_for_query(
    caller: &Caller,
    method: &str,
    scope: SupervisionScope<'_>,
    month: &str,
) -> PageToken {
    PageToken::for_query(&[caller.tenant.as_str(), method, scope.exporter, month])
}

/// Number of rows on earlier pages, for lists that are counted again for each page.
pub(super) fn decode_offset(tokens: &PageToken, token: &str) -> Result<usize, Error> {
    let key = tokens.decode(token)?;
    Ok(key.and_then(|key| key.parse().ok()).unwrap_or_default())
}

/// Cuts the page that begins at row `offset` out of a complete list. The token of the next page holds that page's offset.
pub(super) fn page_at_offset<T>(
    tokens: &PageToken,
    rows: Vec<T>,
    offset: usize,
    page_size: i32,
) -> Page<T> {
    let size = PageToken::clamp_size(page_size, 1_000, MAX_COUNTED_PAGE_SIZE);
    let next = offset + size as usize;
    let rest: Vec<T> = rows.into_iter().skip(offset).collect();
    let (items, next) = tokens.cut_page(rest, size, |_| next.to_string());
    Page { items, next }
}

/// Parses the position in a page token of `ListOverrides`: time, case id and case version.
fn parse_override_page_key(key: &str) -> Option<(storage::Instant, Uuid, i64)> {
    let mut parts = key.split(' ');
    let nanos = parts.next()?.parse().ok()?;
    let case_id = Uuid::try_parse(parts.next()?).ok()?;
    let version = parts.next()?.parse().ok()?;

    let recorded_at = OffsetDateTime::from_unix_timestamp_nanos(nanos).ok()?;
    Some((storage::Instant(recorded_at), case_id, version))
}

/// The first and the last day of the month of a day.
pub(crate) fn month_bounds(day: Date) -> (Date, Date) {
    let last = day.month().length(day.year());
    let day_number = |number| day.replace_day(number).unwrap_or(day);
    (day_number(1), day_number(last))
}
