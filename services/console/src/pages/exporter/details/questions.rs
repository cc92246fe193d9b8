//! What the form for missing details asks, and of which cars.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_answer::words::find_fact_label;
use tongguan_api::clearance::v1::{Car, TaskKind};
use tongguan_language::Language;
use tongguan_rules::{Fact, Kind};

use super::proposed_codes::ProposedCodes;
use crate::controls::{Control, Form, GridColumn, GridRow, Input};
use crate::missing_facts::{fact_type_by_name, list_choices};
use crate::pages::PageContext;
use crate::pages::exporter::form_page::label_choices;
use crate::pages::exporter::selection::CarExt as _;
use crate::pages::exporter::selection::format_listed_price;
use crate::pages::exporter::vehicle_form::list_emission_choices;
use crate::texts::text;

pub(super) const POLICE_STATUS: &str = "police_status";
pub(super) const TRANSFER_DATE: &str = "transfer_date";
pub(super) const COMMODITY_CODE: &str = "commodity_code";
pub(super) const PRICE: &str = "price";
/// The checkbox that accepts the proposed commodity codes.
pub(super) const ACCEPT_CODES: &str = "accept_codes";
/// Prefix of the questions for facts, before the fact's name.
pub(super) const FACT_PREFIX: &str = "fact:";
/// Facts with this prefix belong to the company, and are entered there.
pub(super) const COMPANY_FACT_PREFIX: &str = "exporter.";
const COMMODITY_CODE_FACT: &str = "trip.commodity_code";
/// Facts that come from the vehicle data, the contract or the inspection, and are corrected there.
const FACTS_OF_OTHER_PAGES: [&str; 12] = [
    Fact::Category.name(),
    Fact::UseNature.name(),
    Fact::Make.name(),
    Fact::Model.name(),
    Fact::FirstRegistered.name(),
    Fact::EverRegistered.name(),
    Fact::Powertrain.name(),
    Fact::Stolen.name(),
    Fact::OdometerKm.name(),
    Fact::BatterySoh.name(),
    Fact::ImporterKind.name(),
    Fact::Purpose.name(),
];
/// Police status letters of GA/T 24.
const STATUS_LETTERS: [&str; 16] = [
    "A", "B", "C", "D", "E", "G", "H", "I", "J", "K", "L", "M", "N", "O", "P", "Q",
];

/// The name of the control that answers a question for one car. The one for all cars has the name of the question.
pub(super) fn cell_name(question: &str, car: &Car) -> String {
    format!("{question}:{}", car.case_id)
}

/// A question, with a control for each of the selected cars that is asked.
struct Question {
    common: Control,
    hint: &'static str,
    /// True if several cars can have the same answer.
    has_common_answer: bool,
    cells: Vec<Option<Control>>,
}

impl Question {
    fn new(common: Control, cars: &[Car], is_asked: impl Fn(&Car) -> bool) -> Self {
        let cells = cars.iter().map(|car| {
            is_asked(car).then(|| {
                let mut control = common.clone();
                control.name = cell_name(&common.name, car);
                control
            })
        });
        Self {
            cells: cells.collect(),
            common,
            hint: "",
            has_common_answer: true,
        }
    }

    fn with_hint(self, hint: &'static str) -> Self {
        Self { hint, ..self }
    }

    /// Makes it a question that each car answers in its own way, with a control that `adapt` completes.
    fn for_each_car(mut self, cars: &[Car], adapt: impl Fn(Control, &Car) -> Control) -> Self {
        for (cell, car) in self.cells.iter_mut().zip(cars) {
            *cell = cell.take().map(|control| adapt(control, car));
        }
        Self {
            has_common_answer: false,
            ..self
        }
    }

    /// The control of the only selected car.
    fn into_control(self) -> Option<Control> {
        let control = self.cells.into_iter().flatten().next()?;
        Some(if self.hint.is_empty() {
            control
        } else {
            control.with_hint(self.hint)
        })
    }

    /// The column, whose first cell is that for all cars; `None` if no car is asked.
    fn into_column(self) -> Option<GridColumn> {
        let asked = self.cells.iter().flatten().count();
        let label = self.common.label.clone();
        let common = Some(self.common).filter(|_| self.has_common_answer && asked > 1);

        (asked > 0).then(|| GridColumn {
            label,
            hint: self.hint.to_owned(),
            cells: std::iter::once(common).chain(self.cells).collect(),
        })
    }
}

