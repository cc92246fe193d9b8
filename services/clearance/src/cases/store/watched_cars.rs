//! Keeps the table of nearly new cars, within the commit that changes their cases.

use tongguan_storage::{Column, PushRows as _, Result, Tx, build_query, chunks_for_bulk_insert};
use tongguan_vocabulary::Tenant;
use uuid::Uuid;

use super::case_keys::key_columns;
use super::case_write::CaseWrite;
use crate::domain::cases::case::VehicleSummary;
use crate::domain::cases::zero_km::NearlyNewCar;

/// A row of `watched_cars`.
struct NearlyNewCarRow<'a> {
    tenant: &'a Tenant,
    case_id: Uuid,
    vehicle: &'a VehicleSummary,
    car: NearlyNewCar,
}

/// Updates the rows of `watched_cars` for changed cases. Runs no statement if all are ordinary used cars.
pub(super) async fn sync_nearly_new_cars(tx: &mut Tx, writes: &[CaseWrite<'_>]) -> Result<()> {
    const DELETE: &str = "delete from watched_cars where (tenant_id, case_id) in (";
    const INSERT: &str = "
        insert into watched_cars (tenant_id, case_id, days, odometer_km, registration_corrected, seller_code,
               seller_name, maker) ";

    let mut outdated = Vec::new();
    let mut rows = Vec::new();
    for write in writes {
        let case = &write.tracked.case;
        let car = NearlyNewCar::from_case(case);
        if car.is_some() || write.tracked.stored.is_watched {
            outdated.push(write.key());
        }
        if let Some((car, vehicle)) = car.zip(case.vehicle.as_ref()) {
            rows.push(NearlyNewCarRow {
                tenant: write.tenant,
                case_id: case.id,
                vehicle,
                car,
            });
        }
    }

    for chunk in chunks_for_bulk_insert(tx, &outdated) {
        build_query!(&mut *tx, DELETE, |query| {
            query
                .push_rows(key_columns(chunk.iter().copied()))
                .push(")");
        })?;
    }

    for chunk in chunks_for_bulk_insert(tx, &rows) {
        let cars = || chunk.iter().map(|row| row.car);
        let vehicles = || chunk.iter().map(|row| row.vehicle);
        build_query!(&mut *tx, INSERT, |query| {
            let mut columns = key_columns(chunk.iter().map(|row| (row.tenant, row.case_id)));
            columns.extend([
                Column::Int(cars().map(|car| car.days).collect()),
                Column::Int(cars().map(|car| car.odometer_km.map(i64::from)).collect()),
                Column::Bool(cars().map(|car| car.is_registration_corrected).collect()),
                Column::text(vehicles().map(|vehicle| vehicle.seller_code.as_str())),
                Column::text(vehicles().map(|vehicle| vehicle.seller_name.as_str())),
                Column::text(vehicles().map(VehicleSummary::maker)),
            ]);
            query.push_rows(columns);
        })?;
    }

    Ok(())
}
