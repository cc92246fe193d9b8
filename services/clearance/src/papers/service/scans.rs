//! Takes back the sealed scan of a printed paper, and opens it again.

use std::collections::{BTreeMap, BTreeSet};

use tongguan_access::Caller;
use tongguan_files::media::FileContent;
use tongguan_papers::{Change, Kind};
use tongguan_vocabulary::FieldFault;
use tracing::instrument;
use uuid::Uuid;

use super::drafts::DraftCache;
use super::issued::OpenedPrint;
use super::list::PrintView;
use super::{Papers, SelectedCases};
use crate::cases::error::FileError;
use crate::cases::service::document_files::OpenedFile;
use crate::cases::store::document_files::content_to_column;
use crate::domain::cases::Case;
use crate::domain::cases::document::ServiceOutlet;
use crate::domain::papers::PrintedPaper;
use crate::domain::papers::history::IssueHistory;
use crate::domain::trade::scan::{ScannedFile, is_same_document};
use crate::error::Error;
use crate::papers::error::PaperError;

/// Most changes that a refusal names. `ListPapers` names all.
const MAX_NAMED_CHANGES: usize = 10;

/// The sealed scan of a print.
pub(crate) struct PaperScan {
    pub(crate) print_number: String,
    pub(crate) sha256: String,
    /// The outlets that the maker wrote into its letter.
    pub(crate) service_outlets: Vec<ServiceOutlet>,
}

pub(crate) struct AttachedScan {
    pub(crate) print: PrintView,
    /// The cases that have the scan as a document.
    pub(crate) case_ids: Vec<Uuid>,
}

impl Papers {
    /// Attaches the scan of a stamped paper as a document to each of its cases. Fails if a printed value has changed since. If
    /// the call fails halfway, repeating it completes the rest.
    #[instrument(skip_all)]
    pub(crate) async fn attach_paper_scan(
        &self,
        caller: &Caller,
        scan: PaperScan,
    ) -> Result<AttachedScan, Error> {
        let OpenedPrint {
            stored,
            chosen,
            history,
        } = self.open_print(caller, &scan.print_number).await?;
        let print = &stored.print;
        let tenant = &chosen.caller.tenant;
        self.ensure_may_prepare_all(&chosen)?;

        let outlets = merge_service_outlets(print, scan.service_outlets)?;
        let exporter = chosen.exporter_code().to_owned();
        let file = self.find_scanned_file(&chosen, print, &scan.sha256).await?;
        if history.is_scan_of_other_revision(print, &file.sha256) {
            return Err(Error::invalid_field(
                "sha256",
                FieldFault::scan_of_other_revision(
                    "is the scan of another revision of this contract",
                ),
            ));
        }

        let changes = self
            .find_changes_since_print(caller, print, &history, &mut DraftCache::default())
            .await?;
        // A finding reaches every reader without the paper, so it only marks the print as outdated.
        // A contract is different: the buyer signs for the findings that it names.
        if !changes
            .iter()
            .all(|change| change.concerns_findings() && print.contract.is_none())
        {
            let problems = changes
                .iter()
                .take(MAX_NAMED_CHANGES)
                .map(describe_change)
                .collect();
            return Err(PaperError::Outdated { problems }.into());
        }

        let cases = Vec::from_iter(&chosen.cases);
        let replaced_scans = self
            .find_replaced_scans(&chosen.caller, &cases, print)
            .await?;
        let mut case_ids = Vec::new();
        for case in &chosen.cases {
            let Some(document) = print.scan_to_document(case, &file, &outlets) else {
                continue;
            };
            let is_attached = case
                .current_documents()
                .any(|attached| is_same_document(attached, &document));
            let replaced = replaced_scans
                .get(&case.id)
                .filter(|_| !case.can_be_submitted());
            if let Some(scan) = replaced {
                self.trade
                    .remove_document(&chosen.caller, case.id, *scan)
                    .await?;
            }

            // An officer who returns an application may ask for the contract.
            let takes_document = case.can_be_submitted()
                || replaced.is_some()
                || print.contract.is_some()
                    && self
                        .trade
                        .is_in_returned_batch(&chosen.caller, case)
                        .await?;
            if !is_attached && takes_document {
                // The removal has taken the case out of its batch.
                let case = match replaced {
                    Some(_) => &self.trade.read_car(tenant, case.id).await?.case,
                    None => case,
                };
                self.trade
                    .replace_document(&chosen.caller, case, document)
                    .await?;
            }
            if is_attached || takes_document {
                case_ids.push(case.id);
            }
        }

        // The file of a submitted case no longer counts against the exporter's quota.
        let is_submitted = chosen.cases.iter().any(|case| case.submitted_at.is_some());
        let number = print.number.clone();
        self.store
            .record_print_scan(tenant, &number, &file.sha256, self.clock.now())
            .await?;
        if is_submitted {
            self.file_store
                .release_upload_quota(tenant, &[(exporter.as_str(), file.sha256.as_str())])
                .await?;
        }
        let stored = self
            .store
            .find_print(tenant, &number)
            .await?
            .ok_or(PaperError::PrintNotFound { number })?;
        Ok(AttachedScan {
            print: PrintView { stored, changes },
            case_ids,
        })
    }

