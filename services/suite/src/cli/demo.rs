//! `tongguan demo`: takes the sample dossiers through all steps and compares the results with the expected ones.

use std::path::{Path, PathBuf};
use std::slice;
use std::time::Instant;

use clap::Args;
use indicatif::ProgressBar;
use serde::Serialize;
use time::format_description::well_known::Rfc3339;
use tongguan_language::Message;
use tongguan_runtime::Installation as _;
use tongguan_runtime::cli::serve::run_with_telemetry;
use tongguan_runtime::cli::welcome;
use tongguan_runtime::config::Layers;
use tongguan_telemetry::LogFilter;
use tongguan_vocabulary::evidence::colour_from_code;

use super::clear::ensure_all_answered;
use super::files::ROOT_KEY_FILE;
use super::report_args::ReportArgs;
use super::serve::console;
use super::{CommandError, files, load_settings, output, succeed_if};
use crate::Settings;
use crate::demo_env::business::{OWN_COMPANY, build_sales};
use crate::demo_env::samples::TODAY;
use crate::demo_env::{
    DemoEnv, application, apply_for_licence, clock_and_ids, compare_with_expectation,
    simulator_config,
};
use crate::dossier::{self, Dossier};
use crate::journey::Outcome;
use crate::journey::sale::{Progress, Sale};
use crate::program_name::program_name;
use crate::report::AnsweredCase;
use crate::texts::{message, text};

/// The samples of the story that get no certificate, each with its heading.
const STOPPED_CARS: [(&str, Message); 3] = [
    ("16-kz-180-days-no-letter", message!("cli-story-zero-km")),
    ("30-ge-odometer-turned-back", message!("cli-story-clocked")),
    ("36-ke-left-hand-drive", message!("cli-story-banned")),
];
/// Width of the short output, so that it fits one screen.
const SHORT_OUTPUT_COLUMNS: usize = 100;

#[derive(Debug, Args)]
pub(super) struct DemoArgs {
    /// Print a line for every car, instead of the reasons of three.
    #[arg(long)]
    all: bool,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Add an invented company's sales, and keep the suite running on the configured ports; its clock continues from the date of the sample cars.
    #[arg(long)]
    stay: bool,
    /// Folder for databases and certificates; the files of an earlier run are deleted first.
    #[arg(long, value_name = "FOLDER", default_value = "data/demo")]
    folder: PathBuf,
    #[command(flatten)]
    report_args: ReportArgs,
}

/// Outcome of a dossier, compared with the expected one.
#[derive(Serialize)]
struct CheckedOutcome {
    #[serde(flatten)]
    outcome: Outcome,
    /// Differences from the dossier's expectation; empty if there are none.
    unexpected: Vec<String>,
}

impl DemoArgs {
    pub(super) async fn run(self, layers: &Layers) -> Result<(), CommandError> {
        if !self.stay {
            return self.play(layers, None).await;
        }

        // A demo that stays has metrics as any server has, the sample cars included. Log lines would tear its report apart.
        let telemetry = tongguan_telemetry::Config {
            log: "off".to_owned(),
            ..Default::default()
        };
        let work = async |log_filter| self.play(layers, Some(log_filter)).await;
        run_with_telemetry(&telemetry, "tongguan", work).await
    }

