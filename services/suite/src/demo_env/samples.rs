//! Makes the demo's further cars out of the sample dossiers.

use std::io;

use time::Date;
use time::macros::date;
use tongguan_api::registry::v1::TransferPendingExport;
use tongguan_rpc::wire;

use crate::dossier::{self, Dossier};
use crate::load::calendar::move_sample;

/// The day of the samples.
pub(crate) const TODAY: Date = date!(2026 - 03 - 02);

/// The company from which an exporter bought a car.
pub(super) struct Seller {
    pub(super) code: &'static str,
    pub(super) name: &'static str,
}

impl Seller {
    pub(super) fn enter_into(&self, transfer: &mut TransferPendingExport) {
        self.code.clone_into(&mut transfer.seller_code);
        self.name.clone_into(&mut transfer.seller_name);
    }
}

/// The sample with this number, as it would be on this day.
pub(super) fn read_sample(number: &str, day: Date) -> io::Result<Dossier> {
    let (name, text) = dossier::samples()
        .into_iter()
        .find(|(name, _)| name.starts_with(number))
        .ok_or(io::ErrorKind::NotFound)?;
    let moved = move_sample(text, day - TODAY).ok_or(io::ErrorKind::InvalidData)?;
    dossier::parse(name, &moved).map_err(io::Error::other)
}

/// Gives a car one reading of its odometer, and no visit to a workshop.
pub(super) fn set_mileage(car: &mut Dossier, km: u32, day: Date) {
    car.odometer_readings.truncate(1);
    for reading in &mut car.odometer_readings {
        reading.date = Some(wire::date(day.into()));
        reading.odometer.get_or_insert_default().value = Some(km);
    }
    if let Some(inspected) = car
        .inspection
        .as_mut()
        .and_then(|report| report.vehicle.as_mut())
    {
        inspected.odometer.get_or_insert_default().value = Some(km);
    }
    if let Some(records) = &mut car.simulated_records {
        records.file.vin.clone_from(&car.vehicle.vin);
        records.file.plate.clone_from(&car.vehicle.plate);
        records.file.visits.clear();
    }
}