/// Builds the form for everything that the selected cars still lack: a grid, unless it is one car. Facts that are needed only
/// later are in a closed section.
pub(super) async fn build_form(
    context: &PageContext,
    cars: &[Car],
    proposals: &ProposedCodes,
) -> Form {
    let language = context.request.language;
    let markets = context.market_names().await;
    let ask_for_fact = |fact: &str, is_asked: &dyn Fn(&Car) -> bool| {
        Question::new(build_fact_control(fact, &markets, context), cars, is_asked)
    };

    let mut needed_now = Vec::from(list_registry_questions(language, cars));
    let mut needed_later = Vec::new();
    for (fact, blocks) in list_missing_facts(cars) {
        let question = ask_for_fact(fact, &|car| car.lacks(TaskKind::Facts, fact));
        if blocks {
            needed_now.push(question);
        } else {
            needed_later.push(question);
        }
    }
    needed_now.extend(list_sale_questions(language, cars, proposals));

    let needed_title = text!(language, "exporter-details-needed");
    let later_title = text!(language, "exporter-details-later");
    let accept = (!proposals.is_empty()).then(|| {
        Control::checkbox(
            ACCEPT_CODES,
            text!(language, "exporter-details-accept-codes"),
        )
    });

    if let [car] = cars {
        // A mistyped value can block a car. Corrections are made for one car at a time.
        let corrections = facts_behind_objections(car)
            .into_iter()
            .map(|fact| ask_for_fact(fact, &|_| true))
            .collect();
        let controls =
            |questions: Vec<Question>| questions.into_iter().filter_map(Question::into_control);
        return Form::new(language)
            .section(needed_title, controls(needed_now).chain(accept))
            .section(
                text!(language, "exporter-details-corrections"),
                controls(corrections),
            )
            .collapsed_section(later_title, controls(needed_later));
    }

    let rows = list_rows(context, cars);
    let columns = |questions: Vec<Question>| {
        questions
            .into_iter()
            .filter_map(Question::into_column)
            .collect()
    };
    Form::new(language)
        .grid_section(needed_title, &rows, columns(needed_now), false)
        .section("", accept)
        .grid_section(later_title, &rows, columns(needed_later), true)
}

/// The row for all cars, and one for each car.
fn list_rows(context: &PageContext, cars: &[Car]) -> Vec<GridRow> {
    let locale = context.request.locale();
    let all = GridRow {
        name: text!(locale.language, "exporter-details-all").to_owned(),
        code: String::new(),
    };
    let each = cars.iter().map(|car| GridRow {
        name: car.localized_name(&locale),
        code: car.vin.clone(),
    });

    std::iter::once(all).chain(each).collect()
}

fn list_registry_questions(language: Language, cars: &[Car]) -> [Question; 2] {
    let letters = label_choices("exporter-police", &STATUS_LETTERS, language);
    let status = Control::select(
        POLICE_STATUS,
        text!(language, "exporter-task-kind-police-status"),
        letters,
    );
    let transfer = Control::date(TRANSFER_DATE, text!(language, "exporter-field-transfer"));

    // A single car can also change its status.
    let asks_for_status = |car: &Car| {
        car.is_to_do(TaskKind::PoliceStatus) || cars.len() == 1 && car.is_in_preparation()
    };
    [
        Question::new(status, cars, asks_for_status)
            .with_hint(text!(language, "exporter-details-police-hint")),
        Question::new(transfer, cars, |car| car.is_to_do(TaskKind::Transfer))
            .with_hint(text!(language, "exporter-details-transfer-hint")),
    ]
}

/// True if the form asks for the commodity code of this selected car. A single car can also change its code.
pub(super) fn asks_for_code(car: &Car, cars: &[Car]) -> bool {
    car.is_in_preparation() && (cars.len() == 1 || car.commodity_code.is_empty())
}

