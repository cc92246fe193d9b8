//! Use cases of the exporter's daily work. They act on many cases at once, through the use cases of a single case.

pub(crate) mod application;
pub(crate) mod cars;
pub(crate) mod contracts;
pub(crate) mod edits;
mod filing;
pub(crate) mod inspections;
pub(crate) mod lists;
mod report_corrections;
pub(crate) mod reports;
pub(crate) mod scan_comparison;
pub(crate) mod scans;
pub(crate) mod totals;
pub(crate) mod views;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use tokio::sync::Notify;
use tongguan_access::Caller;
use tongguan_rpc::PageToken;
use tongguan_vocabulary::{Clock, Ids, Tenant, Vin};
use uuid::Uuid;

use crate::cases::error::CaseError;
use crate::cases::service::Cases;
use crate::cases::service::callers::Callers;
use crate::cases::service::document_files::DocumentFiles;
use crate::cases::service::rights::{
    Relation, ensure_exporter_of_record, ensure_visible, may_see_company,
};
use crate::cases::store::CaseStore;
use crate::cases::store::document_files::DocumentFileStore;
use crate::certificates::service::Certificates;
use crate::certificates::store::CertificateStore;
use crate::domain::cases::State;
pub(crate) use crate::domain::trade::Car;
use crate::domain::trade::TradeData;
use crate::domain::trade::warning::SaleWarning;
use crate::error::Error;
use crate::licences::service::Licences;
use crate::peers::PeerClients;
use crate::trade::store::TradeStore;

/// Most cars in one request, and most items on one page.
pub(crate) const MAX_CARS: usize = 200;
const DEFAULT_PAGE_SIZE: u32 = 50;

/// The result of a call for one of several cars.
pub(crate) struct CarResult {
    pub(crate) case_id: Option<Uuid>,
    pub(crate) vin: Option<Vin>,
    pub(crate) outcome: Result<(), Error>,
    pub(crate) warnings: Vec<SaleWarning>,
}

/// The requested page of a list.
pub(crate) struct PageRequest {
    pub(crate) token: String,
    pub(crate) size: i32,
}

impl PageRequest {
    pub(crate) fn clamped_size(&self) -> u32 {
        PageToken::clamp_size(self.size, DEFAULT_PAGE_SIZE, MAX_CARS as u32)
    }

    /// The id after which the page starts; `None` for the first page.
    fn decode_start_after(&self, tokens: &PageToken) -> Result<Option<Uuid>, Error> {
        let key = tokens.decode(&self.token)?;
        Ok(key.and_then(|key| Uuid::try_parse(&key).ok()))
    }
}

/// The cars of a request that the caller may see.
pub(crate) struct RequestedCars<'a> {
    caller: &'a Caller,
    by_id: BTreeMap<Uuid, Car>,
}

impl RequestedCars<'_> {
    pub(crate) fn get(&self, id: Uuid) -> Result<&Car, Error> {
        self.by_id
            .get(&id)
            .ok_or_else(|| CaseError::NotFound { id }.into())
    }

    /// Returns the car with this id. Fails unless the caller is its exporter of record.
    pub(crate) fn get_as_exporter(&self, id: Uuid) -> Result<&Car, Error> {
        let car = self.get(id)?;
        ensure_exporter_of_record(self.caller, &car.case.exporter.code)?;
        Ok(car)
    }

    fn vins(&self) -> Vec<Vin> {
        self.by_id.values().map(|car| car.case.vin).collect()
    }

    pub(crate) fn build_result(&self, id: Uuid, outcome: Result<(), Error>) -> CarResult {
        CarResult {
            case_id: Some(id),
            vin: self.by_id.get(&id).map(|car| car.case.vin),
            outcome,
            warnings: Vec::new(),
        }
    }
}

