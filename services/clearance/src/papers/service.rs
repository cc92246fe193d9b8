//! Use cases of the papers that Tongguan writes: list, print, issue, complete, and take back as sealed scans.

mod cars;
pub(crate) mod codes;
mod copies;
mod drafts;
pub(crate) mod for_buyers;
pub(crate) mod issued;
mod issuing;
pub(crate) mod list;
mod of_sales;
pub(crate) mod print;
mod records;
mod sales_contracts;
pub(crate) mod scans;
pub(crate) mod signed;

use std::collections::BTreeSet;
use std::sync::Arc;

use tongguan_access::Caller;
use tongguan_papers::ConfiguredLibrary;
use tongguan_vocabulary::{Clock, FieldFault, Ids};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::service::callers::{Callers, RecordId};
use crate::cases::service::document_files::DocumentFiles;
use crate::cases::service::judge::Judge;
use crate::cases::service::rights::{ensure_may_prepare_case, ensure_visible};
use crate::cases::store::CaseStore;
use crate::cases::store::document_files::DocumentFileStore;
use crate::domain::cases::Case;
use crate::domain::licences::Batch;
use crate::error::Error;
use crate::licences::error::LicenceError;
use crate::licences::service::Licences;
use crate::licences::store::LicenceStore;
use crate::papers::store::PaperStore;
use crate::peers::PeerClients;
use crate::trade::service::Trade;

/// The cars whose papers are requested.
#[derive(Debug, Clone)]
pub(crate) enum PaperSelection {
    Batch(Uuid),
    /// At least one case, and none twice.
    Cases(Vec<Uuid>),
    /// The cars that a contract has today, for its sales contract alone.
    Contract(Uuid),
}

impl PaperSelection {
    /// The record that says whose papers these are. `None` for a contract, which only its own
    /// tenant reads.
    fn first_record(&self) -> Option<RecordId> {
        match self {
            Self::Batch(id) => Some(RecordId::Batch(*id)),
            Self::Cases(ids) => ids.first().copied().map(RecordId::Case),
            Self::Contract(_) => None,
        }
    }
}

/// The cases of a selection, which the caller may see.
struct SelectedCases {
    /// The caller, or an officer of an authority at work for the owner of the cases.
    caller: Caller,
    cases: Vec<Case>,
    batch: Option<Batch>,
    /// The selected contract.
    contract: Option<Uuid>,
}

impl SelectedCases {
    fn ids(&self) -> Vec<Uuid> {
        self.cases.iter().map(|case| case.id).collect()
    }

    /// The credit code of the exporter, which all cases share; empty without cases.
    fn exporter_code(&self) -> &str {
        self.cases
            .first()
            .map_or("", |case| case.exporter.code.as_str())
    }

    /// The VINs of these cases, for a message.
    fn name_cars(&self, ids: &[Uuid]) -> String {
        let vins: Vec<&str> = self
            .cases
            .iter()
            .filter(|case| ids.contains(&case.id))
            .map(|case| case.vin.as_str())
            .collect();
        vins.join(", ")
    }

    /// The ids of the cases of these VINs, in their order.
    fn case_ids_of_vins(&self, vins: &[String]) -> Vec<Uuid> {
        let id_of = |vin: &String| {
            self.cases
                .iter()
                .find(|case| case.vin.as_str() == vin.as_str())
        };
        vins.iter().filter_map(id_of).map(|case| case.id).collect()
    }
}

/// The use cases of papers and commodity codes.
pub(crate) struct Papers {
    pub(crate) store: PaperStore,
    pub(crate) file_store: DocumentFileStore,
    pub(crate) case_store: CaseStore,
    pub(crate) licence_store: LicenceStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) files: Arc<DocumentFiles>,
    pub(crate) judge: Arc<Judge>,
    pub(crate) licences: Arc<Licences>,
    pub(crate) trade: Arc<Trade>,
    pub(crate) peers: PeerClients,
    /// Templates and tables of the papers.
    pub(crate) library: ConfiguredLibrary,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
}

impl Papers {
    /// Loads a selection for a method that only reads. An officer of an authority may read that of
    /// another tenant.
    async fn load_for_reading(
        &self,
        caller: &Caller,
        method: &'static str,
        selection: &PaperSelection,
    ) -> Result<SelectedCases, Error> {
        let caller = match selection.first_record() {
            Some(record) => {
                &self
                    .callers
                    .switch_for_reading(caller, method, record)
                    .await?
            }
            None => caller,
        };
        self.load_selected_cases(caller, selection).await
    }

    /// Loads the cases of a licence batch or of a list of ids, and checks that the caller may see them and that they can share a
    /// paper.
    async fn load_selected_cases(
        &self,
        caller: &Caller,
        selection: &PaperSelection,
    ) -> Result<SelectedCases, Error> {
        let mut contract = None;
        let (batch, ids) = match selection {
            PaperSelection::Batch(id) => {
                let batch = self.licences.get_batch(caller, *id).await?;
                let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
                (Some(batch), ids)
            }
            PaperSelection::Cases(ids) => (None, ids.clone()),
            PaperSelection::Contract(id) => {
                contract = Some(*id);
                self.trade.read_contract(caller, *id).await?;
                (None, self.list_sold_cars(&caller.tenant, *id).await?)
            }
        };

        let mut found = self.case_store.find_cases(&caller.tenant, &ids).await?;
        let mut cases = Vec::with_capacity(ids.len());
        for id in ids {
            let index = found
                .iter()
                .position(|case| case.id == id)
                .ok_or(CaseError::NotFound { id })?;
            let case = found.swap_remove(index);
            // The error for a batch must not name a case that the caller cannot see.
            ensure_visible(caller, &case).map_err(|error| match &batch {
                Some(batch) => LicenceError::BatchNotFound { id: batch.id }.into(),
                None => error,
            })?;
            cases.push(case);
        }

        // The order of chosen cases must not change the paper, nor its print number.
        if batch.is_none() {
            cases.sort_by_key(|case| case.id);
        }
        ensure_one_exporter_and_distinct_vins(&cases)?;
        Ok(SelectedCases {
            caller: caller.clone(),
            cases,
            batch,
            contract,
        })
    }

    /// Fails unless the caller may prepare every selected case, for example as its exporter or as an agent with a mandate.
    fn ensure_may_prepare_all(&self, chosen: &SelectedCases) -> Result<(), Error> {
        let today = self.clock.today_in_china();
        for case in &chosen.cases {
            ensure_may_prepare_case(&chosen.caller, case, today)?;
        }
        Ok(())
    }
}

fn ensure_one_exporter_and_distinct_vins(cases: &[Case]) -> Result<(), Error> {
    let exporters: BTreeSet<&str> = cases
        .iter()
        .map(|case| case.exporter.code.as_str())
        .collect();
    if exporters.len() > 1 {
        return Err(Error::invalid_field(
            "case_ids",
            FieldFault::contradictory("names cases of several exporters; choose those of one"),
        ));
    }

    let vins: BTreeSet<&str> = cases.iter().map(|case| case.vin.as_str()).collect();
    if vins.len() < cases.len() {
        return Err(Error::invalid_field(
            "case_ids",
            FieldFault::duplicate("names two cases of the same vehicle; choose one of them"),
        ));
    }
    Ok(())
}
