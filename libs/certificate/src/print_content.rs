//! The content of the printed certificate, which the HTML page and the PDF share: labels in a lead language and Chinese, and a
//! summary in six languages. The texts are in the catalogue, in `certificate.ftl`.

use std::collections::HashMap;
use std::sync::LazyLock;

use tongguan_language::Language::{self, Arabic, Chinese, English, French, Russian, Spanish};
use tongguan_language::findings::{describe_finding, name_finding};
use tongguan_language::headline::HeadlineKind;
use tongguan_language::numbers::group_digits;
use tongguan_language::user_text::quote;
use tongguan_language::{Message, message, text};
use tongguan_vocabulary::day_in_china;

use crate::car::make_in_two_scripts;
use crate::car::names::find_russian_colour;
use crate::demands;
use crate::print_details::{PrintDetails, last_day_to_leave_china};
use crate::record::{Outcome, Record};
use crate::sources::Level;

/// The languages of the summary, in the order in which they are printed. To add one, append it here and append its names to
/// `countries.json`.
pub(crate) const SUMMARY_LANGUAGES: [Language; 6] =
    [English, Chinese, Russian, Arabic, French, Spanish];

/// A text in the lead language and in Chinese, side by side.
pub(crate) fn bilingual(lead: Language, message: Message) -> String {
    join_languages(message.text(lead), message.text(Chinese))
}

fn join_languages(leading: &str, chinese: &str) -> String {
    format!("{leading} · {chinese}")
}

/// The title in the lead language and in Chinese.
pub(crate) fn titles(lead: Language) -> (&'static str, &'static str) {
    (
        text!(lead, "certificate-title"),
        text!(Chinese, "certificate-title"),
    )
}

/// The headline in the lead language and Chinese.
pub(crate) struct PrintedHeadline {
    pub(crate) kind: HeadlineKind,
    pub(crate) title: String,
    pub(crate) meaning: String,
    /// Only a test certificate has one.
    pub(crate) watermark: Option<String>,
}

pub(crate) fn headline(
    lead: Language,
    record: &Record,
    details: &PrintDetails<'_>,
) -> PrintedHeadline {
    let kind = details.headline_kind(record);
    let word = message!("certificate-watermark");
    // The star refers to the footnote on unsigned data.
    let star = if details.headline.is_some() { "*" } else { "" };

    PrintedHeadline {
        kind,
        title: join_languages(kind.title(lead), kind.title(Chinese)),
        meaning: join_languages(kind.meaning(lead), kind.meaning(Chinese)) + star,
        watermark: (kind == HeadlineKind::Test)
            .then(|| format!("{} {}", word.text(lead), word.text(Chinese))),
    }
}

/// True for a field of the signed record that people are not shown. An exporter's statement has the flag `simulated`, and by
/// default an issuer of that name, only so that released verifiers do not take it for an authority's.
pub(crate) fn is_only_for_programs(
    field: &str,
    record: &Record,
    details: &PrintDetails<'_>,
) -> bool {
    record.simulated
        && details.headline_kind(record) == HeadlineKind::ExportersStatement
        && ["simulated", "issuer"].contains(&field)
}

/// A bilingual label, and its value.
pub(crate) type LabelledValue = (String, String);

/// Labels the fields, and leaves out those without a value.
fn label_present_values<const N: usize>(
    lead: Language,
    fields: [(Message, Option<String>); N],
) -> Vec<LabelledValue> {
    fields
        .into_iter()
        .filter_map(|(label, value)| Some((bilingual(lead, label), value?)))
        .collect()
}

/// The decision, the destination and the last day.
pub(crate) fn decision_fields(
    lead: Language,
    record: &Record,
    details: &PrintDetails<'_>,
) -> Vec<LabelledValue> {
    let kind = details.headline_kind(record);
    let outcome = match record.decision.outcome {
        _ if kind == HeadlineKind::Revoked => message!("headline-title-revoked"),
        _ if kind == HeadlineKind::Suspended => message!("headline-title-suspended"),
        Outcome::Permitted => message!("certificate-outcome-permitted"),
        Outcome::Conditional => message!("certificate-outcome-conditional"),
        Outcome::PermittedByOverride => message!("certificate-outcome-permitted-by-override"),
    };

    let code = record.destination.as_str();
    let leading = country_name(code, lead);
    let chinese = country_name(code, Chinese);
    // For a country without known names, both are just its code.
    let destination = if leading == chinese {
        code.to_owned()
    } else {
        join_languages(leading, chinese)
    };

    label_present_values(
        lead,
        [
            (
                message!("certificate-decision"),
                Some(bilingual(lead, outcome)),
            ),
            (message!("certificate-destination"), Some(destination)),
            (
                message!("certificate-last-day"),
                Some(last_day_to_leave_china(record).to_string()),
            ),
        ],
    )
}