/// The use cases of companies, contracts and cars.
pub(crate) struct Trade {
    pub(crate) store: TradeStore,
    pub(crate) file_store: DocumentFileStore,
    pub(crate) case_store: CaseStore,
    pub(crate) certificate_store: CertificateStore,
    pub(crate) callers: Arc<Callers>,
    pub(crate) cases: Arc<Cases>,
    pub(crate) files: Arc<DocumentFiles>,
    pub(crate) licences: Arc<Licences>,
    pub(crate) certificates: Arc<Certificates>,
    pub(crate) peers: PeerClients,
    pub(crate) library: tongguan_papers::ConfiguredLibrary,
    pub(crate) clock: Clock,
    pub(crate) ids: Ids,
    /// Wakes the worker at once.
    pub(crate) wake_worker: Arc<Notify>,
    /// Signals that there may be a new tenant, whose peer streams must be followed.
    pub(crate) tenant_added: Arc<Notify>,
}

impl Trade {
    /// True if no authority works for this tenant, so that its exporter reports licence and exit.
    pub(crate) fn reports_own_steps(&self, tenant: &Tenant) -> bool {
        !self.callers.authorities().has_authority_for(tenant)
    }

    /// Reads cases with their companies, contracts and terms. Missing cases are left out.
    pub(crate) async fn read_cars(
        &self,
        tenant: &Tenant,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Car>, Error> {
        let distinct_ids: BTreeSet<Uuid> = ids.iter().copied().collect();
        let distinct_ids: Vec<Uuid> = distinct_ids.into_iter().collect();
        let cases = self.case_store.find_cases(tenant, &distinct_ids).await?;
        let mut terms_by_case = self.store.find_car_terms(tenant, &distinct_ids).await?;

        let contract_ids: BTreeSet<Uuid> = terms_by_case
            .values()
            .filter_map(|terms| terms.contract)
            .collect();
        let contract_ids: Vec<Uuid> = contract_ids.into_iter().collect();
        let contracts = self.store.find_contracts(tenant, &contract_ids).await?;

        let exporters = cases.iter().map(|case| case.exporter.code.as_str());
        let companies = self
            .store
            .find_companies(tenant, exporters.collect())
            .await?;

        let mut entered = self.store.find_paper_values(tenant, &distinct_ids).await?;
        // These are stored before an edit, and read last, so no edit is seen without them.
        let keeping: Vec<Uuid> = cases
            .iter()
            .filter(|case| case.licence.is_some() || case.state == State::Withdrawn)
            .map(|case| case.id)
            .collect();
        let mut kept = self.store.find_kept_terms(tenant, &keeping).await?;

        let mut cars = BTreeMap::new();
        for case in cases {
            let terms = terms_by_case.remove(&case.id).unwrap_or_default();
            let trade = TradeData {
                company: companies.get(&case.exporter.code).cloned(),
                contract: terms.contract.and_then(|id| contracts.get(&id).cloned()),
                terms,
                entered: entered.remove(&case.id).unwrap_or_default(),
                kept: kept.remove(&case.id).and_then(|kept| kept.for_case(&case)),
            };
            cars.insert(case.id, Car { case, trade });
        }
        Ok(cars)
    }

    pub(crate) async fn read_car(&self, tenant: &Tenant, id: Uuid) -> Result<Car, Error> {
        self.read_cars(tenant, &[id])
            .await?
            .remove(&id)
            .ok_or_else(|| CaseError::NotFound { id }.into())
    }

    /// Like [`Trade::read_cars`], without the parts that the caller may not see.
    pub(crate) async fn read_cars_as(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<BTreeMap<Uuid, Car>, Error> {
        let mut cars = self.read_cars(&caller.tenant, ids).await?;
        for car in cars.values_mut() {
            if !may_see_company(caller, &car.case) {
                car.trade.company = None;
            }
            if Relation::to_case(caller, &car.case) == Relation::Agent {
                car.trade.withhold_later_buyer(&car.case);
            }
        }
        Ok(cars)
    }

    /// Reads the cases with these ids and their trade data, leaving out those that do not exist or that the caller may not see.
    pub(crate) async fn read_requested_cars<'a>(
        &self,
        caller: &'a Caller,
        ids: &[Uuid],
    ) -> Result<RequestedCars<'a>, Error> {
        let mut by_id = self.read_cars(&caller.tenant, ids).await?;
        by_id.retain(|_, car| ensure_visible(caller, &car.case).is_ok());
        Ok(RequestedCars { caller, by_id })
    }
}
