//! `tongguan rules`: shows, tests, compares and publishes rule packs and tariffs, and helps to write them.

mod bundle;
mod compare;
mod compare_charges;
mod due;
mod examples;
mod new_pack;
mod publish;
mod published;
mod show;

use std::path::{Path, PathBuf};

use clap::builder::{StringValueParser, TypedValueParser};
use clap::{Args, Subcommand};
use tongguan_destinations::{Catalogue, declared_market, embedded_catalogue};
use tongguan_rules::{Pack, Rule, SourceKind};
use tongguan_runtime::config::Layers;

pub(super) use self::bundle::BundleArgs;
use super::{CommandError, join_texts, output};

#[derive(Debug, Args)]
pub(super) struct RulesArgs {
    #[command(subcommand)]
    command: Command,
    /// Print the result as JSON.
    #[arg(long, global = true)]
    json: bool,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// List the markets, or show the rules of one.
    Show {
        /// Market or tariff, such as KE, CN-EXPORT or RU-TARIFF; without it, the markets are listed.
        #[arg(value_parser = market_parser())]
        market: Option<String>,
        /// Print the sources of each market as a Markdown table.
        #[arg(long, conflicts_with = "market")]
        markdown: bool,
    },
    /// Run every example, check the sources, and find rules that never apply or contradict each other.
    Test {
        /// Pack files to test in addition to the built-in packs.
        files: Vec<PathBuf>,
        /// Test only the given files, and test them again each time one is saved.
        #[arg(long)]
        watch: bool,
    },
    /// Compare two versions of a pack, and on request their answers for a list of cars.
    Diff {
        /// Older pack file; if only one file is given, it is compared with the built-in pack.
        old: PathBuf,
        /// Newer pack file.
        new: Option<PathBuf>,
        /// Car list; prints each car whose answer or charges differ between the versions.
        #[arg(long, value_name = "LIST")]
        cars: Option<PathBuf>,
    },
    /// List the rules and tariffs that must be read again at their source.
    Due(due::DueArgs),
    /// List the rule versions in a running suite: proposed, scheduled, in force and replaced.
    Published(published::PublishedArgs),
    /// List the facts that rules can use, with their types and possible values.
    Facts {
        /// List only facts whose name contains this text.
        search: Option<String>,
    },
    /// Create a pack file to edit: the market's built-in rules with a new version number, or a template.
    New {
        /// Market or tariff, such as KE or KE-TARIFF; one that the program lacks gets a template.
        #[arg(value_parser = market_parser())]
        market: String,
        /// File to create; by default the market's code with .yaml.
        file: Option<PathBuf>,
    },
    /// Print the public key of a key that signs bundles; the key is created if its file does not exist.
    Key {
        /// File of the private key.
        file: PathBuf,
    },
    /// Write all packs and tariffs as one signed bundle.
    Export(bundle::ExportArgs),
    /// Verify a bundle, and show what it would change in a running suite; nothing is published.
    Import(publish::ImportArgs),
    /// Verify a bundle, and sign its newer packs in a running suite; two people must each run this.
    Publish(publish::PublishArgs),
}

/// The packs of this binary; a pack that does not load is a build error.
pub(super) fn builtin_catalogue() -> Result<&'static Catalogue, CommandError> {
    embedded_catalogue().as_ref().map_err(|problems| {
        let lines = join_texts(problems, "\n  ");
        CommandError::Unreachable(format!("the packs do not load:\n  {lines}"))
    })
}

/// Name of a rule's source: its instrument, or else its title.
fn source_name(rule: &Rule) -> &str {
    let source = &rule.source;
    source
        .instrument
        .as_deref()
        .or(source.title.as_deref())
        .unwrap_or_default()
}

/// The kind of a rule's source, in words.
fn describe_source_kind(kind: Option<SourceKind>) -> &'static str {
    match kind {
        Some(SourceKind::LegalText) => "legal text",
        Some(SourceKind::OfficialPage) => "official page",
        Some(SourceKind::Secondary) => "secondary source",
        Some(SourceKind::None) => "no source",
        None => "kind of source not stated",
    }
}

/// Reads a market from the command line: a code in any letter case, or a name such as Poland. Any other text is checked later.
pub(super) fn market_parser() -> impl TypedValueParser<Value = String> {
    StringValueParser::new().map(|text| resolve_market_name(&text))
}

fn resolve_market_name(text: &str) -> String {
    if text.eq_ignore_ascii_case("all") {
        return "all".to_owned();
    }
    let Ok(catalogue) = embedded_catalogue() else {
        return text.to_owned();
    };

    let code = text.trim().to_ascii_uppercase();
    match catalogue
        .find(&code)
        .or_else(|| catalogue.find_by_name(text))
    {
        Some(pack) => pack.market.clone(),
        // A server may have markets that the program lacks.
        None if code.len() == 2 || code.contains('-') => code,
        None => text.to_owned(),
    }
}

/// Returns an error that names every market without a rule pack.
pub(super) fn ensure_markets_have_rules(
    catalogue: &Catalogue,
    markets: &[String],
) -> Result<(), CommandError> {
    // The catalogue also holds tariffs, which are no markets.
    let problems: Vec<String> = markets
        .iter()
        .filter(|market| {
            catalogue
                .find(market)
                .is_none_or(|pack| pack.tariff.is_some())
        })
        .map(|market| describe_unknown_market(catalogue, market))
        .collect();
    if problems.is_empty() {
        return Ok(());
    }
    Err(CommandError::Input(problems.join("\n")))
}

