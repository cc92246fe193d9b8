//! Reads what forwarders write beside an amount: `/台`, `per 40HQ (4 cars)`, `min 50 USD`.

use std::sync::LazyLock;

use regex::Regex;

use crate::values::phrases::{compile, contains_any, normalise_case};

/// No truck, container or railway wagon holds more cars.
const MAX_CARS: u32 = 50;
const NUMBER_WORDS: [&str; 2] = [
    "一|二|三|四|五|六|七|八|九|十",
    "one|two|three|four|five|six",
];

static COUNT: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"[1一]装(?<loaded>[0-9二三四五六七八九十]+(?:[-~–/或至到][0-9二三四五六七八九十]+)?)|(?<number>[0-9]+(?:[-~–/.][0-9]+)?|[一二三四五六七八九十]+|\b(?:two|three|four|five|six))[ -]?(?:[台辆车]|(?:cars?|units?|vehicles?|sedans|suvs|авто|а/м|автомобил[а-я]+|машин[а-я]*|шт)\b)",
    )
});
/// Words that spread a sum over several cars without naming a unit, as "shared by 3" and "x3" do.
static SHARED: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"\b(?:shared|split|divided)\b|\b(?:whole|full|entire) (?:truck|container|load|lot|wagon)|\bfor (?:all )?[2-9]\s*(?:$|[,;)])|\b[2-9] ?pcs\b|(?:^|[ (])[x×] ?[2-9]\b|分摊|平摊|均摊|包车|на всех|за вс[её]\b",
    )
});
static PER_CAR: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?:/ ?|\bper |\bза |[每单])(?:[台辆车]|(?:car|unit|vehicle|vin|авто|автомобиль|машину|шт|ед|единицу|а/м)\b)|\beach\b",
    )
});
static PER_CONTAINER: LazyLock<Regex> = LazyLock::new(|| {
    compile(
        r"(?:20|40|45)['’ -]*(?:gp|hq|hc|dc|fr|ft|foot|尺|фут)|(?:20|40|45)'|\b(?:fcl|feu|teu)\b|(?:/ ?|\bper |\bза |[每整一])(?:container|load|контейнер|автовоз|柜|箱|板)|[1一]装",
    )
});

/// How many cars share an amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Sharing {
    Cars(u32),
    /// The text suggests several cars, but does not settle their number.
    Open,
    /// One piece of whatever the row names: a car, or a container.
    Piece,
    /// A document or a shipment, which may serve one car or several.
    Lot,
    /// The unit 车, which means a car or a truck full of cars.
    CarOrTruck,
}

impl Sharing {
    /// `None` for a name that says nothing about it. "Carrier (8 cars)" may be the price of the truck or of one place on it.
    pub(super) fn from_name(name: &str) -> Option<Self> {
        const CONTAINERS: &str = "container|контейнер|柜|箱";
        const PARTS_OF_LOAD: &str = "share|slot|place|space|мест|доля|拼|分摊|均摊";

        let name = normalise_case(name).replace("per car carrier", "per load");
        if PER_CAR.is_match(&name) {
            return Some(Self::Cars(1));
        }

        let is_per_container = PER_CONTAINER.is_match(&name);
        let is_whole_load = (is_per_container || contains_any(&name, CONTAINERS))
            && !contains_any(&name, PARTS_OF_LOAD);
        match read_count(&name) {
            Some(count) if is_whole_load || count == Self::Cars(1) => Some(count),
            Some(_) => Some(Self::Open),
            None => is_per_container.then_some(Self::Open),
        }
    }

    /// Reads a unit such as 台, `4` or `40HQ (4 cars)`; `None` if it is none that counts cars.
    pub(super) fn from_unit(unit: &str) -> Option<Self> {
        const LOTS: &str = "shipment|bl|b/l|set|lot|票|单|批|партия";
        const PIECES: &str = "pcs|pc|шт|шт.|次|份|套|项";

        let unit = normalise_case(unit);
        let is_among = |words: &str| {
            words
                .split('|')
                .any(|word| unit.trim_start_matches("per ").trim_start_matches('每') == word)
        };
        if let Some(count) = read_count(&unit) {
            Some(count)
        } else if unit.parse::<u32>().is_ok() {
            read_count(&format!("{unit} cars"))
        } else if is_among(PIECES) {
            Some(Self::Piece)
        } else if is_among(LOTS) {
            Some(Self::Lot)
        } else if is_among("车") {
            Some(Self::CarOrTruck)
        } else {
            Self::from_name(&format!("/{unit}"))
        }
    }
}

