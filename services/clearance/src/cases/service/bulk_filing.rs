//! Opens and files many cases with their documents in one commit.

use serde::Serialize;
use tongguan_access::Caller;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::{Country, Vin};

use super::Cases;
use super::rights::ensure_exporter_of_record;
use crate::cases::domain::case::{DeclaredFacts, Exporter, FilingOutcome, Trip};
use crate::cases::domain::{Case, Document};
use crate::cases::store::case::{AuditEntry, TrackedCase};
use crate::cases::store::{AuditEvent, FilingResult, NewCase};
use crate::error::Error;

/// A case to be opened and filed, with all its data.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct CaseFiling {
    pub(crate) vin: Vin,
    pub(crate) destination: Country,
    pub(crate) trip: Trip,
    pub(crate) declared: DeclaredFacts,
    pub(crate) documents: Vec<Document>,
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(crate) reference: String,
}

impl Cases {
    /// Opens and submits many cases of one exporter in one transaction. Returns one result per case, in order; an invalid or
    /// duplicate case does not fail the others.
    pub(crate) async fn file_cases(
        &self,
        caller: &Caller,
        request_id: &str,
        exporter: Exporter,
        filings: Vec<Result<CaseFiling, Invalid>>,
    ) -> Result<Vec<Result<FilingOutcome, Error>>, Error> {
        ensure_exporter_of_record(caller, &exporter.code)?;

        let context = self.callers.change_context(caller);
        let readable: Vec<&CaseFiling> = filings.iter().flatten().collect();
        let idempotency = self.callers.idempotent_request(
            caller,
            "BatchFileCases",
            request_id,
            &(&exporter, readable),
        );

        let today = self.clock.today_in_china();
        let mut new_cases = Vec::with_capacity(filings.len());
        let mut parsed_vins = Vec::with_capacity(filings.len());
        for filing in filings {
            let filing = match filing {
                Ok(filing) => filing,
                Err(invalid) => {
                    parsed_vins.push(Err(invalid));
                    continue;
                }
            };
            parsed_vins.push(Ok(filing.vin));

            let mut case = Case::open(
                self.ids.next(),
                filing.vin,
                filing.destination,
                exporter.clone(),
                filing.trip,
                filing.declared,
                context.at,
            );
            case.reference = filing.reference;
            for document in filing.documents {
                case.add_document(self.set_document_metadata(&context, document));
            }

            let opened = AuditEntry::new(&case, AuditEvent::new("OPENED"));
            case.submit(self.ids.next(), context.at, today)?;
            let lines = [opened, AuditEntry::new(&case, AuditEvent::new("SUBMITTED"))];
            new_cases.push(NewCase {
                tracked: TrackedCase::new(case),
                lines,
            });
        }

        let vins: Vec<Vin> = parsed_vins.iter().flatten().copied().collect();
        self.withdraw_cases_of_other_exporters(caller, &exporter.code, &vins)
            .await?;

        let mut results = self
            .store
            .file_cases(&idempotency, &context, new_cases)
            .await?
            .into_iter();
        self.tenant_added.notify_one();
        self.wake_worker.notify_one();

        // The store returned results only for the valid filings. This puts the invalid ones back in their places.
        let to_result = |parsed_vin: Result<Vin, Invalid>| {
            let vin = parsed_vin?;
            match results.next() {
                Some(FilingResult::Filed(filed)) => Ok(filed),
                Some(FilingResult::Exported(vin)) => Err(Error::VehicleExported { vin }),
                Some(FilingResult::Refused) | None => Err(Error::CaseOpen { vin }),
            }
        };
        Ok(parsed_vins.into_iter().map(to_result).collect())
    }
}
