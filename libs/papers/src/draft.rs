//! The draft of one paper: what it lacks, its file, and how it differs from an earlier print.

mod earlier_print;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use time::Date;

use crate::consignment::shared_name_of;
use crate::error::Error;
use crate::fill::{TemplateFiller, ValueKey};
use crate::finished::FinishedPaper;
use crate::kind::Kind;
use crate::library::TemplateLibrary;
use crate::record::{MissingCarValue, Record, TemplateValue};
use crate::template::Template;
use crate::text::{SecondLanguage, Text};
use crate::values::{ValueDefinition, is_per_car};

/// Prefix of the names under which a print records the rules that a car met.
pub(crate) const MET_RULE_PREFIX: &str = "met_rule.";
/// Name under which a print records that no rule barred a car.
pub(crate) const NOT_BARRED: &str = "not_barred";
/// Name of the value that lists the findings about a car.
pub(crate) const FINDINGS: &str = "car.findings";

/// Format of a paper's file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// PDF on A4.
    Pdf,
    /// An Excel workbook.
    Workbook,
}

impl Format {
    /// The ending of file names, which is also the name in the API.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Pdf => "pdf",
            Self::Workbook => "xlsx",
        }
    }

    /// The media type.
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Pdf => "application/pdf",
            Self::Workbook => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        }
    }
}

/// The number, date and language with which a draft is printed.
#[derive(Debug, Clone)]
pub struct PrintOptions {
    /// The number at the foot of each page; empty if the paper needs none.
    pub number: String,
    /// The date of the paper, or of its revision.
    pub date: Date,
    /// The language beside the Chinese. A paper without Russian has English.
    pub language: SecondLanguage,
    /// The number and revision under which the paper is issued; `None` for a draft.
    pub issue: Option<IssueMark>,
}

/// How an issued paper names itself.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssueMark {
    /// The paper's number.
    pub number: String,
    /// The day of its first issue.
    pub first_date: Date,
    /// 0 for the first issue, and one more for each change since.
    pub revision: u32,
}

/// A value that a paper needs and some cars lack.
#[derive(Debug, Clone)]
pub struct MissingValue {
    /// Name of the value.
    pub name: String,
    /// Its label, form and source.
    pub definition: ValueDefinition,
    /// True if each car has its own value.
    pub is_per_car: bool,
    /// The cars that lack it.
    pub vins: Vec<String>,
}

/// A value on a printed paper. Services store these.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PrintedValue {
    /// The car; empty if the value belongs to the whole paper.
    pub vin: String,
    /// Name of the value.
    pub name: String,
    /// The value; empty if the paper says that there is none yet.
    pub value: String,
}

/// A printed value that is no longer true.
#[derive(Debug, Clone)]
pub struct Change {
    /// The value on the paper.
    pub printed: PrintedValue,
    /// Name of the value for people.
    pub label: Text,
    /// The value today; empty if there is none.
    pub current: String,
}

impl Change {
    /// True if the findings about a car changed.
    pub fn concerns_findings(&self) -> bool {
        self.printed.name == FINDINGS
    }
}

/// A paper that is filled from its record and not written yet.
#[derive(Debug, Clone)]
pub struct Draft {
    /// Kind of the paper.
    pub kind: Kind,
    /// The cars on the paper.
    pub vins: Vec<String>,
    /// The maker that issues an after-sales confirmation; empty for other papers.
    pub manufacturer: String,
    /// All values that the paper lacks.
    pub missing: Vec<MissingValue>,
    /// Why the paper is not offered.
    pub obstacles: Vec<Text>,
    /// Things to check that do not stop the print.
    pub warnings: Vec<Text>,
    /// The yes-or-no facts that would settle a rule of the declaration of conformity, each with the VINs of the cars that lack it.
    pub open_facts: BTreeMap<&'static str, BTreeSet<String>>,
    pub(crate) printed: BTreeMap<ValueKey, String>,
    pub(crate) unmet_rules: BTreeSet<ValueKey>,
    content: String,
    record: Record,
    template: Arc<Template>,
    library: Arc<TemplateLibrary>,
}

