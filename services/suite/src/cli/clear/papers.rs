//! Writes the papers of cleared cars beside their certificates.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use clap::Args;
use serde_json::Value;
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_papers_client::ExportPapersClient;
use tongguan_api::inspection::v1::PrintInspectionReportRequest;
use tongguan_api::inspection::v1::inspection_papers_client::InspectionPapersClient;
use tongguan_language::Language;
use tongguan_rpc::Channel;
use tonic::Status;
use tonic_types::StatusExt as _;

use crate::Role;
use crate::demo_env::DemoEnv;
use crate::dossier::Dossier;
use crate::journey::{Actors, JourneyError, Outcome};

/// The papers of a car that has no batch yet.
const PAPERS_BEFORE_BATCH: [&str; 3] = [
    "conformity-declaration",
    "after-sales-confirmation",
    "proforma-invoice",
];
const MISSING_VALUES_FILE: &str = "missing.txt";
/// The value that holds a paper's number, and the letters with which that number begins.
const NUMBERED_PAPERS: [(&str, &str); 2] = [("invoice.number", "INV"), ("proforma.number", "PI")];
const VIN_CHARACTERS_IN_NUMBER: usize = 8;

#[derive(Debug, Clone, Default, Args)]
pub(super) struct PaperArgs {
    /// A value for the papers of every car, such as buyer.name=Alatau; see docs/reference/paper-details.md.
    #[arg(long = "paper-value", value_name = "NAME=VALUE", value_parser = parse_name_value_pair)]
    paper_values: Vec<(String, String)>,
    /// Write no papers, only certificates.
    #[arg(long, conflicts_with = "paper_values")]
    pub(super) no_papers: bool,
}

fn parse_name_value_pair(text: &str) -> Result<(String, String), String> {
    let (name, value) = text
        .split_once('=')
        .ok_or("use NAME=VALUE, such as buyer.name=Alatau")?;
    Ok((name.to_owned(), value.to_owned()))
}

