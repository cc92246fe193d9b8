//! Checks the texts, lists the sample dossiers, so that the binary carries them, and finds the commit that is built.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, error::Error, fs};

const UNKNOWN_COMMIT: &str = "unknown";

fn main() -> Result<(), Box<dyn Error>> {
    tongguan_language_build::compile_locales()?;

    println!("cargo:rerun-if-changed=dossiers");
    println!("cargo:rustc-env=TONGGUAN_BUILT_FROM={}", find_commit());

    let mut files = Vec::new();
    for entry in fs::read_dir("dossiers")? {
        files.extend(entry?.file_name().into_string());
    }
    files.retain(|name| {
        Path::new(name)
            .extension()
            .is_some_and(|extension| extension == "json")
    });
    files.sort();

    let mut code = String::from("const SAMPLES: &[(&str, &str)] = &[\n");
    for name in files {
        // The code names no folder of this machine, so that the build is reproducible.
        writeln!(
            code,
            "    ({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/dossiers/{name}\"))),"
        )?;
    }
    code.push_str("];\n");

    fs::write(
        PathBuf::from(env::var_os("OUT_DIR").ok_or("no OUT_DIR")?).join("samples.rs"),
        code,
    )?;
    Ok(())
}

/// The commit that is built. Where the source has no history, as in the build of an image, `TONGGUAN_COMMIT` names it.
fn find_commit() -> String {
    println!("cargo:rerun-if-env-changed=TONGGUAN_COMMIT");
    if let Some(commit) = env::var_os("TONGGUAN_COMMIT") {
        return commit.to_string_lossy().into_owned();
    }

    // A debug build names no commit, because each new commit would compile the suite and link its tests again.
    if env::var_os("PROFILE").is_some_and(|profile| profile == "debug") {
        return UNKNOWN_COMMIT.to_owned();
    }

    // Git appends to this file whenever another commit is checked out.
    let reflog = run_git(&["rev-parse", "--git-path", "logs/HEAD"]);
    if let Some(reflog) = reflog.filter(|path| Path::new(path).exists()) {
        println!("cargo:rerun-if-changed={reflog}");
    }
    run_git(&["rev-parse", "--short=8", "HEAD"]).unwrap_or_else(|| UNKNOWN_COMMIT.to_owned())
}

fn run_git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