/// The commodity code and the price. A single car can also change its price.
fn list_sale_questions(
    language: Language,
    cars: &[Car],
    proposals: &ProposedCodes,
) -> [Question; 2] {
    let code = Control::new(
        Input::Code,
        COMMODITY_CODE,
        text!(language, "exporter-details-code"),
    );
    let code = Question::new(code, cars, |car| asks_for_code(car, cars)).for_each_car(
        cars,
        |control, car| {
            let hint = proposals.get(&car.vin).map(|proposal| {
                text!(
                    language,
                    "exporter-details-proposal",
                    code = &proposal.code,
                    goods = &proposal.description
                )
            });
            control
                .with_stored_value(&car.commodity_code)
                .with_hint(&hint.unwrap_or_default())
        },
    );

    let price = Control::new(
        Input::Amount,
        PRICE,
        text!(language, "exporter-field-price"),
    );
    let price = Question::new(price, cars, |car| {
        !car.contract_id.is_empty() && (cars.len() == 1 || car.price.is_empty())
    })
    .for_each_car(cars, |control, car| {
        let hint = match &car.listed_price {
            Some(price) => text!(
                language,
                "exporter-details-listed-price",
                currency = car.currency.as_str(),
                price = format_listed_price(Some(price))
            ),
            None => car.currency.clone(),
        };
        control.with_stored_value(&car.price).with_hint(&hint)
    });

    [code, price]
}

/// Each missing fact that this page can take, and whether a car cannot be submitted without it.
fn list_missing_facts(cars: &[Car]) -> BTreeMap<&str, bool> {
    let mut missing: BTreeMap<&str, bool> = BTreeMap::new();

    for fact in cars
        .iter()
        .flat_map(|car| car.requirements(TaskKind::Facts))
    {
        let has_own_place =
            fact.code == COMMODITY_CODE_FACT || fact.code.starts_with(COMPANY_FACT_PREFIX);
        if fact.caller_can_supply && !has_own_place {
            *missing.entry(&fact.code).or_default() |= fact.blocks;
        }
    }
    missing
}

/// The names of the declared facts on which the rules' objections to this car rest, if the user can correct them on this page.
pub(super) fn facts_behind_objections(car: &Car) -> BTreeSet<&str> {
    let reasons = car
        .task(TaskKind::Decision)
        .into_iter()
        .flat_map(|task| &task.reasons);

    reasons
        .flat_map(|reason| &reason.facts)
        // A reason lists its facts as `name = value`.
        .filter_map(|fact| fact.split_once(" = "))
        .map(|(name, _)| name)
        .filter(|name| name.starts_with("vehicle.") || name.starts_with("importer."))
        .filter(|name| !FACTS_OF_OTHER_PAGES.contains(name) && !car.lacks(TaskKind::Facts, name))
        .filter(|name| fact_type_by_name(name).is_some())
        .collect()
}

/// Builds the form control for a fact. Its input type and choices follow from the fact's type in the rules' schema.
fn build_fact_control(fact: &str, markets: &[(String, String)], context: &PageContext) -> Control {
    let locale = context.request.locale();
    let language = locale.language;

    let choices = match fact_type_by_name(fact) {
        Some(Kind::Country) => {
            let china = (
                "CN".to_owned(),
                text!(language, "exporter-china").to_owned(),
            );
            std::iter::once(china)
                .chain(markets.iter().cloned())
                .collect()
        }
        Some(Kind::Stage(_)) => {
            let family = fact.rsplit('.').next().unwrap_or_default();
            let mut stages = list_emission_choices(language);
            stages.retain(|(stage, _)| stage.starts_with(family));
            stages
        }
        _ => list_choices(fact, &locale),
    };

    let input = match fact_type_by_name(fact) {
        Some(Kind::Set(_)) => Input::Checkboxes,
        _ if !choices.is_empty() => Input::Select,
        // The nameplate of a car states the month.
        _ if fact == Fact::Manufactured.name() => Input::Month,
        Some(Kind::Date) => Input::Date,
        Some(Kind::Int(..)) => Input::Integer,
        Some(Kind::Number(..)) => Input::Decimal,
        _ => Input::Text,
    };

    let label = find_fact_label(fact, language).unwrap_or(fact);
    Control::new(input, &format!("{FACT_PREFIX}{fact}"), label).with_choices(choices)
}
