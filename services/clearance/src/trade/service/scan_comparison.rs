//! Compares what was read in scans with the typed values of their cars.

use std::collections::BTreeSet;

use tongguan_access::Caller;
use tongguan_rpc::run_blocking;
use tongguan_scans::Place;
use tongguan_vocabulary::{Tenant, Vin};
use uuid::Uuid;

use super::Trade;
use crate::cases::service::findings::evidence_for_exporter;
use crate::cases::service::scan_readings::ScanState;
use crate::domain::cases::case::VehicleSummary;
use crate::domain::cases::evidence::GatheredEvidence;
use crate::domain::cases::{Case, Document};
use crate::error::Error;
use crate::peers::default_on_outage;

#[derive(Default)]
pub(crate) struct ScanList {
    pub(crate) cars: Vec<CarScans>,
    pub(crate) unreachable: Vec<&'static str>,
}

pub(crate) struct CarScans {
    pub(crate) case: Case,
    pub(crate) typed: VehicleSummary,
    pub(crate) scans: Vec<ComparedScan>,
}

pub(crate) struct ComparedScan {
    pub(crate) document: Document,
    pub(crate) state: ScanState,
    pub(crate) findings: ScanFindings,
}

/// Empty unless the file was read.
#[derive(Default)]
pub(crate) struct ScanFindings {
    pub(crate) vin: Option<Place>,
    pub(crate) first_registered: Option<Place>,
    pub(crate) odometer: Option<Place>,
    pub(crate) other_vins: BTreeSet<Vin>,
}

pub(crate) struct ScanMatch {
    pub(crate) sha256: String,
    pub(crate) state: ScanState,
    pub(crate) case_ids: Vec<Uuid>,
    pub(crate) other_vins: BTreeSet<Vin>,
}

impl Trade {
    pub(crate) async fn list_batch_scans(
        &self,
        caller: &Caller,
        id: Uuid,
    ) -> Result<ScanList, Error> {
        let batch = self.licences.get_visible_part_of_batch(caller, id).await?;
        let ids: Vec<Uuid> = batch.lines.iter().map(|line| line.case).collect();
        self.list_scans(caller, &ids).await
    }

    #[tracing::instrument(skip_all)]
    pub(crate) async fn list_scans(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<ScanList, Error> {
        let tenant = &caller.tenant;
        let cases = self.read_cases_with_open_files(caller, ids).await?;
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();

        let mut list = ScanList::default();
        for case in cases {
            let mut documents = case.documents.clone();
            documents.extend(
                self.file_store
                    .list_filed_documents(tenant, case.id)
                    .await?,
            );
            let hashes = documents
                .iter()
                .map(|document| document.sha256.as_str())
                .collect();
            let states = self
                .files
                .find_scan_states(tenant, &case.exporter.code, hashes)
                .await?;
            let typed = self
                .read_typed_values(tenant, &case, &mut list.unreachable)
                .await?
                .unwrap_or_default();

            let scans = documents
                .into_iter()
                .filter_map(|document| {
                    let state = states.get(&document.sha256)?.clone();
                    Some(ComparedScan {
                        findings: compare_scan(&state, case.vin, &typed, &vins),
                        document,
                        state,
                    })
                })
                .collect();
            list.cars.push(CarScans { case, typed, scans });
        }
        Ok(list)
    }

    /// Finds the VINs of these cases in files of the first case's exporter.
    #[tracing::instrument(skip_all)]
    pub(crate) async fn match_scans(
        &self,
        caller: &Caller,
        ids: &[Uuid],
        hashes: &[String],
    ) -> Result<Vec<ScanMatch>, Error> {
        let cases = self.read_cases_with_open_files(caller, ids).await?;
        let Some(first) = cases.first() else {
            return Ok(Vec::new());
        };
        let hashes = hashes.iter().map(String::as_str).collect();
        let states = self
            .files
            .find_scan_states(&caller.tenant, &first.exporter.code, hashes)
            .await?;

        run_blocking(move || {
            Ok(states
                .into_iter()
                .map(|(sha256, state)| match_scan(sha256, state, &cases))
                .collect())
        })
        .await
    }

    /// Fails unless the caller may open the files of each case.
    async fn read_cases_with_open_files(
        &self,
        caller: &Caller,
        ids: &[Uuid],
    ) -> Result<Vec<Case>, Error> {
        let cars = self.read_requested_cars(caller, ids).await?;
        ids.iter()
            .map(|id| {
                let case = &cars.get(*id)?.case;
                self.files.ensure_may_open_files(caller, case)?;
                Ok(case.clone())
            })
            .collect()
    }

    /// The values on which the case was decided, or else those with which it would be submitted today.
    async fn read_typed_values(
        &self,
        tenant: &Tenant,
        case: &Case,
        unreachable: &mut Vec<&'static str>,
    ) -> Result<Option<VehicleSummary>, Error> {
        if !case.can_be_submitted() && case.vehicle.is_some() {
            return Ok(case.vehicle.clone());
        }
        if !unreachable.is_empty() {
            return Ok(None);
        }

        let vins = [case.vin];
        let (vehicles, inspections) = futures::join!(
            self.read_vehicles(tenant, &vins),
            self.read_inspection_histories(tenant, &vins)
        );
        let vehicle = default_on_outage(vehicles, "registry", unreachable).remove(&case.vin);
        let reports = default_on_outage(inspections, "inspection", unreachable).remove(&case.vin);
        let gathered = GatheredEvidence::from_records(vehicle, reports.unwrap_or_default());
        let mut gathered = evidence_for_exporter(gathered, &case.exporter.code);
        self.cases
            .judge
            .add_paper_report(tenant, case, &mut gathered)
            .await?;
        Ok(VehicleSummary::from_evidence(&gathered).filter(|_| unreachable.is_empty()))
    }
}

fn compare_scan(
    state: &ScanState,
    vin: Vin,
    typed: &VehicleSummary,
    neighbours: &[Vin],
) -> ScanFindings {
    let ScanState::Read(reading) = state else {
        return ScanFindings::default();
    };
    ScanFindings {
        vin: reading.find_vin(vin),
        first_registered: typed
            .first_registered
            .and_then(|date| reading.find_registration_date(date)),
        odometer: typed.odometer_km.and_then(|km| reading.find_kilometres(km)),
        other_vins: reading.list_vins_in_place_of(vin, neighbours),
    }
}

fn match_scan(sha256: String, state: ScanState, cases: &[Case]) -> ScanMatch {
    let mut case_ids = Vec::new();
    let mut other_vins = BTreeSet::new();
    if let ScanState::Read(reading) = &state {
        case_ids.extend(
            cases
                .iter()
                .filter(|case| reading.belongs_to(case.vin))
                .map(|case| case.id),
        );
        let vins: Vec<Vin> = cases.iter().map(|case| case.vin).collect();
        other_vins = reading.list_vins_besides(&vins);
    }
    ScanMatch {
        sha256,
        state,
        case_ids,
        other_vins,
    }
}