impl Draft {
    /// Fills the template of a kind of paper from a record, and notes the missing values, the conflicting values and the
    /// characters that cannot be printed.
    pub fn new(library: &Arc<TemplateLibrary>, kind: Kind, mut record: Record) -> Self {
        // Number and date are known only when the paper is written.
        for name in ["print.number", "print.date", "print.revision"] {
            record
                .values
                .insert(name, TemplateValue::Known(Text::default()));
        }

        let template = library.template(kind);
        let mut filler = TemplateFiller::new(library, &record);
        let document = filler.fill_template(&template);
        let texts: Vec<&str> = document
            .all_texts()
            .into_iter()
            .flat_map(|text| [&*text.zh, &*text.en, &*text.ru])
            .collect();
        // All texts in one string, to compare drafts and to find unprintable characters.
        let content = texts.join("\0");

        let unprintable = tongguan_fonts::find_unprintable_characters(&content);
        let warning = (!unprintable.is_empty()).then(|| {
            library
                .phrase_with_arguments("characters-lacking", &[("characters", unprintable.into())])
        });
        let obstacles = filler
            .differing
            .iter()
            .map(|(name, values)| describe_differing_values(library, name, values))
            .collect();

        // A paper that prints no total must still be outdated when its batch gains a car.
        let mut printed = filler.printed;
        if let Some(count) = record.values.get("total.cars") {
            let key = ValueKey {
                vin: String::new(),
                name: "total.cars".to_owned(),
            };
            printed.insert(key, count.to_owned());
        }
        // A value that is added to an issued paper makes a revision, as a changed one does.
        if kind.is_issuable() {
            for key in filler.left_out {
                if !library.value_definition(&key.name).untracked {
                    printed.entry(key).or_default();
                }
            }
        }

        Self {
            kind,
            vins: Vec::new(),
            manufacturer: String::new(),
            missing: group_missing_values_by_name(library, filler.gaps),
            obstacles,
            warnings: warning.into_iter().collect(),
            open_facts: BTreeMap::new(),
            printed,
            unmet_rules: BTreeSet::new(),
            content,
            record,
            template,
            library: Arc::clone(library),
        }
    }

    /// True if the cars differ in this value of the whole paper.
    pub fn is_unshared(&self, name: &str) -> bool {
        self.record.unshared_values.contains_key(name)
    }

    /// True if the paper can be written.
    pub fn is_ready(&self) -> bool {
        self.missing.is_empty() && self.obstacles.is_empty()
    }

    /// True if the paper prints this value, or lacks it.
    pub(crate) fn needs_value(&self, name: &str) -> bool {
        self.printed.keys().any(|key| key.name == name)
            || self.missing.iter().any(|value| value.name == name)
    }

    /// A value that all cars of the paper share.
    pub fn shared_value(&self, name: &str) -> Option<&str> {
        self.record.values.get(name)
    }

    /// Title of the paper.
    pub fn title(&self) -> &Text {
        &self.template.title
    }

