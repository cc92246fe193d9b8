//! Takes the values that the reader of a list guessed as assumptions. They give a figure, but never decide between yes and no.

use time::Date;
use tongguan_rules::{Fact, Facts, day};

use super::CarWithAssumptions;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Guesses {
    Taken,
    Doubted,
}

impl CarWithAssumptions {
    /// The reader writes its guesses as `vehicle.power_kw=194;vehicle.fuel=petrol`. A known fact beats them.
    pub(super) fn apply_guesses(&mut self, stated: &Facts, today: Date, guesses: Guesses) {
        let Some(entries) = stated.text(Fact::Guesses) else {
            return;
        };

        for (name, value) in entries.split(';').filter_map(|entry| entry.split_once('=')) {
            let Some(fact) = Fact::from_name(name).filter(|fact| self.may_guess(*fact, value))
            else {
                continue;
            };
            let value = match fact {
                Fact::PowerKw | Fact::EngineCc | Fact::EngineCcRounded => {
                    serde_json::from_str(value).unwrap_or_default()
                }
                _ => serde_json::Value::from(value),
            };
            if self.facts.read_fact(name, &value).is_err() || !self.facts.is_known(fact) {
                continue;
            }

            let last = self.facts.slot(fact).hi;
            if fact == Fact::FirstRegistered && last > day::from_date(today) {
                self.facts.forget(fact);
            } else if guesses == Guesses::Doubted {
                self.doubt_guess(fact, last);
            } else if fact != Fact::EngineCcRounded {
                self.guesses.push(fact);
            }
        }
        self.facts.derive_implied_facts();
    }

    fn may_guess(&self, fact: Fact, value: &str) -> bool {
        let has_no_engine = matches!(self.facts.word(Fact::Powertrain), Some("BEV" | "FCEV"));
        !self.facts.is_known(fact)
            && match fact {
                Fact::FirstRegistered => !self.is_unregistered(),
                Fact::PowerKw => true,
                Fact::EngineCc => !has_no_engine,
                Fact::EngineCcRounded => self.guesses.contains(&Fact::EngineCc),
                // Pickups, vans and trucks often run on diesel.
                Fact::Fuel => {
                    value == "petrol"
                        && !has_no_engine
                        && self.facts.word(Fact::Category) == Some("M1")
                }
                Fact::Powertrain => {
                    value == "BEV"
                        && !self.facts.is_known(Fact::Fuel)
                        && self.facts.slot(Fact::EngineCc).lo <= 0
                }
                _ => false,
            }
    }

    /// A guessed date may be that of the advertisement. If nothing else shows the car's age, the car may be many years older.
    fn doubt_guess(&mut self, fact: Fact, last: i64) {
        const MAX_AGE_MONTHS: i64 = 120;

        self.facts.forget(fact);
        if fact == Fact::FirstRegistered
            && !self.facts.is_known(Fact::ModelYear)
            && !self.facts.is_known(Fact::Manufactured)
        {
            self.infer_range_silently(fact, day::add_months(last, -MAX_AGE_MONTHS), last);
        }
    }
}
