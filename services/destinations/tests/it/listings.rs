//! Ordinary listings of a Chinese site, and how many of them get a definite short answer.
//!
//! The shares of ages, makes and engines were counted in a public sample of 4,998 listings of 2021; the years are moved
//! forward. Listings often lack the VIN, the body and the steering side, and give a year instead of a month.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use serde_json::{Value, json};
use time::Date;
use time::macros::date;
use tongguan_answer::{Answer, CarAnswer, MarketAnswer, VinFacts, judge_car};
use tongguan_destinations::{Catalogue, embedded_catalogue};
use tongguan_rules::{FACTS, Fact, Facts, Kind, Otherwise, Pack, Rule};
use tongguan_vocabulary::CN_EXPORT;

/// Markets that these cars are most often checked for.
const MARKETS: [&str; 20] = [
    "KZ", "RU", "KG", "UZ", "TJ", "BY", "AM", "AZ", "GE", "MN", "AE", "SA", "JO", "IQ", "EG", "NG",
    "GH", "ET", "KE", "KH",
];
pub(crate) const TODAY: Date = date!(2026 - 12 - 21);
/// Facts that a seller reads off the car or its papers.
const LOOKED_UP: [&str; 14] = [
    "vehicle.manufactured",
    "vehicle.first_registered",
    "vehicle.model_year",
    "vehicle.category",
    "vehicle.body",
    "vehicle.powertrain",
    "vehicle.damage",
    "vehicle.previous_use",
    "vehicle.use_nature",
    "vehicle.emission_standard.euro",
    "vehicle.fuel_km_per_litre",
    "vehicle.battery_soh_percent",
    "vehicle.seats",
    "vehicle.origin_country",
];

/// Repeatable pseudo-random numbers (SplitMix64).
pub(crate) struct SplitMix(pub(crate) u64);

impl SplitMix {
    fn next_below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % end
    }

    /// Picks a value by its share in percent; the last value gets the rest.
    fn pick_weighted<T: Copy>(&mut self, shares: &[(u64, T)]) -> T {
        let mut left = self.next_below(100);
        for (share, value) in shares {
            match left.checked_sub(*share) {
                Some(rest) => left = rest,
                None => return *value,
            }
        }
        shares[shares.len() - 1].1
    }
}

pub(crate) struct Listing {
    pub(crate) facts: Value,
    pub(crate) known: VinFacts<'static>,
}

pub(crate) fn generate_listing(rng: &mut SplitMix) -> Listing {
    let year = rng.pick_weighted(&[
        (3, 2015),
        (4, 2016),
        (6, 2017),
        (7, 2018),
        (9, 2019),
        (12, 2020),
        (17, 2021),
        (14, 2022),
        (12, 2023),
        (9, 2024),
        (4, 2025),
        (3, 2026),
    ]);
    let make = rng.pick_weighted(&[
        (16, "大众"),
        (7, "奔驰"),
        (7, "本田"),
        (6, "福特"),
        (6, "丰田"),
        (6, "日产"),
        (5, "别克"),
        (5, "宝马"),
        (5, "奥迪"),
        (4, "现代"),
        (3, "雪佛兰"),
        (3, "哈弗"),
        (3, "起亚"),
        (24, "比亚迪"),
    ]);
    let fuel = rng.pick_weighted(&[
        (84, Some("petrol")),
        (2, Some("diesel")),
        (12, Some("electric")),
        (2, None),
    ]);
    let model_year = year - rng.pick_weighted(&[(55, 0), (42, 1), (3, 2)]);

    let mut facts = json!({
        "vehicle.make": make,
        "vehicle.model": format!("{make} {model_year}款 舒适型"),
        "vehicle.odometer_km": 12_000 * (2027 - year),
    });
    let mut set = |name: &str, value: Value| facts[name] = value;

    let month = 1 + rng.next_below(12);
    set(
        "vehicle.first_registered",
        if rng.next_below(100) < 85 {
            format!("{year}-{month:02}").into()
        } else {
            year.to_string().into()
        },
    );
    if let Some(fuel) = fuel {
        set("vehicle.fuel", fuel.into());
    }
    if rng.next_below(100) < 80 {
        let body = rng.pick_weighted(&[
            (50, "sedan"),
            (10, "hatchback"),
            (33, "suv"),
            (3, "wagon"),
            (4, "mpv"),
        ]);
        set("vehicle.body", body.into());
    }
    if rng.next_below(100) < 30 {
        set("vehicle.steering", "LHD".into());
    }

    let with_vin = rng.next_below(100) < 50;
    let made_here = rng.next_below(100) < 90;
    let known = VinFacts {
        vin_model_year: with_vin.then_some(model_year),
        wmi: match (with_vin, made_here) {
            (true, true) => "LSV",
            (true, false) => "WBA",
            (false, _) => "",
        },
    };
    Listing { facts, known }
}