/// Message for a market without a rule pack.
fn describe_unknown_market(catalogue: &Catalogue, market: &str) -> String {
    let similar_codes = catalogue.suggest_codes(market).join(", ");
    if similar_codes.is_empty() {
        format!("no rule pack for {market}; `tongguan rules show` lists the markets")
    } else {
        format!("no rule pack for {market}; similar codes: {similar_codes}")
    }
}

impl RulesArgs {
    pub(super) fn run(self, layers: &Layers) -> Result<(), CommandError> {
        let catalogue = builtin_catalogue()?;

        match self.command {
            Command::Show { markdown: true, .. } => {
                output::print(&show::tabulate_sources(catalogue));
                Ok(())
            }
            Command::Show { market: None, .. } => {
                show::print_markets(catalogue, self.json);
                Ok(())
            }
            Command::Show {
                market: Some(market),
                ..
            } => {
                let pack = catalogue.find(&market).ok_or_else(|| {
                    CommandError::Input(describe_unknown_market(catalogue, &market))
                })?;
                output::print_json_or_text(self.json, pack.content(), || show::describe_pack(pack));
                Ok(())
            }
            Command::Test { files, watch: true } => {
                examples::test_files_on_each_save(catalogue, &files)
            }
            Command::Test { files, .. } => examples::test_packs(catalogue, &files, self.json),
            Command::Diff { old, new, cars } => compare::compare_pack_files(
                catalogue,
                &old,
                new.as_deref(),
                cars.as_deref(),
                self.json,
            ),
            Command::Due(due) => due.run(catalogue, self.json),
            Command::Published(published) => {
                let settings = super::load_settings(layers)?.settings;
                super::block_on_new_runtime(published.run(&settings, self.json))
            }
            Command::Facts { search } => {
                show::print_facts(&search.unwrap_or_default(), self.json);
                Ok(())
            }
            Command::New { market, file } => new_pack::create_pack_file(catalogue, &market, file),
            Command::Key { file } => bundle::print_public_key(&file, self.json),
            Command::Export(export) => export.run(catalogue, self.json),
            Command::Import(import) => {
                let settings = super::load_settings(layers)?.settings;
                super::block_on_new_runtime(import.run(catalogue, &settings, self.json))
            }
            Command::Publish(publish) => {
                let settings = super::load_settings(layers)?.settings;
                super::block_on_new_runtime(publish.run(catalogue, &settings, self.json))
            }
        }
    }
}

/// The program's packs, of which files replace some.
struct EditedCatalogue {
    catalogue: Catalogue,
    /// The code of each file's pack.
    markets: Vec<String>,
}

impl EditedCatalogue {
    /// The packs of the files.
    fn edited_packs(&self) -> Vec<&Pack> {
        self.markets
            .iter()
            .filter_map(|market| self.catalogue.find_pack_with_rules(market))
            .map(AsRef::as_ref)
            .collect()
    }
}

/// Loads pack files together, so that one can extend another. The error names every problem with its file.
fn load_pack_files(
    builtin_catalogue: &Catalogue,
    files: &[impl AsRef<Path>],
) -> Result<EditedCatalogue, CommandError> {
    let mut texts = Vec::new();
    let mut markets: Vec<String> = Vec::new();
    for file in files.iter().map(AsRef::as_ref) {
        let text = std::fs::read_to_string(file).map_err(CommandError::file_error_mapper(file))?;
        let market = declared_market(&text);
        if markets.contains(&market) {
            let problem =
                format!("another file has the market {market:?} too; name one version at a time");
            return Err(CommandError::file_error_mapper(file)(problem));
        }
        markets.push(market);
        texts.push(text);
    }

    match builtin_catalogue.with_packs(texts.iter().map(String::as_str)) {
        Ok(catalogue) => Ok(EditedCatalogue { catalogue, markets }),
        Err(problems) => {
            let file_of = |market: &String| {
                Some(files[markets.iter().position(|own| own == market)?].as_ref())
            };

            // A broken file also breaks the packs that extend it; their problems would only hide the cause.
            let mut lines: Vec<String> = problems
                .iter()
                .filter_map(|error| {
                    Some(format!(
                        "{}:{}",
                        file_of(&error.market)?.display(),
                        error.problem
                    ))
                })
                .collect();
            if lines.is_empty() {
                lines.extend(problems.iter().map(ToString::to_string));
            }
            Err(CommandError::Input(lines.join("\n")))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_of_a_market_is_read_as_its_code() {
        for (text, code) in [
            ("Poland", "PL"),
            ("波兰", "PL"),
            ("PL", "PL"),
            ("EU", "EU"),
            ("all", "all"),
        ] {
            assert_eq!(resolve_market_name(text), code);
        }
    }

    #[test]
    fn unknown_market_error_suggests_similar_codes_or_the_list_command() {
        for (market, expected) in [
            ("KZZ", "no rule pack for KZZ; similar codes: KZ"),
            (
                "Atlantis",
                "no rule pack for Atlantis; `tongguan rules show` lists the markets",
            ),
        ] {
            let command = Command::Show {
                market: Some(market.to_owned()),
                markdown: false,
            };
            let rules = RulesArgs {
                command,
                json: false,
            };

            let refused = rules.run(&Layers::defaults());

            assert!(
                matches!(&refused, Err(CommandError::Input(message)) if message.starts_with(expected)),
                "{refused:?}"
            );
        }
    }
}
