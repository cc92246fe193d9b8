//! The sources in words: line by line, and as a short warning for the summaries of the printed certificate.

use tongguan_language::user_text::quote;
use tongguan_language::{Language, Message, message, text};

use super::{
    AdmittedBy, Attestation, DecidedBy, Level, Party, RECORDS_NOT_LOOKED_UP, REPORT_ON_PAPER,
    Recorder, Sources,
};

/// The facts that are named in words, the most important first. The others are only counted.
const MAIN_FACTS: [(&str, Message); 15] = [
    (
        "vehicle.first_registered",
        message!("certificate-fact-vehicle-first-registered"),
    ),
    (
        "vehicle.manufactured",
        message!("certificate-fact-vehicle-manufactured"),
    ),
    (
        "vehicle.use_nature",
        message!("certificate-fact-vehicle-use-nature"),
    ),
    (
        "vehicle.steering",
        message!("certificate-fact-vehicle-steering"),
    ),
    (
        "vehicle.odometer_km",
        message!("certificate-fact-vehicle-odometer-km"),
    ),
    (
        "vehicle.emission_standard.china",
        message!("certificate-fact-vehicle-emission-standard-china"),
    ),
    (
        "vehicle.emission_standard.euro",
        message!("certificate-fact-vehicle-emission-standard-euro"),
    ),
    (
        "vehicle.battery_soh_percent",
        message!("certificate-fact-vehicle-battery-soh-percent"),
    ),
    (
        "vehicle.damage",
        message!("certificate-fact-vehicle-damage"),
    ),
    (
        "registry.status",
        message!("certificate-fact-registry-status"),
    ),
    (
        "registry.encumbered",
        message!("certificate-fact-registry-encumbered"),
    ),
    (
        "exporter.is_owner",
        message!("certificate-fact-exporter-is-owner"),
    ),
    (
        "inspection.passed",
        message!("certificate-fact-inspection-passed"),
    ),
    (
        "maintenance.outcome",
        message!("certificate-fact-maintenance-outcome"),
    ),
    ("trip.arrival", message!("certificate-fact-trip-arrival")),
];

/// The names that stand among the declared facts to say what nobody checked.
const MARKERS: [(&str, Message); 2] = [
    (
        REPORT_ON_PAPER,
        message!("certificate-warning-report-on-paper"),
    ),
    (
        RECORDS_NOT_LOOKED_UP,
        message!("certificate-warning-records-not-looked-up"),
    ),
];

/// One line about the sources, for people.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// [`Level::Attested`] if the line rests on a party other than the exporter.
    pub level: Level,
    /// What stands behind the text, such as "The exporter's word only".
    pub label: &'static str,
    /// The facts or steps.
    pub text: String,
}

impl Sources {
    /// The sources in words, the weakest first. `code` is the [code](Language::code) of a language; any other text gives English.
    pub fn lines(&self, code: &str) -> Vec<Line> {
        let language = code
            .parse()
            .ok()
            .filter(|language: &Language| language.code() == code);
        self.lines_in(language.unwrap_or_default())
    }

    /// Describes in `language` who stands behind the certificate's facts, export steps and decision, one line per source. Lines
    /// that rest only on the exporter's word come first, and empty ones are left out.
    pub fn lines_in(&self, language: Language) -> Vec<Line> {
        let mut lines = vec![
            Line {
                level: Level::Declared,
                label: text!(language, "certificate-sources-declared"),
                text: summarise_facts(&self.declared, language),
            },
            Line {
                level: Level::Documented,
                label: text!(language, "certificate-sources-documented"),
                text: summarise_facts(&self.documented, language),
            },
        ];
        lines.extend(self.describe_markers(language).map(|text| Line {
            level: Level::Declared,
            label: text!(language, "certificate-sources-unchecked"),
            text,
        }));
        lines.extend(self.attested.iter().map(|party| party.describe(language)));
        lines.extend(
            [Recorder::Exporter, Recorder::Unknown, Recorder::Authority]
                .map(|recorder| self.describe_export_steps(recorder, language)),
        );
        lines.extend(self.decided_by.describe(language));

        lines.retain(|line| !line.text.is_empty());
        lines.sort_by_key(|line| line.level);
        lines
    }

    /// The warning for a printed certificate: it names the facts, steps and decisions for which only the exporter vouches. Empty
    /// if there are none.
    pub(crate) fn describe_unattested_sources(&self, language: Language) -> String {
        let mut sentences = Vec::new();

        let mut declared = translate_main_fact_names(&self.declared, language);
        if self
            .licence
            .is_some_and(|recorder| recorder != Recorder::Authority)
        {
            declared.push(text!(language, "certificate-step-licence"));
        }
        if !declared.is_empty() {
            let facts = join_names(&declared, language);
            sentences.push(text!(
                language,
                "certificate-warning-declared",
                facts = facts
            ));
        }

        let documented = translate_main_fact_names(&self.documented, language);
        if !documented.is_empty() {
            let facts = join_names(&documented, language);
            sentences.push(text!(
                language,
                "certificate-warning-documented",
                facts = facts
            ));
        }

        sentences.extend(self.describe_markers(language));
        if self
            .attested
            .iter()
            .any(|party| party.admitted_by == AdmittedBy::Exporter)
        {
            sentences.push(text!(language, "certificate-warning-own-body").to_owned());
        }
        if matches!(
            self.decided_by,
            DecidedBy::ExporterOfficers | DecidedBy::ExporterWithoutAuthority
        ) {
            sentences.push(text!(language, "certificate-warning-own-officers").to_owned());
        }

        sentences.join(" ")
    }

