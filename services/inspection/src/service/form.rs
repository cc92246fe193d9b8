//! Builds the inspection form for a vehicle, and finds the reports of a vehicle for comparison.

use std::collections::BTreeSet;
use std::sync::Arc;

use time::Date;
use tongguan_access::Caller;
use tongguan_rpc::Invalid;
use tongguan_vocabulary::{ClockAndIds, FieldFault, Vin};
use uuid::Uuid;

use super::bodies::Bodies;
use super::catalogues::Standards;
use super::inspections::Inspections;
use super::rights::Rights;
use super::supervision::Supervision;
use super::{CallerWithToken, check_caller_may_act_for_body};
use crate::domain::assess::retest::{
    EarlierInspectionResults, find_newest_inspection_after, partial_retest_deadline,
};
use crate::domain::catalogue::{Catalogue, CatalogueVersions, InspectionStandard};
use crate::domain::condition::VehicleFacts;
use crate::domain::form::{FormField, build_form_fields};
use crate::domain::inspection::Inspection;
use crate::domain::registry_comparison::RegisteredVehicle;
use crate::domain::vehicle::{Category, Fuel, Powertrain};
use crate::error::Error;
use crate::peers::{RegistryClient, VehicleAccessMode};
use crate::store::{InspectionFilter, Store};

/// Most reports in one comparison.
const MAX_COMPARED: u32 = 10;
/// Axles of a vehicle for which no source states their number.
const DEFAULT_AXLES: u8 = 2;
const MAX_AXLES: u8 = 10;

/// The vehicle that a form is for, as far as it is known.
#[derive(Debug, Default)]
pub(crate) struct FormRequest {
    pub(crate) standard: String,
    pub(crate) vin: Option<Vin>,
    pub(crate) category: Option<Category>,
    pub(crate) powertrain: Option<Powertrain>,
    pub(crate) fuel: Option<Fuel>,
    pub(crate) axles: Option<u8>,
    pub(crate) date: Option<Date>,
    pub(crate) reinspection_of: Option<Uuid>,
}

/// An inspection form.
pub(crate) struct InspectionForm<'a> {
    pub(crate) catalogue: &'a Catalogue,
    pub(crate) standard: &'a InspectionStandard,
    pub(crate) fields: Vec<FormField<'a>>,
    /// Last day for a retest with only these fields, or why all fields are needed; `None` for a first inspection.
    pub(crate) retest: Option<Result<Date, String>>,
}

/// Builds the form that an inspector fills in.
pub(crate) struct Forms {
    pub(super) store: Store,
    pub(super) registry: RegistryClient,
    pub(super) catalogues: Arc<CatalogueVersions>,
    pub(super) clock_and_ids: ClockAndIds,
    pub(super) standards: Arc<Standards>,
    pub(super) rights: Arc<Rights>,
    pub(super) supervision: Arc<Supervision>,
    pub(super) bodies: Arc<Bodies>,
    pub(super) inspections: Arc<Inspections>,
}

impl Forms {
    /// Builds the inspection form for a vehicle. For a retest within the allowed period, the form has only the items that
    /// must be tested again.
    pub(crate) async fn build_form(
        &self,
        caller: &Caller,
        request: FormRequest,
    ) -> Result<InspectionForm<'_>, Error> {
        let day = request
            .date
            .unwrap_or_else(|| self.clock_and_ids.clock.today_in_china());
        let catalogue = self.catalogues.in_force_on(day);

        let first_inspection = match request.reinspection_of {
            Some(id) => Some(self.inspections.get_inspection(caller, id).await?),
            None => None,
        };
        let registered = match request.vin {
            Some(vin) => self
                .find_registered_vehicle(caller, vin)
                .await?
                .unwrap_or_default(),
            None => RegisteredVehicle::default(),
        };

        // Each fact comes from the request, else from the registry, else from the earlier inspection.
        let earlier_vehicle = first_inspection
            .as_ref()
            .map(|first_inspection| &first_inspection.report.vehicle);
        let category = request
            .category
            .or(registered.category)
            .or(earlier_vehicle.map(|vehicle| vehicle.category))
            .ok_or_else(|| required_field_error("category"))?;

        let standard = if request.standard.is_empty() {
            catalogue
                .standards
                .iter()
                .find(|standard| standard.categories.contains(&category))
        } else {
            catalogue.standard(&request.standard)
        };
        let standard = standard.ok_or_else(|| {
            self.standards
                .catalogue_not_found_error(&request.standard, "")
        })?;

