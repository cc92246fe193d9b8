//! Use cases of destination rules.

mod charges;
mod in_force;
mod lists;
mod markets;
pub(crate) mod publishing;
mod rate_updates;
mod short;
mod simulating;

pub(crate) use charges::EstimateRequest;
pub(crate) use markets::{MarketDetails, PackWithYaml};
pub(crate) use short::{AnswerWithOutcomes, ShortAnswerOptions};

use std::collections::VecDeque;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, RwLock};

use time::{Date, OffsetDateTime};
use tongguan_access::Caller;
use tongguan_answer::{AnswerCache, CarAnswer};
use tongguan_rpc::Tasks;
use tongguan_rules::{DetailLevel, Facts, Pack};
use tongguan_vocabulary::{CN_EXPORT, ClockAndIds};
use uuid::Uuid;

use crate::config::Config;
use crate::domain::{
    AdviceLevel, BriefVerdict, Catalogue, MarketEvaluation, PackSchedule, UNCOLLECTED,
    easiest_first_sort_key, embedded_catalogue, sha256_hex,
};
use crate::error::Error;
use crate::store::{Decision, NewDecision, Store};

use self::charges::join_tariff_and_rate_digests;
use self::in_force::PackSnapshot;

/// Wildcard for every market that is a destination.
const ALL_MARKETS: &str = "*";
const MARKETS_PER_TURN: usize = 6;

/// A request to evaluate one vehicle for several markets.
pub(crate) struct EvaluationRequest {
    pub(crate) facts: Facts,
    pub(crate) markets: Vec<String>,
    pub(crate) pinned_digests: Vec<String>,
    pub(crate) advice: AdviceLevel,
    pub(crate) record: bool,
    /// The export case that the request is about.
    pub(crate) case: Option<Uuid>,
    /// Detail about the rules; a recorded answer needs at least the open ones.
    pub(crate) detail: DetailLevel,
    pub(crate) sort_by_ease: bool,
    /// If true, evaluates each market as the destination of the trip, together with China's rules for exports to it.
    pub(crate) toward_each: bool,
    /// Tag of the packs behind the caller's earlier answer. If it is still the same, there are no new verdicts.
    pub(crate) unless_packs: String,
    pub(crate) short: Option<ShortAnswerOptions>,
}

/// Answers, and a tag of the packs that gave them.
pub(crate) struct EvaluationResult {
    pub(crate) answers: Vec<MarketEvaluation>,
    pub(crate) packs_tag: String,
    pub(crate) short: Option<CarAnswer>,
}

/// A replayed decision.
pub(crate) struct ReplayedDecision {
    pub(crate) answer: MarketEvaluation,
    pub(crate) decision: Decision,
    /// True if the answer is the same, even if another version of the evaluator gave the first one.
    pub(crate) identical: bool,
}

/// Destination rules.
#[derive(Clone)]
pub(crate) struct Service {
    config: Config,
    store: Store,
    world: ClockAndIds,
    pub(crate) tasks: Tasks,
    in_force: Arc<RwLock<PackSnapshot>>,
    /// Counts the reads of the publications.
    started_reads: Arc<AtomicU64>,
    /// Cache of old packs, latest compiled first. Compiling a pack takes a thousand times as long as evaluating a car with it.
    old_packs: Arc<Mutex<VecDeque<Arc<Pack>>>>,
    recent_answers: Arc<AnswerCache>,
}

