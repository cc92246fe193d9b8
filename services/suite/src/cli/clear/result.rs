//! The result as a workbook: the user's rows with the answers beside them.

use std::collections::HashMap;

use tongguan_destinations::Catalogue;
use tongguan_results::CarResult;

use super::dossier_list::DossierList;
use crate::dossier::Dossier;
use crate::journey::Outcome;
use crate::report::{AnsweredCase, ReportFormatter};
use crate::texts::text;

/// Builds the workbook in the language of the list. A car for several markets has one row for each.
pub(super) fn build_result_workbook(
    list: &DossierList,
    outcomes: &[(&Dossier, Outcome)],
    catalogue: &Catalogue,
) -> Result<Vec<u8>, String> {
    let language = list.language;
    let formatter = ReportFormatter {
        language,
        columns: None,
        catalogue,
    };
    let cells_by_name: HashMap<&str, &Vec<String>> = list
        .original_cells
        .iter()
        .map(|(name, cells)| (name.as_str(), cells))
        .collect();

    let mut rows = Vec::new();
    for (dossier, outcome) in outcomes {
        let Some(&original_cells) = cells_by_name.get(outcome.name.as_str()) else {
            continue;
        };
        let car = AnsweredCase::new(0, dossier, outcome, catalogue);
        let cells = formatter.answer_cells(&car.answer, &outcome.destination);
        rows.push(CarResult {
            written: original_cells.clone(),
            answer: cells.answer,
            next: cells.next,
            who: cells.who,
            by: cells.by.map(Into::into),
            findings: formatter.describe_findings(&car).unwrap_or_default(),
        });
    }

    for (original_cells, reason) in &list.unreadable_rows {
        rows.push(CarResult {
            written: original_cells.clone(),
            answer: text!(language, "cli-clear-unreadable").to_owned(),
            next: reason.clone(),
            who: text!(language, "cli-clear-exporter").to_owned(),
            by: None,
            findings: String::new(),
        });
    }

    tongguan_results::results_workbook(&list.headings, rows, language)
        .map_err(|error| error.to_string())
}
