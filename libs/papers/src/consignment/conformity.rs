//! Adds rule results and findings to the declaration of conformity, and lists the reasons that prevent printing it.

use tongguan_facts::Fact;
use tongguan_language::{Language, SHARED_TEXTS};

use super::Car;
use crate::draft::{Draft, FINDINGS, MET_RULE_PREFIX, NOT_BARRED};
use crate::fill::ValueKey;
use crate::library::TemplateLibrary;
use crate::record::{Record, TemplateValue, Values};
use crate::text::Text;

const YES: &str = "✓";
/// The categories of the rules whose first sentence names a limit, such as Euro 5.
const CATEGORIES_WITH_LIMIT: [&str; 3] = ["age", "emissions", "mileage"];

/// What the rules say about a car.
#[derive(Debug, Clone)]
pub enum RuleCheck {
    /// The rules were applied.
    Checked {
        /// Market and version of the destination's rule pack.
        pack: String,
        /// The destination's rules that concern the car, and any rule of China that bars it.
        results: Vec<RuleResult>,
    },
    /// People refused or suspended the export.
    Refused,
    /// The rules could not be applied, for this reason.
    Unchecked(String),
}

impl Default for RuleCheck {
    fn default() -> Self {
        Self::Unchecked(String::new())
    }
}

/// How a car stands to one rule.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RuleStatus {
    /// The car meets the rule.
    Met,
    /// A document or an action is still due.
    ToDo,
    /// Facts are missing, or a person must decide.
    Unsettled,
    /// The rule bars the car.
    Bars,
}

/// The result of one rule for one car.
#[derive(Debug, Clone)]
pub struct RuleResult {
    /// ID of the rule.
    pub id: String,
    /// Its category, such as `age`.
    pub category: String,
    /// What the rule says.
    pub text: Text,
    /// Its legal source; empty if there is none.
    pub instrument: String,
    /// How the car stands to it.
    pub status: RuleStatus,
    /// The yes-or-no facts with which the exporter could settle it.
    pub open_facts: Vec<Fact>,
}

impl Car {
    pub(super) fn describe_findings(&self) -> Text {
        let findings: Vec<Text> = self.findings.iter().map(Text::of_finding).collect();
        Text::join(&findings, "; ")
    }

    fn rule_results(&self) -> &[RuleResult] {
        match &self.rule_check {
            RuleCheck::Checked { results, .. } => results,
            RuleCheck::Refused | RuleCheck::Unchecked(_) => &[],
        }
    }
}

/// Adds the two tables of the declaration of conformity: the destination's rules that are met, and those still open. Each rule
/// appears once per status, with the row numbers of its cars.
pub(super) fn add_met_and_open_rule_tables(
    library: &TemplateLibrary,
    cars: &[&Car],
    record: &mut Record,
) {
    // Group the results by rule and status, each group with the row numbers of its cars.
    let mut rules: Vec<(&RuleResult, Vec<String>)> = Vec::new();
    for (index, car) in cars.iter().enumerate() {
        for result in car.rule_results() {
            let number = (index + 1).to_string();
            match rules
                .iter_mut()
                .find(|(rule, _)| rule.id == result.id && rule.status == result.status)
            {
                Some((_, numbers)) => numbers.push(number),
                None => rules.push((result, vec![number])),
            }
        }
    }

    for (rule, numbers) in rules {
        let (list, status) = match rule.status {
            RuleStatus::Met => ("met_rules", ""),
            RuleStatus::ToDo => ("open_rules", "to-do"),
            RuleStatus::Unsettled => ("open_rules", "unsettled"),
            // A rule that prohibits a car prevents the whole declaration, so it is in neither table.
            RuleStatus::Bars => continue,
        };
        let car_numbers = if numbers.len() == cars.len() {
            library.phrase("all-cars")
        } else {
            numbers.join(", ").into()
        };

        let mut row = Values::default();
        row.set("rule.id", rule.id.as_str());
        row.set("rule.text", describe_rule(library, rule));
        row.set("rule.instrument", library.name_law(&rule.instrument));
        row.set("rule.status", status);
        row.set("rule.cars", car_numbers);

        // Several rules of one law can give the same sentence.
        let rows = record.lists.entry(list).or_default();
        let repeats = |listed: &Values| {
            ["rule.text", "rule.instrument", "rule.status", "rule.cars"]
                .iter()
                .all(|name| listed.get(name) == row.get(name))
        };
        if !rows.iter().any(repeats) {
            rows.push(row);
        }
    }

    let pack = cars.iter().find_map(|car| match &car.rule_check {
        RuleCheck::Checked { pack, .. } => Some(pack.as_str()),
        RuleCheck::Refused | RuleCheck::Unchecked(_) => None,
    });
    record.values.insert(
        "rules.version",
        TemplateValue::Known(pack.unwrap_or_default().into()),
    );
}

/// Lists the cars with findings, and excepts those findings from the statement that the cars are in sound condition.
pub(super) fn add_table_of_findings(library: &TemplateLibrary, cars: &[&Car], record: &mut Record) {
    for car in cars.iter().filter(|car| !car.findings.is_empty()) {
        let mut row = Values::default();
        row.set("car.vin", car.values.vin());
        row.set(FINDINGS, car.describe_findings());

        record
            .lists
            .entry("cars_with_findings")
            .or_default()
            .push(row);
        let exception = TemplateValue::Known(library.phrase("except-for-findings"));
        record.values.insert("findings.exception", exception);
    }
}

