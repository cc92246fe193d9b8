//! The four demands in words: one level and one sentence each.

use tongguan_language::numbers::group_digits;
use tongguan_language::user_text::quote;
use tongguan_language::{Language, text};
use tongguan_vocabulary::PartialDate;

use super::{
    Demands, Destination, Inspection, Kind, Level, LookupOutcome, RepairRecords, Report, Sender,
    Usage, Words, ZERO_KM,
};
use crate::print_content::country_name;
use crate::sources::name_main_facts;

/// One demand, for people.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// What is demanded.
    pub kind: Kind,
    /// How well it is met.
    pub level: Level,
    /// The particulars in one sentence.
    pub text: String,
    /// True if a person should read the sentence, whatever the level.
    pub is_notable: bool,
}

impl Kind {
    /// Its name in a few words.
    pub fn label(self, language: Language) -> &'static str {
        match self {
            Self::Inspection => text!(language, "demand-kind-inspection"),
            Self::RepairRecords => text!(language, "demand-kind-repair-records"),
            Self::Destination => text!(language, "demand-kind-destination"),
            Self::NoZeroKm => text!(language, "demand-kind-no-zero-km"),
        }
    }
}

impl Level {
    /// Its name in a few words.
    pub fn label(self, language: Language) -> &'static str {
        match self {
            Self::Attested => text!(language, "demand-level-attested"),
            Self::ExportersWord => text!(language, "demand-level-exporters-word"),
            Self::NotChecked => text!(language, "demand-level-not-checked"),
            Self::NotMet => text!(language, "demand-level-not-met"),
        }
    }
}

impl Demands {
    /// The four lines, in the order of [`Kind`].
    pub fn lines_in(&self, language: Language) -> [Line; 4] {
        let line = |kind, level, mut clauses: Vec<String>, is_notable: bool| {
            let is_changed = self.changed.contains(&kind);
            clauses.extend(is_changed.then(|| text!(language, "demand-changed").to_owned()));
            Line {
                kind,
                level,
                text: clauses.join(text!(language, "demand-clause-separator"))
                    + text!(language, "demand-full-stop"),
                is_notable: is_notable || is_changed,
            }
        };
        let Self {
            inspection,
            repair_records,
            destination,
            usage,
            ..
        } = self;

        [
            line(
                Kind::Inspection,
                inspection.level(),
                inspection.list_clauses(language),
                inspection.is_bare_statement(),
            ),
            line(
                Kind::RepairRecords,
                repair_records.level(),
                repair_records.list_clauses(language),
                repair_records.shows_damage,
            ),
            line(
                Kind::Destination,
                destination.level(),
                destination.list_clauses(language),
                false,
            ),
            line(
                Kind::NoZeroKm,
                usage.level(),
                usage.list_clauses(language),
                usage.supervised_km.is_some() || usage.proven_km.is_some(),
            ),
        ]
    }

    /// The names of all conditions in one text; `None` if there are none.
    pub fn name_conditions(&self, language: Language) -> Option<String> {
        let of_china = self.conditions_of_china.iter();
        join_conditions(of_china.chain(&self.destination.conditions), language)
    }
}

impl Inspection {
    fn list_clauses(&self, language: Language) -> Vec<String> {
        match self {
            Self::Missing => vec![text!(language, "demand-inspection-missing").to_owned()],
            Self::NotKnown => vec![text!(language, "demand-inspection-not-known").to_owned()],
            Self::Report(report) => {
                let mut clauses = vec![
                    report.describe_result(language),
                    report.sender.describe(language),
                ];
                clauses.extend(report.describe_form(language).map(str::to_owned));
                clauses
            }
        }
    }
}

impl Report {
    fn describe_result(&self, language: Language) -> String {
        let other_standard = text!(language, "demand-inspection-other-standard");
        let standard = self.standard.as_deref().unwrap_or(other_standard);
        let day = format_day(self.day, language);

        match self.has_passed {
            Some(true) => text!(
                language,
                "demand-inspection-passed",
                standard = standard,
                day = day
            ),
            Some(false) => text!(
                language,
                "demand-inspection-failed",
                standard = standard,
                day = day
            ),
            None => text!(
                language,
                "demand-inspection-open",
                standard = standard,
                day = day
            ),
        }
    }

    fn describe_form(&self, language: Language) -> impl Iterator<Item = &'static str> {
        self.form.into_iter().flat_map(move |form| {
            let signature = if form.is_signed {
                text!(language, "demand-inspection-signed")
            } else {
                text!(language, "demand-inspection-unsigned")
            };
            let content = match (form.has_measured_values, form.has_photographs) {
                (true, true) => text!(language, "demand-inspection-complete"),
                (true, false) => text!(language, "demand-inspection-no-photograph"),
                (false, true) => text!(language, "demand-inspection-no-values"),
                (false, false) => text!(language, "demand-inspection-bare"),
            };
            [signature, content]
        })
    }
}