    async fn play(
        &self,
        layers: &Layers,
        log_filter: Option<LogFilter>,
    ) -> Result<(), CommandError> {
        let started_at = Instant::now();
        let dossiers: Vec<Dossier> = dossier::samples()
            .into_iter()
            .map(|(name, text)| dossier::parse(name, text))
            .collect::<Result<_, _>>()
            .map_err(CommandError::invalid_input)?;

        let settings = self.demo_settings(layers)?;
        let _lock = files::empty_and_lock_folder(&self.folder)?;
        let (sales, applied_cars) = if self.stay {
            let scans = self.folder.join("scans");
            (build_sales()?, application::build_cars(&scans)?)
        } else {
            Default::default()
        };

        let sold = sales
            .iter()
            .flat_map(|sale| &sale.cars)
            .map(|car| &car.dossier);
        let applied = applied_cars.iter().map(|car| &car.dossier);
        let all_cars: Vec<Dossier> = sold.chain(&dossiers).chain(applied).cloned().collect();
        let oldest_car = sales
            .first()
            .map_or(&dossiers[0], |sale| &sale.cars[0].dossier);
        let env = DemoEnv::with_simulator_config(
            settings,
            clock_and_ids(slice::from_ref(oldest_car)),
            simulator_config(&all_cars),
        )
        .await?;
        let language = self.report_args.language_args.language();
        if !self.json {
            let today = TODAY.to_string();
            output::print_line(&text!(language, "cli-demo-start", day = today));
            output::print_line("");
        }

        let bar = output::car_progress_bar(all_cars.len() - applied_cars.len());
        let selling = env.play_sales(&sales, |sale| bar.inc(sale.cars.len() as u64));
        if let Err(error) = Box::pin(selling).await {
            output::print_notice(&format!("Some of the company's sales are missing: {error}"));
        }
        env.advance_to(TODAY);

        let gateway_answer = if self.tells_story() {
            env.ask_as_marketplace(&dossiers[0], language).await
        } else {
            None
        };
        let results = self.run_dossiers(&env, &dossiers, &bar).await?;
        self.print_results(&dossiers, &results, gateway_answer.as_deref(), started_at)?;

        if self.stay {
            let applying =
                apply_for_licence(&env.started.suite, &env.tenant, &env.clock, &applied_cars);
            if let Err(error) = applying.await {
                output::print_notice(&format!("No application waits for the officer: {error}"));
            }
            let declaration = match Box::pin(env.declare_licensed_sale(&sales)).await {
                Ok(Some(declaration)) => Some(files::save_declaration(&declaration, &self.folder)?),
                Ok(None) => None,
                Err(error) => {
                    output::print_notice(&format!("No declaration waits for customs: {error}"));
                    None
                }
            };
            self.print_welcome(&env, &dossiers[0], &sales, declaration.as_deref());
            Box::pin(env.serve(log_filter)).await?;
        } else {
            env.stop().await;
        }

        ensure_all_answered(results.iter().map(|result| &result.outcome))?;
        succeed_if(results.iter().all(|result| result.unexpected.is_empty()))
    }

    /// True if the first car's way is told step by step, instead of its whole report.
    fn tells_story(&self) -> bool {
        let details = self.report_args.details;
        !self.json && !details.why && !details.qr
    }

    /// The demo keeps its data apart from the installation. If it stays, the configuration gives its ports and its time
    /// for a readiness check.
    fn demo_settings(&self, config_layers: &Layers) -> Result<Settings, CommandError> {
        let mut settings = Settings::in_folder(&self.folder);
        if self.stay {
            let configured = load_settings(config_layers)?.settings;
            settings.console.is_demo = true;
            settings.server.listen = configured.server.listen;
            settings.admin.0.listen = configured.admin.0.listen;
            settings.gateway.service.readiness_wait_ms =
                configured.gateway.service.readiness_wait_ms;
        }
        Ok(settings)
    }

    /// Prints the addresses of the running demo, with links and commands for the parties of a dossier.
    fn print_welcome(
        &self,
        env: &DemoEnv,
        dossier: &Dossier,
        sales: &[Sale],
        declaration: Option<&Path>,
    ) {
        let inspection_body = dossier
            .inspection_body
            .as_ref()
            .map_or("", |body| body.organisation.as_str());
        let started = &env.started;
        let url = started.url();

        let mut lines = vec![
            welcome::format_ports(started),
            format!("  JSON    {url}/v1/…   {url}/openapi.json"),
            format!("  docs    {url}/docs"),
            console::format_exporter_sign_in_line(started, env.tenant.clone(), OWN_COMPANY.code),
        ];
        lines.extend(console::format_officer_lines(started));
        lines.extend(console::format_inspector_and_sandbox_lines(
            started,
            &env.tenant,
            inspection_body,
        ));
        lines.extend(describe_cars_in_the_yard(sales));
        lines.extend(declaration.map(|path| {
            format!(
                "  border  {} is an export declaration that waits for customs",
                path.display()
            )
        }));
        lines.extend(started.suite.simulator.map(|address| {
            format!("  records http://{address}   SIMULATED national maintenance-record system")
        }));
        lines.push(self.example_commands(env, dossier));
        lines.push("Nothing here is an official permit. Ctrl-C stops.".to_owned());

        output::print_notice(&lines.join("\n"));
    }

