//! Attaches stored files to many cars as documents, and removes wrong ones.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_vocabulary::FieldFault;
use uuid::Uuid;

use super::cars::ensure_can_be_submitted;
use super::filing::is_only_filed;
use super::{Car, CarResult, MAX_CARS, Trade};
use crate::cases::error::FileError;
use crate::cases::store::AuditEvent;
use crate::cases::store::document_files::DocumentFile;
use crate::domain::cases::evidence::InspectionEvidence;
use crate::domain::cases::ground::Ground;
use crate::domain::cases::{Case, Document, DocumentKind, Event, State};
use crate::domain::trade::scan::{Scan, ScanContext, ScannedFile, is_same_document};
use crate::error::Error;
use crate::trade::store::lists::{CarFilter, ListScope};

/// Most documents that one request attaches.
const MAX_DOCUMENTS: usize = 1_000;

/// A scan, and the cars that it names: these cases, or else the cars of a contract.
pub(crate) struct ScanRequest {
    pub(crate) scan: Scan,
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) contract: Option<Uuid>,
}

impl Trade {
    /// Attaches each uploaded scan as a document to the cars that it names, or to its contract's cars that can still be
    /// submitted. Returns one result for each car of each scan, in order.
    pub(crate) async fn attach_scans(
        &self,
        caller: &Caller,
        mut requests: Vec<ScanRequest>,
    ) -> Result<Vec<CarResult>, Error> {
        let mut ids = Vec::new();
        for request in &mut requests {
            if let Some(contract) = request.contract {
                request.case_ids = self.list_unsubmitted_cars(caller, contract).await?;
            }
            ids.extend_from_slice(&request.case_ids);
            if ids.len() > MAX_DOCUMENTS {
                let description = format!("has more than {MAX_DOCUMENTS} documents");
                return Err(Error::invalid_field(
                    "scans",
                    FieldFault::too_many(MAX_DOCUMENTS, description),
                ));
            }
        }

        let cars = self.read_requested_cars(caller, &ids).await?;
        let inspections = self.read_inspections(&caller.tenant, &cars.vins()).await?;
        let hashes: BTreeSet<&str> = requests
            .iter()
            .map(|request| request.scan.sha256.as_str())
            .collect();
        let files = self
            .file_store
            .find_files_by_hash(&caller.tenant, hashes)
            .await?;

        let mut results = Vec::with_capacity(ids.len());
        for request in &requests {
            for &id in &request.case_ids {
                let outcome = match cars.get_as_exporter(id) {
                    Ok(car) => {
                        let inspection = inspections.get(&car.case.vin);
                        self.attach_scan(caller, &request.scan, car, inspection, &files)
                            .await
                    }
                    Err(error) => Err(error),
                };
                results.push(cars.build_result(id, outcome));
            }
        }
        Ok(results)
    }

    /// Attaches one scan to one car, in place of earlier documents with the same code. Does nothing if the same document is
    /// attached already.
    async fn attach_scan(
        &self,
        caller: &Caller,
        scan: &Scan,
        car: &Car,
        inspection: Option<&InspectionEvidence>,
        files: &[DocumentFile],
    ) -> Result<(), Error> {
        let document = prepare_document(scan, car, inspection, files)?;

        let is_repeated = car.case.current_documents().any(|attached| {
            is_same_document(attached, &document) || is_bare_copy(&document, attached)
        });
        if !is_repeated
            && is_only_filed(&document, &car.case)
            && !self.is_in_returned_batch(caller, &car.case).await?
        {
            return self.file_document(caller, &car.case, document).await;
        }

        let ends_request = document.is_paper_report() && car.trade.terms.inspection.is_some();

        if !is_repeated {
            self.replace_document(caller, &car.case, document).await?;
        }
        if ends_request {
            self.store
                .change_car_terms(&caller.tenant, &car.case, &|terms| terms.inspection = None)
                .await?;
        }
        Ok(())
    }

    /// True if an officer has returned the car's application, and so expects new documents.
    pub(crate) async fn is_in_returned_batch(
        &self,
        caller: &Caller,
        case: &Case,
    ) -> Result<bool, Error> {
        match case
            .batch
            .filter(|_| case.state == State::Ready && case.applied_on.is_none())
        {
            Some(id) => Ok(self
                .licences
                .get_batch(caller, id)
                .await?
                .returned
                .is_some()),
            None => Ok(false),
        }
    }

    /// Takes an open case out of its licence batch, if it has one. Fails if it has a licence.
    pub(super) async fn leave_batch(&self, caller: &Caller, case: &Case) -> Result<(), Error> {
        if case.state.is_terminal() {
            return Ok(());
        }

        case.ensure_allows(Event::Withdraw)?;
        if let Some(batch) = case.batch {
            self.licences
                .remove_from_own_batch(caller, batch, vec![case.id])
                .await?;
        }
        Ok(())
    }

    /// The cars of a contract whose application an officer has returned.
    async fn list_returned_cars(
        &self,
        caller: &Caller,
        contract: Uuid,
    ) -> Result<Vec<Uuid>, Error> {
        let ids = self
            .store
            .list_cases_of_contract(&caller.tenant, contract)
            .await?;

        let mut returned = Vec::new();
        for case in self
            .case_store
            .find_cases_without_documents(&caller.tenant, &ids)
            .await?
        {
            if self.is_in_returned_batch(caller, &case).await? {
                returned.push(case.id);
            }
        }
        Ok(returned)
    }

