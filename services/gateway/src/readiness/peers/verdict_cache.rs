//! Cache of recent verdicts, which count only while the rules confirm that the same rule packs are in force.

use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use moka::future::Cache;
use prost::Message as _;
use tongguan_vocabulary::Tenant;

use super::Verdict;
use super::encoded::{EncodedCarAnswer, RulesResponse, read_verdict};
use crate::readiness::domain::AnswerOptions;

/// Maximum memory for answers in bytes: some hundreds of cars with several markets each.
const MAX_MEMORY_BYTES: u64 = 32 * 1024 * 1024;
/// The memory of an entry besides its facts and its answer.
const BYTES_PER_ENTRY: usize = 1_024;
/// Maximum number of query hashes that are remembered without their answers.
const MAX_SEEN_QUERIES: usize = 16_384;
/// Time after which an unused answer is removed.
const IDLE_TIMEOUT: Duration = Duration::from_mins(10);

/// All inputs of the verdicts except the rule packs. This is also the cache key.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct RulesQuery {
    pub(crate) tenant: Tenant,
    pub(crate) facts: Bytes,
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
    pub(crate) short: Option<EncodedCarAnswer>,
}

impl RulesAnswer {
    pub(super) fn from_response(response: RulesResponse) -> Self {
        let verdicts = response.verdicts.into_iter();

        Self {
            verdicts: verdicts.map(read_verdict).collect(),
            short: response.answer.map(EncodedCarAnswer),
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
    pub(super) fn is_confirmed_by(&self, response: &RulesResponse) -> bool {
        response.verdicts.is_empty()
            && response.answer.is_none()
            && response.packs_tag == self.packs_tag
    }
}

/// Cache of answers by query. An answer is stored only at the second request: a job over a million listings sends each query once.
#[derive(Clone)]
pub(super) struct VerdictCache {
    answers: Cache<RulesQuery, Arc<CachedRulesAnswer>>,
    /// The hashes of recent queries. A new one replaces that with the same remainder.
    seen: Arc<[AtomicU64]>,
    hasher: RandomState,
}

impl VerdictCache {
    pub(super) fn new() -> Self {
        let weigh = |query: &RulesQuery, answer: &Arc<CachedRulesAnswer>| {
            u32::try_from(BYTES_PER_ENTRY + query.facts.len() + answer.bytes).unwrap_or(u32::MAX)
        };

        Self {
            answers: Cache::builder()
                .max_capacity(MAX_MEMORY_BYTES)
                .weigher(weigh)
                .time_to_idle(IDLE_TIMEOUT)
                .build(),
            seen: (0..MAX_SEEN_QUERIES)
                .map(|_| AtomicU64::default())
                .collect(),
            hasher: RandomState::new(),
        }
    }

    pub(super) async fn find(&self, query: &RulesQuery) -> Option<Arc<CachedRulesAnswer>> {
        let cached = self.answers.get(query).await;
        tongguan_meters::count_cache_lookup("verdicts", cached.is_some());
        cached
    }

    /// Converts a response of the rules service, and caches it if the same query was seen before.
    pub(super) async fn convert_and_cache_if_repeated(
        &self,
        query: RulesQuery,
        mut response: RulesResponse,
    ) -> RulesAnswer {
        let hash = self.hasher.hash_one(&query);
        if self.seen[hash as usize % MAX_SEEN_QUERIES].swap(hash, Ordering::Relaxed) != hash {
            return RulesAnswer::from_response(response);
        }

        // A slice would keep the whole buffer in which it arrived.
        for part in response.verdicts.iter_mut().chain(&mut response.answer) {
            *part = Bytes::copy_from_slice(part);
        }
        let cached = Arc::new(CachedRulesAnswer {
            bytes: response.encoded_len(),
            packs_tag: std::mem::take(&mut response.packs_tag),
            rules_answer: RulesAnswer::from_response(response),
        });
        self.answers.insert(query, cached.clone()).await;
        cached.rules_answer.clone()
    }
}