    /// Takes the dossiers through all steps, saves their certificates, and compares each outcome with the expected one.
    async fn run_dossiers(
        &self,
        env: &DemoEnv,
        dossiers: &[Dossier],
        bar: &ProgressBar,
    ) -> Result<Vec<CheckedOutcome>, CommandError> {
        let outcomes = env.run_all(dossiers, || bar.inc(1)).await;
        bar.finish_and_clear();

        let mut results = Vec::new();
        for (dossier, mut outcome) in dossiers.iter().zip(outcomes) {
            files::save_certificate_of_outcome(&mut outcome, &self.folder.join("certificates"))?;
            results.push(CheckedOutcome {
                unexpected: compare_with_expectation(dossier, &outcome),
                outcome,
            });
        }
        Ok(results)
    }

    /// Prints the story of the first car, some or all of the others, and the number of expected results.
    fn print_results(
        &self,
        dossiers: &[Dossier],
        results: &[CheckedOutcome],
        gateway_answer: Option<&str>,
        started_at: Instant,
    ) -> Result<(), CommandError> {
        if self.json {
            output::print_json(&serde_json::json!({ "results": results }));
            return Ok(());
        }

        let details = self.report_args.details;
        let is_short = !self.all && !details.why;
        let mut formatter = self.report_args.formatter()?;
        if is_short {
            let columns = formatter.columns.unwrap_or(SHORT_OUTPUT_COLUMNS);
            formatter.columns = Some(columns.min(SHORT_OUTPUT_COLUMNS));
        }

        let cars: Vec<AnsweredCase<'_>> = (1..)
            .zip(dossiers.iter().zip(results))
            .map(|(number, (dossier, result))| {
                let mut car =
                    AnsweredCase::new(number, dossier, &result.outcome, formatter.catalogue);
                // For a user's own car, the real licence is still to come. For an invented car, the simulated one is all.
                if result.outcome.certificate.is_some() {
                    car.answer.steps.clear();
                }
                car
            })
            .collect();

        if details.why {
            for car in &cars {
                output::print_line(&formatter.describe_car(car, details));
            }
        } else {
            let story = gateway_answer.and_then(|answer| {
                formatter.tell_way_to_certificate(&cars[0], &dossiers[0], answer)
            });
            output::print_line(&story.unwrap_or_else(|| formatter.describe_car(&cars[0], details)));
        }
        if is_short {
            for (name, heading) in STOPPED_CARS {
                if let Some(car) = cars.iter().find(|car| car.outcome.name == name) {
                    let heading = heading.text(formatter.language);
                    output::print_line(&formatter.tell_why_stopped(heading, car));
                }
            }
        } else if !details.why {
            output::print_line(&formatter.tabulate_cars(&Vec::from_iter(&cars[1..])));
        }
        output::print_line(&formatter.format_counts_by_status(&cars));

        for result in results {
            for difference in &result.unexpected {
                output::print_line(&format!("UNEXPECTED {}: {difference}", result.outcome.name));
            }
        }

        output::print_line(&text!(
            formatter.language,
            "cli-demo-end",
            expected = results
                .iter()
                .filter(|result| result.unexpected.is_empty())
                .count(),
            total = results.len(),
            certificates = results
                .iter()
                .filter(|result| result.outcome.certificate.is_some())
                .count(),
            folder = self.folder.join("certificates").display().to_string(),
            seconds = format!("{:.1}", started_at.elapsed().as_secs_f64()),
        ));
        if is_short && !self.stay {
            output::print_line(text!(formatter.language, "cli-demo-more"));
        }
        Ok(())
    }

