//! `tongguan check`: checks whether a car may go to a market, from a file here or from a VIN at a running suite.

mod charges;
mod costs;
mod facts_file;
mod list;
mod list_results;
mod list_row;
mod local;
mod models;
mod parallel;
mod remote;
mod remote_charges;
mod result_file;
mod verdicts;

use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use clap::Args;
use time::Date;
use tongguan_answer::{
    AnswerCache, AnswerOrder, CarAnswer, Estimates, Tariffs as _, format_for_seller,
    format_for_terminal, format_with_explanation, is_refused, list_notes_for_seller,
    uses_old_rates, words,
};
use tongguan_destinations::Catalogue;
use tongguan_language::Language;
use tongguan_language::user_text::to_single_line;
use tongguan_lists::{ModelCatalogue, remove_prices_from_title};
use tongguan_rules::{Fact, Facts};
use tongguan_runtime::cli::LanguageArgs;
use tongguan_vocabulary::{CN_EXPORT, Clock, Vin, parse_day};

use self::charges::ChargeArgs;
use self::costs::CostArgs;
use self::facts_file::StatedCar;
pub(super) use self::list::{CarFacts, read_car_facts};
use self::local::LocalJudge;
use self::result_file::WorkbookArgs;
use self::verdicts::MarketVerdict;
use super::list_args::{ListArgs, is_car_list};
use super::{CommandError, join_texts, output, succeed_if};
use crate::Settings;
use crate::texts::text;

#[derive(Debug, Args)]
pub(super) struct CheckArgs {
    /// VIN, car list (.xlsx, .csv, .json, .xml, …) or JSON file with facts about a car.
    ///
    /// For a VIN, a running suite is asked; a file is checked without one. Example of facts: {"vehicle.category": "M1",
    /// "vehicle.first_registered": "2019-08"}
    #[arg(value_name = "FILE_OR_VIN")]
    car: String,
    /// Markets to check, by code or name, separated by commas, or `all`; China's own rules (CN-EXPORT) are always checked.
    ///
    /// Each car of a list is also checked for its own destination, so a list with destinations needs no --to.
    #[arg(long, value_name = "MARKETS", value_delimiter = ',', value_parser = super::rules::market_parser())]
    to: Vec<String>,
    /// With a file: answer as on this day, such as 2027-01-04; by default today in China.
    #[arg(long, value_name = "DAY", value_parser = parse_day_option)]
    on: Option<Date>,
    /// With a file: any car list that has power and displacement. A car that lacks them gets those of its model.
    ///
    /// The answer lists these values as assumptions. Your own values stay, except a rounded engine size such as 2.0T.
    #[arg(long = "catalogue", visible_alias = "catalog", value_name = "FILE")]
    model_list: Option<PathBuf>,
    /// With a VIN: JSON file with facts that the suite does not know, such as {"trip.arrival": "2027-06-01"}.
    #[arg(long, value_name = "FILE")]
    facts: Option<PathBuf>,
    /// With a VIN: address of the suite; by default `server.listen` of the configuration.
    #[arg(long, value_name = "URL")]
    server: Option<String>,
    /// With a VIN: access token, such as from `tongguan token --role integrator --tenant demo`.
    #[arg(long, env = "TONGGUAN_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// Print the result as JSON.
    #[arg(long)]
    json: bool,
    /// Explain the answer: the deciding rule, the papers, all assumptions, and each charge with its base, rate and source.
    #[arg(long)]
    why: bool,
    /// With a list: print the full answer of every car before the summary; --why does this too.
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    language_args: LanguageArgs,
    #[command(flatten)]
    result_args: WorkbookArgs,
    #[command(flatten)]
    charge_args: ChargeArgs,
    #[command(flatten)]
    cost_args: CostArgs,
    #[command(flatten)]
    list_args: ListArgs,
    #[command(flatten, next_help_heading = "Newer rules")]
    bundle_args: super::rules::BundleArgs,
}

