//! Edits a country's rules: starts from a generated file, whose examples are tested at each save.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, Stdio};

use crate::process::fresh_folder;

/// Kills the program when the test ends.
struct KillOnDrop(Child);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        let _gone = self.0.kill();
        let _ended = self.0.wait();
    }
}

#[test]
fn rule_pack_is_retested_on_each_save_in_watch_mode() {
    let folder = fresh_folder();
    let rules = |args: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_tongguan"));
        command.arg("rules").args(args).current_dir(&folder);
        command
    };
    let output = rules(&["new", "KE"]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let file = folder.join("KE.yaml");
    let valid_pack = std::fs::read_to_string(&file).unwrap();

    let mut watch = rules(&["test", "--watch", "KE.yaml"]);
    let child = watch.stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
    let mut watching = KillOnDrop(child.unwrap());
    let out = BufReader::new(watching.0.stdout.take().unwrap());
    let mut lines = out.lines().map(Result::unwrap);
    let mut wait_for_line = |word: &str| lines.find(|line| line.contains(word)).unwrap();

    assert!(wait_for_line("1 pack,").contains(" 0 failed"));
    std::fs::write(&file, format!("surprise: 1\n{valid_pack}")).unwrap();
    assert_eq!(
        wait_for_line("surprise"),
        "KE.yaml:1:11: unknown field \"surprise\""
    );

    std::fs::write(&file, valid_pack).unwrap();
    assert!(wait_for_line("1 pack,").contains(" 0 failed"));
}
