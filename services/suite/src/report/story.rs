//! The demo's story: one car through the six services to its certificate, and cars that are stopped, each with its whole reason.

use serde::Deserialize;
use tongguan_answer::format_number;
use tongguan_api::clearance::v1::reason::Weight;
use tongguan_border::demands::read_demands;
use tongguan_certificate::Verdict;
use tongguan_rules::Fact;

use super::car_report::{abbreviate_paths, last_day_to_leave};
use super::columns::{pad_to_width, wrap_text};
use super::{AnsweredCase, ReportFormatter};
use crate::Role;
use crate::answer::to_exact_day;
use crate::dossier::Dossier;
use crate::texts::text;

/// The width of the longest name of a service, and a gap.
const SERVICE_WIDTH: usize = 14;

impl ReportFormatter<'_> {
    /// A line for each service, and the statement of the four demands. `gateway_answer` is what the gateway told a marketplace about the car.
    ///
    /// Returns `None` unless the car has a valid certificate and a consistent mileage, because the lines say so.
    pub(crate) fn tell_way_to_certificate(
        &self,
        car: &AnsweredCase<'_>,
        dossier: &Dossier,
        gateway_answer: &str,
    ) -> Option<String> {
        let language = self.language;
        let issued = car.outcome.certificate.as_ref()?;
        let case = car.outcome.case.as_ref()?;
        let facts: serde_json::Value =
            serde_json::from_str(&case.decision.as_ref()?.facts_json).ok()?;
        if issued.offline.verdict != Verdict::Valid
            || facts["maintenance.odometer_verdict"] != "consistent"
        {
            return None;
        }

        let registered = self.format_day(to_exact_day(dossier.vehicle.first_registered)?);
        let inspected = self.format_day(to_exact_day(dossier.inspection.as_ref()?.date)?);
        let km = u32::deserialize(&facts[Fact::OdometerKm.name()]).ok()?;
        let visits = dossier.simulated_records.as_ref()?.file.visits.len();
        let last_day = self.format_day(last_day_to_leave(car)?.day);
        let market = self.market_name(&car.outcome.destination);

        let steps = [
            (
                Role::Gateway,
                text!(language, "cli-story-gateway", answer = gateway_answer),
            ),
            (
                Role::Registry,
                text!(language, "cli-story-registry", day = registered),
            ),
            (
                Role::Inspection,
                text!(
                    language,
                    "cli-story-inspection",
                    day = inspected,
                    km = format_number(&km.to_string(), language)
                ),
            ),
            (
                Role::Maintenance,
                text!(language, "cli-story-maintenance", visits = visits),
            ),
            (
                Role::Destinations,
                text!(language, "cli-story-destinations", market = market),
            ),
            (
                Role::Clearance,
                text!(
                    language,
                    "cli-story-clearance",
                    documents = case.documents.len(),
                    day = last_day
                ),
            ),
        ];

        let mut out = text!(
            language,
            "cli-story-heading",
            vin = &car.outcome.vin,
            trip = self.describe_trip(car)
        ) + "\n\n";
        for (role, sentence) in steps {
            self.write_step(&mut out, role.name(), &sentence);
        }
        let verified = text!(language, "cli-story-verified");
        self.write_step(&mut out, text!(language, "cli-label-certificate"), verified);
        self.write_step(&mut out, "", &abbreviate_paths(&issued.files));

        out.extend(["\n", text!(language, "demand-heading"), "\n"]);
        for line in read_demands(&issued.certificate.demands, language) {
            let (kind, level) = (line.kind.label(language), line.level.label(language));
            out.extend(["  ", kind, " [", level, "]\n"]);
            self.write_step(&mut out, "", &line.text);
        }
        Some(out)
    }

    /// A car that does not get its certificate, with every reason that stops it, and the next step.
    pub(crate) fn tell_why_stopped(&self, heading: &str, car: &AnsweredCase<'_>) -> String {
        let reasons = car
            .outcome
            .case
            .iter()
            .flat_map(|case| &case.decision)
            .flat_map(|decision| &decision.reasons)
            .filter(|reason| matches!(reason.weight(), Weight::Refuses | Weight::Asks))
            .map(|reason| format!("{} ({})", self.rule_text(reason).trim_end(), reason.rule_id));

        let mut out = format!("{heading}\n{}\n", self.format_headline(car).trim_end());
        self.write_paragraphs(&mut out, text!(self.language, "cli-label-because"), reasons);
        self.write_next_steps(&mut out, car);
        out
    }

    fn write_step(&self, out: &mut String, mut label: &str, sentence: &str) {
        for line in wrap_text(sentence, self.page_width() - SERVICE_WIDTH) {
            out.extend([&pad_to_width(label, SERVICE_WIDTH), &line, "\n"]);
            label = "";
        }
    }
}