fn parse_day_option(text: &str) -> Result<Date, String> {
    const YEARS: RangeInclusive<i32> = 2000..=2099;

    parse_day(text)
        .filter(|day| YEARS.contains(&day.year()))
        .ok_or_else(|| "is not a day of this century; use YYYY-MM-DD".to_owned())
}

impl CheckArgs {
    /// Checks a car list or a file of facts in this process, or a VIN at a running suite, whichever the argument is.
    pub(super) fn run(self, settings: &Settings) -> Result<(), CommandError> {
        let catalogue = &self.charge_args.catalogue_with_given_rates(
            &self.bundle_args.load_catalogue()?,
            super::rates::read_saved_rates(&settings.rates_folder(), self.language_args.language()),
            self.today(),
        )?;
        let path = Path::new(&self.car);

        if path.is_file() {
            super::rules::ensure_markets_have_rules(catalogue, &self.requested_markets(catalogue))?;
            let language = self.language_args.language();
            if self.server.is_some() {
                output::print_notice(text!(language, "cli-check-server-unused"));
            }
            let pricing = self.cost_args.read_pricing(language)?;
            let (models, model_rows) = self.read_models()?;
            let judge = LocalJudge {
                catalogue,
                pricing,
                models,
                model_rows,
                cache: AnswerCache::default(),
                today: self.today(),
                language,
            };
            if is_car_list(path) {
                return self.check_list(path, &judge);
            }
            self.validate_single_car_options()?;
            return self.check_facts_file(path, &judge);
        }

        let car = &self.car;
        let vin: Vin = car.parse().map_err(|error| {
            let is_file_name = path.extension().is_some_and(|ending| !ending.is_empty());
            CommandError::Input(if is_file_name && !path.exists() {
                text!(
                    self.language_args.language(),
                    "cli-check-no-file",
                    file = car
                )
            } else {
                format!("{car}: neither a file nor a valid VIN: {error}")
            })
        })?;
        self.validate_single_car_options()?;
        if self.bundle_args.has_bundle_file() {
            return Err(CommandError::Input(
                "a VIN is checked with the rules of the running suite; load the bundle there with `tongguan rules publish`"
                    .to_owned(),
            ));
        }

        if self.model_list.is_some() {
            return Err(CommandError::Input(
                "--catalogue needs a file of cars; with a VIN, state power and displacement with --facts".to_owned(),
            ));
        }

        if self.on.is_some() {
            return Err(CommandError::Input(
                "a running suite answers for its own day; with a VIN, state the planned days with --facts instead of --on".to_owned(),
            ));
        }

        let server = super::server_url(self.server.clone(), settings);
        super::block_on_new_runtime(self.check_vin(&server, settings, &vin))
    }

    /// The day on which the question is asked.
    fn today(&self) -> Date {
        self.on.unwrap_or_else(|| Clock::system().today_in_china())
    }

    /// The models of `--catalogue`, and the number of rows that taught them; none without that option.
    fn read_models(&self) -> Result<(ModelCatalogue, usize), CommandError> {
        let Some(path) = &self.model_list else {
            return Ok(Default::default());
        };
        let rows = models::read_model_rows(path, self.today(), self.language_args.language())?;
        Ok((ModelCatalogue::from_lines(rows.lines()), rows.taught_rows()))
    }

    /// Says how many cars the catalogue helped, because a title that differs gets nothing.
    fn describe_use_of_models(
        &self,
        judge: &LocalJudge<'_>,
        filled: usize,
        cars: usize,
    ) -> Option<String> {
        let path = self.model_list.as_ref()?;
        let counts = text!(
            self.language_args.language(),
            "cli-check-catalogue-used",
            rows = judge.model_rows,
            filled = filled,
            cars = cars
        );
        Some(format!("{}: {counts}", path.display()))
    }