/// Returns the decision's conditions for printing, one bilingual line each. If the decision is conditional but the issuer
/// supplied no conditions, returns one line that says so.
pub(crate) fn condition_lines(record: &Record, details: &PrintDetails<'_>) -> Vec<String> {
    if details.conditions.is_empty() && record.decision.outcome == Outcome::Conditional {
        return vec![bilingual(
            details.lead_language(),
            message!("certificate-conditions-not-printed"),
        )];
    }

    let mut in_russian = details
        .russian
        .iter()
        .flat_map(|russian| &russian.conditions);
    details
        .conditions
        .iter()
        .map(|condition| {
            let russian = in_russian.next().filter(|text| !text.is_empty());
            join_languages(russian.unwrap_or(&condition.en), &condition.zh)
        })
        .collect()
}

/// What stands directly below the headline, one bilingual line each: waived steps, changed facts, and findings about the car.
pub(crate) fn caution_lines(lead: Language, details: &PrintDetails<'_>) -> Vec<String> {
    let lines_in = |language| {
        let notes = details
            .headline
            .iter()
            .flat_map(move |headline| headline.notes(language));
        let findings = details.findings.iter().map(move |finding| {
            describe_finding(
                finding.kind.as_str(),
                finding.source.as_str(),
                &finding.day(),
                language,
            )
        });
        notes.chain(findings)
    };

    // The star refers to the footnote on unsigned data.
    std::iter::zip(lines_in(lead), lines_in(Chinese))
        .map(|(leading, chinese)| join_languages(&leading, &chinese) + "*")
        .collect()
}

/// The beginning of the summary in `language`: the headline and the waived steps. Empty for English and Chinese, in which they
/// stand at the top of the page.
pub(crate) fn summary_headline(
    record: &Record,
    details: &PrintDetails<'_>,
    language: Language,
) -> String {
    // The summary tells the decision, which a revocation or a suspension has ended.
    if [English, Chinese].contains(&language) && !details.headline_kind(record).is_void() {
        return String::new();
    }

    let mut sentences = vec![details.headline_kind(record).describe(language)];
    sentences.extend(
        details
            .headline
            .iter()
            .flat_map(|headline| headline.describe_waivers(language)),
    );
    sentences.join(" ")
}

/// The warnings at the end of the summary in `language`: the findings, and the facts that only the exporter declared.
pub(crate) fn summary_warning(details: &PrintDetails<'_>, language: Language) -> String {
    let sources = unattested_sources_warning(details, language);
    if details.findings.is_empty() {
        return sources;
    }

    let names: Vec<String> = details
        .findings
        .iter()
        .map(|finding| {
            let name = name_finding(finding.kind.as_str(), language);
            if finding.source.is_unconfirmed() {
                text!(language, "finding-unconfirmed", finding = name)
            } else {
                name.to_owned()
            }
        })
        .collect();
    let caution = text!(language, "finding-caution", findings = names.join(" · "));
    format!("{caution} {sources}").trim_end().to_owned()
}

/// One of the four demands in the lead language and in Chinese.
pub(crate) struct DemandRow {
    pub(crate) level: demands::Level,
    pub(crate) is_notable: bool,
    pub(crate) label: String,
    pub(crate) level_label: String,
    pub(crate) text: String,
}

/// The heading of the four demands. The star refers to the footnote on unsigned data.
pub(crate) fn demands_heading(lead: Language) -> String {
    bilingual(lead, message!("demand-heading")) + "*"
}

/// The four demands; none if the issuer printed none.
pub(crate) fn demand_rows(lead: Language, details: &PrintDetails<'_>) -> Vec<DemandRow> {
    let Some(demands) = &details.demands else {
        return Vec::new();
    };

    std::iter::zip(demands.lines_in(lead), demands.lines_in(Chinese))
        .map(|(line, chinese)| DemandRow {
            level: line.level,
            is_notable: line.is_notable,
            label: join_languages(line.kind.label(lead), line.kind.label(Chinese)),
            level_label: join_languages(line.level.label(lead), line.level.label(Chinese)),
            text: format!("{} {}", line.text, chinese.text),
        })
        .collect()
}

