//! The rows of the papers page: one for each paper, with its state and its main action.

use tongguan_api::clearance::v1::paper::State;
use tongguan_api::clearance::v1::{IssuedPaper, Paper, PaperChange, PaperRevision};

use super::papers::{MAKERS_LETTER, SALES_CONTRACT};
use super::selection::format_price;
use crate::address::{self, Address as _, Url, cars_query};
use crate::locale::Locale;
use crate::pages::exporter::form_page::Link;
use crate::texts::text;

/// The one button of a row.
#[derive(Default)]
pub(super) enum MainAction {
    #[default]
    None,
    Download(Url),
    /// Leads to the missing values.
    Complete,
    Issue(IssueButton),
}

/// A button that issues or revises a paper.
pub(super) struct IssueButton {
    pub(super) label: String,
    /// The paper to revise; empty for a new one.
    pub(super) paper_id: String,
    /// Empty for a revision that keeps its cars.
    pub(super) case_ids: Vec<String>,
}

/// How the sealed scan of a row is uploaded.
pub(super) enum ScanUpload {
    /// For the newest print, unless the user chooses one of these.
    OfDraft(Vec<String>),
    OfRevision(String),
}

#[derive(Default)]
pub(super) struct PaperRow {
    pub(super) kind: String,
    pub(super) manufacturer: String,
    /// Empty unless the row is a live issued paper.
    pub(super) paper_id: String,
    pub(super) title: String,
    pub(super) state: &'static str,
    pub(super) class: &'static str,
    pub(super) action: MainAction,
    /// The paper's subject, its missing values, and its warnings.
    pub(super) remarks: Vec<String>,
    /// The values that changed since the print, in words.
    pub(super) changes: Vec<String>,
    pub(super) files: Vec<Link>,
    pub(super) scans: Vec<Link>,
    pub(super) further_issues: Vec<IssueButton>,
    pub(super) upload: Option<ScanUpload>,
    /// True if a case cannot be submitted without the sealed scan, and there is no current one.
    pub(super) awaits_scan: bool,
}

/// The rows of one kind of paper: one for the cars that still need it, and one for each that is issued.
pub(super) fn list_rows(paper: &Paper, scope_query: &str, locale: &Locale) -> Vec<PaperRow> {
    let mut rows = Vec::new();
    if !paper.issued_by_printing {
        rows.push(PaperRow::for_draft(paper, scope_query, locale));
    } else if !paper.unissued_case_ids.is_empty()
        || paper.kind == SALES_CONTRACT && paper.issued.is_empty()
    {
        rows.push(PaperRow::for_new_issue(paper, scope_query, locale));
    }

    let mut issued: Vec<&IssuedPaper> = paper.issued.iter().collect();
    issued.sort_by_key(|issued| (issued.void_time.is_some(), &issued.paper_number));
    rows.extend(
        issued
            .into_iter()
            .filter_map(|issued| PaperRow::for_issued(paper, issued, scope_query, locale)),
    );

    if let Some(first) = rows.first_mut() {
        first.remarks.extend(list_remarks(paper, locale));
    }
    rows
}

impl PaperRow {
    /// The row of a paper, as far as it is the same for a draft and for a new issue.
    fn new(paper: &Paper, locale: &Locale) -> Self {
        let language = locale.language;
        let (state, class, action) = match paper.state() {
            State::Ready => (
                text!(language, "shipping-paper-ready"),
                "todo",
                MainAction::None,
            ),
            State::Incomplete => (
                text!(language, "shipping-paper-incomplete"),
                "waiting",
                MainAction::Complete,
            ),
            State::NotOffered | State::Unspecified => (
                text!(language, "shipping-paper-not-offered"),
                "blocked",
                MainAction::None,
            ),
        };
        Self {
            kind: paper.kind.clone(),
            manufacturer: paper.manufacturer.clone(),
            title: locale.translate_paper_text(paper.title.as_ref()).to_owned(),
            state,
            class,
            action,
            ..Self::default()
        }
    }

