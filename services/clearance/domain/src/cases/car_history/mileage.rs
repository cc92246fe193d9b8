//! The mileages with which a car was submitted. A later reading takes no car out of the supervision of 0-km cars.

use std::collections::BTreeSet;

use tongguan_facts::Fact;
use tongguan_vocabulary::evidence::{CarReading, Reading, ReadingOrigin};
use tongguan_vocabulary::{Odometer, day_in_china};

use super::CarHistory;
use super::readings::{SettledReadings, identify_reading};
use crate::cases::Case;
use crate::cases::correction::{Correction, CorrectionStatus};
use crate::cases::earlier_evidence::EarlierEvidence;
use crate::cases::evidence::{GatheredEvidence, InspectionEvidence};
use crate::cases::zero_km::{JUST_PAST_DAYS, MAX_WATCHED_KM};

/// Our own limit, which no rule states: about 15 hours on a motorway.
const MAX_KM_PER_DAY: i64 = 1_500;

const ODOMETER: &str = Fact::OdometerKm.name();

/// The id of the entry by which an authority confirms that a low mileage is that of a new meter.
pub(super) const NEW_METER: &str = "new-meter";

/// True if nobody can drive from the earlier reading to the later one. The days of both readings count in full.
pub(super) fn is_impossible_rise(earlier: &Reading, later: &Reading) -> bool {
    let rise_km = i64::from(later.odometer.to_km()) - i64::from(earlier.odometer.to_km());
    later
        .days_since(earlier)
        .is_some_and(|days| rise_km > (days.max(0) + 1) * MAX_KM_PER_DAY)
}

pub(super) fn km_of(entry: &CarReading) -> u32 {
    entry.reading.odometer.to_km()
}

pub(super) fn identify_mileage(km: u32) -> String {
    format!("mileage-{km}")
}

/// The low readings in the registry from which nobody can drive to the inspected mileage. A figure
/// that the exporter has typed again is left out.
pub fn list_low_registry_readings(gathered: &GatheredEvidence) -> Vec<CarReading> {
    let inspected = gathered
        .inspection
        .as_ref()
        .and_then(InspectionEvidence::reading);
    let (Some(vehicle), Some(now)) = (&gathered.vehicle, inspected) else {
        return Vec::new();
    };

    let mut low = Vec::new();
    for (index, reading) in vehicle.readings.iter().enumerate() {
        let mut later = vehicle.readings[index + 1..].iter();
        if (1..=MAX_WATCHED_KM).contains(&reading.odometer.to_km())
            && !reading.disputed
            && now.days_since(reading).is_some_and(|days| days >= 0)
            && is_impossible_rise(reading, &now)
            && !later.any(|later| later.restates(reading) && later.odometer != reading.odometer)
        {
            low.push(CarReading::new(reading.clone(), ReadingOrigin::Registry));
        }
    }
    low
}

/// A report's higher reading need not be kept with the case, because the report itself stays.
fn is_worth_keeping(entry: &CarReading) -> bool {
    km_of(entry) <= MAX_WATCHED_KM || entry.origin == ReadingOrigin::Registry
}

fn keep_first_of_each_mileage(entries: &mut Vec<CarReading>) {
    let mut seen = BTreeSet::new();
    entries.retain(|entry| {
        is_worth_keeping(entry)
            && seen.insert((km_of(entry), entry.origin == ReadingOrigin::Registry))
    });
}

impl EarlierEvidence {
    /// Adds the mileage that the rules read now: the inspector's, or else the registry's newest.
    /// Also adds the low readings from which it cannot have been reached.
    pub(super) fn add_submitted_mileage(&mut self, gathered: &GatheredEvidence) {
        let registered = gathered
            .vehicle
            .iter()
            .flat_map(|vehicle| &vehicle.readings)
            .rfind(|reading| !reading.disputed && reading.odometer.value > 0);
        let inspected = gathered
            .inspection
            .as_ref()
            .and_then(InspectionEvidence::car_reading);

        self.submitted_mileages.extend(inspected.or_else(|| {
            Some(CarReading::new(
                registered?.clone(),
                ReadingOrigin::Registry,
            ))
        }));
        self.submitted_mileages
            .extend(list_low_registry_readings(gathered));
        keep_first_of_each_mileage(&mut self.submitted_mileages);
    }
}

