//! Reports how old the rules, tariffs and exchange rates are, and which of them must be read again at their source.

use time::Date;
use tongguan_answer::Tariffs as _;
use tongguan_charges::{RateTable, Rates};
use tongguan_destinations::{
    Catalogue, InstalledCatalogue, embedded_catalogue, read_catalogue_in_force,
};
use tongguan_language::Language;
use tongguan_rules::{Pack, Rule, day};
use tongguan_runtime::Installation as _;
use tongguan_vocabulary::{Clock, HOLIDAYS_KNOWN_UNTIL, add_months};

use super::Finding;
use crate::texts::text;
use crate::{Role, Settings};

/// Maximum number of overdue packs that a finding names.
const MAX_NAMED_PACKS: usize = 10;

/// Checks the packs in force: those of the program, and those that were published in this installation.
pub(super) async fn check_rules_are_current(
    settings: &Settings,
    clock: &Clock,
    language: Language,
) -> Vec<Finding> {
    let Ok(builtin_catalogue) = embedded_catalogue() else {
        return vec![Finding::problem(
            text!(language, "cli-doctor-rules"),
            text!(language, "cli-doctor-packs-fail"),
        )];
    };

    // The check of the database reports why it cannot be read.
    let installed = read_published_packs(builtin_catalogue, settings, clock).await;
    let catalogue = installed
        .as_ref()
        .map_or(builtin_catalogue, |installed| &installed.in_force);

    let (tariffs, rule_packs): (Vec<&Pack>, Vec<&Pack>) = catalogue
        .iter_with_tariffs()
        .map(AsRef::as_ref)
        .partition(|pack| pack.tariff.is_some());
    let today = clock.today_in_china();
    let updates_daily = !settings.destinations.service.update_rates_from.is_empty();
    [
        (text!(language, "cli-doctor-rules"), rule_packs),
        (text!(language, "cli-doctor-tariffs"), tariffs),
    ]
    .into_iter()
    .filter_map(|(part, packs)| check_pack_review_dates(part, &packs, today, language))
    .chain([check_age_of_rates(
        catalogue.exchange_rates(),
        updates_daily,
        today,
        language,
    )])
    .chain(check_holiday_table(today, language))
    .chain(
        installed.iter().flat_map(|installed| {
            compare_with_builtin_packs(installed, builtin_catalogue, language)
        }),
    )
    .collect()
}

/// Reports the days of the banks' rates, or that of the reference rates if there are none, and says how to get newer ones.
fn check_age_of_rates(
    rates: &Rates,
    updates_daily: bool,
    today: Date,
    language: Language,
) -> Finding {
    let part = text!(language, "cli-doctor-rates");
    let reference = rates.reference.filter(|_| rates.tables.is_empty());
    let days: Vec<(&str, Date)> = rates
        .tables
        .iter()
        .map(|table| (table.source.as_str(), table.day))
        .chain(reference.map(|table| (text!(language, "cli-doctor-reference-rates"), table.day)))
        .collect();
    let ages: Vec<String> = days
        .iter()
        .map(|(source, day)| {
            text!(
                language,
                "cli-doctor-rates-age",
                source = *source,
                day = day.to_string(),
                days = (today - *day).whole_days().max(0).to_string()
            )
        })
        .collect();

    let is_old = days.iter().any(|(_, day)| RateTable::is_old(*day, today));
    let advice = match (updates_daily, is_old || rates.tables.is_empty()) {
        (_, false) => return Finding::passed(part, ages.join(", ")),
        (true, true) => {
            text!(language, "cli-doctor-rates-not-updated")
        }
        (false, true) => {
            text!(language, "cli-doctor-update-rates")
        }
    };
    Finding::notice(part, format!("{}: {advice}", ages.join(", ")))
}

/// Warns from the last month of the holiday table on. The next year's holidays are announced by then.
fn check_holiday_table(today: Date, language: Language) -> Option<Finding> {
    (add_months(today, 1) > HOLIDAYS_KNOWN_UNTIL).then(|| {
        let message = text!(
            language,
            "cli-doctor-holidays-end",
            holidays_known_until = HOLIDAYS_KNOWN_UNTIL.to_string()
        );
        Finding::notice(text!(language, "cli-doctor-holidays"), message)
    })
}

/// Names each published pack that the program has too, because only one of them is in force.
fn compare_with_builtin_packs(
    installed: &InstalledCatalogue,
    builtin_catalogue: &Catalogue,
    language: Language,
) -> Vec<Finding> {
    let compare = |(market, published): &(String, String)| {
        let builtin = &builtin_catalogue.find(market)?.version;
        let message = if installed.in_force.find(market)?.version.to_string() == *published {
            text!(
                language,
                "cli-doctor-published-in-force",
                published = published,
                builtin = builtin.to_string()
            )
        } else {
            text!(
                language,
                "cli-doctor-builtin-in-force",
                builtin = builtin.to_string(),
                published = published
            )
        };
        Some(Finding::notice(
            text!(language, "cli-doctor-pack", market = market),
            text!(language, "cli-doctor-compare-packs", message = &message),
        ))
    };
    installed
        .published_versions
        .iter()
        .filter_map(compare)
        .collect()
}