pub(crate) fn catalogue() -> &'static Catalogue {
    embedded_catalogue().as_ref().unwrap()
}

fn short_answer(facts: &Facts, known: VinFacts<'_>) -> CarAnswer {
    let packs = MARKETS.map(|market| &**catalogue().find(market).unwrap());
    judge_car(
        catalogue().find(CN_EXPORT).map(|pack| &**pack),
        packs,
        facts,
        known,
        TODAY,
    )
}

pub(crate) fn parse_facts(value: &Value) -> Facts {
    let mut facts = Facts::from_json(value).unwrap();
    facts.derive_implied_facts();
    facts
}

fn is_definite(answer: &MarketAnswer) -> bool {
    matches!(answer.answer(), Answer::Yes | Answer::YesIf | Answer::No)
}

#[test]
fn ordinary_listings_get_a_definite_answer_or_at_most_two_missing_facts() {
    let mut rng = SplitMix(25);
    let mut settled_count = 0;
    let mut total = 0;
    let mut table: BTreeMap<String, BTreeMap<String, u32>> = BTreeMap::new();

    for _ in 0..1_000 {
        let listing = generate_listing(&mut rng);
        let answer = short_answer(&parse_facts(&listing.facts), listing.known);
        for market in answer.markets.iter().chain(&answer.leaving_china) {
            let needed_facts: Vec<&str> =
                market.needs.iter().map(|need| need.code.as_str()).collect();
            let is_easy_to_answer =
                needed_facts.len() <= 2 && needed_facts.iter().all(|code| LOOKED_UP.contains(code));
            let settled =
                is_definite(market) || market.answer() == Answer::NeedFact && is_easy_to_answer;

            let summary = format!(
                "{:?} {} {}",
                market.answer(),
                market.rule,
                needed_facts.join(" ")
            );
            *table
                .entry(market.market.clone())
                .or_default()
                .entry(summary)
                .or_default() += 1;
            if market.market != CN_EXPORT {
                total += 1;
                settled_count += u32::from(settled);
            }
        }
    }

    let mut report = String::new();
    for (market, counts) in &table {
        for (summary, count) in counts {
            writeln!(report, "{market} {count:5} {summary}").unwrap();
        }
    }
    println!("{report}");
    assert!(
        settled_count * 100 >= total * 95,
        "{settled_count} of {total} answers are settled:\n{report}"
    );
}

/// Returns true if the car may go, at once or after some steps; `None` if the answer is open.
fn is_permitted(answer: &MarketAnswer) -> Option<bool> {
    match answer.answer() {
        Answer::Yes | Answer::YesIf => Some(true),
        Answer::No => Some(false),
        _ => None,
    }
}

/// Returns a value that agrees with an assumed one: for a range of dates, any day in the range.
fn random_value_within(value: &str, rng: &mut SplitMix) -> Value {
    let Some((first, last)) = value.split_once("..") else {
        return value.into();
    };
    let day = |text: &str| {
        let date: tongguan_vocabulary::PartialDate = text.parse().unwrap();
        date.first()
    };
    let first = day(first);
    let last = day(last);
    let days = u64::try_from((last - first).whole_days()).unwrap();
    let later = i64::try_from(rng.next_below(days + 1)).unwrap();
    (first + time::Duration::days(later)).to_string().into()
}