/// A line of the sources in English and Chinese.
pub(crate) struct SourceRow {
    /// True if the line rests on the exporter alone.
    pub(crate) is_declared_only: bool,
    pub(crate) label: String,
    pub(crate) text: String,
}

/// The sources line by line; none if the issuer printed none.
pub(crate) fn source_rows(details: &PrintDetails<'_>) -> Vec<SourceRow> {
    let Some(sources) = &details.sources else {
        return Vec::new();
    };

    let sources = match details.demands {
        Some(_) => sources.clone().without_markers(),
        None => sources.clone(),
    };

    std::iter::zip(sources.lines_in(English), sources.lines_in(Chinese))
        .map(|(english, chinese)| SourceRow {
            is_declared_only: english.level == Level::Declared,
            label: join_languages(english.label, chinese.label),
            text: join_languages(&english.text, &chinese.text),
        })
        .collect()
}

/// Returns the sentence that warns which facts only the exporter declared, for the certificate's summary in `language`. Empty
/// for English and Chinese, because the table of sources already shows this in those languages.
fn unattested_sources_warning(details: &PrintDetails<'_>, language: Language) -> String {
    match &details.sources {
        Some(sources) if ![English, Chinese].contains(&language) => {
            sources.describe_unattested_sources(language)
        }
        _ => String::new(),
    }
}

/// The fields to compare with the car.
pub(crate) fn car_fields(
    lead: Language,
    record: &Record,
    details: &PrintDetails<'_>,
) -> Vec<LabelledValue> {
    let car = &record.vehicle;
    let with_ellipsis = |tail: &Option<String>| tail.as_ref().map(|tail| format!("…{tail}"));
    let odometer = details.odometer_km.map(|km| {
        format!(
            "{} km",
            group_digits(&km.to_string(), lead).replace(' ', "\u{a0}")
        )
    });

    label_present_values(
        lead,
        [
            (
                message!("certificate-vin"),
                Some(car.vin.as_str().to_owned()),
            ),
            (
                message!("certificate-make"),
                Some(make_in_two_scripts(&car.make)),
            ),
            (message!("certificate-model"), Some(car.model.clone())),
            (
                message!("certificate-colour"),
                car.stated_colour()
                    .map(|colour| match find_russian_colour(colour) {
                        Some(russian) if lead == Language::Russian => {
                            format!("{russian} ({colour})")
                        }
                        _ => colour.to_owned(),
                    }),
            ),
            (
                message!("certificate-model-year"),
                car.model_year.map(|year| year.to_string()),
            ),
            (
                message!("certificate-first-registration"),
                Some(car.first_registration.to_string()),
            ),
            (message!("certificate-odometer"), odometer),
            (
                message!("certificate-engine-tail"),
                with_ellipsis(&car.engine_tail),
            ),
            (
                message!("certificate-battery-tail"),
                with_ellipsis(&car.battery_tail),
            ),
        ],
    )
}

/// The exporter, the licence, the issuer and the contact.
pub(crate) fn issuance_fields(record: &Record, details: &PrintDetails<'_>) -> Vec<LabelledValue> {
    let lead = details.lead_language();
    let contact = details.contact.trim();
    let (english, chinese) = details.last_day_set_by;
    let russian = details
        .russian
        .as_ref()
        .map(|russian| russian.last_day_set_by.as_str());
    let leading = russian.filter(|text| !text.is_empty()).unwrap_or(english);
    let last_day_set_by = (!english.is_empty()).then(|| join_languages(leading, chinese));
    let names: Vec<String> = [&details.exporter_latin_name, &details.exporter_name]
        .into_iter()
        .filter(|name| !name.is_empty())
        .map(|name| quote(name, English))
        .collect();
    let issuer = if is_only_for_programs("issuer", record, details) {
        bilingual(lead, message!("certificate-issuer-is-exporter"))
    } else {
        record.issuer.clone()
    };

    label_present_values(
        lead,
        [
            (
                message!("certificate-exporter-name"),
                (!names.is_empty()).then(|| names.join(" · ")),
            ),
            (
                message!("certificate-exporter"),
                Some(record.exporter.clone()),
            ),
            (
                message!("certificate-licence"),
                record.licence_number.clone(),
            ),
            (message!("certificate-issuer"), Some(issuer)),
            (
                message!("certificate-issued"),
                Some(day_in_china(record.issued_at.into()).to_string()),
            ),
            (message!("certificate-last-day-set-by"), last_day_set_by),
            (
                message!("certificate-contact"),
                (!contact.is_empty()).then(|| contact.to_owned()),
            ),
        ],
    )
}

