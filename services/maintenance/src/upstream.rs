//! The client of a province's system: its profile, its limits, its token, and how a request is sent.

mod breaker;
mod hours;
mod http;
mod lcippro_flat;
pub(crate) mod login;
pub(crate) mod observe;
pub(crate) mod profile;
pub(crate) mod provider;
pub(crate) mod provinces;
pub(crate) mod read;
pub(crate) mod response;
mod shanghai_portal;
pub(crate) mod source;
pub(crate) mod source_limits;

use std::time::Duration;

use time::{Date, OffsetDateTime};
use tokio::sync::Mutex;
use tokio::time::Instant;
use tongguan_rpc::{Invalid, Violations};
use tongguan_vocabulary::{ClockAndIds, FieldFault};

use self::http::SourceRequestError;
pub(crate) use self::http::{Transport, build_client};
use self::profile::{PAGE_SIZE, SourceSession, VehicleToLookUp, WireProfile};
use self::provinces::Province;
use self::response::{RecordPage, SourceRefusal};
use self::source_limits::{AdmissionError, RequestPermit, SourceLimits};
use crate::config::SourceConfig;
use crate::domain::outcome::Outcome;
use crate::domain::provider::OrderState;
use crate::domain::record::RawRepairRow;

/// Maximum number of pages read for one vehicle: 500 records.
const MAX_PAGES: u32 = 10;

/// The client for one provincial maintenance source.
pub(crate) struct SourceClient {
    pub(crate) province: &'static Province,
    pub(crate) config: SourceConfig,
    pub(crate) profile: Box<dyn WireProfile>,
    /// Name and version of the profile, such as `lcippro_flat/1`.
    pub(crate) profile_label: String,
    pub(crate) policy: SourceLimits,
    transport: Transport,
    clock_and_ids: ClockAndIds,
    /// Locked during a renewal, so that at most one renewal is in flight.
    token: Mutex<Option<AccessToken>>,
}

struct AccessToken {
    text: String,
    fetched_at: OffsetDateTime,
}

/// The result of querying a source, with its rows as they were sent.
#[derive(Debug, Clone)]
pub(crate) struct SourceQueryResult {
    pub(crate) outcome: Outcome,
    pub(crate) detail: String,
    pub(crate) rows: Vec<RawRepairRow>,
    pub(crate) unreadable: u32,
    /// Raw answers, one after the other.
    pub(crate) raw: Vec<u8>,
    pub(crate) as_of: Option<Date>,
    pub(crate) retry_after: Option<Duration>,
    /// True if the source itself says that its answer is invented.
    pub(crate) simulated: bool,
    /// Empty unless the source is a provider.
    pub(crate) order: OrderState,
}

impl SourceClient {
    pub(crate) fn new(
        province: &'static Province,
        config: SourceConfig,
        transport: Transport,
        clock_and_ids: ClockAndIds,
    ) -> Result<Self, Invalid> {
        let name = province.choose_profile(&config);

        let mut violations = Violations::default();
        let profile = profile::profile_by_name(name, &province.dialect);
        violations.check(profile.is_some(), "profile", || {
            let choices = format!(
                "{}, {}",
                SourceConfig::PROVIDER_PROFILE,
                profile::NAMES.join(", ")
            );
            let description = format!("{name:?} is not one of {choices}");
            FieldFault::not_a_choice(choices, description)
        });
        for setting in config.list_provider_settings() {
            violations.add(
                setting,
                FieldFault::unknown_value("applies only with profile = \"provider\""),
            );
        }
        let policy = SourceLimits::new(&config, clock_and_ids.clock.clone())
            .map_err(|detail| violations.add("hours", FieldFault::malformed(detail)))
            .ok();
        let (profile, policy) = violations.finish_with(profile.zip(policy))?;

        Ok(Self {
            profile_label: format!("{name}/1"),
            policy,
            province,
            profile,
            transport,
            clock_and_ids,
            token: Mutex::new(None),
            config,
        })
    }

    /// Queries the source about a vehicle, within its rate limit and circuit breaker. Never fails: every error becomes an
    /// outcome.
    pub(crate) async fn query(&self, vehicle: &VehicleToLookUp) -> SourceQueryResult {
        if self.province.plate_required && vehicle.plate.is_empty() {
            return SourceQueryResult::without_rows(
                Outcome::BadInput,
                "the source cannot be asked without the plate",
                None,
            );
        }

        let permit = match self.policy.admit().await {
            Ok(permit) => permit,
            Err(error) => return SourceQueryResult::from(error),
        };

        let started = Instant::now();
        let mut raw = Vec::new();
        let mut result = self
            .query_with_current_token(&permit, vehicle, &mut raw)
            .await;
        if result
            .as_ref()
            .is_err_and(SourceRequestError::is_expired_token)
        {
            // The token is renewed once per query. If the source refuses the new token too, the outcome is NOT_AUTHORISED.
            raw.clear();
            result = self
                .query_with_current_token(&permit, vehicle, &mut raw)
                .await;
        }

        // If our own quota held the request back, nothing is known about the source.
        if matches!(result, Err(SourceRequestError::NotAdmitted(_))) {
            return into_query_result(result);
        }

        // The permit already counted each transport error when it happened.
        let failure_was_counted = matches!(result, Err(SourceRequestError::Transport(_)));
        let query_result = SourceQueryResult {
            raw,
            ..into_query_result(result)
        };
        let answered = query_result.outcome != Outcome::UpstreamDown;
        if !answered && !failure_was_counted {
            permit.record_failure();
        }
        permit.record_query_result(answered, started.elapsed());
        query_result
    }

