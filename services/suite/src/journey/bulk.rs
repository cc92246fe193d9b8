//! Takes many cars of one exporter and destination through all steps, with batch calls where there are any.

use tongguan_api::clearance::v1::CaseState;
use tongguan_api::inspection::v1 as inspection;
use tongguan_api::inspection::v1::inspection_intake_client::InspectionIntakeClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;

use super::{Actors, CaseWatcher, Journey, JourneyError, UNCERTIFIED, UNDECIDED, state_name};
use crate::client::long_request;
use crate::dossier::Dossier;

/// Maximum number of cars per call.
pub const MAX_CARS: usize = 200;
/// Maximum number of cars in a licence batch.
const MAX_CARS_PER_LICENCE: usize = 20;
/// Maximum size of an answer about many cars, in bytes.
const MAX_RESPONSE_BYTES: usize = 16 * 1024 * 1024;

impl Actors {
    /// Takes at most [`MAX_CARS`] cars of one exporter, destination and commodity code through all steps. Returns the final state of
    /// each car, as in [`Outcome::state`](super::Outcome::state).
    pub async fn run_dossiers_in_bulk(
        &self,
        watcher: &CaseWatcher,
        cars: Vec<Dossier>,
    ) -> Result<Vec<String>, JourneyError> {
        let Some(first) = cars.first() else {
            return Ok(Vec::new());
        };
        let mut requests = BatchRequests::default();
        for car in &cars {
            requests.add_dossier(car.clone());
        }

        let mut journey = self.start_journey(first);
        journey
            .register_vehicles_in_bulk(requests.registration)
            .await?;
        journey
            .submit_inspections_in_bulk(requests.inspection)
            .await?;

        let mut case_ids = Vec::with_capacity(cars.len());
        for car in &cars {
            journey.dossier = car;
            case_ids.push(journey.prepare_case().await?);
        }
        journey.dossier = first;
        let ids = || case_ids.iter().flatten();
        journey.submit_cars(&Vec::from_iter(ids().cloned())).await?;

        // Under load, a call to a peer can time out. That parks its case only until the next attempt.
        let mut undecided = UNDECIDED.to_vec();
        if first
            .expect
            .as_ref()
            .is_none_or(|expected| expected.state != state_name(CaseState::Parked))
        {
            undecided.push(CaseState::Parked);
        }
        let decided_states = watcher
            .wait_for_cases_to_leave_states(ids(), &undecided)
            .await?;
        let ready: Vec<&String> = ids()
            .zip(&decided_states)
            .filter(|(_, state)| **state == CaseState::Ready)
            .map(|(id, _)| id)
            .collect();
        for batch in ready.chunks(MAX_CARS_PER_LICENCE) {
            journey.license_cases(batch).await?;
        }

        let mut final_states = watcher
            .wait_for_cases_to_leave_states(ids(), &UNCERTIFIED)
            .await?
            .into_iter();
        watcher.forget_cases(ids());

        let final_state = |id: &Option<String>| match id {
            None => "NOT_FILED",
            Some(_) => final_states.next().map_or("LOST", state_name),
        };
        Ok(case_ids
            .iter()
            .map(final_state)
            .map(str::to_owned)
            .collect())
    }
}

/// The requests for many cars, without their IDs and senders.
#[derive(Default)]
struct BatchRequests {
    registration: registry::BatchRegisterVehiclesRequest,
    inspection: inspection::BatchSubmitInspectionsRequest,
}

impl BatchRequests {
    /// Adds a car to the requests for registration and inspection.
    fn add_dossier(&mut self, dossier: Dossier) {
        self.registration.vehicles.push(dossier.vehicle);
        self.registration.known.push(registry::KnownFacts {
            history: None,
            odometer_readings: dossier.odometer_readings,
            encumbrances: dossier.encumbrances,
            status_letters: dossier.status_letters,
            transfer: dossier.transfer,
        });
        if let Some(report) = dossier.inspection {
            let request = inspection::SubmitInspectionRequest {
                request_id: format!("{}-inspection", dossier.name),
                report: Some(report),
                ..Default::default()
            };
            self.inspection.inspections.push(request);
        }
    }
}

impl Journey<'_> {
    async fn register_vehicles_in_bulk(
        &mut self,
        mut request: registry::BatchRegisterVehiclesRequest,
    ) -> Result<(), JourneyError> {
        request.request_id = format!("{}-register", self.dossier.name);
        let mut client = VehicleRegistryClient::new(self.actors.registry.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let response = client
            .batch_register_vehicles(long_request(&self.actors.exporter_token, request))
            .await;
        self.response_or_record_refusal("BatchRegisterVehicles", response)
            .map(drop)
    }

    /// Submits the inspection reports of all cars as the first dossier's inspection body, if it names one.
    async fn submit_inspections_in_bulk(
        &mut self,
        mut request: inspection::BatchSubmitInspectionsRequest,
    ) -> Result<(), JourneyError> {
        let mut client = InspectionIntakeClient::new(self.actors.inspection.clone())
            .max_decoding_message_size(MAX_RESPONSE_BYTES);
        let Some(id) = self.admit_inspection_body().await? else {
            return Ok(());
        };

        for report in request
            .inspections
            .iter_mut()
            .flat_map(|submission| &mut submission.report)
        {
            report.body.clone_from(&id);
        }
        let response = client
            .batch_submit_inspections(long_request(&self.actors.body_token, request))
            .await;
        self.response_or_record_refusal("BatchSubmitInspections", response)
            .map(drop)
    }
}
