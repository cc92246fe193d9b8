//! Takes the cars of one exporter as far as a licence application, which then waits for an officer.

use tongguan_api::clearance::v1::LicenceBatch;
use tongguan_api::google::r#type::Date;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;

use super::{Actors, Journey, JourneyError, UNDECIDED, step_failure_error};
use crate::dossier::Dossier;

/// A car of an application.
pub struct AppliedCar {
    /// The car as it is applied for.
    pub dossier: Dossier,
    /// The first registration that the exporter enters at first, and then replaces with the dossier's.
    pub first_typed_registration: Option<Date>,
}

impl Actors {
    /// Files these cars, which must have one destination and commodity code, and applies for one licence.
    pub async fn apply_for_licence(
        &self,
        cars: &[AppliedCar],
    ) -> Result<LicenceBatch, JourneyError> {
        let first = cars.first().ok_or(JourneyError::Refused(Vec::new()))?;
        let mut journey = self.start_journey(&first.dossier);

        let mut case_ids = Vec::new();
        for car in cars {
            journey.dossier = &car.dossier;
            match car.first_typed_registration {
                Some(day) => journey.register_and_retype(day).await?,
                None => {
                    journey.register_vehicle().await?;
                }
            }
            journey.submit_inspection().await?;
            case_ids.extend(journey.file_case().await?);
        }
        for case_id in &case_ids {
            journey
                .poll_until_case_leaves_states(case_id, &UNDECIDED)
                .await?;
        }

        match journey
            .apply_for_licence(&Vec::from_iter(&case_ids))
            .await?
        {
            Some(batch) if journey.refusals.is_empty() => Ok(batch),
            _ => Err(JourneyError::Refused(journey.refusals)),
        }
    }
}

impl Journey<'_> {
    async fn register_and_retype(&mut self, first_typed: Date) -> Result<(), JourneyError> {
        let mut at_first = self.dossier.clone();
        at_first.vehicle.first_registered = Some(first_typed);
        let mut registration = self.actors.start_journey(&at_first);
        registration.register_vehicle().await?;
        self.refusals.append(&mut registration.refusals);

        let mut client = VehicleRegistryClient::new(self.actors.registry.clone());
        let query = registry::GetVehicleRequest {
            vin: at_first.vehicle.vin,
            ..Default::default()
        };
        let stored = client
            .get_vehicle(self.actors.as_exporter(query))
            .await
            .map_err(|status| step_failure_error("GetVehicle", status))?;

        let mut request = registry::UpdateVehicleRequest {
            vehicle: Some(self.dossier.vehicle.clone()),
            etag: stored.into_inner().etag,
            ..Default::default()
        };
        request.update_mask.get_or_insert_default().paths = vec!["first_registered".to_owned()];
        let response = client
            .update_vehicle(self.actors.as_exporter(request))
            .await;
        self.response_or_record_refusal("UpdateVehicle", response)
            .map(drop)
    }
}