impl Case {
    /// The mileages that this case has on record. A case of version 0.4.0 or earlier has only that of its decision.
    pub(super) fn list_submitted_mileages(&self) -> Vec<CarReading> {
        let mut entries = self.earlier_evidence.submitted_mileages.clone();
        entries.extend(self.find_decided_mileage());
        keep_first_of_each_mileage(&mut entries);
        entries
    }

    fn find_decided_mileage(&self) -> Option<CarReading> {
        let decision = self
            .decision
            .as_ref()
            .filter(|_| !self.is_about_strangers_car())?;
        let km = decision.facts.get(ODOMETER)?.as_f64()? as u32;
        let inspected_on = decision
            .facts
            .get(Fact::InspectionPerformed.name())
            .and_then(|day| day.as_str()?.parse().ok());

        let (source, origin) = match inspected_on {
            Some(_) => ("INSPECTION", ReadingOrigin::Report),
            None => ("DECLARED", ReadingOrigin::Registry),
        };
        // The decision does not say of which day a reading of the registry is. It may be years old.
        Some(CarReading::new(
            Reading::new(
                Odometer::km(km),
                inspected_on,
                source.to_owned(),
                String::new(),
            ),
            origin,
        ))
    }

    fn confirmed_mileage_corrections(&self) -> impl Iterator<Item = &Correction> {
        self.corrections.iter().filter(|correction| {
            correction.fact == ODOMETER && correction.status == CorrectionStatus::Confirmed
        })
    }

    fn list_mistyped_mileages(&self) -> impl Iterator<Item = u32> {
        self.confirmed_mileage_corrections()
            .filter_map(|correction| correction.before.parse().ok())
    }

    /// The lowest mileage with which the car was submitted, apart from confirmed typing errors.
    /// `None` if it is unknown, as after a replacement of the meter.
    pub fn supervised_km(&self) -> Option<u32> {
        if self.has_new_meter {
            return None;
        }

        let earlier = self.low_mileages.iter().copied().filter(|km| {
            self.list_mistyped_mileages()
                .all(|mistyped| mistyped != *km)
        });
        earlier.chain(self.vehicle.as_ref()?.odometer_km).min()
    }

    /// An earlier reading, and that of the present inspection, if nobody can drive so far between them.
    /// `registered` has further readings to measure from.
    pub fn find_impossible_rise(
        &self,
        gathered: &GatheredEvidence,
        registered: Vec<CarReading>,
        settled: &SettledReadings,
    ) -> Option<(Reading, Reading)> {
        let now = gathered.inspection.as_ref()?.reading()?;
        let evidence = &self.earlier_evidence;

        // A body that corrects a high reading upwards gains nothing by it.
        let reported = self
            .build_odometer_history(gathered, settled)
            .into_readings()
            .into_iter()
            .filter(|entry| {
                matches!(
                    entry.origin,
                    ReadingOrigin::Report | ReadingOrigin::PaperReport
                ) && (!entry.is_taken_back || km_of(entry) <= MAX_WATCHED_KM)
            });
        let submitted = evidence
            .submitted_mileages
            .iter()
            .filter(|entry| km_of(entry) <= MAX_WATCHED_KM)
            .cloned();
        let lowest = submitted
            .chain(reported)
            .chain(registered)
            .filter(|entry| {
                is_impossible_rise(&entry.reading, &now)
                    && !settled.covers(&entry.reading)
                    && !evidence.settled.contains(&identify_mileage(km_of(entry)))
            })
            .min_by_key(km_of)?;
        Some((lowest.reading, now))
    }
}

impl CarHistory {
    /// The mileages of the earlier submissions in this tenant.
    pub(super) fn list_submitted_mileages(&self, present: &Case) -> Vec<CarReading> {
        let mut entries = self
            .holders_cases()
            .chain([present])
            .flat_map(Case::list_submitted_mileages)
            .collect();
        keep_first_of_each_mileage(&mut entries);
        entries
    }

