//! Writes a pack file to start from: the text of the market's rules with a new version, or a template with one example.

use std::fs::File;
use std::io::Write as _;
use std::path::PathBuf;

use time::Date;
use tongguan_destinations::Catalogue;
use tongguan_rules::{Pack, Version, tariff_code};
use tongguan_vocabulary::Clock;

use crate::cli::{CommandError, join_texts, output};

/// Writes the file; never overwrites another one.
pub(super) fn create_pack_file(
    catalogue: &Catalogue,
    market: &str,
    file: Option<PathBuf>,
) -> Result<(), CommandError> {
    let today = Clock::system().today_in_china();
    let text = match (catalogue.source_texts().get(market), catalogue.find(market)) {
        (Some(text), Some(pack)) => with_next_version(text, pack, today),
        _ if market.ends_with(&tariff_code("")) => fill_tariff_template(market, today),
        (_, pack) => fill_pack_template(market, pack.map(AsRef::as_ref), today),
    };

    // Check that the text loads, because the market's code can be wrong.
    Pack::load(&text, catalogue.layers()).map_err(|problems| {
        CommandError::Input(format!("{market:?}: {}", join_texts(&problems, "; ")))
    })?;

    let file = file.unwrap_or_else(|| PathBuf::from(format!("{market}.yaml")));
    File::create_new(&file)
        .and_then(|mut file| file.write_all(text.as_bytes()))
        .map_err(CommandError::file_error_mapper(&file))?;

    let file = file.display();
    output::print_line(&format!(
        "{file} written. Edit it with `tongguan rules test --watch {file}` running, then see what changes: tongguan rules diff {file}"
    ));
    Ok(())
}

/// The first version number of this month that is higher than the one in force.
fn next_version(pack: Option<&Pack>, today: Date) -> String {
    const MAX_VERSIONS_PER_MONTH: u32 = 999;

    let month = format!("{}.{}", today.year(), u8::from(today.month()));
    let is_higher = |text: &String| {
        let version = text.parse::<Version>().ok();
        version.is_some() && version.as_ref() > pack.map(|pack| &pack.version)
    };

    let this_month = (1..=MAX_VERSIONS_PER_MONTH).map(|number| format!("{month}.{number}"));
    // If the version in force has a later month, a further number is appended to it.
    let fallback = pack.map_or_else(String::new, |pack| format!("{}.1", pack.version));
    this_month
        .chain([fallback])
        .find(is_higher)
        .unwrap_or(month)
}

/// The text in force with a new version number.
fn with_next_version(text: &str, pack: &Pack, today: Date) -> String {
    let update_line = |line: &str| {
        if line.starts_with("version:") {
            format!("version: {}\n", next_version(Some(pack), today))
        } else if line.starts_with("as_of:") {
            format!("as_of: {today}\n")
        } else {
            format!("{line}\n")
        }
    };
    text.lines().map(update_line).collect()
}

/// The text of a new pack file with one example rule. `pack` supplies the market's names and last version if it is known.
fn fill_pack_template(market: &str, pack: Option<&Pack>, today: Date) -> String {
    let (english, chinese) = pack.map_or((market, market), |pack| {
        (pack.name.en.as_str(), pack.name.zh.as_str())
    });
    let version = next_version(pack, today);
    let year = today.year();

    format!(
        r#"# {english}: import rules for used vehicles as data. Own words; every rule names its source.
market: {market}
name: {{ en: "{english}", zh: "{chinese}" }}
version: {version}
as_of: {today}
measured_at: trip.arrival
rules:
  # An example to replace. docs/reference/rule-packs.md explains each line.
  - id: {market}-AGE-1
    category: age
    require: 'years(vehicle.first_registered, trip.arrival) <= 10'
    otherwise: prohibit
    text:
      en: "At most 10 years from first registration to arrival."
      zh: "自初次登记至到港不超过10年。"
    source:
      kind: secondary # what the page at `url` is: legal_text, official_page, secondary or none
      title: "the page or law where you read it"
      url: "https://example.org/"
      read: {today}
      confidence: low # high: the law, an official page, or two sites that agree; medium: one credible source
      # confirmed_by: ["https://example.net/"] # further pages that you read and that agree
      # official_url: "https://example.com/" # the official address, if you did not read that page
      # stage: draft # or plan, if it is not enacted; the rule then needs `status: draft`
    # charges: [duty] # with `otherwise: levy`: the charges in the tariff that the rule is about
    examples:
      - {{ given: {{ vehicle.first_registered: {}-06-01, trip.arrival: {year}-06-01 }}, expect: satisfied }}
      - {{ given: {{ vehicle.first_registered: {}-05-31, trip.arrival: {year}-06-01 }}, expect: violated }}
      - {{ given: {{ trip.arrival: {year}-06-01 }}, expect: unknown }}
"#,
        year - 10,
        year - 10,
    )
}

/// The text of a new tariff file with one example line.
fn fill_tariff_template(code: &str, today: Date) -> String {
    let version = next_version(None, today);
    let year = today.year();

    format!(
        r#"# Import charges as data. The format is described in docs/reference/tariffs.md.
market: {code}
kind: tariff
name: {{ en: "{code}", zh: "{code}" }}
extends: [COMMON-TARIFF]
version: {version}
as_of: {today}
tariff:
  # An example to replace.
  currency: USD
  from: {year}-01-01
  to: {year}-12-31
  review: {year}-12-31
  sources:
    page: {{ kind: secondary, title: "the page or law where you read it", url: "https://example.org/" }}
  lines:
    - {{ id: duty, currency: invoice, base: cif, percent: 10, sources: [page], confidence: low }}
  examples:
    - {{ given: {{ day: {today}, price: 10000 }}, expect: {{ duty: 1000 }} }}
    - {{ given: {{ day: {today}, price: 20000 }}, expect: {{ total: 2000 }} }}
    - {{ given: {{ day: {today}, price: 10000, freight: 1000 }}, expect: {{ duty: 1100 }} }}
"#
    )
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;

    #[test]
    fn new_pack_loads_and_has_examples_and_a_higher_version() {
        let catalogue = crate::cli::rules::builtin_catalogue().unwrap();
        let today = date!(2026 - 12 - 22);
        let benin = fill_pack_template("BJ", catalogue.find("BJ").map(AsRef::as_ref), today);
        assert!(benin.contains("贝宁"));

        let kenya = catalogue.find("KE").unwrap();
        let new_kenya = with_next_version(&catalogue.source_texts()["KE"], kenya, today);

        let benin_tariff = fill_tariff_template("BJ-TARIFF", today);

        for text in [benin, new_kenya, benin_tariff] {
            let pack = Pack::load(&text, catalogue.layers()).unwrap();
            assert!(pack.run_examples().thin.is_empty());
            assert_eq!(pack.find_source_faults(), [""; 0]);
            let current = catalogue.find_pack_with_rules(&pack.market);
            assert!(current.is_none_or(|current| pack.version > current.version));
        }
    }
}