        let powertrain = category
            .is_trailer()
            .then_some(Powertrain::None)
            .or(request.powertrain)
            .or(registered.powertrain)
            .or(earlier_vehicle.map(|vehicle| vehicle.powertrain))
            .ok_or_else(|| required_field_error("powertrain"))?;
        let axles = request
            .axles
            .or(registered.axles.and_then(|axles| u8::try_from(axles).ok()))
            .or(earlier_vehicle.map(|vehicle| vehicle.axles))
            .unwrap_or(DEFAULT_AXLES);
        let facts = VehicleFacts {
            category,
            powertrain,
            fuel: request
                .fuel
                .or(earlier_vehicle.and_then(|vehicle| vehicle.fuel)),
            vehicle: earlier_vehicle,
            end: None,
            axle_ratio: None,
        };

        let retest = match &first_inspection {
            Some(first_inspection) => Some(
                self.check_partial_retest(caller, first_inspection, standard, catalogue, day)
                    .await?,
            ),
            None => None,
        };
        // The earlier results shorten the form only if a partial retest is allowed.
        let earlier = first_inspection
            .as_ref()
            .map(EarlierInspectionResults::from_inspection)
            .filter(|_| matches!(retest, Some(Ok(_))));

        Ok(InspectionForm {
            fields: build_form_fields(catalogue, &facts, axles.min(MAX_AXLES), earlier),
            catalogue,
            standard,
            retest,
        })
    }

    /// Decides whether only the failed items of `first` need a retest on `day`. The inner result is the last day for such a
    /// retest, or the reason why all items must be tested.
    async fn check_partial_retest(
        &self,
        caller: &Caller,
        first: &Inspection,
        standard: &InspectionStandard,
        catalogue: &Catalogue,
        day: Date,
    ) -> Result<Result<Date, String>, Error> {
        let body = self
            .bodies
            .get_own_inspection_body(caller, first.report.body)
            .await?;

        if first.verdict.is_pass() {
            return Ok(Err("the earlier inspection passed".to_owned()));
        }
        if check_caller_may_act_for_body(caller, &body).is_err() {
            let reason = "the earlier inspection is from another inspection body";
            return Ok(Err(reason.to_owned()));
        }

        let vin = first.report.vehicle.vin;
        let current = self
            .store
            .find_current_inspections(&caller.tenant, &[vin])
            .await?;
        let newest = current
            .get(&vin)
            .and_then(|inspections| find_newest_inspection_after(first, inspections, None, day));
        Ok(partial_retest_deadline(
            first,
            newest,
            &body,
            &standard.id,
            catalogue,
            day,
        ))
    }

    /// The catalogue version that is in force today.
    pub(crate) fn current_catalogue(&self) -> &Catalogue {
        self.catalogues
            .in_force_on(self.clock_and_ids.clock.today_in_china())
    }

    /// The registered vehicle; `None` if the tenant does not have it.
    pub(super) async fn find_registered_vehicle(
        &self,
        caller: &Caller,
        vin: Vin,
    ) -> Result<Option<RegisteredVehicle>, Error> {
        let mut vehicles = self
            .registry
            .find_vehicles(&caller.tenant, BTreeSet::from([vin]))
            .await?;
        Ok(vehicles.remove(&vin))
    }

    /// Inspections of one vehicle for comparison, the earliest test first.
    pub(crate) async fn find_inspections_to_compare(
        &self,
        reader: &CallerWithToken,
        vin: Vin,
        ids: &[Uuid],
    ) -> Result<Vec<Inspection>, Error> {
        let caller = &*reader.caller;
        let stored = if ids.is_empty() {
            let filter = InspectionFilter {
                vin: Some(vin),
                ..InspectionFilter::default()
            };
            let tenant = self.supervision.reach(caller).only_tenant();
            self.store
                .list_inspections(tenant, &filter, None, MAX_COMPARED)
                .await?
        } else {
            self.store
                .find_inspections(self.supervision.reach(caller).only_tenant(), ids)
                .await?
        };
        let mut inspections = self
            .rights
            .retain_visible_records(reader, stored, VehicleAccessMode::ByName)
            .await?;

        let missing = ids.iter().find(|id| {
            !inspections
                .iter()
                .any(|inspection| inspection.id == **id && inspection.report.vehicle.vin == vin)
        });
        if let Some(id) = missing {
            return Err(Error::InspectionNotFound(*id));
        }

        self.supervision
            .log_officer_read_of_inspections(caller, "CompareInspections", &inspections)
            .await?;
        inspections.sort_by_key(|inspection| (inspection.report.test_date(), inspection.id));
        Ok(inspections)
    }
}

fn required_field_error(field: &str) -> Error {
    let description = "is required, because neither the registry nor an earlier inspection has it";
    Error::Invalid(Invalid::of_field(field, FieldFault::required(description)))
}