    /// The exporter's figures that it corrected only after it had submitted them.
    pub(super) fn list_corrected_readings(
        &self,
        gathered: &GatheredEvidence,
        submitted: &[CarReading],
    ) -> Vec<CarReading> {
        self.earlier_vins
            .iter()
            .map(|earlier| &earlier.gathered)
            .chain([gathered])
            .flat_map(|records| &records.vehicle)
            .flat_map(|vehicle| &vehicle.corrected_readings)
            .map(|reading| CarReading::new(reading.clone(), ReadingOrigin::Registry))
            .filter(|corrected| {
                submitted
                    .iter()
                    .any(|entry| km_of(entry) == km_of(corrected))
            })
            .collect()
    }

    /// The entries of the mileages that this tenant's officers have confirmed as mistyped.
    pub(super) fn list_mistyped_entries(&self, present: &Case) -> BTreeSet<String> {
        self.holders_cases()
            .chain([present])
            .flat_map(Case::list_mistyped_mileages)
            .map(identify_mileage)
            .collect()
    }

    /// True if officers have settled a low mileage or its reading, or confirmed it as mistyped.
    pub(super) fn is_low_mileage_settled(&self, entry: &CarReading, present: &Case) -> bool {
        let id = identify_mileage(km_of(entry));
        self.is_settled(&id)
            || self.is_settled(&identify_reading(&entry.reading))
            || self.list_mistyped_entries(present).contains(&id)
    }

    /// The submitted readings of one case that make the present car a hardly driven one. An old reading in the registry does not:
    /// every car was new once.
    pub(super) fn list_low_readings(&self, case: &Case, present: &Case) -> Vec<CarReading> {
        let opened_on = day_in_china(case.created_at);
        let is_recent = |entry: &CarReading| {
            entry
                .reading
                .date
                .is_some_and(|day| (opened_on - day.last()).whole_days() <= JUST_PAST_DAYS)
        };

        let mut entries = case.list_submitted_mileages();
        entries.retain(|entry| {
            km_of(entry) <= MAX_WATCHED_KM
                && (entry.origin != ReadingOrigin::Registry || is_recent(entry))
                && !self.is_low_mileage_settled(entry, present)
        });
        entries
    }

    /// Stores in a case the values by which the supervision of 0-km cars counts it.
    pub fn update_supervision(&self, present: &mut Case) {
        if self.is_withheld {
            return;
        }

        present.has_new_meter = self.is_settled_by_authority(NEW_METER);
        present.low_mileages = self
            .holders_cases()
            .chain(self.cases_elsewhere())
            .chain([&*present])
            .flat_map(|case| self.list_low_readings(case, present))
            .map(|entry| km_of(&entry))
            .collect();
    }

    /// A low mileage that is stated anew for the same day is a correction, which needs a new document and a second party.
    pub fn find_mileage_corrections(
        &self,
        present: &Case,
        gathered: &GatheredEvidence,
    ) -> Vec<Correction> {
        let now = gathered
            .inspection
            .as_ref()
            .and_then(InspectionEvidence::reading);
        let Some(now) = now.filter(|_| !self.is_withheld) else {
            return Vec::new();
        };

        let cases = || self.holders_cases().chain([present]);
        let retyped = cases()
            .flat_map(|case| {
                self.list_low_readings(case, present)
                    .into_iter()
                    .map(move |entry| (case, entry))
            })
            .filter(|(_, entry)| {
                entry.reading.date == now.date && is_impossible_rise(&entry.reading, &now)
            })
            .min_by_key(|(_, entry)| km_of(entry));

        let open = retyped.map(|(case, entry)| {
            let before = km_of(&entry).to_string();
            // A file that came with the new value stays new in a further submission.
            let known_files = cases()
                .flat_map(|case| &case.corrections)
                .find(|earlier| earlier.fact == ODOMETER && earlier.before == before)
                .map_or_else(
                    || case.submitted_file_hashes(),
                    |earlier| earlier.known_files.clone(),
                );
            Correction {
                fact: ODOMETER.to_owned(),
                before,
                after: now.odometer.to_km().to_string(),
                status: CorrectionStatus::Open,
                confirmed_by: String::new(),
                is_confirmed_by_author: false,
                author: None,
                known_files,
            }
        });
        cases()
            .flat_map(Case::confirmed_mileage_corrections)
            .cloned()
            .chain(open)
            .collect()
    }
}