/// The load that a name or a remark describes: its number of cars, or `Open` for a container without one.
pub(super) fn find_load(text: &str) -> Option<Sharing> {
    let text = normalise_case(text)
        .replace('两', "二")
        .replace("per car carrier", "per load");
    if PER_CAR
        .find_iter(&text)
        .any(|unit| !unit.as_str().ends_with('车'))
    {
        return None;
    }

    // In 一车装8台, the first count is that of the trucks.
    let counts: Vec<_> = COUNT
        .find_iter(&text)
        .filter_map(|count| read_count(count.as_str()))
        .collect();
    if counts.is_empty() {
        return (PER_CONTAINER.is_match(&text)
            || SHARED.is_match(&text)
            || contains_any(&text, "per truck|per wagon|per trip|每趟|за вагон|за рейс"))
        .then_some(Sharing::Open);
    }
    counts.into_iter().find(|count| *count != Sharing::Cars(1))
}

fn read_count(text: &str) -> Option<Sharing> {
    let text = text.replace('两', "二");
    let found = COUNT.captures(&text)?;
    let number = found.name("number").or(found.name("loaded"))?.as_str();
    let in_words = || {
        NUMBER_WORDS
            .iter()
            .flat_map(|words| (1..).zip(words.split('|')))
            .find(|(_, word)| *word == number)
            .map(|(count, _)| count)
    };

    Some(match number.parse().ok().or_else(in_words) {
        Some(count @ 1..=MAX_CARS) => Sharing::Cars(count),
        _ => Sharing::Open,
    })
}

/// True for a name that makes its amount a rate by size, mass or time.
pub(super) fn names_other_measure(name: &str) -> bool {
    static PER_MEASURE: LazyLock<Regex> = LazyLock::new(|| {
        compile(
            r"(?:/ ?|\bper |\bза |每)(?:立方|方|吨|天|公里|(?:cbm|m3|m³|cubic|ton|tonne|kg|km|day|куб|м3|тонну|км|день|сутки)\b)",
        )
    });
    PER_MEASURE.is_match(&normalise_case(name))
}

/// A name in lower case without its number of cars.
pub(super) fn remove_count(name: &str) -> String {
    COUNT.replace_all(name, "").replace("一柜", "柜")
}

/// Splits `600 USD/car` into the amount and its unit.
pub(super) fn split_off_unit(text: &str) -> (&str, Option<&str>) {
    static PER: LazyLock<Regex> = LazyLock::new(|| compile(r"(?i)[/／每]| per | for | за "));

    match PER.find(text) {
        Some(word) => (text[..word.start()].trim(), Some(text[word.end()..].trim())),
        None => (text, None),
    }
}

/// Splits `0.3% (min 50 USD)` into the rest and the minimum.
pub(super) fn split_off_minimum(text: &str) -> (&str, Option<&str>) {
    static MINIMUM: LazyLock<Regex> = LazyLock::new(|| {
        compile(
            r"(?i)[ ,;(，；（]*(?:\b(?:minimum|min|at least|минимум|мин|не менее)\b|最低收费|最低|至少|保底)[ .:：]*(?<sum>[^0-9()（）]{0,4}[0-9][^()（）]*)[)）]?$",
        )
    });

    match MINIMUM.captures(text) {
        Some(found) => (
            &text[..found.get_match().start()],
            found.name("sum").map(|sum| sum.as_str()),
        ),
        None => (text, None),
    }
}

/// The sum of a minimum that stands anywhere in a name or a remark, as it is written.
pub(super) fn find_minimum(text: &str) -> Option<&str> {
    static MINIMUM: LazyLock<Regex> = LazyLock::new(|| {
        compile(
            r"(?ix)
            (?: \b(?:minimum|min|at\ least|less\ than|мин|миним[а-я]+|не\ менее)\b | 最低 | 至少 | 最少 | 保底 | 不低于 | 起步 )
            [^0-9$¥￥]{0,12}? (?<after> (?:[$¥￥]|usd\ ?)? [0-9]+(?:[.,][0-9]+)* (?:\ ?(?:[a-zа-я]+|美元|美金|元))? )
            | (?<before> [$¥￥]? [0-9]+(?:[.,][0-9]+)* \ ?(?:[a-z]{3}|美元|美金|元)? ) \ ?(?:起|minimum)",
        )
    });

    let found = MINIMUM.captures(text)?;
    Some(found.name("after").or(found.name("before"))?.as_str())
}

/// Splits `0.3% of CIF` or `货值的0.3%` into the share and its base.
pub(super) fn split_off_base(text: &str) -> (&str, Option<&str>) {
    if let Some((base, share)) = text.split_once('的') {
        return (share.trim(), Some(base.trim_start_matches('按')));
    }
    match text.split_once(" of ").or_else(|| text.split_once(" от ")) {
        Some((share, base)) => (share.trim(), Some(base)),
        None => (text, None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_one_exact_number_of_cars_divides_a_load() {
        for (name, expected) in [
            ("40HQ装3台", Some(Sharing::Cars(3))),
            ("40HQ装3-4台", Some(Sharing::Open)),
            ("海运费(一装3-4)", Some(Sharing::Open)),
            ("滚装5米以下", None),
        ] {
            assert_eq!(Sharing::from_name(name), expected, "{name}");
        }
    }
}
