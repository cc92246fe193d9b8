//! What the exporter's own list declared against a car: damage, former uses and doubts.

use tongguan_api::registry::v1::DeclaredHistory;

use super::form_page::label_code;
use crate::controls::{Control, Form};
use crate::locale::Locale;
use crate::texts::text;

/// Prefix of the names of the checkboxes that take a statement back.
const TAKE_BACK_PREFIX: &str = "take_back:";
const ODOMETER_TAMPERED: &str = "odometer_tampered";
const UNREAD_COLUMN: &str = "unread_column";

/// Each statement of a history in words.
pub(super) fn describe_history(history: Option<&DeclaredHistory>, locale: &Locale) -> Vec<String> {
    let statements = history
        .into_iter()
        .flat_map(|history| list_statements(history, locale));
    statements.map(|(_, words)| words).collect()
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
    if !history.unread_column.is_empty() {
        let column = history.unread_column.as_str();
        statements.push((
            UNREAD_COLUMN,
            text!(language, "exporter-history-unread", column = column),
        ));
    }
    statements
}

/// Adds a checkbox for each statement, with which the user takes it back.
pub(super) fn add_history_section(form: Form, history: &DeclaredHistory, locale: &Locale) -> Form {
    let controls = list_statements(history, locale)
        .into_iter()
        .map(|(code, words)| Control::checkbox(&format!("{TAKE_BACK_PREFIX}{code}"), &words));
    form.section(
        text!(locale.language, "exporter-history-take-back"),
        controls,
    )
}

/// The history without the statements that the form takes back.
pub(super) fn remove_ticked_statements(history: &DeclaredHistory, form: &Form) -> DeclaredHistory {
    let stays = |code: &str| form.value(&format!("{TAKE_BACK_PREFIX}{code}")).is_empty();

    let mut history = history.clone();
    history.damage.retain(|code| stays(code));
    history.previous_uses.retain(|code| stays(code));
    history.odometer_tampered &= stays(ODOMETER_TAMPERED);
    if !stays(UNREAD_COLUMN) {
        history.unread_column.clear();
        history.doubts.clear();
    }
    history
}