    /// Example commands for the running demo. The demo has its own issuer key and its own day, independent of the configuration.
    fn example_commands(&self, env: &DemoEnv, dossier: &Dossier) -> String {
        let program = program_name();
        let started = &env.started;
        let certificates = self.folder.join("certificates").display().to_string();

        format!(
            "  token   TONGGUAN_ACCESS__ISSUER_KEY='{}' {program} token --role exporter --tenant {} --organisation {}\n  \
               verify  {program} verify {certificates}/FILE --vin VIN --root {certificates}/{ROOT_KEY_FILE} --accept-test --server http://{} --at {}",
            started.settings.issuer_key().display(),
            env.tenant,
            dossier.exporter.code,
            started.process.address(),
            env.clock.now().format(&Rfc3339).unwrap_or_default(),
        )
    }
}

/// Lines with the values that an inspector reads off a real car. The inspection form hides the registered values, and refuses
/// a report that differs from them, so the demo's user needs these lines.
fn describe_cars_in_the_yard(sales: &[Sale]) -> impl Iterator<Item = String> {
    sales
        .iter()
        .filter(|sale| sale.progress == Progress::TakenOn)
        .flat_map(|sale| &sale.cars)
        .filter_map(|car| car.dossier.inspection.as_ref()?.vehicle.as_ref())
        .map(|car| {
            let km = car
                .odometer
                .and_then(|odometer| odometer.value)
                .unwrap_or_default();
            format!(
                "  car     {} in the yard has the engine number {}, the colour {}, and {km} km",
                car.vin,
                car.engine_number,
                colour_from_code(&car.colour)
            )
        })
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use tokio::task::JoinSet;
    use tongguan_api::clearance::v1::ListCasesRequest;
    use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
    use tongguan_rpc::remote;
    use tongguan_vocabulary::Ids;

    use super::*;
    use crate::cli::{Cli, Command};
    use crate::client::with_bearer;

    fn parse_command(line: &str) -> Command {
        let words = line.split_ascii_whitespace();
        Cli::try_parse_from(words).unwrap().command.unwrap()
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn example_commands_work_against_the_running_demo() {
        let folder = std::env::temp_dir().join(format!("tongguan-demo-{}", Ids::random().next()));
        let (name, text) = dossier::samples()[0];
        let dossiers = [dossier::parse(name, text).unwrap()];
        let env = Box::pin(DemoEnv::set_up(Settings::in_folder(&folder), &dossiers))
            .await
            .unwrap();
        let demo = DemoArgs {
            all: false,
            json: true,
            stay: true,
            folder: folder.clone(),
            report_args: ReportArgs::default(),
        };
        demo.run_dossiers(&env, &dossiers, &ProgressBar::hidden())
            .await
            .unwrap();
        let commands = demo.example_commands(&env, &dossiers[0]);
        let address = format!("http://{}", env.started.process.address());
        let shutdown = env.started.process.shutdown.clone();
        let mut serving = JoinSet::new();
        serving.spawn(env.serve(None));

        let (token, verify) = commands.split_once("\n  verify ").unwrap();
        let token = token.trim_start_matches("  token ").trim_start();
        let (key, rest) = token.split_once('=').unwrap();
        let (file, token) = rest[1..].split_once('\'').unwrap();
        let layers = Layers::defaults().with_variable(key, file);
        let loaded = layers.load::<Settings>().unwrap();
        let Command::Token(token) = parse_command(token) else {
            panic!("{commands}");
        };
        let request = with_bearer(
            &token.mint_token(&loaded.settings).unwrap(),
            ListCasesRequest::default(),
        );
        let mut client = ExportClearanceClient::new(remote(&address).unwrap());
        let cases = client.list_cases(request).await.unwrap().into_inner().cases;
        assert_eq!(cases.len(), 1, "{cases:?}");

        let verify = verify
            .replace("FILE", &format!("{}.png", dossiers[0].name))
            .replace("VIN", &dossiers[0].vehicle.vin);
        let Command::Verify(verify) = parse_command(&verify) else {
            panic!("{commands}");
        };
        verify.run(Ok(loaded)).await.unwrap();

        shutdown.stop();
        serving.join_next().await.unwrap().unwrap().unwrap();
        std::fs::remove_dir_all(folder).unwrap();
    }
}