/// Tells the person who seals the declaration, also if an operator's own template lacks the table of findings.
pub(super) fn warn_of_findings(library: &TemplateLibrary, cars: &[&Car], draft: &mut Draft) {
    for car in cars.iter().filter(|car| !car.findings.is_empty()) {
        let arguments = [
            ("vin", car.values.vin().into()),
            ("findings", car.describe_findings()),
        ];
        draft
            .warnings
            .push(library.phrase_with_arguments("car-has-findings", &arguments));
    }
}

/// The text of an open rule, whole, because the reader needs its exceptions. A rule's text speaks of the cars that fail it, so a
/// met rule gets a sentence about these cars, and keeps only a first sentence that names a limit.
fn describe_rule(library: &TemplateLibrary, rule: &RuleResult) -> Text {
    if rule.status != RuleStatus::Met {
        return rule.text.clone();
    }

    let statement = library
        .find_phrase(&format!("met-{}", rule.category))
        .unwrap_or_else(|| library.phrase("met-other"));
    if !CATEGORIES_WITH_LIMIT.contains(&rule.category.as_str()) {
        return statement;
    }
    Text {
        zh: format!("{}{}", first_sentence(&rule.text.zh), statement.zh),
        en: format!("{} {}", first_sentence(&rule.text.en), statement.en),
        ru: format!("{} {}", first_sentence(&rule.text.ru), statement.ru),
    }
}

/// The text up to the first Chinese full stop, or to the first other one before a capital letter, so that "No. 6" stays whole.
fn first_sentence(text: &str) -> &str {
    let ends = text.match_indices(['。', '.']);
    let mut sentences = ends.map(|(index, stop)| text.split_at(index + stop.len()));

    let is_whole = |(sentence, rest): &(&str, &str)| {
        let starts_sentence = rest
            .strip_prefix(' ')
            .is_some_and(|next| next.starts_with(char::is_uppercase));
        sentence.ends_with('。') || starts_sentence
    };
    sentences
        .find(is_whole)
        .map_or(text, |(sentence, _)| sentence)
}

/// Notes in the draft of a conformity declaration which rules each car meets, so that an outdated print can be detected later.
/// Adds an obstacle to printing for each car that is prohibited, refused or could not be checked.
pub(super) fn add_rule_results(library: &TemplateLibrary, cars: &[&Car], draft: &mut Draft) {
    for car in cars {
        let vin = car.values.vin();
        let key = |name: String| ValueKey {
            vin: vin.to_owned(),
            name,
        };

        let obstacles = find_reasons_against_declaring(library, car);
        // A declaration stays true for its other cars when the sale of one is cancelled.
        if obstacles.is_empty() || car.is_sale_cancelled {
            draft
                .printed
                .insert(key(NOT_BARRED.to_owned()), YES.to_owned());
        }
        draft.obstacles.extend(obstacles);

        for result in car.rule_results() {
            let rule_key = key(format!("{MET_RULE_PREFIX}{}", result.id));
            if result.status == RuleStatus::Met {
                draft.printed.insert(rule_key, YES.to_owned());
            } else {
                draft.unmet_rules.insert(rule_key);
            }
        }
    }
}

/// Asks for the facts without which a rule is printed as not settled.
pub(super) fn ask_for_open_facts(library: &TemplateLibrary, cars: &[&Car], draft: &mut Draft) {
    for car in cars {
        for fact in car
            .rule_results()
            .iter()
            .flat_map(|result| &result.open_facts)
        {
            let vins = draft.open_facts.entry(fact.name()).or_default();
            if vins.is_empty() {
                let russian = SHARED_TEXTS
                    .for_code("answer-fact", fact.name())
                    .map_or("", |label| label.text(Language::Russian));
                let label = Text::new(fact.def().zh, fact.def().en, russian);
                draft
                    .warnings
                    .push(library.phrase_with_arguments("fact-open", &[("fact", label)]));
            }
            vins.insert(car.values.vin().to_owned());
        }
    }
}

/// The reasons why the exporter cannot declare that a car conforms: its export was refused, the rules could not be applied, or a
/// rule bars it.
fn find_reasons_against_declaring(library: &TemplateLibrary, car: &Car) -> Vec<Text> {
    let vin = || ("vin", Text::from(car.values.vin()));
    match &car.rule_check {
        RuleCheck::Refused => vec![library.phrase_with_arguments("case-refused", &[vin()])],
        RuleCheck::Unchecked(reason) => vec![library.phrase_with_arguments(
            "rules-not-checked",
            &[vin(), ("reason", reason.as_str().into())],
        )],
        RuleCheck::Checked { results, .. } => results
            .iter()
            .filter(|result| result.status == RuleStatus::Bars)
            .map(|result| {
                let rule = Text::join(&[result.id.as_str().into(), result.text.clone()], " ");
                library.phrase_with_arguments("car-barred", &[vin(), ("rule", rule)])
            })
            .collect(),
    }
}

/// The reasons why a car may not go, as far as the rules were asked.
pub(super) fn describe_bars(library: &TemplateLibrary, car: &Car) -> Vec<Text> {
    match car.rule_check {
        RuleCheck::Unchecked(_) => Vec::new(),
        RuleCheck::Checked { .. } | RuleCheck::Refused => {
            find_reasons_against_declaring(library, car)
        }
    }
}