    /// Makes one attempt with the current token, and forgets the token if the source refuses it.
    async fn query_with_current_token(
        &self,
        permit: &RequestPermit<'_>,
        vehicle: &VehicleToLookUp,
        raw: &mut Vec<u8>,
    ) -> Result<RecordPage, SourceRequestError> {
        let token = self.get_or_renew_token(permit).await?;
        let session = self.new_session(&token);
        let result = self.fetch_records(permit, vehicle, &session, raw).await;
        if result
            .as_ref()
            .is_err_and(SourceRequestError::is_expired_token)
        {
            self.invalidate_token(&token).await;
        }
        result
    }

    /// Reads the vehicle's list of records, and the details of those that the list only names.
    async fn fetch_records(
        &self,
        permit: &RequestPermit<'_>,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        raw: &mut Vec<u8>,
    ) -> Result<RecordPage, SourceRequestError> {
        let mut merged = self
            .fetch_all_list_pages(permit, vehicle, session, raw)
            .await?;
        self.fetch_record_details(permit, session, &mut merged, raw)
            .await?;
        Ok(merged)
    }

    /// Fetches all pages of the vehicle's list of records and merges them. If a later page fails, the result is marked as
    /// partial. The raw responses are appended to `raw`.
    async fn fetch_all_list_pages(
        &self,
        permit: &RequestPermit<'_>,
        vehicle: &VehicleToLookUp,
        session: &SourceSession<'_>,
        raw: &mut Vec<u8>,
    ) -> Result<RecordPage, SourceRequestError> {
        let mut merged = RecordPage::default();

        for page_number in 1..=MAX_PAGES {
            let request = self.profile.list_request(vehicle, session, page_number);
            let result = self
                .send_with_retries(permit, &request, raw)
                .await
                .and_then(|body| {
                    self.profile
                        .read_list(&body)
                        .map_err(refusal_to_exchange_error)
                });
            let page = match result {
                Ok(page) => page,
                // If the source states no total, "no record" for a later page only means that the list has ended.
                Err(SourceRequestError::Refused(
                    SourceRefusal::Reported(Outcome::NoRecord),
                    ..,
                )) if page_number > 1 && merged.total.is_none() => {
                    break;
                }
                // Pages that were read count, even if a later page fails.
                Err(error) if page_number > 1 && !error.is_expired_token() => {
                    merged.mark_further_pages_unread();
                    break;
                }
                Err(error) => return Err(error),
            };

            let page_size = page.item_count();
            merged.append(page);

            // Without a total, only a page that is not full is the last one.
            let has_more = match merged.total {
                Some(total) => merged.item_count() < total as usize,
                None => page_size == PAGE_SIZE as usize,
            };
            if page_size == 0 || !has_more {
                break;
            }
            // The source may hold more pages, which are not read.
            if page_number == MAX_PAGES {
                merged.mark_further_pages_unread();
            }
        }
        Ok(merged)
    }

