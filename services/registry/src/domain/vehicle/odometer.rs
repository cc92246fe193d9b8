//! Records odometer readings, and refuses or disputes one that went back.

use super::Vehicle;
use crate::domain::change::ChangeRefusal;
use crate::domain::notice::Notice;
use crate::domain::odometer_reading::OdometerReading;

impl Vehicle {
    /// Records an odometer reading. One that is lower than an earlier reading is refused, unless `lower_because` gives a
    /// reason.
    pub(super) fn record_odometer_reading(
        &mut self,
        reading: &OdometerReading,
        lower_because: &str,
    ) -> Result<(), ChangeRefusal> {
        let index = self
            .readings
            .partition_point(|earlier| earlier.date <= reading.date);
        let earlier_readings = &self.readings[..index];

        // A reading is `explained` if it was accepted as lower for a reason, such as a replaced odometer. Readings before
        // the last such one are no longer comparable.
        let last_explained = earlier_readings
            .iter()
            .rposition(|earlier| earlier.explained);
        let higher_before = earlier_readings
            .iter()
            .skip(last_explained.unwrap_or_default())
            .filter(|earlier| earlier.drop_km_to(reading) > 0)
            .max_by_key(|earlier| earlier.odometer.to_km());

        if let Some(earlier) = higher_before
            && lower_because.is_empty()
        {
            return Err(ChangeRefusal::OdometerWentBack {
                before: earlier.odometer,
                on: earlier.date,
                now: reading.odometer,
            });
        }

        let explained = higher_before.is_some();
        self.insert_reading_by_date(OdometerReading {
            explained,
            ..reading.clone()
        });
        Ok(())
    }

    /// Inserts a reading by date. It replaces a disputed reading from the same document.
    pub(super) fn insert_reading_by_date(&mut self, reading: OdometerReading) {
        self.readings
            .retain(|stored| !stored.disputed || !stored.is_from_same_document(&reading));
        let index = self
            .readings
            .partition_point(|earlier| earlier.date <= reading.date);
        self.readings.insert(index, reading);
    }

    /// One notice for each disputed reading.
    pub(crate) fn disputed_reading_notices(&self) -> Vec<Notice> {
        self.readings
            .iter()
            .filter(|reading| reading.disputed)
            .map(disputed_reading_notice)
            .collect()
    }

    /// Returns true if this reading is already stored as disputed.
    pub(crate) fn has_disputed_reading(&self, reading: &OdometerReading) -> bool {
        self.readings.iter().any(|stored| {
            stored.disputed
                && stored.odometer == reading.odometer
                && stored.is_from_same_document(reading)
        })
    }
}

fn disputed_reading_notice(reading: &OdometerReading) -> Notice {
    let message = format!(
        "the odometer reading {} of {} is lower than an earlier one: it is kept as disputed until it is corrected or explained",
        reading.odometer, reading.date
    );
    Notice::alarm("ODOMETER_WENT_BACK", message)
}
