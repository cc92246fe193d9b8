//! Runs the README's `check` commands on the sample lists.

use std::path::Path;

use tongguan_vocabulary::Ids;

use crate::test_server::{run_to_end, tongguan_command};

#[test]
fn check_commands_of_the_readme_give_figures_and_a_workbook() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folder = std::env::temp_dir().join(format!("tongguan-readme-{}", Ids::random().next()));
    std::fs::create_dir(&folder).unwrap();
    let readme = std::fs::read_to_string(root.join("README.md")).unwrap();
    let commands: Vec<_> = readme
        .lines()
        .filter_map(|line| line.strip_prefix("cargo run -- check "))
        .collect();

    for command in &commands {
        let mut arguments = command.split_whitespace().take_while(|word| *word != "#");
        let list = root.join(arguments.next().unwrap());
        let (code, output) = run_to_end(
            tongguan_command(&folder)
                .arg("check")
                .arg(list)
                .args(arguments)
                .env("LC_ALL", "C"),
        );

        // The cars grow older, so a market may refuse one.
        assert!(code <= 1, "{output}");
        assert!(
            output.contains("import charges about") || output.contains("预计进口税费"),
            "{output}"
        );
    }

    assert_eq!(commands.len(), 1);
    assert!(folder.join("stock-answers.xlsx").exists());
    std::fs::remove_dir_all(folder).unwrap();
}