impl Service {
    /// Loads the packs of the program and published packs, and stores their texts for replay.
    pub(crate) async fn start(
        config: Config,
        store: Store,
        world: ClockAndIds,
        tasks: Tasks,
    ) -> Result<Self, Error> {
        let built_in = embedded_catalogue().as_ref().map_err(|problems| {
            for problem in problems {
                tracing::error!(%problem, "a built-in rule pack is invalid");
            }
            Error::PackRefused(problems.clone())
        })?;

        let now = world.clock.now();
        let in_force = PackSnapshot {
            catalogue: Arc::new(built_in.clone()),
            publications: Arc::default(),
            read_at: now,
            read_number: 0,
            future_catalogues: Arc::default(),
        };
        let service = Self {
            config,
            store,
            world,
            tasks,
            in_force: Arc::new(RwLock::new(in_force)),
            started_reads: Arc::default(),
            old_packs: Arc::default(),
            recent_answers: Arc::default(),
        };

        service
            .store_new_packs(built_in, &Catalogue::default())
            .await?;
        // An answer "no rules yet" can then be replayed after rules were collected.
        service
            .store_new_packs(&UNCOLLECTED, &Catalogue::default())
            .await?;
        service.refresh_snapshot(now).await?;

        Ok(service)
    }

    pub(crate) fn now(&self) -> OffsetDateTime {
        self.world.clock.now()
    }

    /// How long this process may use packs and rates after another one has replaced them.
    pub(crate) fn refresh_seconds(&self) -> u32 {
        self.config.refresh_seconds
    }

    /// How many batches of one matrix stream are evaluated at the same time.
    pub(crate) fn matrix_parallelism(&self) -> usize {
        self.config.matrix_parallel.max(1)
    }

    /// The packs of the requested markets, in the requested order; `*` stands for every destination.
    pub(crate) fn select_packs(
        catalogue: &Catalogue,
        markets: &[String],
    ) -> Result<Vec<Arc<Pack>>, Error> {
        let mut packs = Vec::new();
        for market in markets {
            if market == ALL_MARKETS {
                packs.extend(catalogue.iter().filter(|pack| pack.is_country()).cloned());
            } else {
                packs.push(markets::require_rule_pack(catalogue, market)?.clone());
            }
        }
        Ok(packs)
    }

    /// Evaluates one vehicle for several markets, and records the decisions if asked to. Returns no verdicts if the caller's
    /// tag shows that the packs are unchanged.
    pub(crate) async fn evaluate(
        &self,
        caller: &Caller,
        request: EvaluationRequest,
    ) -> Result<EvaluationResult, Error> {
        let schedule = self.pack_schedule().await?;
        let mut packs = Self::select_packs(schedule.packs_in_force(), &request.markets)?;

        // A pinned pack decides, even if a later version is scheduled.
        let pins = self
            .apply_pinned_versions(&mut packs, &request.pinned_digests)
            .await?;
        let schedule = schedule.with_pinned_versions(&pins);
        let china = pins
            .iter()
            .find(|pack| pack.market == CN_EXPORT)
            .or_else(|| schedule.packs_in_force().find(CN_EXPORT));

        // Compute the tag, a hash of everything that the answer depends on. A short answer also depends on China's export
        // rules, on today's date (its trip begins today), and on tariffs and exchange rates.
        let wants_short = request.short.is_some();
        let today = wants_short.then(|| self.world.clock.today_in_china());
        let used_packs = packs
            .iter()
            .chain(china.filter(|_| request.toward_each || wants_short));
        let scheduled_packs = used_packs
            .clone()
            .flat_map(|pack| schedule.scheduled_versions(pack).map(|(_, later)| later));
        let charge_sources = wants_short.then(|| join_tariff_and_rate_digests(&schedule, &packs));
        let packs_tag =
            compute_packs_etag(used_packs.chain(scheduled_packs), today, charge_sources);
        if packs_tag == request.unless_packs && !request.record {
            return Ok(EvaluationResult {
                answers: Vec::new(),
                packs_tag,
                short: None,
            });
        }

        let short_options = request.short.as_ref();
        let short = short_options
            .map(|options| self.short_answer(&schedule, &packs, &request.facts, options));
        if short_options.is_some_and(|options| options.only) {
            return Ok(EvaluationResult {
                answers: Vec::new(),
                packs_tag,
                short,
            });
        }

        let record = request.record;
        let case = request.case;
        let china = china.filter(|_| request.toward_each);
        let answers = Self::evaluate_markets(&schedule, &packs, china, request).await;
        let answers = self.record_decisions(caller, answers, record, case).await?;

        Ok(EvaluationResult {
            answers,
            packs_tag,
            short,
        })
    }

