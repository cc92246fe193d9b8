//! Catalogue of the packs in force: one pack per market, with its layers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, LazyLock, OnceLock};

use time::Date;
use tongguan_answer::Tariffs;
use tongguan_charges::Rates;
use tongguan_rules::{Layers, Pack, Problem, Version, nearest_name, tariff_code};

use super::answer::sha256_hex;
use super::publication::Publication;
use super::uncollected::empty_pack_texts;

/// The empty packs of markets without collected rules. Their texts are fixed, and a test loads them.
pub(crate) static UNCOLLECTED: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::compile(&empty_pack_texts(), None).unwrap_or_default());

/// An error in one of several packs.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{market} {problem}")]
pub struct PackProblem {
    /// Market of the pack.
    pub market: String,
    /// The error and its position.
    pub problem: Problem,
}

/// One pack per market, including layers, all compiled together.
#[derive(Debug, Clone, Default)]
pub struct Catalogue {
    packs: BTreeMap<String, Arc<Pack>>,
    texts: BTreeMap<String, Arc<str>>,
    exchange_rates: Arc<Rates>,
    rates_digest: OnceLock<String>,
}

impl Tariffs for Catalogue {
    fn find_tariff(&self, market: &str, _: Date) -> Option<&Pack> {
        self.packs.get(&tariff_code(market)).map(AsRef::as_ref)
    }

    fn exchange_rates(&self) -> &Rates {
        &self.exchange_rates
    }
}

impl Catalogue {
    /// Compiles the YAML texts of rule packs, given by market code, and reuses the packs of `previous` that did not change.
    /// Returns the problems of all packs if any fails.
    ///
    /// A pack can extend other packs, which must be compiled first. A layer is a pack that exists only to be extended.
    pub fn compile(
        texts: &BTreeMap<String, Arc<str>>,
        previous: Option<&Self>,
    ) -> Result<Self, Vec<PackProblem>> {
        // Form groups that depend only on earlier groups: each layer alone, because it can extend the layers before it,
        // then the markets by how deep their `extends` goes.
        let (layers, markets): (Vec<_>, Vec<_>) =
            texts.iter().partition(|(_, text)| declares_layer(text));
        let mut markets_by_depth: BTreeMap<usize, Vec<_>> = BTreeMap::new();
        for (market, text) in markets {
            markets_by_depth
                .entry(inheritance_depth(text, texts))
                .or_default()
                .push((market, text));
        }
        let groups = layers
            .into_iter()
            .map(|layer| vec![layer])
            .chain(markets_by_depth.into_values());

        let mut packs: BTreeMap<String, Arc<Pack>> = BTreeMap::new();
        let mut problems = Vec::new();
        for group in groups {
            let mut compiled = Vec::new();
            let mut changed_texts = Vec::new();
            for (market, text) in group {
                match previous
                    .and_then(|previous| previous.find_unchanged_pack(market, text, &packs))
                {
                    Some(pack) => compiled.push((market.clone(), pack)),
                    None => changed_texts.push((market, text)),
                }
            }

            for (market, result) in load_packs_in_parallel(&changed_texts, &packs) {
                match result {
                    Ok(pack) => compiled.push((market.clone(), Arc::new(pack))),
                    Err(errors) => problems.extend(errors.into_iter().map(|problem| PackProblem {
                        market: market.clone(),
                        problem,
                    })),
                }
            }
            packs.extend(compiled);
        }

        if !problems.is_empty() {
            problems.sort_by(|left, right| left.market.cmp(&right.market));
            return Err(problems);
        }
        Ok(Self {
            packs,
            texts: texts.clone(),
            rates_digest: OnceLock::new(),
            exchange_rates: match previous {
                Some(previous) => previous.exchange_rates.clone(),
                None => Arc::new(Rates::with_reference(Vec::new())),
            },
        })
    }