    /// The formats in which the paper is offered.
    pub fn formats(&self) -> &'static [Format] {
        if self.template.workbook {
            &[Format::Pdf, Format::Workbook]
        } else {
            &[Format::Pdf]
        }
    }

    /// True if Russian can take the place of English.
    pub fn has_russian(&self) -> bool {
        self.template.russian
    }

    /// Every text of the paper in all languages, without print number and date. Equal papers have equal content.
    pub fn content(&self) -> &str {
        &self.content
    }

    /// The values to store with a print, for [`Draft::changes_since`].
    pub fn printed_values(&self) -> Vec<PrintedValue> {
        self.printed
            .iter()
            .map(|(key, value)| PrintedValue {
                vin: key.vin.clone(),
                name: key.name.clone(),
                value: value.clone(),
            })
            .collect()
    }

    /// The values of an earlier print that differ from this draft. The print is outdated if there is one.
    pub fn changes_since(&self, earlier_print: &[PrintedValue]) -> Vec<Change> {
        let mut changes = Vec::new();
        for printed in earlier_print {
            let key = ValueKey {
                vin: printed.vin.clone(),
                name: printed.name.clone(),
            };
            let current = self.current_value(&key, &printed.value).to_owned();

            // A rule that was printed as met counts as changed only if the car now fails to meet it, and not if it no longer
            // applies.
            let rule = printed.name.strip_prefix(MET_RULE_PREFIX);
            let is_changed = if rule.is_some() {
                self.unmet_rules.contains(&key)
            } else {
                current != printed.value
            };
            if !is_changed {
                continue;
            }

            let label = match rule {
                Some(rule) => self
                    .library
                    .phrase_with_arguments("rule", &[("rule", rule.into())]),
                None if printed.name == NOT_BARRED => self.library.phrase("not-barred"),
                None => self.library.value_definition(&printed.name).label.clone(),
            };
            changes.push(Change {
                printed: printed.clone(),
                label,
                current,
            });
        }
        changes.extend(self.find_added_values(earlier_print));
        changes
    }

    /// What this draft has in the place of a printed value; empty if it has nothing.
    fn current_value(&self, key: &ValueKey, printed: &str) -> &str {
        // The template of the earlier print may have had values that today's lacks.
        let current = self.printed.get(key).map(String::as_str);
        let current = current
            .or_else(|| self.record.find_value(&key.vin, &key.name))
            .unwrap_or_default();

        // A car's own container moves to the head of the paper once all cars share it.
        match shared_name_of(&key.name) {
            Some(shared_name) if current.is_empty() && !printed.is_empty() => {
                self.shared_value(shared_name).unwrap_or_default()
            }
            _ => current,
        }
    }

    /// The change of a value of the whole paper that is not known until the paper is written.
    pub fn describe_change(&self, name: &str, printed: String, current: &str) -> Change {
        Change {
            printed: PrintedValue {
                vin: String::new(),
                name: name.to_owned(),
                value: printed,
            },
            label: self.library.value_definition(name).label.clone(),
            current: current.to_owned(),
        }
    }

    /// Writes the file of a draft that [is ready](Draft::is_ready).
    pub fn write(&self, imprint: &PrintOptions, format: Format) -> Result<Vec<u8>, Error> {
        self.finish(imprint)?
            .write(&self.library, imprint.language, format)
    }

    /// Puts in number and date. Fails unless the draft [is ready](Draft::is_ready), so that no missing value is ever printed as
    /// empty.
    pub fn finish(&self, imprint: &PrintOptions) -> Result<FinishedPaper, Error> {
        if !self.is_ready() {
            return Err(Error::NotReady);
        }

        let library = &*self.library;
        let record = self.record_with_imprint(imprint);
        let status = match self.kind {
            Kind::ConformityDeclaration => "to-be-sealed",
            _ => "draft",
        };
        Ok(FinishedPaper {
            print_number: imprint.number.clone(),
            has_workbook: self.template.workbook,
            document: TemplateFiller::new(library, &record).fill_template(&self.template),
            has_russian: self.has_russian(),
            is_translation_first: self.template.translation_first,
            is_for_authority: self.kind.is_for_authority(),
            paper_number: imprint.issue.as_ref().map(|issue| issue.number.clone()),
            revision: self.describe_revision(imprint),
            status: imprint.issue.is_none().then(|| library.phrase(status)),
            simulated: record.is_simulated.then(|| library.phrase("simulated")),
        })
    }

    /// The record with the values that are known only when the paper is written.
    fn record_with_imprint(&self, imprint: &PrintOptions) -> Record {
        let issue = imprint.issue.as_ref();
        let date = issue.map_or(imprint.date, |issue| issue.first_date);

        let mut values = vec![
            ("print.number", imprint.number.as_str().into()),
            ("print.date", date.to_string().into()),
            (
                "print.revision",
                self.describe_revision(imprint).unwrap_or_default(),
            ),
        ];
        values.extend(
            self.kind
                .number_name()
                .zip(issue.map(|issue| issue.number.as_str().into())),
        );

        if self.shared_value("invoice.date").is_none() {
            values.push(("invoice.date", date.to_string().into()));
        }

        let mut record = self.record.clone();
        for (name, value) in values {
            record.values.insert(name, TemplateValue::Known(value));
        }
        record
    }

    /// Says which revision the print is; `None` for a draft and for a first issue.
    fn describe_revision(&self, imprint: &PrintOptions) -> Option<Text> {
        let issue = imprint.issue.as_ref().filter(|issue| issue.revision > 0)?;
        let arguments = [
            ("revision", issue.revision.to_string().into()),
            ("date", imprint.date.to_string().into()),
        ];
        Some(self.library.phrase_with_arguments("revision", &arguments))
    }
}

/// The message that the cars of one paper have different values where they must share one, such as the contract number.
fn describe_differing_values(library: &TemplateLibrary, name: &str, values: &[Text]) -> Text {
    let definition = library.value_definition(name);
    let values: Vec<Text> = values
        .iter()
        .map(|value| library.format_for_print(name, value))
        .collect();
    library.phrase_with_arguments(
        "values-differ",
        &[
            ("label", definition.label.clone()),
            ("values", Text::join(&values, ", ")),
        ],
    )
}

/// Names each missing value once, with its cars.
fn group_missing_values_by_name(
    library: &TemplateLibrary,
    gaps: Vec<MissingCarValue>,
) -> Vec<MissingValue> {
    let mut missing: Vec<MissingValue> = Vec::new();
    for MissingCarValue { name, vin } in gaps {
        match missing.iter_mut().find(|value| value.name == name) {
            Some(value) => value.vins.push(vin),
            None => missing.push(MissingValue {
                definition: library.value_definition(&name).clone(),
                is_per_car: is_per_car(&name),
                vins: vec![vin],
                name,
            }),
        }
    }
    missing
}