/// The instructions for the person who reads the printed certificate.
pub(crate) fn action_line(lead: Language, record: &Record, details: &PrintDetails<'_>) -> String {
    bilingual(
        lead,
        match details.headline_kind(record) {
            kind if kind.is_void() || kind == HeadlineKind::Test => {
                message!("certificate-action-void")
            }
            _ => message!("certificate-action-check"),
        },
    )
}

/// True if the paper has data that the record does not contain.
pub(crate) fn has_unsigned_data(details: &PrintDetails<'_>) -> bool {
    details.names_exporter()
        || !details.conditions.is_empty()
        || details.headline.is_some()
        || details.sources.is_some()
        || details.demands.is_some()
        || !details.findings.is_empty()
        || details.odometer_km.is_some()
        || !details.last_day_set_by.0.is_empty()
        || !details.contact.trim().is_empty()
}

/// The summary of a record. `escape` prepares each value for the output format.
pub(crate) fn summarise_record(
    record: &Record,
    language: Language,
    escape: fn(&str) -> String,
) -> String {
    let car = &record.vehicle;
    let mut description = format!("{} {}", make_in_two_scripts(&car.make), car.model);
    if let Some(colour) = car.stated_colour() {
        description.extend([", ", colour]);
    }
    let outcome = match record.decision.outcome {
        Outcome::Permitted => message!("certificate-summary-permitted"),
        Outcome::Conditional => message!("certificate-summary-conditional"),
        Outcome::PermittedByOverride => message!("certificate-summary-permitted-by-override"),
    };

    text!(
        language,
        "certificate-summary",
        car = escape(&description),
        vin = escape(car.vin.as_str()),
        destination = escape(country_name(record.destination.as_str(), language)),
        outcome = outcome.text(language),
        day = escape(&last_day_to_leave_china(record).to_string()),
    )
}

/// Names of countries by code, in the order of [`SUMMARY_LANGUAGES`]; from the Unicode CLDR.
static COUNTRIES: LazyLock<HashMap<String, Vec<String>>> = LazyLock::new(|| {
    // With a broken file, the page would show the codes. The tests read the file.
    serde_json::from_str(include_str!("../countries.json")).unwrap_or_default()
});

/// A country's name in a language of the summary; its code if the name is missing.
pub(crate) fn country_name(code: &str, language: Language) -> &str {
    SUMMARY_LANGUAGES
        .iter()
        .position(|candidate| *candidate == language)
        .and_then(|index| COUNTRIES.get(code)?.get(index))
        .map_or(code, String::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_country_has_a_name_in_every_summary_language() {
        assert!(COUNTRIES.len() > 240);
        for (code, names) in &*COUNTRIES {
            assert_eq!(names.len(), SUMMARY_LANGUAGES.len(), "{code}");
        }

        assert_eq!(country_name("KZ", English), "Kazakhstan");
        assert_eq!(country_name("KZ", Chinese), "哈萨克斯坦");
        assert_eq!(country_name("XW", Chinese), "XW");
    }

    #[test]
    fn no_summary_language_falls_back_to_english() {
        let prefixes = [
            "summary",
            "no-photograph",
            "fact-",
            "warning-",
            "step-licence",
        ];
        let printed = tongguan_language::SHARED_TEXTS
            .messages()
            .filter(|message| {
                message
                    .id()
                    .strip_prefix("certificate-")
                    .is_some_and(|id| prefixes.iter().any(|prefix| id.starts_with(prefix)))
            });

        for message in printed {
            let render = |language| message.format(language, &tongguan_language::Arguments::new());
            for language in &SUMMARY_LANGUAGES[1..] {
                assert_ne!(render(*language), render(English), "{language:?}");
            }
        }
    }
}
