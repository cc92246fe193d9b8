//! Generates the reference of settings from `deploy/tongguan.toml`. The tests in `documented.rs` compare that file with the program.

use super::files::read_file;

const INTRODUCTION: &str = "\
# Settings

This page lists every setting with its default. It is [generated](../development/contributing.md#write-a-page) from
[deploy/tongguan.toml](../../deploy/tongguan.toml). [Configuration](../operation/configuration.md) shows how to change a setting.
Where a table shows an example instead of a default, the description says what applies if you set nothing.";

const TABLE_HEAD: &str = "\n| key | default | meaning |\n|---|---|---|";

/// Returns a table for each section. The comment above a section or a key describes it; other comments are left out.
fn tabulate_settings(toml: &str) -> String {
    let mut page = Vec::new();
    let mut comment = Vec::new();

    for line in toml.lines() {
        // A setting that is commented out shows an example.
        let text = line.trim_start_matches(['#', ' ']);
        let is_commented_out = text != line;
        let description = comment.join(" ");

        if text.starts_with('[') && text.ends_with(']') {
            let heading = format!("\n## `{text}`\n\n{description}");
            page.push(format!("{}\n{TABLE_HEAD}", heading.trim_end()));
        } else if let Some((key, value)) = text.split_once(" = ")
            && !key.contains([' ', '`'])
        {
            let note = if is_commented_out { "example: " } else { "" };
            page.push(format!(
                "| `{key}` | {note}`{value}` | {} |",
                description.replace('|', "\\|")
            ));
        } else if is_commented_out {
            comment.push(text);
            continue;
        }
        comment.clear();
    }
    page.join("\n")
}

#[test]
fn generated_reference_of_settings_is_current() {
    let tables = tabulate_settings(&read_file("deploy/tongguan.toml"));

    expect_test::expect_file!["../../../docs/reference/settings.md"]
        .assert_eq(&format!("{INTRODUCTION}\n{tables}\n"));
}