    /// Fails if no market is named, or if an option is given that only a car list can use.
    fn validate_single_car_options(&self) -> Result<(), CommandError> {
        if self.to.is_empty() {
            return Err(self.missing_markets_error());
        }
        if self.result_args.has_file_name() || !self.list_args.given_options().is_empty() {
            return Err(CommandError::Input(format!(
                "{} is one car; --result, --key, --column, --unit and --default need a car list",
                self.car
            )));
        }
        Ok(())
    }

    fn missing_markets_error(&self) -> CommandError {
        let message = text!(self.language_args.language(), "cli-check-name-markets");
        CommandError::Input(message.to_owned())
    }

    /// Checks the car of a file of facts with the packs of this binary.
    fn check_facts_file(&self, path: &Path, judge: &LocalJudge<'_>) -> Result<(), CommandError> {
        let LocalJudge {
            catalogue,
            language,
            ..
        } = *judge;
        let StatedCar { title, facts } = facts_file::read_facts_file(path, judge.today, language)?;
        let markets = self.requested_markets(catalogue);

        let stated = facts.to_json();
        let car = judge.with_catalogue_values(&title, &facts, |name| stated.get(name));
        let filled = usize::from(car.is_known(Fact::CatalogueValues));
        if let Some(counts) = self.describe_use_of_models(judge, filled, 1) {
            output::print_notice(&counts);
        }

        let mut answer = judge.answer(&car, None, &markets);
        let mut verdicts = verdicts::evaluate_markets(catalogue, &facts, &markets);
        self.sort_markets(&mut answer);
        if self.charge_args.order().is_some() {
            verdicts::sort_in_order_of_answer(&mut verdicts, &answer);
        }
        let estimate = || judge.estimate(&car, None, &answer);

        if self.json {
            let estimates = estimate();
            let mut objects = verdicts::verdicts_to_json(&verdicts, &answer);
            charges::add_estimates_to_json(&mut objects, &estimates.main);
            output::print_json(&objects);
        } else {
            let mut name = car_name(&facts, language);
            if judge.pricing.is_some() || facts.is_known(Fact::PurchasePrice) {
                name = remove_prices_from_title(&name, |fact| facts.show(fact).value?.parse().ok());
            }
            output::print(&self.format_answer(&name, &answer, estimate));
            // The explanation has these notes already.
            for note in list_notes_for_seller(&answer).filter(|_| !self.why) {
                output::print_notice(note);
            }
            self.print_hints(catalogue, uses_old_rates(&answer));
        }

        let is_prohibited = verdicts.iter().any(MarketVerdict::is_prohibited);
        succeed_if(!is_prohibited && !is_refused(&answer))
    }

    /// The markets to check, without China's export rules, which are always checked. `all` means every destination; layers,
    /// which are rule packs shared by several markets, are no destinations.
    fn requested_markets(&self, catalogue: &Catalogue) -> Vec<String> {
        if !self.wants_all_markets() {
            return self.named_markets();
        }

        catalogue
            .iter()
            .filter(|pack| pack.is_country())
            .map(|pack| pack.market.clone())
            .collect()
    }

    /// Sorts the markets as the user asked. Otherwise a text about many markets begins with the best.
    fn sort_markets(&self, answer: &mut CarAnswer) {
        const MAX_UNSORTED_MARKETS: usize = 6;

        let is_long_text = !self.json && answer.markets.len() > MAX_UNSORTED_MARKETS;
        if let Some(order) = self
            .charge_args
            .order()
            .or(is_long_text.then_some(AnswerOrder::Verdict))
        {
            order.sort_markets(answer);
        }
    }

    /// The answer of one car under its name. Only `--why` needs the estimates.
    fn format_answer(
        &self,
        name: &str,
        answer: &CarAnswer,
        estimate: impl FnOnce() -> Estimates,
    ) -> String {
        let language = self.language_args.language();
        let mut text = String::new();
        if !name.is_empty() {
            text += &output::format_line(&to_single_line(name));
        }
        text += &if self.why {
            format_with_explanation(answer, &estimate(), language)
        } else {
            format_for_terminal(answer, language)
        };
        text + &format_for_seller(answer, language)
    }