    /// The same packs, with these exchange rates for the estimates of charges.
    #[must_use]
    pub fn with_exchange_rates(&self, rates: Rates) -> Self {
        Self {
            exchange_rates: Arc::new(rates),
            rates_digest: OnceLock::new(),
            ..self.clone()
        }
    }

    /// A hash of the exchange rates.
    pub(crate) fn rates_digest(&self) -> &str {
        self.rates_digest.get_or_init(|| {
            let rates = self.exchange_rates();

            let mut input = Vec::new();
            for table in rates.tables.iter().chain(rates.reference) {
                input.extend(table.source.as_bytes());
                input.extend(table.day.to_julian_day().to_be_bytes());
                for (currency, price) in &table.prices {
                    input.extend(currency.as_str().as_bytes());
                    input.extend(price.serialize());
                }
            }
            sha256_hex(&input)
        })
    }

    /// Returns the compiled pack of a market if neither its text nor its layers changed.
    fn find_unchanged_pack(
        &self,
        market: &str,
        text: &Arc<str>,
        layers: &BTreeMap<String, Arc<Pack>>,
    ) -> Option<Arc<Pack>> {
        let pack = self.packs.get(market)?;
        let same_text = self.texts.get(market) == Some(text);
        let same_layers = pack.layers.iter().all(|layer| {
            layers
                .get(&layer.market)
                .is_some_and(|current| current.digest == layer.digest)
        });
        (same_text && same_layers).then(|| pack.clone())
    }

    /// Returns the catalogue with one pack replaced. Fails if the new text, or a pack that extends it, does not load.
    pub fn with_pack(&self, text: &str) -> Result<(Arc<Pack>, Self), Vec<PackProblem>> {
        let market = declared_market(text);
        let mut texts = self.texts.clone();
        texts.insert(market.clone(), Arc::from(text));
        let next = Self::compile(&texts, Some(self))?;

        match next.packs.get(&market) {
            Some(pack) if pack.market == market => Ok((pack.clone(), next)),
            // The text declares its market in a form that `declared_market` does not recognise.
            _ => Err(vec![PackProblem {
                market,
                problem: Problem {
                    path: String::new(),
                    line: 0,
                    column: 0,
                    message:
                        "the pack must name its market on a separate line, such as `market: KE`"
                            .to_owned(),
                },
            }]),
        }
    }

