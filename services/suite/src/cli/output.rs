//! Output of commands: text, JSON and progress.

use indicatif::{ProgressBar, ProgressStyle};
pub(super) use tongguan_runtime::cli::output::{
    format_line, print, print_error, print_line, print_line_or_exit_on_closed_pipe, print_notice,
};

/// Prints a value as indented JSON.
pub(super) fn print_json(value: &impl serde::Serialize) {
    match serde_json::to_string_pretty(value) {
        Ok(text) => print(&format!("{text}\n")),
        Err(error) => print_error(&error.to_string()),
    }
}

/// Prints a result: for programs as JSON, for people as text.
pub(super) fn print_json_or_text(
    as_json: bool,
    value: &impl serde::Serialize,
    format_text: impl FnOnce() -> String,
) {
    if as_json {
        print_json(value);
    } else {
        print(&format_text());
    }
}

/// Prints the progress on standard error, but only on a terminal.
pub(super) fn print_notice_on_terminal(message: &str) {
    use std::io::IsTerminal;
    if std::io::stderr().is_terminal() {
        print_notice(message);
    }
}

/// Columns of the terminal; `None` if the output goes elsewhere.
pub(super) fn terminal_width() -> Option<usize> {
    let term = console::Term::stdout();
    let (_, columns) = term.size_checked().filter(|_| term.is_term())?;
    Some(columns.into())
}

/// Progress bar with the number of finished cars.
pub(super) fn car_progress_bar(cars: usize) -> ProgressBar {
    progress_bar(cars as u64, "{bar:40} {pos}/{len}  {eta}")
}

/// Progress bar on standard error, shown only on a terminal.
pub(super) fn progress_bar(count: u64, style: &str) -> ProgressBar {
    let bar = ProgressBar::new(count);
    match ProgressStyle::with_template(style) {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}