impl Sender {
    fn describe(&self, language: Language) -> String {
        match self {
            Self::Body {
                name,
                is_admitted_by_authority: true,
            } => text!(
                language,
                "demand-inspection-admitted-body",
                body = quote(name, language)
            ),
            Self::Body { name, .. } => {
                text!(
                    language,
                    "demand-inspection-unadmitted-body",
                    body = quote(name, language)
                )
            }
            Self::Exporter => text!(language, "demand-inspection-on-paper").to_owned(),
            Self::Unknown => text!(language, "demand-inspection-no-body").to_owned(),
        }
    }
}

impl RepairRecords {
    fn list_clauses(&self, language: Language) -> Vec<String> {
        let lookup = match self.outcome {
            LookupOutcome::Printout => text!(language, "demand-records-printout").to_owned(),
            LookupOutcome::NoSource => text!(language, "demand-records-no-source").to_owned(),
            LookupOutcome::NoAccess => text!(language, "demand-records-no-access").to_owned(),
            LookupOutcome::NoAnswer => text!(language, "demand-records-no-answer").to_owned(),
            _ if self.source.is_empty() => {
                text!(language, "demand-records-looked-up-earlier").to_owned()
            }
            _ => text!(
                language,
                "demand-records-looked-up",
                source = quote(&self.source, language),
                day = format_day(self.day, language),
            ),
        };
        let visits = self
            .visits
            .filter(|_| self.outcome != LookupOutcome::NoRecord)
            .map(|visits| text!(language, "demand-records-visits", visits = visits));
        let remarks = [
            (
                self.outcome == LookupOutcome::NoRecord,
                text!(language, "demand-records-none"),
            ),
            (
                self.outcome == LookupOutcome::FoundPartial,
                text!(language, "demand-records-partial"),
            ),
            (self.shows_damage, text!(language, "demand-records-damage")),
            (
                self.is_simulated,
                text!(language, "demand-records-simulated"),
            ),
        ]
        .into_iter()
        .filter(|(holds, _)| *holds)
        .map(|(_, remark)| remark.to_owned());

        std::iter::once(lookup)
            .chain(visits)
            .chain(remarks)
            .collect()
    }
}

impl Destination {
    fn list_clauses(&self, language: Language) -> Vec<String> {
        let market = country_name(self.market.as_str(), language);
        let version = self.rules_version.as_str();
        let verdict = match self.is_permitted {
            _ if version.is_empty() => {
                text!(language, "demand-destination-unjudged", market = market)
            }
            Some(true) => text!(
                language,
                "demand-destination-met",
                market = market,
                version = version
            ),
            Some(false) => text!(
                language,
                "demand-destination-prohibited",
                market = market,
                version = version
            ),
            None => text!(
                language,
                "demand-destination-open",
                market = market,
                version = version
            ),
        };
        let conditions = join_conditions(&self.conditions, language).map(|names| {
            text!(
                language,
                "demand-destination-conditions",
                conditions = names
            )
        });

        std::iter::once(verdict)
            .chain(describe_unattested(&self.unattested_facts, language))
            .chain(conditions)
            .collect()
    }
}

impl Usage {
    fn list_clauses(&self, language: Language) -> Vec<String> {
        let format_km = |km: u32| group_digits(&km.to_string(), language);

        let figures = match (self.days, self.odometer_km.map(format_km)) {
            (Some(days), Some(km)) => text!(language, "demand-use", days = days, km = km),
            (Some(days), None) => text!(language, "demand-use-without-km", days = days),
            (None, Some(km)) => text!(language, "demand-use-without-days", km = km),
            (None, None) => text!(language, "demand-use-unknown").to_owned(),
        };
        let proven = self
            .proven_km
            .map(|km| text!(language, "demand-use-proven", km = format_km(km)));
        let supervision = match self.supervised_km {
            Some(km) => Some(text!(
                language,
                "demand-use-supervised",
                km = format_km(km),
                limit = ZERO_KM
            )),
            None => self
                .odometer_km
                .filter(|km| *km > ZERO_KM)
                .map(|_| text!(language, "demand-use-not-supervised", limit = ZERO_KM)),
        };
        let letter = self.has_makers_letter.map(|is_attached| {
            if is_attached {
                text!(language, "demand-use-letter").to_owned()
            } else {
                text!(language, "demand-use-no-letter").to_owned()
            }
        });

        std::iter::once(figures)
            .chain(proven)
            .chain(supervision)
            .chain(letter)
            .chain(describe_unattested(&self.unattested_facts, language))
            .collect()
    }
}

fn join_conditions<'a>(
    conditions: impl IntoIterator<Item = &'a Words>,
    language: Language,
) -> Option<String> {
    let full_stop = text!(language, "demand-full-stop");
    let names: Vec<&str> = conditions
        .into_iter()
        .map(|name| name.in_language(language).trim_end_matches(full_stop))
        .collect();
    (!names.is_empty()).then(|| names.join(" · "))
}

fn describe_unattested(facts: &[String], language: Language) -> Option<String> {
    let names = name_main_facts(facts, language);
    (!names.is_empty()).then(|| text!(language, "demand-unattested", facts = names))
}

fn format_day(day: Option<PartialDate>, language: Language) -> String {
    day.map_or_else(
        || text!(language, "demand-unknown-value").to_owned(),
        |day| day.to_string(),
    )
}