    /// Returns the catalogue with several packs replaced at once, so that a pack can rely on a new version of its layer.
    pub fn with_packs<'a>(
        &self,
        new_texts: impl IntoIterator<Item = &'a str>,
    ) -> Result<Self, Vec<PackProblem>> {
        let mut texts = self.texts.clone();
        texts.extend(
            new_texts
                .into_iter()
                .map(|text| (declared_market(text), Arc::from(text))),
        );
        Self::compile(&texts, Some(self))
    }

    /// Returns the catalogue with those packs of another one that are new or have a higher version.
    pub fn with_newer_packs(&self, other: &Self) -> Result<Self, Vec<PackProblem>> {
        let version_in = |catalogue: &Self, market: &str| {
            catalogue.packs.get(market).map(|pack| pack.version.clone())
        };

        let newer_texts = other
            .texts
            .iter()
            .filter(|(market, _)| version_in(other, market) > version_in(self, market))
            .map(|(_, text)| &**text);
        self.with_packs(newer_texts)
    }

    /// The packs that extend a pack, directly or through another one.
    pub fn packs_extending<'a>(&'a self, market: &'a str) -> impl Iterator<Item = &'a Arc<Pack>> {
        self.iter_with_tariffs()
            .filter(move |pack| pack.layers.iter().any(|layer| layer.market == market))
    }

    /// Applies published packs to the catalogue, in the given order. Returns the new catalogue, and the publications that
    /// do not load with their problems.
    ///
    /// A publication is skipped if the catalogue already has a higher version of its market, such as one that came with a
    /// newer program.
    pub(crate) fn with_published_packs<'a>(
        &self,
        published: impl IntoIterator<Item = &'a Publication>,
    ) -> (Self, Vec<(&'a Publication, Vec<PackProblem>)>) {
        let mut catalogue = self.clone();
        let mut refused = Vec::new();

        for publication in published {
            if let Ok(version) = publication.version.parse::<Version>()
                && let Some(current) = catalogue.find(&publication.market)
                && version < current.version
            {
                continue;
            }

            match catalogue.with_pack(&publication.yaml) {
                Ok((_, updated)) => catalogue = updated,
                Err(problems) => refused.push((publication, problems)),
            }
        }

        (catalogue, refused)
    }

    /// The pack in force for a market; an empty pack if no rules were collected yet.
    pub fn find(&self, market: &str) -> Option<&Arc<Pack>> {
        self.find_pack_with_rules(market)
            .or_else(|| UNCOLLECTED.find_pack_with_rules(market))
    }

    /// The pack in force for a market with collected rules.
    pub fn find_pack_with_rules(&self, market: &str) -> Option<&Arc<Pack>> {
        self.packs.get(market)
    }

    /// Empty packs of countries without collected rules, sorted by code.
    pub fn packs_without_rules(&self) -> impl Iterator<Item = &Arc<Pack>> {
        UNCOLLECTED
            .iter()
            .filter(|pack| !self.packs.contains_key(&pack.market))
    }

    /// Every pack, by market code.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<Pack>> {
        self.iter_with_tariffs()
            .filter(|pack| pack.tariff.is_none())
    }

    /// Every rule pack and every tariff, by code.
    pub fn iter_with_tariffs(&self) -> impl Iterator<Item = &Arc<Pack>> {
        self.packs.values()
    }

    /// The source text of every pack, by market code.
    pub fn source_texts(&self) -> &BTreeMap<String, Arc<str>> {
        &self.texts
    }

    /// The market with this English or Chinese name.
    pub fn find_by_name(&self, name: &str) -> Option<&Arc<Pack>> {
        let name = name.trim();
        self.iter()
            .chain(self.packs_without_rules())
            .find(|pack| pack.name.en.eq_ignore_ascii_case(name) || pack.name.zh == name)
    }

    /// Allows only one edit, because two can lead to another country: from Holland to Poland.
    fn find_by_mistyped_name(&self, name: &str) -> Option<&Arc<Pack>> {
        let name = name.to_ascii_lowercase();
        self.iter().chain(self.packs_without_rules()).find(|pack| {
            let known = pack.name.en.to_ascii_lowercase();
            known.len().abs_diff(name.len()) <= 1 && strsim::osa_distance(&known, &name) <= 1
        })
    }

    /// Existing codes that are similar to an unknown one, nearest first. The name of a market finds its code, even if it is mistyped.
    pub fn suggest_codes(&self, query: &str) -> Vec<String> {
        const MAX_SUGGESTIONS: usize = 3;

        let named = self
            .find_by_name(query)
            .or_else(|| self.find_by_mistyped_name(query.trim()));
        let mut codes = Vec::from_iter(named.map(|pack| pack.market.clone()));

        // Fill up with codes of similar spelling.
        let upper_case = query.trim().to_ascii_uppercase();
        while codes.len() < MAX_SUGGESTIONS {
            let candidates = self
                .iter()
                .map(|pack| pack.market.as_str())
                .filter(|code| !codes.iter().any(|suggested| suggested == code));
            let Some(code) = nearest_name(&upper_case, candidates) else {
                break;
            };
            codes.push(code);
        }
        codes
    }

    /// Layer lookup for the rule language.
    pub fn layers(&self) -> &dyn Layers {
        &self.packs
    }
}

/// A market with its loaded pack or its errors.
type PackLoadResult<'a> = (&'a String, Result<Pack, Vec<Problem>>);

