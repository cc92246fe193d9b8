//! `tongguan doctor`: finds the problems of this deployment.

use clap::Args;
use tongguan_vocabulary::Clock;

use super::{CommandError, named_or_all_roles, output, succeed_if};
use crate::doctor::{Severity, examine_all};
use crate::{Role, Settings};

#[derive(Debug, Args)]
pub(super) struct DoctorArgs {
    /// Services to check; by default all.
    #[arg(value_name = "SERVICE")]
    roles: Vec<Role>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
}

impl DoctorArgs {
    pub(super) async fn run(self, settings: Settings) -> Result<(), CommandError> {
        let roles = named_or_all_roles(self.roles);
        let findings = examine_all(&settings, &roles, &Clock::system()).await;
        let problems = findings
            .iter()
            .filter(|finding| finding.severity == Severity::Wrong)
            .count();

        if self.json {
            output::print_json(&findings);
        } else {
            for finding in &findings {
                let severity = match finding.severity {
                    Severity::Good => "ok    ",
                    Severity::Notice => "notice",
                    Severity::Wrong => "WRONG ",
                };
                output::print_line(&format!(
                    "{severity}  {:<32} {}",
                    finding.part, finding.message
                ));
            }
            output::print_line(&match problems {
                0 => "nothing is wrong".to_owned(),
                count => format!("{count} wrong"),
            });
        }

        succeed_if(problems == 0)
    }
}
