//! Output of commands: results on standard output, errors on standard error.

use std::io::{self, ErrorKind, Write};

use tongguan_language::user_text::without_direction_controls;

/// Prints text. If it cannot be written, as on a full disk, the process ends with exit code 3.
///
/// If the reader has closed the pipe, as `head` does, the command still finishes its work and returns its own exit code.
pub fn print(text: &str) {
    exit_on_write_error(&write_stdout(text));
}

/// Prints a line of a command that runs until it is stopped. Without a reader, the process ends.
pub fn print_line_or_exit_on_closed_pipe(text: &str) {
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
pub fn print_line(text: &str) {
    print(&format_line(text));
}

/// A line for people, with its end. A name in it cannot make the rest read backwards.
pub fn format_line(text: &str) -> String {
    format!("{}\n", without_direction_controls(text))
}

/// Prints an error on standard error.
pub fn print_error(message: &str) {
    let _gone = writeln!(std::io::stderr().lock(), "tongguan: {message}");
}

/// Prints a message on standard error, so that standard output contains only results.
pub fn print_notice(message: &str) {
    let _gone = writeln!(std::io::stderr().lock(), "{message}");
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
