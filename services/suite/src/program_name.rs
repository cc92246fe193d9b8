//! How the user calls this program, for the commands that a message tells them to run.

use std::env;
use std::path::PathBuf;

/// The starter of an archive names itself in this variable. Only through the starter does a command find that user's data.
const STARTER_VARIABLE: &str = "TONGGUAN_STARTER";
const STARTERS: [&str; 3] = ["Tongguan.cmd", "Tongguan.command", "tongguan.sh"];

/// The starter that the user has passed by, if this program runs in the folder `bin` of an archive.
pub(crate) fn find_bypassed_starter() -> Option<PathBuf> {
    let folder = env::current_dir()
        .ok()
        .filter(|folder| folder.ends_with("bin"))?;
    STARTERS
        .into_iter()
        .map(|name| folder.with_file_name(name))
        .find(|starter| starter.exists())
}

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
