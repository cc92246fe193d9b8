//! Options of the commands that read car lists, and the messages that these commands share.

use std::path::Path;

use clap::Args;
use tongguan_language::Language;
use tongguan_lists::{
    CellFault, FieldKind, ListError, MAX_BYTES, Options, ProposedSetting, is_json_list, read_text,
};
use tongguan_rules::Fact;

use super::{CommandError, join_texts};
use crate::texts::text;

/// What the user states about a car list.
#[derive(Debug, Clone, Default, Args)]
#[command(next_help_heading = "How to read a car list")]
pub(super) struct ListArgs {
    /// Column with your own reference for each car, such as a stock number.
    #[arg(long, value_name = "HEADING")]
    key: Option<String>,
    /// Meaning of a column, such as 里程=odometer, or 备注=ignore; repeat the option for several columns.
    #[arg(long, value_name = "HEADING=FIELD")]
    column: Vec<String>,
    /// Unit of a column whose cells have none, such as 表显里程=万公里; repeat the option for several columns.
    #[arg(long, value_name = "HEADING=UNIT")]
    unit: Vec<String>,
    /// Value for all cars that state none, such as category=M1; repeat the option for several fields.
    #[arg(long, value_name = "FIELD=VALUE")]
    default: Vec<String>,
    /// With `all`, every sheet of a workbook that lists cars is checked; cars are stored from one sheet at a time.
    #[arg(long, value_name = "WHICH", value_parser = ["all"])]
    sheets: Option<String>,
    /// Encoding of a text file, such as GBK or windows-1251, if it is guessed wrongly.
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
}

impl ListArgs {
    /// The options for the reader. Without a `language`, messages are in the language of the list.
    pub(super) fn to_read_options(
        &self,
        language: Option<Language>,
    ) -> Result<Options, CommandError> {
        let mut options = Options::parse(self.given_options(), language)
            .map_err(|problems| CommandError::Input(problems.join("\n")))?;
        options.format_setting = Some(format_shell_flag);
        Ok(options)
    }

    /// Each given option as its name and value.
    pub(super) fn given_options(&self) -> Vec<(&'static str, &str)> {
        let groups = [
            ("key", self.key.as_slice()),
            ("column", self.column.as_slice()),
            ("unit", self.unit.as_slice()),
            ("default", self.default.as_slice()),
            ("sheets", self.sheets.as_slice()),
            ("encoding", self.encoding.as_slice()),
        ];

        groups
            .into_iter()
            .flat_map(|(name, values)| values.iter().map(move |value| (name, value.as_str())))
            .collect()
    }
}

/// True if the file is a car list. A JSON file is a list unless it is one object: a dossier, or the facts of a car.
pub(super) fn is_car_list(file: &Path) -> bool {
    const EXTENSIONS: [&str; 13] = [
        "csv", "tsv", "tab", "txt", "xlsx", "xlsm", "xlsb", "xls", "ods", "ndjson", "jsonl",
        "jsonld", "xml",
    ];

    let extension = file.extension().unwrap_or_default().to_ascii_lowercase();
    if EXTENSIONS
        .iter()
        .any(|list_extension| extension == *list_extension)
    {
        return true;
    }

    // A pipe can be read only once, so its content is not inspected.
    let Some(metadata) = file.metadata().ok().filter(std::fs::Metadata::is_file) else {
        return false;
    };
    // The list reader refuses a file of this size with the limit in its message.
    if metadata.len() > MAX_BYTES {
        return true;
    }

    read_text(file).is_ok_and(|text| text.trim_start().starts_with('<') || is_json_list(&text))
}

/// True if an unreadable cell keeps its car out of the registry. Some faults always do. Others do only in a field that the
/// command stores, and not for an unknown word, such as a colour, where just the cell is dropped.
pub(super) fn fault_prevents_registration(
    fault: &CellFault,
    is_stored_field: fn(&str) -> bool,
) -> bool {
    let is_vocabulary_field = tongguan_lists::find_field(&fault.field)
        .is_some_and(|field| matches!(field.kind, FieldKind::Word(_) | FieldKind::Letters(_)));

    fault.blocks_registration() || (is_stored_field(&fault.field) && !is_vocabulary_field)
}

/// Describes why a whole file was refused, with the options that would make it readable.
pub(super) fn describe_list_error(path: &Path, error: &ListError, language: Language) -> String {
    let message = format!("{}: {}", path.display(), error.describe(language));
    let proposals = error.proposals();
    if proposals.is_empty() {
        return message;
    }

    let flags = join_texts(proposals.iter().map(format_proposed_flag), " ");
    format!("{message}\n  {flags}")
}

/// One line for each proposal of the reader: the option to add, and why.
pub(super) fn describe_proposals(proposals: &[ProposedSetting], language: Language) -> Vec<String> {
    proposals
        .iter()
        .map(|proposal| {
            text!(
                language,
                "cli-suggestion",
                flag = format_proposed_flag(proposal),
                reason = &proposal.reason
            )
        })
        .collect()
}

/// Says how a list can get a fact that it lacks, with the option to copy.
pub(super) fn advise_on_missing_fact(
    fact: &str,
    proposals: &[ProposedSetting],
    language: Language,
) -> String {
    let proposal = proposals.iter().find(|proposal| proposal.gives_fact(fact));
    match (proposal, Fact::from_name(fact)) {
        (Some(proposal), Some(Fact::Price)) if proposal.name == "column" => text!(
            language,
            "cli-check-add-price",
            flag = format_proposed_flag(proposal)
        ),
        (Some(proposal), _) => text!(
            language,
            "cli-check-add-option",
            flag = format_proposed_flag(proposal),
            reason = &proposal.reason
        ),
        (None, Some(Fact::PowerKw | Fact::EngineCc)) => {
            text!(language, "cli-check-add-column-or-catalogue", fact = fact)
        }
        (None, _) => text!(language, "cli-check-add-column", fact = fact),
    }
}

fn format_proposed_flag(proposal: &ProposedSetting) -> String {
    format_shell_flag(proposal.name, &proposal.value)
}

/// An option as the user can paste it into a shell. The value comes from the user's file, so it is quoted unless it is plain.
pub(super) fn format_shell_flag(name: &str, value: &str) -> String {
    let needs_no_quoting =
        |character: char| character.is_alphanumeric() || "=._-".contains(character);
    if value.chars().all(needs_no_quoting) {
        return format!("--{name} {value}");
    }

    format!("--{name} '{}'", value.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn proposed_flag_is_quoted_for_the_shell() {
        assert_eq!(
            format_shell_flag("unit", "里程=万公里"),
            "--unit 里程=万公里"
        );
        assert_eq!(
            format_shell_flag("column", "Owner's $(id)=key"),
            r"--column 'Owner'\''s $(id)=key'"
        );
    }
}
