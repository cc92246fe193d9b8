//! `tongguan doctor`: finds the problems of this deployment.

use clap::Args;
use tongguan_language::Language;
use tongguan_vocabulary::Clock;

use super::{CommandError, named_or_all_roles, output, succeed_if};
use crate::doctor::{Severity, examine_all};
use crate::report::pad_to_width;
use crate::texts::text;
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct DoctorArgs {
    /// Services to check; by default all.
    #[arg(value_name = "SERVICE")]
    roles: Vec<Role>,
    /// Language of the sentences: en, zh or ru. Codes, JSON and the causes of errors stay English.
    #[arg(long, value_name = "LANGUAGE")]
    lang: Option<Language>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

impl DoctorArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let language = self.lang.filter(|_| !self.json).unwrap_or_default();
        let roles = named_or_all_roles(self.roles);
        let findings = examine_all(&settings, &roles, &Clock::system(), language).await;
        let problems = findings
            .iter()
            .filter(|finding| finding.severity == Severity::Wrong)
            .count();

        if self.json {
            output::print_json(&findings);
        } else {
            for finding in &findings {
                let severity = match finding.severity {
                    Severity::Good => text!(language, "cli-doctor-good"),
                    Severity::Notice => text!(language, "cli-doctor-notice"),
                    Severity::Wrong => text!(language, "cli-doctor-wrong"),
                };
                output::print_line(&format!(
                    "{}  {} {}",
                    pad_to_width(severity, 6),
                    pad_to_width(&finding.part, 32),
                    finding.message
                ));
            }
            output::print_line(&match problems {
                0 => text!(language, "cli-doctor-nothing-wrong").to_owned(),
                count => text!(
                    language,
                    "cli-doctor-wrong-count",
                    count = count.to_string()
                ),
            });
        }

        succeed_if(problems == 0)
    }
}