    /// The sentences for the markers among the declared facts.
    fn describe_markers(&self, language: Language) -> impl Iterator<Item = String> {
        MARKERS
            .into_iter()
            .filter(|(marker, _)| self.declared.iter().any(|fact| fact == marker))
            .map(move |(_, message)| message.text(language).to_owned())
    }

    /// One line that lists the steps of the export (licence, reinstatement, customs clearance, exit) that `recorder` recorded.
    /// Its text is empty if there are none.
    fn describe_export_steps(&self, recorder: Recorder, language: Language) -> Line {
        let exit = if self.exit_reported_afterwards {
            message!("certificate-step-exit-afterwards")
        } else {
            message!("certificate-step-exit")
        };
        let steps: Vec<&str> = [
            (self.licence, message!("certificate-step-licence")),
            (
                self.reinstatement,
                message!("certificate-step-reinstatement"),
            ),
            (self.customs_use, message!("certificate-step-customs-use")),
            (self.exit, exit),
        ]
        .into_iter()
        .filter(|(author, _)| *author == Some(recorder))
        .map(|(_, step)| step.text(language))
        .collect();

        let (level, label) = match recorder {
            Recorder::Exporter => (Level::Declared, message!("certificate-recorder-exporter")),
            Recorder::Unknown => (Level::Declared, message!("certificate-recorder-unknown")),
            Recorder::Authority => (Level::Attested, message!("certificate-recorder-authority")),
        };
        Line {
            level,
            label: label.text(language),
            text: join_names(&steps, language),
        }
    }
}

impl Attestation {
    /// One line that names the attesting party, who admitted it, and the facts that it attests.
    fn describe(&self, language: Language) -> Line {
        let kind = match self.party {
            Party::InspectionBody => text!(language, "certificate-party-inspection-body"),
            Party::Authority => text!(language, "certificate-party-authority"),
            Party::Register => text!(language, "certificate-party-register"),
        };
        let admission = match self.admitted_by {
            AdmittedBy::Exporter => text!(language, "certificate-admitted-by-exporter"),
            AdmittedBy::Authority => text!(language, "certificate-admitted-by-authority"),
            AdmittedBy::Operator => text!(language, "certificate-admitted-by-operator"),
        };

        let party = match self.name.as_str() {
            "" => kind.to_owned(),
            name => format!("{kind} {}", quote(name, language)),
        };
        Line {
            level: Level::Attested,
            label: text!(language, "certificate-sources-attested"),
            text: text!(
                language,
                "certificate-sources-attestation",
                party = party,
                admission = admission,
                facts = summarise_facts(&self.facts, language),
            ),
        }
    }
}

impl DecidedBy {
    /// One line that says whose officers decided; `None` if the rules decided alone.
    fn describe(self, language: Language) -> Option<Line> {
        let description = match self {
            Self::Rules => return None,
            Self::Authority => message!("certificate-decided-by-authority"),
            Self::ExporterOfficers => message!("certificate-decided-by-exporter-officers"),
            Self::ExporterWithoutAuthority => {
                message!("certificate-decided-by-exporter-without-authority")
            }
            Self::UnknownOfficers => message!("certificate-decided-by-unknown-officers"),
        };

        Some(Line {
            level: if self == Self::Authority {
                Level::Attested
            } else {
                Level::Declared
            },
            label: text!(language, "certificate-sources-decision"),
            text: description.text(language).to_owned(),
        })
    }
}

/// The translated names of those `facts` that are in [`MAIN_FACTS`], the most important first.
fn translate_main_fact_names(facts: &[String], language: Language) -> Vec<&'static str> {
    MAIN_FACTS
        .iter()
        .filter(|(name, _)| facts.iter().any(|fact| fact == name))
        .map(|(_, message)| message.text(language))
        .collect()
}

/// Names the main facts, and leaves out the others.
pub(crate) fn name_main_facts(facts: &[String], language: Language) -> String {
    join_names(&translate_main_fact_names(facts, language), language)
}

/// Names the main facts, and counts the others.
fn summarise_facts(facts: &[String], language: Language) -> String {
    let mut names = translate_main_fact_names(facts, language);

    let other_count = facts.len() - names.len();
    let others = text!(
        language,
        "certificate-sources-other-facts",
        count = other_count
    );
    if other_count > 0 {
        names.push(&others);
    }

    join_names(&names, language)
}

fn join_names(names: &[&str], language: Language) -> String {
    names.join(text!(language, "certificate-list-separator"))
}
