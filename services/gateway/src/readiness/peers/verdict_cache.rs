//! Cache of recent verdicts, which count only while the rules confirm that the same rule packs are in force.

use std::hash::{BuildHasher as _, RandomState};
use std::sync::Arc;
use std::time::Duration;

use moka::future::Cache;
use prost::Message as _;
use tongguan_answer::CarAnswer;
use tongguan_api::destinations::v1 as destinations;
use tongguan_vocabulary::Tenant;

use super::{Verdict, conversion};
use crate::readiness::domain::{AnswerOptions, Facts};

/// Maximum memory for answers in bytes: some hundreds of cars with several markets each.
const MAX_MEMORY_BYTES: u64 = 48 * 1024 * 1024;
/// Bytes in memory for each byte on the wire, because each text is allocated separately.
const MEMORY_PER_WIRE_BYTE: usize = 3;
/// Maximum number of query hashes that are remembered without their answers.
const MAX_SEEN_QUERIES: u64 = 65_536;
/// Time after which an unused answer is removed.
const IDLE_TIMEOUT: Duration = Duration::from_mins(10);

/// All inputs of the verdicts except the rule packs. This is also the cache key.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct RulesQuery {
    pub(crate) tenant: Tenant,
    pub(crate) facts: Facts,
    pub(crate) markets: Vec<String>,
    pub(crate) options: AnswerOptions,
    /// Model year in the VIN, or 0; this field and `wmi`, the maker, are for the short answer.
    pub(crate) vin_model_year: u32,
    pub(crate) wmi: String,
}

/// Answers of the destination rules for a car.
#[derive(Clone, Default)]
pub(crate) struct RulesAnswer {
    /// China's verdict first, then those of the markets; empty if only the short answer was requested.
    pub(crate) verdicts: Vec<Verdict>,
    /// `None` if the rules run in an older version without short answers.
    pub(crate) short: Option<CarAnswer>,
}

impl RulesAnswer {
    pub(super) fn from_response(response: destinations::EvaluateResponse) -> Self {
        let verdicts = response.verdicts.into_iter();

        Self {
            verdicts: verdicts.map(conversion::verdict_from_proto).collect(),
            short: response.answer,
        }
    }
}

/// An answer, with the tag of its rule packs.
pub(super) struct CachedRulesAnswer {
    pub(super) packs_tag: String,
    pub(super) rules_answer: RulesAnswer,
    bytes: usize,
}

impl CachedRulesAnswer {
    /// True if the rules confirm this cached answer: they send no new one, because the same rule packs are in force.
    pub(super) fn is_confirmed_by(&self, response: &destinations::EvaluateResponse) -> bool {
        response.verdicts.is_empty()
            && response.answer.is_none()
            && response.packs_tag == self.packs_tag
    }
}

/// Cache of answers by query. An answer is stored only at the second request: a job over a million listings sends each query once.
#[derive(Clone)]
pub(super) struct VerdictCache {
    answers: Cache<RulesQuery, Arc<CachedRulesAnswer>>,
    seen: Cache<u64, ()>,
    hasher: RandomState,
}

impl VerdictCache {
    pub(super) fn new() -> Self {
        let weigh = |_: &RulesQuery, answer: &Arc<CachedRulesAnswer>| {
            u32::try_from(answer.bytes.saturating_mul(MEMORY_PER_WIRE_BYTE)).unwrap_or(u32::MAX)
        };
        let answers = Cache::builder()
            .max_capacity(MAX_MEMORY_BYTES)
            .weigher(weigh)
            .time_to_idle(IDLE_TIMEOUT);

        Self {
            answers: answers.build(),
            seen: Cache::new(MAX_SEEN_QUERIES),
            hasher: RandomState::new(),
        }
    }

    pub(super) async fn find(&self, query: &RulesQuery) -> Option<Arc<CachedRulesAnswer>> {
        let cached = self.answers.get(query).await;
        tongguan_meters::count_cache_lookup("verdicts", cached.is_some());
        cached
    }

    /// Converts a response of the rules service, and caches it if the same query was seen before. The first time only the
    /// query's hash is remembered, so that a large job of unique cars does not flood the cache.
    pub(super) async fn convert_and_cache_if_repeated(
        &self,
        query: RulesQuery,
        mut response: destinations::EvaluateResponse,
    ) -> RulesAnswer {
        let hash = self.hasher.hash_one(&query);
        let is_repeated = self.seen.get(&hash).await.is_some();
        // The size is needed only for caching, and must be taken before the response is consumed.
        let bytes = if is_repeated {
            response.encoded_len()
        } else {
            0
        };

        let packs_tag = std::mem::take(&mut response.packs_tag);
        let rules_answer = RulesAnswer::from_response(response);

        if !is_repeated {
            self.seen.insert(hash, ()).await;
            return rules_answer;
        }

        let answer = CachedRulesAnswer {
            packs_tag,
            rules_answer: rules_answer.clone(),
            bytes,
        };
        self.answers.insert(query, Arc::new(answer)).await;
        rules_answer
    }
}