    /// Fetches the details of each record that the list names only by id, and adds them to `page`. The raw responses are
    /// appended to `raw`.
    async fn fetch_record_details(
        &self,
        permit: &RequestPermit<'_>,
        session: &SourceSession<'_>,
        page: &mut RecordPage,
        raw: &mut Vec<u8>,
    ) -> Result<(), SourceRequestError> {
        let ids = std::mem::take(&mut page.details);

        for (index, id) in ids.iter().enumerate() {
            let Some(request) = self.profile.detail_request(id, session) else {
                continue;
            };
            let result = self
                .send_with_retries(permit, &request, raw)
                .await
                .and_then(|body| {
                    match self.profile.read_detail(&body) {
                        Ok(row) => Ok(Some(row)),
                        // One unreadable record does not affect the others.
                        Err(SourceRefusal::InvalidResponse) => Ok(None),
                        Err(refusal) => Err(refusal_to_exchange_error(refusal)),
                    }
                });

            match result {
                Ok(Some(row)) => page.rows.push(row),
                Ok(None) => page.unreadable += 1,
                // Records that were read count, even if a later request fails.
                Err(error) if !page.rows.is_empty() && !error.is_expired_token() => {
                    let unread_count = ids.len() - index;
                    page.mark_rows_unread(unread_count as u32);
                    break;
                }
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Returns the current token, or renews it. Concurrent callers wait for the same renewal.
    async fn get_or_renew_token(
        &self,
        permit: &RequestPermit<'_>,
    ) -> Result<String, SourceRequestError> {
        let mut current = self.token.lock().await;
        let ttl = time::Duration::seconds(i64::from(self.config.token_s));
        if let Some(token) = current
            .as_ref()
            .filter(|token| (self.clock_and_ids.clock.now() - token.fetched_at).abs() < ttl)
        {
            return Ok(token.text.clone());
        }

        let request = self.profile.token_request(&self.new_session(""));
        let body = self
            .send_with_retries(permit, &request, &mut Vec::new())
            .await?;
        let text = self
            .profile
            .read_token(&body)
            .map_err(|refusal| match refusal {
                // The source refused the token request itself: another request with the same password cannot help.
                SourceRefusal::TokenExpired => {
                    refusal_to_exchange_error(SourceRefusal::Reported(Outcome::NotAuthorised))
                }
                other => refusal_to_exchange_error(other),
            })?;

        *current = Some(AccessToken {
            text: text.clone(),
            fetched_at: self.clock_and_ids.clock.now(),
        });
        Ok(text)
    }

    /// Drops a refused token, unless another request renewed it meanwhile.
    async fn invalidate_token(&self, refused_token: &str) {
        let mut current = self.token.lock().await;
        if current
            .as_ref()
            .is_some_and(|token| token.text == refused_token)
        {
            *current = None;
        }
    }

    fn new_session<'a>(&'a self, token: &'a str) -> SourceSession<'a> {
        SourceSession {
            company: &self.config.company_code,
            secret: &self.config.company_password,
            token,
        }
    }
}

pub(crate) fn refusal_to_exchange_error(refusal: SourceRefusal) -> SourceRequestError {
    let detail = match refusal {
        SourceRefusal::TokenExpired => "the source does not accept our token",
        SourceRefusal::InvalidResponse => "the source sent an answer in an unknown format",
        SourceRefusal::Reported(outcome) => describe_outcome(outcome),
    };
    SourceRequestError::Refused(refusal, detail, None)
}

/// Maps the fetched records, or the error, to an outcome. An empty list means NO_RECORD only if the source also says that
/// it holds zero records.
pub(crate) fn into_query_result(
    result: Result<RecordPage, SourceRequestError>,
) -> SourceQueryResult {
    let page = match result {
        Ok(page) => page,
        Err(SourceRequestError::NotAdmitted(error)) => return SourceQueryResult::from(error),
        Err(SourceRequestError::Transport(detail)) => {
            return SourceQueryResult::without_rows(Outcome::UpstreamDown, detail, None);
        }
        Err(SourceRequestError::Refused(refusal, detail, wait)) => {
            let outcome = match refusal {
                SourceRefusal::Reported(outcome) => outcome,
                SourceRefusal::TokenExpired => Outcome::NotAuthorised,
                SourceRefusal::InvalidResponse => Outcome::UpstreamDown,
            };
            return SourceQueryResult::without_rows(outcome, detail, wait);
        }
    };

    let is_empty = page.rows.is_empty() && page.unreadable == 0;
    if is_empty && page.total != Some(0) {
        return SourceQueryResult::without_rows(
            Outcome::UpstreamDown,
            "the source sent an empty list without confirming that it has no records",
            None,
        );
    }

    let has_all_rows = page
        .total
        .is_none_or(|total| page.rows.len() as u32 >= total);
    let outcome = if is_empty {
        Outcome::NoRecord
    } else if has_all_rows && page.unreadable == 0 {
        Outcome::Found
    } else {
        Outcome::FoundPartial
    };

    SourceQueryResult {
        rows: page.rows,
        unreadable: page.unreadable,
        as_of: page.as_of,
        ..SourceQueryResult::without_rows(outcome, describe_outcome(outcome), None)
    }
}

/// One sentence for each outcome, in our own words. Texts of sources are never passed on.
pub(crate) fn describe_outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Found => "the source told its records in full",
        Outcome::FoundPartial => "some records of the source are missing or could not be read",
        Outcome::NoRecord => "the source says that it holds no record",
        Outcome::NotAuthorised => {
            "the source says that the owner's authorisation is missing or was refused"
        }
        Outcome::AuthPending => "a clerk of the source still examines the authorisation",
        Outcome::Unsupported => "the source does not serve this vehicle",
        Outcome::OffHours => "the source is closed at this hour",
        Outcome::UpstreamDown => "the source gave no answer",
        Outcome::Quota => "the quota is used up",
        Outcome::BadInput => "the source rejected the request",
    }
}

impl From<AdmissionError> for SourceQueryResult {
    fn from(error: AdmissionError) -> Self {
        Self::without_rows(error.outcome, error.detail, error.retry_after)
    }
}

impl SourceQueryResult {
    pub(crate) fn without_rows(
        outcome: Outcome,
        detail: &str,
        retry_after: Option<Duration>,
    ) -> Self {
        Self {
            outcome,
            detail: detail.to_owned(),
            rows: Vec::new(),
            unreadable: 0,
            raw: Vec::new(),
            as_of: None,
            retry_after,
            simulated: false,
            order: OrderState::default(),
        }
    }
}

#[cfg(test)]
mod fault_simulation;
#[cfg(test)]
pub(crate) mod tests;
