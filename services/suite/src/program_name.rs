//! How the user calls this program, for the commands that a message tells them to run.

use std::env;

/// The starter of an archive names itself in this variable. Only through the starter does a command find that user's data.
const STARTER_VARIABLE: &str = "TONGGUAN_STARTER";

/// The first word of a command, in quotes if a shell would split it.
pub(crate) fn program_name() -> String {
    let name = env::var_os(STARTER_VARIABLE)
        .or_else(|| env::args_os().next())
        .unwrap_or_else(|| "tongguan".into());
    let name = name.to_string_lossy();

    if name.contains([' ', '(', '&', '\'']) {
        format!("\"{name}\"")
    } else {
        name.into_owned()
    }
}