    /// The documents that a scan of `print` must replace, by the ids of their cases: the scans of
    /// other issues of a contract, and of void or replaced papers. An application keeps its documents.
    pub(super) async fn find_replaced_scans(
        &self,
        caller: &Caller,
        cases: &[&Case],
        print: &PrintedPaper,
    ) -> Result<BTreeMap<Uuid, Uuid>, Error> {
        let mut replaced = BTreeMap::new();
        let Some(kind) = Kind::from_name(&print.kind) else {
            return Ok(replaced);
        };
        let attached = self
            .store
            .read_attached_prints(&caller.tenant, cases, &[kind])
            .await?;

        for case in cases {
            let Some((document, signed)) = attached.find(case, kind) else {
                continue;
            };
            let may_change = case.can_be_submitted() || case.awaits_application();
            if !may_change || signed.stored.print.number == print.number {
                continue;
            }

            // Only a new contract takes a car out of a returned batch.
            if print.contract.is_some()
                || signed.state.holds_car()
                    && !self.trade.is_in_returned_batch(caller, case).await?
            {
                replaced.insert(case.id, document.id);
            }
        }
        Ok(replaced)
    }

    /// Takes the scans of a contract's earlier issues off the cars whose licence is not applied for.
    pub(super) async fn remove_replaced_scans(
        &self,
        chosen: &SelectedCases,
        latest: &PrintedPaper,
    ) -> Result<(), Error> {
        if latest.contract.is_none() {
            return Ok(());
        }
        let (caller, cases) = (&chosen.caller, Vec::from_iter(&chosen.cases));
        for (case_id, scan) in self.find_replaced_scans(caller, &cases, latest).await? {
            self.trade.remove_document(caller, case_id, scan).await?;
        }
        Ok(())
    }

    /// Tells the worker that one of these papers was voided or revised, so that lists and events
    /// show at once which cars are held.
    pub(super) async fn judge_signed_cars_again(&self, caller: &Caller, history: &IssueHistory) {
        let signed: BTreeSet<Uuid> = history
            .papers
            .iter()
            .flat_map(|paper| &paper.prints)
            .filter(|stored| stored.scan_sha256.is_some())
            .flat_map(|stored| history.cases_of(&stored.print))
            .collect();
        let vins = history
            .cars
            .cases()
            .filter(|case| signed.contains(&case.id))
            .map(|case| case.vin)
            .collect();
        self.judge.request_reevaluation(&caller.tenant, vins).await;
    }

    /// Returns the scan of a print to somebody who may open the files of its cases.
    #[instrument(skip_all)]
    pub(crate) async fn open_paper_scan(
        &self,
        caller: &Caller,
        number: &str,
        purpose: String,
    ) -> Result<OpenedFile, Error> {
        let OpenedPrint { stored, chosen, .. } = self.open_print(caller, number).await?;
        let (Some(sha256), Some(case)) = (stored.scan_sha256, chosen.cases.first()) else {
            let number = number.to_owned();
            return Err(PaperError::PrintNotScanned { number }.into());
        };
        self.files
            .open_file_of_case(&chosen.caller, case, sha256, purpose)
            .await
    }

    /// Finds a file that this exporter uploaded and that has not been erased.
    async fn find_scanned_file(
        &self,
        chosen: &SelectedCases,
        print: &PrintedPaper,
        sha256: &str,
    ) -> Result<ScannedFile, Error> {
        let files = self
            .file_store
            .find_files_by_hash(&chosen.caller.tenant, BTreeSet::from([sha256]))
            .await?;
        let file = files
            .into_iter()
            .find(|file| file.exporter == chosen.exporter_code() && file.erased_at.is_none())
            .ok_or_else(|| FileError::NotFound {
                sha256: sha256.to_owned(),
            })?;

        // For other papers, which released programs send, the checks of the case say this.
        let is_unsigned = [FileContent::Blank, FileContent::OwnPrint]
            .map(content_to_column)
            .contains(&file.content.as_str());
        if print.contract.is_some() && is_unsigned {
            return Err(Error::invalid_field(
                "sha256",
                FieldFault::unsigned_print("is blank, or is our own print without signatures"),
            ));
        }
        Ok(ScannedFile {
            sha256: file.sha256,
            media_type: file.media_type,
            size_bytes: file.size_bytes as u64,
        })
    }
}

/// Returns the printed service outlet plus those that the manufacturer wrote in. Fails if an after-sales letter has none.
fn merge_service_outlets(
    print: &PrintedPaper,
    written: Vec<ServiceOutlet>,
) -> Result<Vec<ServiceOutlet>, Error> {
    let outlets: Vec<ServiceOutlet> = print.service_outlet().into_iter().chain(written).collect();
    if outlets.is_empty() && print.kind == Kind::AfterSalesConfirmation.as_str() {
        return Err(Error::invalid_field(
            "service_outlets",
            FieldFault::missing(),
        ));
    }
    Ok(outlets)
}

fn describe_change(change: &Change) -> String {
    let printed = &change.printed;
    let subject = format!("{} {}", change.label.en, printed.vin);
    format!(
        "{} was printed as {:?}, and is now {:?}",
        subject.trim_end(),
        printed.value,
        change.current
    )
}