/// Loads packs that depend only on `layers`. Uses every core for many packs, because the start of the program waits for this.
fn load_packs_in_parallel<'a>(
    texts: &[(&'a String, &Arc<str>)],
    layers: &BTreeMap<String, Arc<Pack>>,
) -> Vec<PackLoadResult<'a>> {
    const MIN_PACKS_PER_THREAD: usize = 8;
    let cores = std::thread::available_parallelism().map_or(1, std::num::NonZero::get);
    let extra_threads = (cores - 1).min(texts.len() / MIN_PACKS_PER_THREAD);

    let next_index = AtomicUsize::new(0);
    let load_remaining = || {
        let mut loaded = Vec::new();
        // Pack lengths differ by a factor of ten, so each thread takes the next pack instead of a fixed share.
        while let Some((market, text)) = texts.get(next_index.fetch_add(1, Ordering::Relaxed)) {
            loaded.push((*market, Pack::load(text, layers)));
        }
        loaded
    };

    let mut loaded = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..extra_threads)
            .map(|_| scope.spawn(load_remaining))
            .collect();
        let mut loaded = load_remaining();
        for thread in threads {
            match thread.join() {
                Ok(more) => loaded.extend(more),
                Err(panic) => std::panic::resume_unwind(panic),
            }
        }
        loaded
    });

    loaded.sort_by_key(|(market, _)| *market);
    loaded
}

/// The market that a pack's text declares; empty if it declares none.
pub fn declared_market(pack_yaml: &str) -> String {
    top_level_yaml_value(pack_yaml, "market:").to_owned()
}

/// Returns true if the text is a layer. Layers are compiled before the packs that extend them.
fn declares_layer(pack_yaml: &str) -> bool {
    top_level_yaml_value(pack_yaml, "kind:") == "layer"
}

/// How many levels of `extends` lie below a pack: 0 if it extends nothing, 1 if it extends only such packs, and so on.
/// `texts` holds the YAML of all packs by market code.
fn inheritance_depth(text: &str, texts: &BTreeMap<String, Arc<str>>) -> usize {
    // Ends the search in a circle of packs, which then fail to load.
    const MAX_DEPTH: usize = 8;

    let mut packs_at_depth = vec![text];
    for depth in 0..MAX_DEPTH {
        // Read the codes from lines such as `extends: [EU, "EAEU"]`.
        let codes: BTreeSet<&str> = packs_at_depth
            .iter()
            .flat_map(|text| top_level_yaml_value(text, "extends:").split(','))
            .map(|code| code.trim_matches(['[', ']', ' ', '"', '\'']))
            .collect();
        packs_at_depth = codes
            .into_iter()
            .filter_map(|code| texts.get(code))
            .map(AsRef::as_ref)
            .collect();
        if packs_at_depth.is_empty() {
            return depth;
        }
    }

    MAX_DEPTH
}

