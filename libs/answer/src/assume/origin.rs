//! Assumes where a listed car was registered and made.

use tongguan_rules::{Fact, Facts, Pack, decide_rules};

use super::CarWithAssumptions;

/// The main countries from which China imports cars, and China. The last one stands for all if a market treats them alike.
const USUAL_ORIGINS: [&str; 8] = ["JP", "DE", "US", "GB", "SK", "SE", "KR", "CN"];
/// The makes of Russia and Belarus, in lower case.
const UNUSUAL_MAKES: &str = "lada лада 拉达 vaz ваз uaz уаз 乌阿斯 gaz газ 嘎斯 kamaz камаз 卡玛斯 ural урал 乌拉尔 \
                             moskvich москвич aurus аурус maz маз belaz белаз belgee";

impl CarWithAssumptions {
    /// Assumes that the car is registered in China. Only its VIN shows that it was also made there.
    pub(super) fn assume_origin(&mut self, stated: &Facts, wmi: &str) {
        if !self.may_come_from_china() {
            return;
        }

        self.assume_text(Fact::LastRegistrationCountry, "CN");
        if wmi.starts_with('L') {
            self.assume_text(Fact::OriginCountry, "CN");
        }
        if self.facts.is_known(Fact::OriginCountry) {
            return;
        }

        let has_unusual_make = [Fact::Make, Fact::Model]
            .into_iter()
            .filter_map(|fact| stated.text(fact))
            .any(begins_with_unusual_make);
        // The codes of Russian and Belarusian makers lie in these ranges.
        let has_unusual_vin = matches!(
            wmi.as_bytes(),
            [b'E' | b'X', ..] | [b'Y' | b'Z', b'0'..=b'9', ..]
        );
        self.has_usual_origin = !has_unusual_make && !has_unusual_vin;
    }

    /// The same car on the condition that it was made in one of the usual countries. Returns `None` if the market's rules tell
    /// these countries apart, so that the seller must say which it is.
    pub(crate) fn with_usual_origin(&self, pack: &Pack) -> Option<Self> {
        let mut car = self.has_usual_origin.then(|| self.clone())?;
        let program = pack.program();

        let mut decisions = Vec::new();
        for country in USUAL_ORIGINS {
            car.facts.set_text(Fact::OriginCountry, country).ok()?;
            decisions.push(decide_rules(
                program,
                &car.facts.with_destination(&pack.market),
                program.admission_rules(),
            ));
        }
        decisions.dedup();

        car.conditions.push(Fact::OriginCountry);
        (decisions.len() == 1).then_some(car)
    }
}

fn begins_with_unusual_make(name: &str) -> bool {
    let name = name.to_lowercase();

    // The word must end there, because a Mazda is no MAZ.
    UNUSUAL_MAKES
        .split(' ')
        .filter_map(|make| name.strip_prefix(make))
        .any(|rest| !rest.starts_with(char::is_lowercase))
}