/// Why papers were not written.
#[derive(Debug, thiserror::Error)]
enum PaperError {
    #[error("{}", describe_status(.0, &[]))]
    Call(#[from] Status),
    #[error("{0}")]
    WrongValues(String),
    #[error(transparent)]
    Journey(#[from] JourneyError),
    #[error(transparent)]
    File(#[from] std::io::Error),
}

/// What a run wrote, and what went wrong.
#[derive(Debug, Default)]
pub(super) struct WrittenPapers {
    /// The folders that have papers.
    pub(super) folders: Vec<PathBuf>,
    /// Number of papers that lack values or are not offered.
    pub(super) unready: usize,
    /// Each error with the name of its car.
    pub(super) errors: Vec<String>,
    /// What to check in the papers, each point once.
    pub(super) warnings: BTreeSet<String>,
}

/// A car with its case.
type DossierWithCase<'a> = (&'a Dossier, &'a clearance::Case);

/// Writes the export papers of the cars into subfolders of `folder`: one for each licence batch, and one for each case without
/// a batch. A subfolder is named after its first car. Results and errors are added to `written`.
pub(super) async fn write_papers(
    env: &DemoEnv,
    cars: &[(&Dossier, Outcome)],
    args: &PaperArgs,
    language: Language,
    folder: &Path,
    written: &mut WrittenPapers,
) {
    let mut groups: BTreeMap<&str, Vec<DossierWithCase<'_>>> = BTreeMap::new();
    for (dossier, outcome) in cars {
        if let Some(case) = &outcome.case {
            let key = if case.batch_id.is_empty() {
                &case.case_id
            } else {
                &case.batch_id
            };
            groups
                .entry(key.as_str())
                .or_default()
                .push((*dossier, case));
        }
    }

    for group in groups.values() {
        let (first_dossier, _) = group[0];
        let outcome = match PaperWriter::new(
            env,
            first_dossier,
            folder.join(&first_dossier.name),
            language,
        ) {
            Ok(mut writer) => writer.write_group_papers(group, args, written).await,
            Err(error) => Err(error),
        };

        if let Err(error) = outcome {
            written
                .errors
                .push(format!("{}: {error}", first_dossier.name));
        }
    }

    if folder.exists() {
        written.folders.push(folder.to_owned());
    }
}

/// Fetches the export papers of one licence batch or case from the suite, and saves them in a folder.
struct PaperWriter {
    actors: Actors,
    papers: ExportPapersClient<Channel>,
    reports: InspectionPapersClient<Channel>,
    folder: PathBuf,
    language: Language,
}

impl PaperWriter {
    fn new(
        env: &DemoEnv,
        dossier: &Dossier,
        folder: PathBuf,
        language: Language,
    ) -> Result<Self, PaperError> {
        let suite = &env.started.suite;
        let channel = |role: Role| {
            suite
                .routes
                .get(role.services()[0])
                .cloned()
                .ok_or(JourneyError::RoleMissing)
        };

        Ok(Self {
            actors: Actors::for_dossier(suite, &env.tenant, dossier, &env.clock)
                .ok_or(JourneyError::RoleMissing)?,
            papers: ExportPapersClient::new(channel(Role::Clearance)?),
            reports: InspectionPapersClient::new(channel(Role::Inspection)?),
            folder,
            language,
        })
    }

    /// Writes the papers of one batch or one case, and notes in `written` those that are not ready, and the warnings.
    async fn write_group_papers(
        &mut self,
        cars: &[DossierWithCase<'_>],
        args: &PaperArgs,
        written: &mut WrittenPapers,
    ) -> Result<(), PaperError> {
        let numbers = number_papers_by_vin(cars);
        for (dossier, case) in cars {
            let values = numbers.iter().chain(&args.paper_values).cloned().collect();
            self.submit_paper_values(dossier, case, values).await?;
            self.write_inspection_report(case).await?;
        }

        let (_, first_case) = cars[0];
        let has_batch = !first_case.batch_id.is_empty();
        let selection = clearance::ListPapersRequest {
            contract_id: String::new(),
            batch_id: first_case.batch_id.clone(),
            case_ids: if has_batch {
                Vec::new()
            } else {
                vec![first_case.case_id.clone()]
            },
        };
        let mut papers = self
            .papers
            .list_papers(self.actors.as_exporter(selection.clone()))
            .await?
            .into_inner()
            .papers;
        papers.retain(|paper| has_batch || PAPERS_BEFORE_BATCH.contains(&paper.kind.as_str()));

        let mut unready_notes = Vec::new();
        for paper in &papers {
            let warnings = paper.warnings.iter();
            written
                .warnings
                .extend(warnings.map(|warning| self.translate(Some(warning))));

            if paper.state() == clearance::paper::State::Ready {
                self.write_paper(&selection, paper).await?;
            } else {
                unready_notes.push(self.describe_unready_paper(paper));
            }
        }

        if !unready_notes.is_empty() {
            self.save_file(MISSING_VALUES_FILE, unready_notes.join("\n").as_bytes())?;
        }
        written.unready += unready_notes.len();
        Ok(())
    }

    /// Sends the values that the papers of a case need, such as the buyer's name. A value in the dossier overrides one from the
    /// command line.
    async fn submit_paper_values(
        &mut self,
        dossier: &Dossier,
        case: &clearance::Case,
        mut values: BTreeMap<String, String>,
    ) -> Result<(), PaperError> {
        for (name, value) in &dossier.paper_values {
            let text = match value {
                Value::String(text) => text.clone(),
                number => number.to_string(),
            };
            values.insert(name.clone(), text);
        }
        if values.is_empty() {
            return Ok(());
        }

        let names: Vec<String> = values.keys().cloned().collect();
        let request = clearance::SetPaperValuesRequest {
            batch_id: String::new(),
            case_ids: vec![case.case_id.clone()],
            values: values
                .into_iter()
                .map(|(name, value)| clearance::PaperValue { name, value })
                .collect(),
        };
        match self
            .papers
            .set_paper_values(self.actors.as_exporter(request))
            .await
        {
            Ok(_) => Ok(()),
            Err(status) => Err(PaperError::WrongValues(describe_status(&status, &names))),
        }
    }

    /// Saves one paper in each of its formats. An invoice or a packing list is issued first.
    async fn write_paper(
        &mut self,
        selection: &clearance::ListPapersRequest,
        paper: &clearance::Paper,
    ) -> Result<(), PaperError> {
        if paper.issued_by_printing {
            let request = clearance::IssuePaperRequest {
                batch_id: selection.batch_id.clone(),
                case_ids: selection.case_ids.clone(),
                kind: paper.kind.clone(),
                ..Default::default()
            };
            self.papers
                .issue_paper(self.actors.as_exporter(request))
                .await?;
        }

        for format in &paper.formats {
            let request = clearance::PrintPaperRequest {
                batch_id: selection.batch_id.clone(),
                case_ids: selection.case_ids.clone(),
                kind: paper.kind.clone(),
                format: format.clone(),
                manufacturer: paper.manufacturer.clone(),
                ..Default::default()
            };
            let file = self
                .papers
                .print_paper(self.actors.as_exporter(request))
                .await?
                .into_inner();
            self.save_file(&file.file_name, &file.content)?;
        }
        Ok(())
    }

    /// Writes the report on which the decision rests, if there is one.
    async fn write_inspection_report(&mut self, case: &clearance::Case) -> Result<(), PaperError> {
        let Some(id) = find_inspection_id(case) else {
            return Ok(());
        };

        let request = self.actors.as_exporter(PrintInspectionReportRequest { id });
        let file = self
            .reports
            .print_inspection_report(request)
            .await?
            .into_inner();
        self.save_file(&file.file_name, &file.content)
    }

    fn save_file(&self, name: &str, content: &[u8]) -> Result<(), PaperError> {
        fs::create_dir_all(&self.folder)?;
        Ok(fs::write(self.folder.join(name), content)?)
    }

    fn translate(&self, text: Option<&clearance::PaperText>) -> String {
        match (text, self.language) {
            (None, _) => String::new(),
            (Some(text), Language::Chinese) => text.zh.clone(),
            (Some(text), Language::Russian) => text.ru.clone(),
            (Some(text), _) => text.en.clone(),
        }
    }

    /// Says why a paper cannot be printed yet: its obstacles, and each missing value with the option that supplies it.
    fn describe_unready_paper(&self, paper: &clearance::Paper) -> String {
        let mut lines = vec![format!(
            "{} ({})",
            self.translate(paper.title.as_ref()),
            paper.kind
        )];
        for obstacle in &paper.obstacles {
            lines.push(format!("- {}", self.translate(Some(obstacle))));
        }
        for value in &paper.missing {
            let choices: Vec<&str> = value
                .choices
                .iter()
                .map(|choice| choice.value.as_str())
                .collect();
            let value_placeholder = if choices.is_empty() {
                "…".to_owned()
            } else {
                choices.join("|")
            };
            let option_hint = if value.settable {
                format!(" (--paper-value {}={value_placeholder})", value.name)
            } else {
                String::new()
            };
            lines.push(format!(
                "- {}{option_hint}: {}",
                self.translate(value.label.as_ref()),
                value.vins.join(", ")
            ));
        }
        lines.join("\n") + "\n"
    }
}

/// The numbers of the papers that no dossier numbers. Each run starts with empty databases, so a series would give every
/// sale the same number; these end in the last characters of the first VIN instead.
fn number_papers_by_vin(cars: &[DossierWithCase<'_>]) -> Vec<(String, String)> {
    let vin = cars.first().map_or("", |(_, case)| case.vin.as_str());
    let end_of_vin = vin
        .get(vin.len().saturating_sub(VIN_CHARACTERS_IN_NUMBER)..)
        .unwrap_or(vin);

    NUMBERED_PAPERS
        .into_iter()
        .filter(|(name, _)| {
            cars.iter()
                .all(|(dossier, _)| !dossier.paper_values.contains_key(*name))
        })
        .map(|(name, letters)| (name.to_owned(), format!("{letters}-{end_of_vin}")))
        .collect()
}

fn find_inspection_id(case: &clearance::Case) -> Option<String> {
    let evidence = &case.decision.as_ref()?.evidence;
    evidence
        .iter()
        .find(|evidence| evidence.kind == "INSPECTION")
        .map(|evidence| evidence.id.clone())
}

/// The wrong fields of a refusal, or else its message.
fn describe_status(status: &Status, value_names: &[String]) -> String {
    let violations = status
        .get_details_bad_request()
        .map_or_default(|details| details.field_violations);
    if violations.is_empty() {
        return status.message().to_owned();
    }

    let problems: Vec<String> = violations
        .iter()
        .map(|violation| {
            format!(
                "{} {}",
                name_field(&violation.field, value_names),
                violation.description
            )
        })
        .collect();
    problems.join("; ")
}

/// Names a wrong value as the user wrote it, not by its place in the request.
fn name_field(field: &str, value_names: &[String]) -> String {
    for (index, name) in value_names.iter().enumerate() {
        match field.strip_prefix(&format!("values[{index}].")) {
            Some("name") => return format!("the name {name:?} of a paper value"),
            Some(_) => return name.clone(),
            None => {}
        }
    }
    field.to_owned()
}