/// The value of a field on a separate line of a pack's text; empty if there is none.
fn top_level_yaml_value<'a>(pack_yaml: &'a str, key_with_colon: &str) -> &'a str {
    let rest_of_line = pack_yaml
        .lines()
        .find_map(|line| line.strip_prefix(key_with_colon))
        .unwrap_or_default();
    let without_comment = rest_of_line.split('#').next().unwrap_or_default();
    without_comment.trim().trim_matches(['"', '\''])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts_by_market(pairs: &[(&str, String)]) -> BTreeMap<String, Arc<str>> {
        pairs
            .iter()
            .map(|(market, text)| ((*market).to_owned(), Arc::from(text.as_str())))
            .collect()
    }

    fn pack_yaml(market: &str, head: &str) -> String {
        format!(
            "market: {market}\nname: {{ en: Land of {market}, zh: 地 }}\n{head}version: 2026.1.1\nas_of: 2026-01-01\n\
             measured_at: trip.arrival\nrules:\n  - id: {market}-1\n    category: other\n    require: true\n    \
             otherwise: warn\n    text: {{ en: a rule, zh: 规则 }}\n    source: {{ title: a page, confidence: high }}\n"
        )
    }

    #[test]
    fn base_packs_are_compiled_before_packs_that_extend_them() {
        let sources = texts_by_market(&[
            ("AA", pack_yaml("AA", "extends: [ZZ]\n")),
            ("ZZ", pack_yaml("ZZ", "kind: layer\n")),
        ]);
        let catalogue = Catalogue::compile(&sources, None).unwrap();
        assert_eq!(catalogue.find("AA").unwrap().rules.len(), 2);
    }

    #[test]
    fn changed_layer_changes_the_digest_of_dependent_packs() {
        let sources = texts_by_market(&[
            ("AA", pack_yaml("AA", "extends: [ZZ]\n")),
            ("BB", pack_yaml("BB", "")),
            ("ZZ", pack_yaml("ZZ", "kind: layer\n")),
        ]);
        let before = Catalogue::compile(&sources, None).unwrap();

        let (_, after) = before
            .with_pack(&pack_yaml("ZZ", "kind: layer\n").replace("2026.1.1", "2026.1.2"))
            .unwrap();

        let digest = |catalogue: &Catalogue, market| catalogue.find(market).unwrap().digest.clone();
        assert_ne!(digest(&before, "AA"), digest(&after, "AA"));
        assert_eq!(digest(&before, "BB"), digest(&after, "BB"));
    }

    #[test]
    fn compile_reports_every_broken_pack() {
        let sources = texts_by_market(&[
            ("AA", pack_yaml("AA", "extends: [XX]\n")),
            ("BB", pack_yaml("BB", "kind: city\n")),
        ]);
        let problems = Catalogue::compile(&sources, None).unwrap_err();
        let markets: Vec<&str> = problems.iter().map(|error| error.market.as_str()).collect();
        assert_eq!(markets, ["AA", "BB"]);
    }

    #[test]
    fn pack_with_an_unrecognised_market_line_is_refused() {
        let layer = pack_yaml("ZZ", "kind: \"layer\" # shared\n");
        let sources = texts_by_market(&[("AA", pack_yaml("AA", "extends: [ZZ]\n")), ("ZZ", layer)]);
        let catalogue = Catalogue::compile(&sources, None).unwrap();
        let next = pack_yaml("AA", "").replace("2026.1.1", "2026.1.2");
        let hidden = next.replace("market: AA", "\"market\": AA");

        let problems = catalogue.with_pack(&hidden).unwrap_err();
        assert!(problems[0].problem.message.contains("`market: KE`"));
        assert_eq!(catalogue.with_pack(&next).unwrap().0.market, "AA");
    }

    #[test]
    fn market_code_is_suggested_for_a_country_name() {
        let sources = texts_by_market(&[("KE", pack_yaml("KE", "")), ("NG", pack_yaml("NG", ""))]);
        let catalogue = Catalogue::compile(&sources, None).unwrap();
        assert_eq!(catalogue.suggest_codes("land of ng")[0], "NG");
        assert_eq!(catalogue.suggest_codes("Lnd of NG"), ["NG"]);
        assert!(catalogue.suggest_codes("Island of NG").is_empty());
        assert_eq!(catalogue.suggest_codes("ke")[0], "KE");
    }

    #[test]
    fn change_of_a_market_reaches_the_markets_that_extend_it() {
        let sources = texts_by_market(&[
            ("AT", pack_yaml("AT", "extends: [EU]\n")),
            ("EU", pack_yaml("EU", "")),
        ]);
        let before = Catalogue::compile(&sources, None).unwrap();

        let changed_union = pack_yaml("EU", "").replace("EU-1", "EU-2");
        let (_, after) = before.with_pack(&changed_union).unwrap();

        assert!(after.find("AT").unwrap().rule("EU-2").is_some());
        assert_eq!(after.packs_extending("EU").count(), 1);
    }
}