/// The packs in force according to the destinations database; `None` if it cannot be read.
async fn read_published_packs(
    builtin_catalogue: &Catalogue,
    settings: &Settings,
    clock: &Clock,
) -> Option<InstalledCatalogue> {
    let config = settings.existing_database(Role::Destinations).ok()?;
    let database = tongguan_storage::connect(&config).await.ok()?;
    read_catalogue_in_force(builtin_catalogue, database, clock.now())
        .await
        .ok()
}

/// Reports how old the packs are, and names those that are overdue for review; `None` if no pack has a date.
fn check_pack_review_dates(
    checked_part: &str,
    packs: &[&Pack],
    today: Date,
    language: Language,
) -> Option<Finding> {
    let days = packs
        .iter()
        .filter(|pack| pack.as_of > day::MIN)
        .filter_map(|pack| day::to_date(pack.as_of));
    let oldest = days.clone().min()?;
    let newest = days.max()?;
    let age = text!(
        language,
        "cli-doctor-packs-age",
        count = packs.len().to_string(),
        oldest = oldest.to_string(),
        newest = newest.to_string(),
        days = (today - oldest).whole_days().max(0).to_string()
    );

    let overdue: Vec<&str> = packs
        .iter()
        .filter(|pack| earliest_review_day(pack).is_some_and(|review| review < today))
        .map(|pack| pack.market.as_str())
        .collect();
    if overdue.is_empty() {
        return Some(Finding::passed(
            checked_part,
            text!(language, "cli-doctor-none-overdue", age = &age),
        ));
    }

    let (named, others) = overdue.split_at(overdue.len().min(MAX_NAMED_PACKS));
    let more = match others.len() {
        0 => String::new(),
        count => text!(language, "cli-doctor-more", count = count.to_string()),
    };
    let message = text!(
        language,
        "cli-doctor-overdue",
        age = &age,
        packs = named.join(", "),
        more = &more,
        advice = text!(language, "answer-notice-newer-rules")
    );
    Some(Finding::notice(checked_part, message))
}

/// The first day by which a source of the pack must be read again. A tariff is due on its last day at the latest.
pub(crate) fn earliest_review_day(pack: &Pack) -> Option<Date> {
    match &pack.tariff {
        Some(tariff) => tariff
            .review_day()
            .into_iter()
            .chain(tariff.last_day())
            .min(),
        None => pack
            .own_rules()
            .filter_map(Rule::review_deadline)
            .min()
            .and_then(day::to_date),
    }
}

#[cfg(test)]
mod tests {
    use time::macros::date;

    use super::*;
    use crate::doctor::Severity;

    #[test]
    fn published_pack_that_yielded_is_named_with_both_versions() {
        let builtin = embedded_catalogue().as_ref().unwrap();
        let installed = InstalledCatalogue {
            in_force: builtin.clone(),
            published_versions: vec![("KZ".to_owned(), "2020.1.1".to_owned())],
        };

        let findings = compare_with_builtin_packs(&installed, builtin, Language::English);

        let expected = format!(
            "{} is in force, and not the published 2020.1.1",
            builtin.find("KZ").unwrap().version
        );
        assert!(findings[0].message.contains(&expected), "{findings:?}");
    }

    #[test]
    fn rates_get_advice_after_fourteen_days() {
        let rates = Rates::parse("CNY/RUB=12", date!(2026 - 03 - 01)).unwrap();

        let fresh = check_age_of_rates(&rates, false, date!(2026 - 03 - 15), Language::English);
        let old = check_age_of_rates(&rates, false, date!(2026 - 03 - 16), Language::English);

        assert_eq!(
            (fresh.severity, old.severity),
            (Severity::Good, Severity::Notice)
        );
        assert!(
            old.message
                .contains("15): set destinations.service.update_rates_from"),
            "{old:?}"
        );
    }

    #[test]
    fn holiday_table_is_reported_from_its_last_month_on() {
        let last_month = HOLIDAYS_KNOWN_UNTIL.replace_day(1).unwrap();

        assert!(
            check_holiday_table(last_month.previous_day().unwrap(), Language::English).is_none()
        );
        let finding = check_holiday_table(last_month, Language::English).unwrap();
        assert_eq!(finding.severity, Severity::Notice);
    }

    #[test]
    fn rule_pack_is_overdue_from_the_day_after_its_review_deadline() {
        let text = "market: KE\nname: { en: Kenya, zh: 肯尼亚 }\nversion: 2026.1.1\nas_of: 2026-01-01\nrules:\n  \
                    - { id: KE-1, category: other, require: true, otherwise: warn, text: { en: a, zh: 甲 }, \
                    source: { title: a page, confidence: low, review: 2026-01-31 } }\n";
        let pack = Pack::load(text, &()).unwrap();

        let in_time =
            check_pack_review_dates("rules", &[&pack], date!(2026 - 01 - 31), Language::English)
                .unwrap();
        let late =
            check_pack_review_dates("rules", &[&pack], date!(2026 - 02 - 01), Language::English)
                .unwrap();

        assert_eq!(in_time.severity, Severity::Good);
        assert!(in_time.message.contains("in days: 30;"), "{in_time:?}");
        assert_eq!(late.severity, Severity::Notice);
        assert!(late.message.contains("overdue for review: KE."), "{late:?}");
    }
}