    fn for_draft(paper: &Paper, scope_query: &str, locale: &Locale) -> Self {
        let language = locale.language;
        let scanned = paper
            .prints
            .iter()
            .filter(|print| !print.scan_sha256.is_empty());
        let has_current_scan = scanned.clone().any(|print| !print.outdated);

        let mut row = Self::new(paper, locale);
        row.scans = scanned
            .map(|print| link_to_scan(&print.print_number, locale))
            .collect();
        row.awaits_scan = [MAKERS_LETTER, "conformity-declaration"].contains(&paper.kind.as_str())
            && !has_current_scan;
        if paper.state() != State::Ready {
            return row;
        }

        let file = address::PaperFile
            .with_query(&[("kind", &paper.kind), ("manufacturer", &paper.manufacturer)])
            .with_encoded_query(scope_query);
        row.files = list_files(paper, &file, locale);
        row.action = MainAction::Download(file.with_query(&[("format", "pdf")]));
        row.upload = Some(ScanUpload::OfDraft(
            paper
                .prints
                .iter()
                .map(|print| print.print_number.clone())
                .collect(),
        ));

        if let Some(outdated) = paper.prints.first().filter(|print| print.outdated) {
            (row.state, row.class) = (text!(language, "shipping-paper-outdated"), "blocked");
            row.add_changes(&outdated.changes, locale);
        } else if has_current_scan {
            (row.state, row.class) = (text!(language, "shipping-paper-sealed"), "done");
        }
        row
    }

    fn for_new_issue(paper: &Paper, scope_query: &str, locale: &Locale) -> Self {
        let language = locale.language;
        let case_ids = &paper.unissued_case_ids;
        let mut row = Self::new(paper, locale);
        if paper.state() != State::Ready {
            return row;
        }

        row.state = text!(language, "shipping-paper-not-issued");
        row.action = MainAction::Issue(IssueButton {
            paper_id: String::new(),
            label: text!(language, "shipping-issue", count = case_ids.len()),
            case_ids: case_ids.clone(),
        });
        row.files
            .push(link_to_preview(paper, case_ids, scope_query, locale));
        row
    }

    fn for_issued(
        paper: &Paper,
        issued: &IssuedPaper,
        scope_query: &str,
        locale: &Locale,
    ) -> Option<Self> {
        let language = locale.language;
        let (latest, earlier) = issued.revisions.split_first()?;
        let title = locale.translate_paper_text(paper.title.as_ref());
        let (state, class) = label_state(issued, locale);

        let mut row = Self {
            kind: paper.kind.clone(),
            title: format!(
                "{title} {}",
                number_with_revision(&issued.paper_number, latest.revision, locale)
            ),
            state,
            class,
            remarks: vec![summarize_revision(latest, &issued.void_reason, locale)],
            scans: issued
                .revisions
                .iter()
                .filter(|revision| !revision.scanned_print_number.is_empty())
                .map(|revision| link_to_scan(&revision.scanned_print_number, locale))
                .collect(),
            ..Self::default()
        };
        if !issued.erased {
            row.files = list_files(paper, &revision_url(issued, latest), locale);
            row.files.extend(
                earlier
                    .iter()
                    .map(|revision| link_to_revision(issued, revision, locale)),
            );
        }
        if issued.void_time.is_some() {
            return Some(row);
        }

        row.paper_id.clone_from(&issued.paper_id);
        if issued.erased {
            return Some(row);
        }
        if issued.case_ids.is_empty() {
            row.remarks
                .push(text!(language, "shipping-paper-without-cars").to_owned());
            return Some(row);
        }

        let revise = IssueButton {
            paper_id: issued.paper_id.clone(),
            label: text!(language, "shipping-revise").to_owned(),
            case_ids: Vec::new(),
        };
        if issued.changes.is_empty() {
            row.action = MainAction::Download(revision_url(issued, latest));
            row.upload = Some(ScanUpload::OfRevision(latest.print_number.clone()));
            row.awaits_scan =
                paper.kind == SALES_CONTRACT && latest.scanned_print_number.is_empty();
            if row.awaits_scan {
                (row.state, row.class) = (text!(language, "shipping-contract-to-sign"), "todo");
            }
            // Some changes do not make a paper outdated, such as a new bank after the cars have
            // left. The clerk may still want them printed.
            row.further_issues.push(revise);
        } else {
            row.action = MainAction::Issue(revise);
            row.add_changes(&issued.changes, locale);
            if paper.kind == SALES_CONTRACT && !row.scans.is_empty() {
                row.remarks
                    .push(text!(language, "shipping-contract-submitted-hint").to_owned());
            }
            row.files.push(link_to_preview(
                paper,
                &issued.case_ids,
                scope_query,
                locale,
            ));
        }
        row.further_issues
            .extend(offer_other_cars(paper, issued, locale));
        Some(row)
    }

