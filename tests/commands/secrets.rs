//! No command prints a secret of the configuration, even of one that cannot be used.

use crate::process::{fresh_folder, tongguan_command};

#[test]
fn wrongly_written_secret_is_never_printed() {
    let folder = fresh_folder();

    for (setting, advice) in [
        (
            r#"database.url = "postgres://me:zebra/zebra?zebra#zebra@127.0.0.1:1/cars""#,
            "%2F",
        ),
        (
            "database.url = postgres://me:zebra@127.0.0.1:1/cars",
            "line 2",
        ),
        (
            r#"database = "postgres://me:zebra@127.0.0.1:1/cars""#,
            "registry.database",
        ),
        (r#"service.vault_old_key = "zebra""#, "vault_old_key"),
    ] {
        std::fs::write(
            folder.join("tongguan.toml"),
            format!("[registry]\n{setting}\n"),
        )
        .unwrap();

        let mut printed = Vec::new();
        for command in ["config", "doctor registry", "migrate registry"] {
            let output = tongguan_command(&folder)
                .args(command.split(' '))
                .output()
                .unwrap();
            printed.extend([output.stdout, output.stderr].concat());
        }

        let printed = String::from_utf8(printed).unwrap();
        assert!(
            !printed.contains("zebra") && printed.contains(advice),
            "{printed}"
        );
    }
    std::fs::remove_dir_all(folder).unwrap();
}
