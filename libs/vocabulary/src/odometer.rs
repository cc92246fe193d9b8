//! Odometer readings: a number is meaningless without its unit.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Unit of an odometer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum OdometerUnit {
    /// Kilometres.
    Km,
    /// Statute miles of 1.609344 km.
    Mile,
}

/// An odometer value in the meter's own unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Odometer {
    /// The number shown, 0 to 9,999,999.
    pub value: u32,
    /// The unit it is shown in.
    pub unit: OdometerUnit,
}

impl Odometer {
    /// The largest number a meter of seven digits shows.
    pub const MAX: u32 = 9_999_999;

    /// A reading in kilometres.
    pub fn km(value: u32) -> Self {
        Self {
            value,
            unit: OdometerUnit::Km,
        }
    }

    /// The distance in whole kilometres, rounded down.
    pub fn to_km(self) -> u32 {
        const MILLIMETRES_PER_MILE: u64 = 1_609_344;
        const MILLIMETRES_PER_KM: u64 = 1_000_000;

        match self.unit {
            OdometerUnit::Km => self.value,
            OdometerUnit::Mile => {
                (u64::from(self.value) * MILLIMETRES_PER_MILE / MILLIMETRES_PER_KM) as u32
            }
        }
    }
}

/// A reading in kilometres, with the distances that it can stand for.
///
/// Sellers round: a list's 4.6万 km is any distance from 45,500 to 46,999, because people round down or to the nearest number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Mileage {
    km: u32,
    /// The step to which the value may be rounded; 0 if it is exact.
    step_km: u32,
}

impl Mileage {
    /// A reading that somebody took from the meter.
    pub fn exact(odometer: Odometer) -> Self {
        Self {
            km: odometer.to_km(),
            step_km: 0,
        }
    }

    /// A reading that a seller or an exporter stated. A round number counts as rounded to its last digit that is not 0, but to
    /// 10,000 only from 100,000 on: a list's 1万 means 1.0万.
    pub fn declared(odometer: Odometer) -> Self {
        let steps: &[u32] = match odometer.value {
            0 => &[],
            1..100_000 => &[1_000, 100],
            _ => &[10_000, 1_000, 100],
        };

        let step = steps
            .iter()
            .copied()
            .find(|step| odometer.value.is_multiple_of(*step));
        let step = Odometer {
            value: step.unwrap_or_default(),
            ..odometer
        };
        Self {
            km: odometer.to_km(),
            step_km: step.to_km(),
        }
    }

    /// The step to which the value may be rounded; 0 if it is exact.
    pub fn step_km(self) -> u32 {
        self.step_km
    }

    /// The shortest distance that the reading can stand for.
    pub fn lowest_km(self) -> u32 {
        self.km.saturating_sub(self.step_km / 2)
    }

    fn highest_km(self) -> u32 {
        self.km + self.step_km.saturating_sub(1)
    }

    /// True if this is a rounded form of an exact reading.
    pub fn is_rounding_of(self, exact: Self) -> bool {
        self.step_km > 0
            && exact.step_km == 0
            && (self.lowest_km()..=self.highest_km()).contains(&exact.km)
    }

    /// The kilometres by which a later reading lies below this one, beyond what rounding explains. Two rounded readings are
    /// compared as they are: the same seller would round both alike.
    pub fn drop_km_to(self, later: Self) -> u32 {
        if self.step_km > 0 && later.step_km > 0 {
            return self.km.saturating_sub(later.km);
        }
        self.lowest_km().saturating_sub(later.highest_km())
    }
}

impl fmt::Display for Odometer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.unit {
            OdometerUnit::Km => write!(f, "{} km", self.value),
            OdometerUnit::Mile => write!(f, "{} mi", self.value),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_explains_a_lower_reading_only_within_its_step() {
        let exact = |km| Mileage::exact(Odometer::km(km));
        let declared = |km| Mileage::declared(Odometer::km(km));

        for (earlier, later, drop_km) in [
            (declared(46_000), exact(45_780), 0),
            (declared(46_000), exact(45_000), 500),
            (exact(45_780), declared(45_000), 0),
            (exact(45_780), declared(44_000), 781),
            (declared(10_000), exact(5_000), 4_500),
            (declared(120_000), exact(117_300), 0),
            (declared(46_010), exact(45_780), 230),
            (exact(46_000), exact(45_780), 220),
            (declared(50_000), declared(46_000), 4_000),
        ] {
            assert_eq!(earlier.drop_km_to(later), drop_km, "{earlier:?} {later:?}");
        }
    }

    #[test]
    fn a_mile_is_1609_metres() {
        let meter = Odometer {
            value: 1_000,
            unit: OdometerUnit::Mile,
        };
        assert_eq!(meter.to_km(), 1_609);
    }
}