    /// Replaces packs by the versions that the caller pinned, and returns these versions.
    async fn apply_pinned_versions(
        &self,
        packs: &mut [Arc<Pack>],
        digests: &[String],
    ) -> Result<Vec<Arc<Pack>>, Error> {
        let mut pins = Vec::with_capacity(digests.len());
        for digest in digests {
            let pinned = self.find_pack_by_digest(digest).await?;
            for pack in packs.iter_mut().filter(|pack| pack.market == pinned.market) {
                *pack = pinned.clone();
            }
            pins.push(pinned);
        }
        Ok(pins)
    }

    /// Evaluates the vehicle with each pack. With `china_export_pack`, each market is the destination of the trip, and China's rules for
    /// exports to it are evaluated too.
    async fn evaluate_markets(
        schedule: &PackSchedule,
        packs: &[Arc<Pack>],
        china_export_pack: Option<&Arc<Pack>>,
        request: EvaluationRequest,
    ) -> Vec<MarketEvaluation> {
        // A country's code has two letters. Other packs, such as `CN-EXPORT`, take the first country in the list as the
        // destination.
        let facts = Arc::new(match packs.iter().find(|pack| pack.market.len() == 2) {
            Some(country) if china_export_pack.is_some() => {
                request.facts.with_destination(&country.market).into_owned()
            }
            _ => request.facts,
        });

        let needs_digest = request.record || request.detail == DetailLevel::Every;
        let evaluate_pack = |pack: &Arc<Pack>, facts: &Arc<Facts>| {
            let version = schedule.version_in_force_for_trip(pack, facts);
            let answer = MarketEvaluation::evaluate(version, facts, request.advice, request.detail);
            if needs_digest {
                answer.with_digest()
            } else {
                answer
            }
        };

        let mut answers = Vec::with_capacity(packs.len());
        for pack in packs {
            answers.push(match china_export_pack {
                Some(china_export_pack) if china_export_pack.market != pack.market => {
                    let facts = Arc::new(facts.with_destination(&pack.market).into_owned());
                    let china_export_pack =
                        schedule.version_in_force_for_trip(china_export_pack, &facts);
                    MarketEvaluation {
                        china_export: Some(BriefVerdict::evaluate(china_export_pack, &facts)),
                        ..evaluate_pack(pack, &facts)
                    }
                }
                _ => evaluate_pack(pack, &facts),
            });
            // Remedies take many evaluations, and so do many markets. Other requests run between them.
            if request.advice == AdviceLevel::All || answers.len().is_multiple_of(MARKETS_PER_TURN)
            {
                tokio::task::yield_now().await;
            }
        }

        if request.sort_by_ease {
            answers.sort_by_key(easiest_first_sort_key);
        }
        answers
    }

    /// Evaluates one vehicle with several packs without advice, for a matrix. The caller records whole batches.
    pub(crate) fn evaluate_without_advice(
        schedule: &PackSchedule,
        packs: &[Arc<Pack>],
        facts: Facts,
    ) -> Vec<MarketEvaluation> {
        let facts = Arc::new(facts);
        packs
            .iter()
            .map(|pack| schedule.version_in_force_for_trip(pack, &facts))
            .map(|pack| {
                MarketEvaluation::evaluate(pack, &facts, AdviceLevel::Nothing, DetailLevel::Open)
                    .with_digest()
            })
            .collect()
    }

    /// Computes only outcomes, on the evaluator's fast path. Returns one row per vehicle with one answer per pack.
    pub(crate) fn evaluate_outcomes(
        schedule: &PackSchedule,
        packs: &[Arc<Pack>],
        vehicles: &[Facts],
    ) -> Vec<Vec<BriefVerdict>> {
        let mut rows: Vec<Vec<BriefVerdict>> = vehicles
            .iter()
            .map(|_| Vec::with_capacity(packs.len()))
            .collect();

        for pack in packs {
            for (row, facts) in rows.iter_mut().zip(vehicles) {
                row.push(BriefVerdict::evaluate(
                    schedule.version_in_force_for_trip(pack, facts),
                    facts,
                ));
            }
        }
        rows
    }

