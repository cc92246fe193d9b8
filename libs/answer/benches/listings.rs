//! Answers the cars of a list on one thread, and prints the time of each stage and a digest of all answers. It builds no service.
//!
//! `cargo bench -p tongguan-answer --bench listings -- [LIST [RU,KZ,…]]`
//!
//! A relative path starts at the root of the repository. The day is fixed, so the digest changes only if an answer does.

use std::collections::BTreeMap;
use std::error::Error;
use std::io::Write as _;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aws_lc_rs::digest::{Context, SHA256};
use prost::Message as _;
use time::Date;
use tongguan_answer::{
    AnswerCache, CarJudge, Language, StatedOutcomes, Tariffs, VinFacts, format_message,
    render_answer,
};
use tongguan_charges::Rates;
use tongguan_lists::{List, Listing, Options, ReadPlan};
use tongguan_rules::{Facts, Pack, tariff_code};
use tongguan_vocabulary::CN_EXPORT;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const TODAY: Date = time::macros::date!(2026 - 12 - 30);

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The packs and tariffs of the repository, with the reference rates.
struct ShippedRules {
    packs: BTreeMap<String, Arc<Pack>>,
    rates: Rates,
}

impl ShippedRules {
    fn load(root: &Path) -> Result<Self> {
        let mut waiting = Vec::new();
        for folder in ["packs", "tariffs"] {
            for entry in std::fs::read_dir(root.join("services/destinations").join(folder))? {
                let path = entry?.path();
                if path
                    .extension()
                    .is_some_and(|extension| extension == "yaml")
                {
                    waiting.push(std::fs::read_to_string(path)?);
                }
            }
        }

        // A pack loads only after the packs that it extends.
        waiting.sort_by_key(|text| !text.contains("\nlayer: true"));
        let mut packs = BTreeMap::new();
        while !waiting.is_empty() {
            let loaded_before = packs.len();
            for text in std::mem::take(&mut waiting) {
                match Pack::load(&text, &packs) {
                    Ok(pack) => drop(packs.insert(pack.market.clone(), Arc::new(pack))),
                    Err(_) => waiting.push(text),
                }
            }
            if packs.len() == loaded_before {
                return Err("a pack does not load".into());
            }
        }
        Ok(Self {
            packs,
            rates: Rates::with_reference(Vec::new()),
        })
    }

    fn find(&self, code: &str) -> Option<&Pack> {
        self.packs.get(code).map(AsRef::as_ref)
    }
}

impl Tariffs for ShippedRules {
    fn find_tariff(&self, market: &str, _: Date) -> Option<&Pack> {
        self.find(&tariff_code(market))
    }

    fn exchange_rates(&self) -> &Rates {
        &self.rates
    }
}

/// The time that each stage has taken so far.
#[derive(Default)]
struct Stages(BTreeMap<&'static str, Duration>);

impl Stages {
    fn time<T>(&mut self, stage: &'static str, work: impl FnOnce() -> T) -> T {
        let start = Instant::now();
        let result = work();
        *self.0.entry(stage).or_default() += start.elapsed();
        result
    }
}

/// The facts of the readable rows.
fn read_cars(path: &Path) -> Result<Vec<Facts>> {
    let mut cars = Vec::new();
    for row in List::open_with(path, ReadPlan::LISTINGS, &Options::default())? {
        let listing = Listing::from_row(&row?, TODAY.into());
        if let Ok(mut facts) = Facts::from_json(&listing.facts.into())
            && listing.faults.is_empty()
        {
            facts.derive_implied_facts();
            cars.push(facts);
        }
    }
    Ok(cars)
}

fn main() -> Result<()> {
    const CARS_PER_BATCH: usize = 64;

    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut arguments = std::env::args()
        .skip(1)
        .filter(|argument| argument != "--bench");
    let list = root.join(arguments.next().as_deref().unwrap_or("docs/stock.csv"));
    let codes = arguments
        .next()
        .unwrap_or_else(|| "KZ,RU,AE,GE,KE".to_owned());

    let rules = ShippedRules::load(&root)?;
    let find = |code| {
        rules
            .find(code)
            .ok_or_else(|| format!("{code} is not a market with rules"))
    };
    let china = find(CN_EXPORT)?;
    let markets = codes
        .split(',')
        .map(|code| Ok(find(code)?))
        .collect::<Result<Vec<_>>>()?;
    let cache = AnswerCache::default();
    let judge = CarJudge {
        china_export_pack: Some(china),
        markets,
        today: TODAY,
        tariffs: Some(&rules),
        pricing: None,
        cache: Some(&cache),
    };

    let mut stages = Stages::default();
    let mut digest = Context::new(&SHA256);
    let cars = stages.time("1 read the list", || read_cars(&list))?;
    for (batch, language) in cars.chunks(CARS_PER_BATCH).zip(
        [Language::English, Language::Chinese, Language::Russian]
            .into_iter()
            .cycle(),
    ) {
        for facts in batch {
            digest.update(&stages.time("2 decide by the stated facts", || {
                let outcomes = StatedOutcomes::new(Some(china), facts, &cache);
                let decide = |pack: &&Pack| {
                    let facts = facts.with_destination(&pack.market);
                    outcomes
                        .decide(pack, &facts)
                        .max(outcomes.decide(china, &facts)) as u8
                };
                judge.markets.iter().map(decide).collect::<Vec<_>>()
            }));
        }

        let answers: Vec<_> = stages.time("3 judge and price", || {
            batch
                .iter()
                .map(|facts| judge.judge(facts, VinFacts::default()))
                .collect()
        });
        for codes in answers {
            digest.update(&codes.encode_to_vec());
            let words = stages.time("4 put into words", || {
                render_answer(codes, language, |code, _| rules.find(code))
            });
            digest.update(&words.encode_to_vec());
            let message = stages.time("5 write the message", || {
                format_message("", &words, language)
            });
            digest.update(message.as_bytes());
        }
    }

    let mut output = std::io::stdout().lock();
    writeln!(output, "{} cars for {codes}", cars.len())?;
    for (stage, time) in stages.0 {
        let micros = time.as_secs_f64() * 1e6 / cars.len().max(1) as f64;
        writeln!(output, "{stage:<30}{micros:>8.1} µs a car")?;
    }
    Ok(writeln!(output, "digest {}", hex::encode(digest.finish()))?)
}
