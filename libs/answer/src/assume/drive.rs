//! Completes what a listing says about the powertrain, the fuel and the power.

use tongguan_rules::Fact;

use super::CarWithAssumptions;

impl CarWithAssumptions {
    pub(super) fn assume_drive(&mut self) {
        self.limit_open_powertrain();
        self.assume_powertrain();

        match self.facts.word(Fact::Powertrain) {
            Some("BEV") => self.infer_drive_without_engine("electric"),
            Some("FCEV") => self.infer_drive_without_engine("hydrogen"),
            Some("MHEV" | "HEV" | "PHEV" | "EREV") => self.assume_fuel_of_hybrid(),
            None if self.is_open_hybrid() => self.assume_fuel_of_hybrid(),
            _ => {}
        }
    }

    /// A car without an engine has no fuel to ask for, and its power is that of its motors.
    fn infer_drive_without_engine(&mut self, fuel: &str) {
        self.infer_silently_if_unknown(Fact::Fuel, |facts| facts.set_text(Fact::Fuel, fuel));

        if let Some(power) = self.known_range(Fact::MotorPowerKw) {
            self.infer_range_silently(Fact::PowerKw, power.lo, power.hi);
        }
    }

    /// Hybrid cars in China run on petrol. Hybrid trucks and buses often do not.
    fn assume_fuel_of_hybrid(&mut self) {
        if self.facts.word(Fact::Category) == Some("M1") {
            self.assume_text(Fact::Fuel, "petrol");
        }
    }

    /// True for a hybrid of no stated kind, or a new-energy vehicle with an engine.
    fn is_open_hybrid(&self) -> bool {
        let is_true = |fact| self.facts.slot(fact).lo == 1;

        is_true(Fact::UnspecifiedHybrid)
            || is_true(Fact::UnspecifiedNewEnergy) && self.facts.slot(Fact::EngineCc).lo > 0
    }

    /// Assumes the powertrain that the fuel or the engine implies.
    fn assume_powertrain(&mut self) {
        let has_engine = self.facts.slot(Fact::EngineCc).lo > 0
            || self.facts.is_known(Fact::EmissionChina)
            || self.facts.is_known(Fact::EmissionEuro);

        match self.facts.word(Fact::Fuel) {
            Some("electric") => self.assume_text(Fact::Powertrain, "BEV"),
            Some("petrol" | "diesel" | "lpg" | "cng" | "lng" | "methanol" | "ethanol") => {
                self.assume_text(Fact::Powertrain, "ICE");
            }
            None if has_engine => self.assume_text(Fact::Powertrain, "ICE"),
            _ => {}
        }
    }

    /// Limits an unknown powertrain to the kinds that a vague word allows, so that none of them is assumed.
    fn limit_open_powertrain(&mut self) {
        let is_new_energy = self.facts.slot(Fact::UnspecifiedNewEnergy).lo == 1;
        let is_hybrid = self.is_open_hybrid();
        if !is_new_energy && !is_hybrid {
            return;
        }

        // The schema lists the powertrains from the least to the most electric.
        let first = if is_new_energy { "PHEV" } else { "MHEV" };
        let last = if is_hybrid { "EREV" } else { "FCEV" };

        let index_of = |code: &str| {
            let codes = Fact::Powertrain.kind().words();
            (0..)
                .zip(codes)
                .find(|(_, word)| **word == code)
                .map(|(index, _)| index)
        };
        if let Some((first, last)) = index_of(first).zip(index_of(last)) {
            self.infer_range_silently(Fact::Powertrain, first, last);
        }
    }
}