proptest::proptest! {
    #![proptest_config(proptest::test_runner::Config { cases: 48, ..Default::default() })]

    #[test]
    fn stating_an_assumed_fact_never_changes_the_answer(seed: u64) {
        let mut rng = SplitMix(seed);
        let listing = generate_listing(&mut rng);
        let before = short_answer(&parse_facts(&listing.facts), listing.known);
        for assumed in &before.assumed {
            let (name, value) = assumed.split_once(" = ").unwrap();
            let mut stated = listing.facts.clone();
            stated[name] = match Fact::from_name(name).unwrap().kind() {
                tongguan_rules::Kind::Flag => (value == "true").into(),
                tongguan_rules::Kind::Int(..) => {
                    value.split("..").next().unwrap().parse::<i64>().unwrap().into()
                }
                tongguan_rules::Kind::Set(_) => serde_json::from_str(value).unwrap(),
                _ => random_value_within(value, &mut rng),
            };
            let after = short_answer(&parse_facts(&stated), listing.known);
            for (before, after) in before.markets.iter().zip(&after.markets) {
                // Such an answer names its own day of arrival.
                let arrives_early = before.remarks.iter().any(|remark| remark.code.starts_with("early-arrival"));
                if is_permitted(before).is_some() && !(arrives_early && name == "trip.arrival") {
                    proptest::prop_assert_eq!(
                        is_permitted(before), is_permitted(after),
                        "{} with {} in {}: {:?}, then {:?}", before.market, stated[name], listing.facts, before, after
                    );
                }
            }
        }
    }
}

proptest::proptest! {
    #![proptest_config(proptest::test_runner::Config { cases: 48, ..Default::default() })]

    #[test]
    fn approval_that_depends_on_an_omitted_fact_names_that_fact(seed: u64) {
        let mut rng = SplitMix(seed);
        let listing = generate_listing(&mut rng);

        // Each barring fact, with the assumptions, conditions and steps that may stand for it.
        let emission = ["vehicle.emission_standard.china", "eaeu-emission-test", "emission-certificate"];
        let bars: [(&str, Value, &[&str]); 9] = [
            ("vehicle.damage", json!(["flood"]), &[]),
            ("vehicle.previous_use", json!(["taxi"]), &[]),
            ("vehicle.use_nature", json!("taxi"), &["vehicle.previous_use"]),
            ("vehicle.steering", json!("RHD"), &[]),
            ("vehicle.stolen", json!(true), &["registry.status"]),
            ("registry.encumbered", json!(true), &["registry.status"]),
            ("registry.status", json!(["K"]), &[]),
            ("vehicle.manufactured", json!("2004-03"), &[]),
            ("vehicle.emission_standard.euro", json!("euro.2"), &emission),
        ];

        for (name, value, substitutes) in bars {
            let mut stated = listing.facts.clone();
            stated[name] = value;
            let with = short_answer(&parse_facts(&stated), listing.known);
            stated.as_object_mut().unwrap().remove(name);
            let without = short_answer(&parse_facts(&stated), listing.known);

            let refusals = with.markets.iter().chain(&with.leaving_china);
            for (before, after) in refusals.zip(without.markets.iter().chain(&without.leaving_china)) {
                let assumed = without.assumed.iter().filter_map(|code| code.split(" = ").next());
                let items = after.conditions.iter().chain(&after.needs);
                let is_named = assumed
                    .chain(items.map(|item| item.code.as_str()))
                    .any(|code| code == name || substitutes.contains(&code));
                let has_turned = before.answer() == Answer::No && is_permitted(after) == Some(true);
                proptest::prop_assert!(is_named || !has_turned, "{name} in {stated}: {after:?}");
            }
        }
    }
}

/// Values of a fact that are far from the usual, so that one of them breaks most limits.
pub(crate) fn extreme_values(fact: Fact) -> Vec<Value> {
    match fact.kind() {
        Kind::Flag => vec![json!(true), json!(false)],
        Kind::Int(least, most) | Kind::Number(least, most) => vec![json!(least), json!(most)],
        Kind::Date => vec![
            json!("1996-03-01"),
            json!("2026-12-01"),
            json!("2045-03-01"),
        ],
        Kind::Code(words) => words.iter().map(|word| json!(word)).collect(),
        Kind::Set(words) => words
            .iter()
            .map(|word| json!([word]))
            .chain([json!([])])
            .collect(),
        Kind::Country => vec![json!("CN"), json!("JP"), json!("US")],
        Kind::Text => vec![json!("BMW"), json!("DFH4180")],
        Kind::Stage(_) => ["euro.1", "euro.3", "china.1", "china.3"]
            .map(Value::from)
            .into(),
    }
}