    /// If `record` is true, stores the answers as decisions in one commit, which completes even if the caller disconnects.
    /// Returns the answers, each with the id and time of its decision.
    pub(crate) async fn record_decisions(
        &self,
        caller: &Caller,
        mut answers: Vec<MarketEvaluation>,
        record: bool,
        case_id: Option<Uuid>,
    ) -> Result<Vec<MarketEvaluation>, Error> {
        if !record {
            return Ok(answers);
        }

        let now = self.now();
        let decisions: Vec<NewDecision> = MarketEvaluation::to_replay_records(&answers)
            .into_iter()
            .zip(&answers)
            .map(|(record, answer)| Decision {
                // A hash of the inputs, so that equal inputs of one tenant are one decision.
                id: sha256_hex(&record.to_bytes()),
                record,
                answer_digest: answer.digest.clone(),
                decided_at: now,
            })
            .collect();
        let ids: Vec<String> = decisions
            .iter()
            .map(|decision| decision.id.clone())
            .collect();

        let store = self.store.clone();
        let tenant = caller.tenant.clone();
        let decision_times = self
            .tasks
            .run_to_completion(
                async move { store.record_decisions(&tenant, case_id, decisions).await },
            )
            .await?;

        for (answer, recorded) in answers.iter_mut().zip(ids.into_iter().zip(decision_times)) {
            answer.recorded = Some(recorded);
        }
        Ok(answers)
    }

    /// Replays a recorded decision from its inputs, with the current evaluator.
    pub(crate) async fn replay_decision(
        &self,
        caller: &Caller,
        id: &str,
    ) -> Result<ReplayedDecision, Error> {
        let decision = self
            .store
            .find_decision(&caller.tenant, id)
            .await?
            .ok_or_else(|| Error::DecisionUnknown(id.to_owned()))?;
        let pack = self.find_pack_by_digest(&decision.record.digest).await?;

        let verdict = decision
            .record
            .replay(&pack)
            .map_err(|error| Error::Unreadable {
                what: format!("decision {id}"),
                why: error.to_string(),
            })?;
        let digest = sha256_hex(&verdict.to_bytes());

        // The hashed bytes include the evaluator's version. Use the version that made the decision, so that an upgrade
        // alone is no difference.
        let original_bytes = verdict.to_canonical_bytes_for_engine(&decision.record.engine);
        let identical = sha256_hex(&original_bytes) == decision.answer_digest;

        let answer = MarketEvaluation {
            pack,
            verdict,
            advice: None,
            china_export: None,
            // The replay has already read the same facts without an error.
            facts: Arc::new(decision.record.facts().unwrap_or_default()),
            digest,
            recorded: Some((decision.id.clone(), decision.decided_at)),
        };
        Ok(ReplayedDecision {
            answer,
            decision,
            identical,
        })
    }
}

/// Hash that identifies these packs, the version of the evaluator, and the day, tariffs and exchange rates of an
/// answer that depends on them.
fn compute_packs_etag<'a>(
    packs: impl Iterator<Item = &'a Arc<Pack>>,
    today: Option<Date>,
    charge_sources: Option<String>,
) -> String {
    let mut input = tongguan_rules::engine_version().to_owned();
    input.extend(today.map(|today| today.to_string()));
    input.extend(charge_sources);
    packs.for_each(|pack| input.push_str(&pack.digest));
    sha256_hex(input.as_bytes())
}

/// The pack with this code, or an error that suggests similar codes.
fn require_market<'a>(catalogue: &'a Catalogue, market: &str) -> Result<&'a Arc<Pack>, Error> {
    catalogue
        .find(&market.to_ascii_uppercase())
        .ok_or_else(|| unknown_market_error(catalogue, market))
}

fn unknown_market_error(catalogue: &Catalogue, market: &str) -> Error {
    Error::MarketUnknown {
        market: market.to_owned(),
        nearest: catalogue.suggest_codes(market),
    }
}