    /// Names each changed value once in the row. The old and new values are folded away.
    fn add_changes(&mut self, changes: &[PaperChange], locale: &Locale) {
        let language = locale.language;
        let mut labels = Vec::new();
        for change in changes {
            let label = locale.translate_paper_text(change.label.as_ref());
            if !labels.contains(&label) {
                labels.push(label);
            }
            self.changes.push(text!(
                language,
                "shipping-paper-change",
                value = format!("{} {label}", change.vin).trim().to_owned(),
                printed = change.printed.as_str(),
                current = change.current.as_str()
            ));
        }

        let values = labels.join(text!(language, "certificate-list-separator"));
        self.remarks
            .push(text!(language, "shipping-paper-changed", values = values));
    }

    pub(super) fn needs_outlet(&self) -> bool {
        self.kind == MAKERS_LETTER
    }

    /// True if there is something to fold away below the row.
    pub(super) fn has_more(&self) -> bool {
        !self.files.is_empty() || !self.scans.is_empty() || !self.paper_id.is_empty()
    }
}

/// The revision that gives a paper the chosen cars that lack one, or else leaves it only the chosen ones.
fn offer_other_cars(paper: &Paper, issued: &IssuedPaper, locale: &Locale) -> Option<IssueButton> {
    let language = locale.language;
    if !paper.unissued_case_ids.is_empty() {
        return Some(IssueButton {
            paper_id: issued.paper_id.clone(),
            label: text!(
                language,
                "shipping-add-to-paper",
                count = paper.unissued_case_ids.len()
            ),
            case_ids: [issued.case_ids.as_slice(), &paper.unissued_case_ids].concat(),
        });
    }

    let (chosen, others): (Vec<String>, Vec<String>) = issued
        .case_ids
        .iter()
        .cloned()
        .partition(|id| paper.case_ids.contains(id));
    if chosen.is_empty() || others.is_empty() {
        return None;
    }

    // Some cars of a packing list, such as those of one container, get a list of their own.
    if paper.kind == "packing-list" {
        return Some(IssueButton {
            paper_id: String::new(),
            label: text!(language, "shipping-issue-own-list", count = chosen.len()),
            case_ids: chosen,
        });
    }
    Some(IssueButton {
        paper_id: issued.paper_id.clone(),
        label: text!(language, "shipping-keep-on-paper", count = others.len()),
        case_ids: chosen,
    })
}

/// The state of an issued paper in words, and its CSS class.
pub(super) fn label_state(issued: &IssuedPaper, locale: &Locale) -> (&'static str, &'static str) {
    let language = locale.language;
    if issued.void_time.is_some() {
        (text!(language, "shipping-paper-void"), "")
    } else if issued.erased {
        (text!(language, "shipping-paper-erased"), "")
    } else if !issued.changes.is_empty() {
        (text!(language, "shipping-paper-to-revise"), "waiting")
    } else if issued
        .revisions
        .first()
        .is_some_and(|latest| !latest.scanned_print_number.is_empty())
    {
        (text!(language, "shipping-paper-sealed"), "done")
    } else {
        (text!(language, "shipping-paper-issued"), "done")
    }
}

