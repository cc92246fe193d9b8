//! What the exporter's own list declared against a car: damage, former uses and doubts.

use tongguan_api::registry::v1::{DeclaredHistory, ListDoubt};
use tongguan_vocabulary::evidence;

use super::form_page::label_code;
use crate::controls::{Control, Form};
use crate::locale::Locale;
use crate::texts::text;

/// Prefix of the names of the checkboxes that take a statement back.
const TAKE_BACK_PREFIX: &str = "take_back:";
/// Prefix of the names of the fields that answer a question about damage.
const ANSWER_PREFIX: &str = "answer:";
const ODOMETER_TAMPERED: &str = "odometer_tampered";
const UNREAD_COLUMN: &str = "unread_column";

/// Each statement of a history in words.
pub(super) fn describe_history(history: Option<&DeclaredHistory>, locale: &Locale) -> Vec<String> {
    let Some(history) = history else {
        return Vec::new();
    };
    let statements = list_statements(history, locale).into_iter();
    let questions = history.doubts.iter().filter(|doubt| is_question(doubt));
    statements
        .map(|(_, words)| words)
        .chain(questions.map(|doubt| ask_about_damage(doubt, locale)))
        .collect()
}

fn is_question(doubt: &ListDoubt) -> bool {
    !doubt.damage.is_empty()
}

fn ask_about_damage(doubt: &ListDoubt, locale: &Locale) -> String {
    text!(
        locale.language,
        "exporter-history-question",
        remark = doubt.remark.as_str(),
        damage = label_code("console-damage", &doubt.damage, locale.language)
    )
}

fn name_answer(index: usize, doubt: &ListDoubt) -> String {
    format!("{ANSWER_PREFIX}{index}:{}", doubt.damage)
}

/// The code and the words of each statement.
fn list_statements<'a>(history: &'a DeclaredHistory, locale: &Locale) -> Vec<(&'a str, String)> {
    let language = locale.language;
    let mut statements = Vec::new();

    for code in &history.damage {
        let damage = label_code("console-damage", code, language);
        statements.push((
            code.as_str(),
            text!(language, "exporter-history-damage", damage = damage),
        ));
    }
    for code in &history.previous_uses {
        let former_use = label_code("console-previous-use", code, language);
        statements.push((
            code.as_str(),
            text!(language, "exporter-history-use", former_use = former_use),
        ));
    }
    if history.odometer_tampered {
        statements.push((
            ODOMETER_TAMPERED,
            text!(language, "exporter-history-odometer").to_owned(),
        ));
    }
    let has_only_questions = !history.doubts.is_empty() && history.doubts.iter().all(is_question);
    if !history.unread_column.is_empty() && !has_only_questions {
        let column = history.unread_column.as_str();
        statements.push((
            UNREAD_COLUMN,
            text!(language, "exporter-history-unread", column = column),
        ));
    }
    statements
}

/// Adds a checkbox for each statement, with which the user takes it back, and a choice for each question.
pub(super) fn add_history_section(form: Form, history: &DeclaredHistory, locale: &Locale) -> Form {
    let controls = list_statements(history, locale)
        .into_iter()
        .map(|(code, words)| Control::checkbox(&format!("{TAKE_BACK_PREFIX}{code}"), &words));
    let answers = [
        ("yes", text!(locale.language, "console-boolean-yes")),
        ("no", text!(locale.language, "console-boolean-no")),
    ];
    let questions = history
        .doubts
        .iter()
        .enumerate()
        .filter(|(_, doubt)| is_question(doubt))
        .map(|(index, doubt)| {
            Control::select(
                &name_answer(index, doubt),
                &ask_about_damage(doubt, locale),
                answers,
            )
        });

    form.section(
        text!(locale.language, "exporter-history-questions"),
        questions,
    )
    .section(
        text!(locale.language, "exporter-history-take-back"),
        controls,
    )
}

/// The history with the answers of the form, and without the statements that it takes back.
pub(super) fn apply_form_to_history(history: &DeclaredHistory, form: &Form) -> DeclaredHistory {
    let stays = |code: &str| form.value(&format!("{TAKE_BACK_PREFIX}{code}")).is_empty();

    let mut history = history.clone();
    history.damage.retain(|code| stays(code));
    history.previous_uses.retain(|code| stays(code));
    history.odometer_tampered &= stays(ODOMETER_TAMPERED);

    let mut open = Vec::new();
    for (index, doubt) in history.doubts.iter().enumerate() {
        let answer = form.value(&name_answer(index, doubt));
        if answer == "yes" && !history.damage.contains(&doubt.damage) {
            history.damage.push(doubt.damage.clone());
        }
        if answer.is_empty() && (is_question(doubt) || stays(UNREAD_COLUMN)) {
            open.push(doubt.clone());
        }
    }
    if open.len() < history.doubts.len() || !stays(UNREAD_COLUMN) {
        let places = open
            .iter()
            .map(|doubt| evidence::ListDoubt::new(&doubt.place, doubt.is_line));
        history.unread_column = evidence::ListDoubt::join_places(&Vec::from_iter(places));
        history.doubts = open;
    }
    history
}
