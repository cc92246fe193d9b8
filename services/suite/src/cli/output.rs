//! Output of commands: results on standard output, errors on standard error.

use std::io::{self, ErrorKind, Write};

use indicatif::{ProgressBar, ProgressStyle};
use tongguan_language::user_text::without_direction_controls;

/// Prints text. If it cannot be written, as on a full disk, the process ends with exit code 3.
///
/// If the reader has closed the pipe, as `head` does, the command still finishes its work and returns its own exit code.
pub(super) fn print(text: &str) {
    exit_on_write_error(&write_stdout(text));
}

/// Prints a line of a command that runs until it is stopped. Without a reader, the process ends.
pub(super) fn print_line_or_exit_on_closed_pipe(text: &str) {
    let written = write_stdout(&format!("{text}\n"));
    if written.as_ref().is_err_and(is_broken_pipe) {
        std::process::exit(0);
    }
    exit_on_write_error(&written);
}

fn write_stdout(text: &str) -> io::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes())?;
    out.flush()
}

fn exit_on_write_error(written: &io::Result<()>) {
    if let Some(problem) = describe_write_error(written) {
        print_error(&problem);
        std::process::exit(3);
    }
}

fn describe_write_error(written: &io::Result<()>) -> Option<String> {
    let error = written
        .as_ref()
        .err()
        .filter(|error| !is_broken_pipe(error))?;
    Some(format!("the output cannot be written: {error}"))
}

fn is_broken_pipe(error: &io::Error) -> bool {
    error.kind() == ErrorKind::BrokenPipe
}

/// Prints a line for people.
pub(super) fn print_line(text: &str) {
    print(&format_line(text));
}

/// A line for people, with its end. A name in it cannot make the rest read backwards.
pub(super) fn format_line(text: &str) -> String {
    format!("{}\n", without_direction_controls(text))
}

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

/// Prints an error on standard error.
pub(super) fn print_error(message: &str) {
    let _gone = writeln!(std::io::stderr().lock(), "tongguan: {message}");
}

/// Prints the progress on standard error, but only on a terminal.
pub(super) fn print_notice_on_terminal(message: &str) {
    use std::io::IsTerminal;
    if std::io::stderr().is_terminal() {
        print_notice(message);
    }
}

/// Prints a message on standard error, so that standard output contains only results.
pub(super) fn print_notice(message: &str) {
    let _gone = writeln!(std::io::stderr().lock(), "{message}");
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_write_error_but_a_closed_pipe_is_reported() {
        let full = Err(ErrorKind::StorageFull.into());
        assert!(
            describe_write_error(&full)
                .unwrap()
                .contains("cannot be written")
        );
        assert_eq!(
            describe_write_error(&Err(ErrorKind::BrokenPipe.into())),
            None
        );
        assert_eq!(describe_write_error(&Ok(())), None);
    }
}