fn can_refuse(rule: &Rule) -> bool {
    matches!(
        rule.otherwise,
        Otherwise::Prohibit | Otherwise::NotRegistrable
    )
}

/// The answer of one pack, be it China's or that of a market.
fn judge_by(pack: &Pack, facts: &Facts, known: VinFacts<'_>) -> CarAnswer {
    if pack.market == CN_EXPORT {
        judge_car(Some(pack), [], facts, known, TODAY)
    } else {
        judge_car(None, [pack], facts, known, TODAY)
    }
}

fn only_market(answer: &CarAnswer) -> &MarketAnswer {
    answer
        .leaving_china
        .as_ref()
        .unwrap_or_else(|| &answer.markets[0])
}

/// Whether an assumption, a condition or a step of an answer stands for a fact.
fn names_fact(answer: &CarAnswer, pack: &Pack, fact: Fact) -> bool {
    let market = only_market(answer);
    let assumed = answer
        .assumed
        .iter()
        .filter_map(|code| code.split(" = ").next());
    let items = market
        .conditions
        .iter()
        .chain(&market.needs)
        .chain(&answer.exporter_steps);
    let codes: Vec<&str> = assumed
        .chain(items.map(|item| item.code.as_str()))
        .collect();

    // The texts of these codes cover the fact too.
    let covering: &[&str] = match fact {
        Fact::EmissionEuro | Fact::EmissionChina => {
            &["vehicle.emission_standard.china", "emission-certificate"]
        }
        Fact::Stolen | Fact::Encumbered | Fact::Prohibitions => &["registry.status"],
        Fact::UseNature => &["vehicle.previous_use"],
        Fact::Purpose => &["importer.kind"],
        Fact::Body | Fact::Seats | Fact::GrossMassKg => &["vehicle.category"],
        _ if fact.group() == "trip" && fact.kind() == Kind::Date => &["trip.arrival"],
        // The police examine the car and its record at the transfer.
        _ if fact.group() == "registry" => &["transfer"],
        _ if fact.group() == "exporter" => &["filing"],
        _ if fact.group() == "inspection" => &["inspection"],
        Fact::Destination => &["licence"],
        _ => &[],
    };
    let is_step_for_fact = |code: &str| {
        pack.rules
            .iter()
            .filter(|rule| rule.reads_fact(fact))
            .any(|rule| {
                rule.id == code
                    || rule.needs.iter().any(|document| document == code)
                    || rule.substitute_documents().any(|document| document == code)
            })
    };

    codes
        .iter()
        .any(|code| *code == fact.name() || covering.contains(code) || is_step_for_fact(code))
}

#[test]
fn omitting_a_prohibiting_fact_never_gives_an_unqualified_approval() {
    let mut rng = SplitMix(7);
    let listings: Vec<Listing> = (0..8).map(|_| generate_listing(&mut rng)).collect();
    let mut barring_facts = BTreeSet::new();
    let mut unnamed = BTreeSet::new();

    for market in MARKETS.into_iter().chain([CN_EXPORT]) {
        let pack = catalogue().find(market).unwrap();
        let is_read = |fact: &Fact| {
            pack.rules
                .iter()
                .any(|rule| can_refuse(rule) && rule.reads_fact(*fact))
        };

        for fact in FACTS
            .iter()
            .map(|definition| definition.fact)
            .filter(is_read)
        {
            for listing in &listings {
                let mut facts = parse_facts(&listing.facts);
                facts.forget(fact);
                let without = judge_by(pack, &facts, listing.known);
                if is_permitted(only_market(&without)) != Some(true) {
                    continue;
                }

                let is_barring = extreme_values(fact).iter().any(|value| {
                    facts.set_json(fact, value).is_ok()
                        && only_market(&judge_by(pack, &facts, listing.known)).answer()
                            == Answer::No
                });
                if is_barring {
                    barring_facts.insert(fact.name());
                    if !names_fact(&without, pack, fact) {
                        unnamed.insert((market, fact.name()));
                    }
                }
            }
        }
    }

    assert!(unnamed.is_empty(), "{unnamed:?}");
    assert!(barring_facts.len() >= 20, "{barring_facts:?}");
}