fn summarize_revision(revision: &PaperRevision, void_reason: &str, locale: &Locale) -> String {
    let mut parts = vec![
        locale.format_day(revision.date.as_ref()),
        revision.buyer_name.clone(),
        text!(locale.language, "count-cars", count = revision.vins.len()),
        format_price(&revision.total, &revision.currency, locale.language),
        void_reason.to_owned(),
    ];
    parts.retain(|part| !part.is_empty());
    parts.join(" · ")
}

/// Lists a paper's missing values, the reasons why it is not offered, and its warnings.
fn list_remarks(paper: &Paper, locale: &Locale) -> Vec<String> {
    let language = locale.language;
    let mut remarks = Vec::new();
    if !paper.missing.is_empty() {
        let labels: Vec<&str> = paper
            .missing
            .iter()
            .map(|value| locale.translate_paper_text(value.label.as_ref()))
            .collect();
        let values = labels.join(text!(language, "certificate-list-separator"));
        remarks.push(text!(language, "shipping-paper-lacks", values = values));
    }
    for remark in paper.obstacles.iter().chain(&paper.warnings) {
        remarks.push(locale.translate_paper_text(Some(remark)).to_owned());
    }
    remarks
}

pub(super) fn number_with_revision(number: &str, revision: u32, locale: &Locale) -> String {
    if revision == 0 {
        return number.to_owned();
    }
    let revision = text!(locale.language, "shipping-revision", revision = revision);
    format!("{number} {revision}")
}

/// Links to the files of a paper: a PDF in each of its languages, and its workbook.
fn list_files(paper: &Paper, file: &Url, locale: &Locale) -> Vec<Link> {
    let link = |format: &str, language: &str, label: &str| {
        Link::new(
            file.clone()
                .with_query(&[("format", format), ("language", language)]),
            label,
        )
    };

    let mut files = vec![link(
        "pdf",
        "en",
        text!(locale.language, "shipping-pdf-english"),
    )];
    if paper.languages.iter().any(|language| language == "ru") {
        files.push(link(
            "pdf",
            "ru",
            text!(locale.language, "shipping-pdf-russian"),
        ));
    }
    if paper.formats.iter().any(|format| format == "xlsx") {
        files.push(link("xlsx", "", "Excel"));
    }
    files
}

/// The file of a void paper is as it was issued, so its name says that it is void.
fn revision_url(issued: &IssuedPaper, revision: &PaperRevision) -> Url {
    let void = if issued.void_time.is_some() { "1" } else { "" };
    address::PaperRevision(&revision.print_number)
        .with_query(&[("kind", &issued.kind), ("void", void)])
}

pub(super) fn link_to_revision(
    issued: &IssuedPaper,
    revision: &PaperRevision,
    locale: &Locale,
) -> Link {
    let label = match revision.revision {
        0 => text!(locale.language, "shipping-first-issue").to_owned(),
        number => text!(locale.language, "shipping-revision", revision = number),
    };
    Link::new(revision_url(issued, revision), label)
}

fn link_to_preview(paper: &Paper, case_ids: &[String], scope_query: &str, locale: &Locale) -> Link {
    let cars = if paper.kind == SALES_CONTRACT {
        scope_query
    } else {
        &cars_query(case_ids)
    };
    let url = address::PaperFile
        .with_query(&[("kind", &paper.kind), ("format", "pdf"), ("preview", "1")])
        .with_encoded_query(cars);
    Link::new(url, text!(locale.language, "shipping-paper-preview"))
}

fn link_to_scan(print_number: &str, locale: &Locale) -> Link {
    Link::new(
        address::PaperScan(print_number),
        format!(
            "{} {print_number}",
            text!(locale.language, "shipping-open-scan")
        ),
    )
}
