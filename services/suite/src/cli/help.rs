//! The first page of the help, which lists the commands in groups.

use clap::Command;

const GROUPS: [(&str, &[&str]); 7] = [
    ("Get started", &["demo", "serve", "help", "completions"]),
    (
        "Check and export cars",
        &["check", "template", "import", "clear"],
    ),
    ("Certificates", &["verify", "certificate", "log"]),
    ("Rules and exchange rates", &["rules", "rates"]),
    (
        "Accounts and keys",
        &["account", "token", "identity", "secrets"],
    ),
    (
        "Operate an installation",
        &[
            "config", "doctor", "ready", "migrate", "backup", "restore", "record",
        ],
    ),
    ("Test and measure", &["source", "simulate", "load"]),
];

const FOOTER: &str = "Run `tongguan help COMMAND` for the options of a command. The manual begins at docs/README.md.";

/// Replaces the list of commands in the program's help. Clap itself has headings only for options.
pub(super) fn with_command_groups(mut program: Command) -> Command {
    // Clap adds the command `help` in this step.
    program.build();
    let heading = *program.get_styles().get_header();
    let literal = *program.get_styles().get_literal();

    let mut lines = vec!["{about-with-newline}\n{usage-heading} {usage}".to_owned()];
    for (title, names) in GROUPS {
        lines.push(format!("\n{heading}{title}:{heading:#}"));
        for command in names
            .iter()
            .filter_map(|name| program.find_subcommand(name))
        {
            let name = command.get_name();
            let about = command.get_about().unwrap_or_default();
            lines.push(format!("  {literal}{name:12}{literal:#} {about}"));
        }
    }
    lines.push(format!(
        "\n{heading}Options:{heading:#}\n{{options}}\n\n{FOOTER}"
    ));

    program.help_template(lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;
    use clap::error::ErrorKind;
    use clap_markdown::{MarkdownOptions, help_markdown_custom};

    use super::*;
    use crate::cli::Cli;

    const LIBRARY_INTRODUCTION: &str =
        "This document contains the help content for the `tongguan` command-line program.";
    const INTRODUCTION: &str = "\
        This page is [generated](../development/contributing.md#write-a-page) from the program's help. \
        [The command line](command-line.md) explains what all commands share.";

    fn parse(arguments: &str) -> Result<clap::ArgMatches, clap::Error> {
        with_command_groups(Cli::command())
            .try_get_matches_from(format!("tongguan {arguments}").split(' '))
    }

    fn read_help(arguments: &str) -> String {
        let outcome = parse(arguments).unwrap_err();
        assert_eq!(outcome.kind(), ErrorKind::DisplayHelp);
        outcome.to_string()
    }

    #[test]
    fn help_lists_each_command_once_under_a_heading() {
        let help = read_help("help");

        for command in with_command_groups(Cli::command()).get_subcommands() {
            let name = command.get_name();
            assert_eq!(
                help.matches(&format!("\n  {name} ")).count(),
                1,
                "put `{name}` into one of the GROUPS"
            );
        }
        assert!(help.contains("\nCertificates:\n  verify "), "{help}");
    }

    #[test]
    fn help_command_prints_what_the_option_prints() {
        assert_eq!(read_help("help"), read_help("--help"));
        assert_eq!(read_help("help rules test"), read_help("rules test --help"));
        assert!(read_help("help rules test").contains("Usage: tongguan rules test"));
    }

    #[test]
    fn every_command_that_takes_a_token_takes_a_server() {
        let program = Cli::command();
        let mut commands = vec![&program];

        while let Some(command) = commands.pop() {
            let options: Vec<_> = command
                .get_arguments()
                .filter_map(clap::Arg::get_long)
                .collect();
            assert!(
                !options.contains(&"token") || options.contains(&"server"),
                "{command}"
            );
            commands.extend(command.get_subcommands());
        }
    }

    #[test]
    fn generated_reference_of_commands_is_current() {
        let options = MarkdownOptions::new()
            .title("Commands".to_owned())
            .show_footer(false);

        let page = help_markdown_custom::<Cli>(&options)
            .replace(LIBRARY_INTRODUCTION, INTRODUCTION)
            .replace("\n  Default value: ``\n", "")
            .replace("[alias: `", "[alias: `--");

        expect_test::expect_file!["../../../../docs/reference/commands.md"]
            .assert_eq(&format!("{}\n", page.trim_end()));
    }
}
