//! `secrets` creates the secrets of an installation, and no command prints a secret of the configuration.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use crate::process::{fresh_folder, run_command, tongguan_command};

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

#[test]
fn secrets_command_is_repeatable_and_gives_each_login_its_own_password() {
    let folder = fresh_folder();
    let arguments = ["secrets", "--folder", "keys", "--database-host", "db:5433"];

    let first = run_command(&folder, &arguments);
    let second = run_command(&folder, &arguments);

    assert_eq!(first, second);
    let list: Value = serde_json::from_str(&first).unwrap();
    let secrets: BTreeMap<&str, &Value> = list["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|secret| {
            (
                secret["metadata"]["name"].as_str().unwrap(),
                &secret["data"],
            )
        })
        .collect();
    let read_entry = |name: &str, key: &str| {
        let bytes = STANDARD.decode(secrets[name][key].as_str().unwrap());
        String::from_utf8(bytes.unwrap()).unwrap()
    };

    let password = read_entry("tongguan-login-registry", "password");
    assert_ne!(password, read_entry("tongguan-login-gateway", "password"));
    assert!(read_entry("tongguan-databases", "databases.sql").contains(&password));
    let url = read_entry("tongguan-db-registry", "url");
    assert!(
        url.starts_with(&format!("postgres://registry:{password}@db:5433/registry?")),
        "{url}"
    );
    assert_eq!(
        read_entry("tongguan-clearance-keys", "documents.key").len(),
        64
    );
    std::fs::remove_dir_all(folder).unwrap();
}