    /// The cars of a contract that can be submitted, or were returned.
    async fn list_unsubmitted_cars(
        &self,
        caller: &Caller,
        contract: Uuid,
    ) -> Result<Vec<Uuid>, Error> {
        self.read_contract(caller, contract).await?;

        let due_until = self.deregistration_notice_horizon();
        let limit = MAX_CARS as u32 + 1;
        let mut ids = Vec::new();
        for state in [State::Draft, State::NeedsInformation, State::Refused] {
            let filter = CarFilter {
                contract: Some(contract),
                state: Some(state),
                ..CarFilter::default()
            };
            let cases = self
                .store
                .list_cars(
                    ListScope::within(&caller.tenant),
                    &filter,
                    None,
                    due_until,
                    None,
                    limit,
                )
                .await?;
            ids.extend(cases.into_iter().map(|case| case.id));
        }

        if ids.len() > MAX_CARS {
            let description = format!("has more than {MAX_CARS} cars; name them in case_ids");
            return Err(Error::invalid_field(
                "contract_id",
                FieldFault::limit_reached(MAX_CARS, description),
            ));
        }
        ids.extend(self.list_returned_cars(caller, contract).await?);
        ids.sort_unstable();
        Ok(ids)
    }

    /// Attaches a document in place of the case's documents with the same code. A car of a returned application leaves its batch.
    pub(crate) async fn replace_document(
        &self,
        caller: &Caller,
        case: &Case,
        document: Document,
    ) -> Result<(), Error> {
        let id = case.id;
        let is_correction = self.is_in_returned_batch(caller, case).await?;
        if is_correction {
            self.leave_batch(caller, case).await?;
        }

        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "BatchAttachScans", "", &());
        let document = self.cases.set_document_metadata(&context, document);

        let change = |case: &mut Case| {
            if is_correction {
                let code = document.code.clone();
                reopen_for_change(case, Ground::DocumentAdded { code })?;
            }
            ensure_can_be_submitted(case)?;

            for earlier in &mut case.documents {
                if earlier.is_current() && earlier.code == document.code {
                    earlier.replaced_by = Some(document.id);
                }
            }
            case.documents.push(document.clone());
            Ok(AuditEvent::with_reason("DOCUMENT_ATTACHED", &document.code))
        };

        self.case_store
            .change_case(&idempotency, &context, id, &change)
            .await?;
        Ok(())
    }

    /// Removes a document from a car. A decision that let the car go no longer holds.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn remove_document(
        &self,
        caller: &Caller,
        id: Uuid,
        document_id: Uuid,
    ) -> Result<(), Error> {
        let cars = self.read_requested_cars(caller, &[id]).await?;
        let case = &cars.get_as_exporter(id)?.case;
        let document = case
            .documents
            .iter()
            .find(|document| document.id == document_id && document.kind != DocumentKind::Mandate);
        let Some(document) = document else {
            return self.remove_filed_document(caller, case, document_id).await;
        };
        if !document.is_current() {
            return Ok(());
        }
        self.leave_batch(caller, case).await?;

        let context = self.callers.change_context(caller);
        let idempotency = self
            .callers
            .idempotent_request(caller, "RemoveCarDocument", "", &());
        let code = &document.code;
        let change = |case: &mut Case| {
            reopen_for_change(case, Ground::DocumentRemoved { code: code.clone() })?;

            for document in case
                .documents
                .iter_mut()
                .filter(|document| document.id == document_id)
            {
                document.replaced_by.get_or_insert(document_id);
            }
            Ok(AuditEvent::with_reason("DOCUMENT_REMOVED", code))
        };

        self.case_store
            .change_case(&idempotency, &context, id, &change)
            .await?;
        Ok(())
    }
}

/// Makes a case need a new submission. Fails if it has its licence already.
pub(super) fn reopen_for_change(case: &mut Case, ground: Ground) -> Result<(), Error> {
    if case.state == State::Ready {
        case.apply_event(Event::EvidenceChanged)?;
    }
    ensure_can_be_submitted(case)?;
    case.mark_decision_as_outdated(ground);
    Ok(())
}

/// Builds the document for one car. A scan without a file stands for the report of the car's inspection.
fn prepare_document(
    scan: &Scan,
    car: &Car,
    inspection: Option<&InspectionEvidence>,
    files: &[DocumentFile],
) -> Result<Document, Error> {
    let file = if scan.sha256.is_empty() {
        inspection
            .map(ScannedFile::from_inspection)
            .ok_or_else(|| {
                Error::invalid_field(
                    "sha256",
                    FieldFault::not_inspected("is required until the car is inspected"),
                )
            })?
    } else {
        find_own_file(files, &scan.sha256, &car.case.exporter.code)?
    };

    let context = ScanContext {
        case: &car.case,
        contract: car.trade.contract.as_ref(),
        inspection,
    };
    Ok(scan.to_document(file, context))
}

/// Picks from `files` the one with this hash that this exporter uploaded. Fails if there is none, or if it was erased.
fn find_own_file(
    files: &[DocumentFile],
    sha256: &str,
    exporter: &str,
) -> Result<ScannedFile, Error> {
    let file = files
        .iter()
        .find(|file| file.sha256 == sha256 && file.exporter == exporter && file.erased_at.is_none())
        .ok_or_else(|| FileError::NotFound {
            sha256: sha256.to_owned(),
        })?;

    Ok(ScannedFile {
        sha256: file.sha256.clone(),
        media_type: file.media_type.clone(),
        size_bytes: file.size_bytes as u64,
    })
}

/// True if the file of a report on paper comes again without its values, as in an upload of a whole folder.
fn is_bare_copy(new: &Document, attached: &Document) -> bool {
    attached.is_paper_report()
        && !new.is_paper_report()
        && new.code == attached.code
        && new.sha256 == attached.sha256
        && (attached.sealed || !new.sealed)
}