    /// The hints are for the seller alone, so they are no part of the answer.
    fn print_hints(&self, catalogue: &Catalogue, has_old_rates: bool) {
        let language = self.language_args.language();
        let mut hints = Vec::new();

        if !self.why {
            hints.push(text!(language, "cli-check-see-why"));
        }
        if self.cost_args.is_for_buyer() {
            hints.push(text!(language, "costs-see-seller"));
        }
        // If the banks' rates are current, an old rate is one that no bank has.
        let may_be_updated = !catalogue
            .exchange_rates()
            .has_current_bank_tables(self.today());
        if has_old_rates && may_be_updated && !self.charge_args.has_rate_files() {
            hints.push(text!(language, "cli-rates-update-hint"));
        }
        if !hints.is_empty() && !self.json {
            output::print_notice(&hints.join(" · "));
        }
    }

    /// The markets in `--to`, without China's own rules.
    fn named_markets(&self) -> Vec<String> {
        self.to
            .iter()
            .filter(|market| *market != CN_EXPORT)
            .cloned()
            .collect()
    }

    fn wants_all_markets(&self) -> bool {
        self.to.iter().any(|market| market == "all")
    }
}

/// The make and model that the user stated.
fn car_name(facts: &Facts, language: Language) -> String {
    let make = facts
        .text(Fact::Make)
        .map(|make| words::make_name(make, language));
    join_texts(make.into_iter().chain(facts.text(Fact::Model)), " ")
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::*;
    use crate::cli::{Cli, Command};

    #[test]
    fn both_sample_lists_give_the_answer_that_the_readme_shows() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let readme = std::fs::read_to_string(root.join("README.md")).unwrap();
        let (_, from_answer) = readme.split_once("```text\n").unwrap();
        let (shown, _) = from_answer.split_once('…').unwrap();
        let catalogue = super::super::rules::builtin_catalogue().unwrap();
        let markets = ["RU", "KZ", "KE"].map(str::to_owned);
        let day = time::macros::date!(2027 - 01 - 01);

        let [english, chinese] = ["docs/stock.csv", "docs/stock.zh.csv"].map(|list| {
            let cars = read_car_facts(&root.join(list)).unwrap();
            let answers = cars.iter().map(|car| {
                catalogue.short_answer(&car.facts, None, &markets, day, Language::English)
            });
            answers
                .map(|answer| format_for_terminal(&answer, Language::English))
                .collect::<String>()
        });

        assert!(
            english.starts_with(&shown.replace("\n    ", " ")),
            "{english}"
        );
        assert_eq!(chinese, english);
    }

    #[test]
    fn unknown_car_make_is_printed_as_the_user_wrote_it() {
        let stated = serde_json::json!({ "vehicle.make": "某某牌", "vehicle.model": "X1" });
        let facts = Facts::from_json(&stated).unwrap();

        assert_eq!(car_name(&facts, Language::English), "某某牌 X1");
    }

    #[test]
    fn naming_china_in_the_markets_does_not_change_the_verdicts() {
        let catalogue = super::super::rules::builtin_catalogue().unwrap();
        let stated = serde_json::json!({ "vehicle.category": "M1", "vehicle.steering": "LHD" });
        let facts = Facts::from_json(&stated).unwrap();

        let answers = |to: &str| {
            let parsed = Cli::try_parse_from(["tongguan", "check", "car.json", "--to", to]);
            let Some(Command::Check(check)) = parsed.unwrap().command else {
                panic!("another command");
            };
            let markets = check.requested_markets(catalogue);
            let verdicts = verdicts::evaluate_markets(catalogue, &facts, &markets);
            verdicts::verdicts_to_json(&verdicts, &CarAnswer::default())
        };

        assert_eq!(answers("CN-EXPORT,KZ"), answers("KZ"));
        assert_eq!(answers("CN-EXPORT").len(), 1);
    }
}
