//! New rules without a new program: a publisher signs a bundle, and `check` and a running suite load it.

use std::path::{Path, PathBuf};
use std::process::Output;

use serde_json::Value;

use crate::process::{Process, fresh_folder, tongguan_command};

/// A layer, and a market that the program lacks and that extends the layer.
const LAYER: &str = "market: XB\nkind: layer\nname: { en: Example union, zh: 示例联盟 }\nversion: 2027.1.1\nas_of: 2026-12-01\nrules:\n  \
    - id: XB-BAN-1\n    category: ban\n    require: false\n    otherwise: prohibit\n    text: { en: No used cars., zh: 禁止二手车。 }\n    \
    source: { kind: legal_text, url: 'https://example.org/ban', confidence: high }\n";
const MARKET: &str = "market: BJ\nname: { en: Benin, zh: 贝宁 }\nextends: [XB]\nversion: 2027.1.1\nas_of: 2026-12-01\nrules: []\n";

/// Runs the program with arguments that contain no spaces.
fn run_tongguan(folder: &Path, arguments: &str) -> Output {
    tongguan_command(folder)
        .args(arguments.split(' '))
        .output()
        .unwrap()
}

fn run_for_text(folder: &Path, arguments: &str) -> String {
    let output = run_tongguan(folder, arguments);
    assert!(output.status.success(), "{arguments}: {output:?}");
    String::from_utf8(output.stdout).unwrap().trim().to_owned()
}

/// Writes `rules.bundle` into a new folder, and returns the folder and the publisher's public key.
fn export_bundle() -> (PathBuf, String) {
    let folder = fresh_folder();
    std::fs::write(folder.join("XB.yaml"), LAYER).unwrap();
    std::fs::write(folder.join("BJ.yaml"), MARKET).unwrap();

    let key = run_for_text(&folder, "rules key publisher.key");
    run_for_text(&folder, "rules export BJ.yaml XB.yaml --key publisher.key");
    (folder, key)
}

#[test]
fn check_command_accepts_a_rule_bundle_only_with_its_publishers_public_key() {
    let (folder, key) = export_bundle();
    let other_key = run_for_text(&folder, "rules key other.key");
    std::fs::write(folder.join("car.json"), r#"{"vehicle.category": "M1"}"#).unwrap();
    let check = "check car.json --to Benin --why --bundle rules.bundle --trust";

    let trusted = run_tongguan(&folder, &format!("{check} {key}"));
    let untrusted = run_tongguan(&folder, &format!("{check} {other_key}"));

    let answer = String::from_utf8_lossy(&trusted.stdout);
    assert!(
        answer
            .starts_with("Benin: may not go\n  No used cars. (rule XB-BAN-1, source: legal text)"),
        "{trusted:?}"
    );
    assert_eq!(trusted.status.code(), Some(1));
    assert_eq!(
        (untrusted.status.code(), untrusted.stdout.len()),
        (Some(2), 0)
    );
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn publishing_a_rule_bundle_needs_two_people_and_sends_base_packs_first() {
    let (folder, key) = export_bundle();
    let suite = Process::start(&folder, &[], &[]).unwrap();
    let [first_person, second_person] = ["li.na", "wang.wei"].map(|name| {
        let arguments =
            format!("token --role rule_editor --tenant commerce --person --subject {name}");
        run_for_text(&folder, &arguments)
    });
    let send = |action: &str, token: &str| -> Vec<String> {
        let server = format!("http://{}", suite.address);
        let arguments = format!(
            "rules {action} rules.bundle --json --trust {key} --server {server} --token {token}"
        );
        let output = run_tongguan(&folder, &arguments);
        let reports: Vec<Value> =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
        reports
            .iter()
            .map(|report| format!("{} {}", report["market"], report["state"]).replace('"', ""))
            .collect()
    };
    let publish = |token: &str| send("publish --emergency --reason ban", token);

    assert_eq!(
        send("import", &first_person),
        ["XB simulated", "BJ waits_for_layer"]
    );
    assert_eq!(
        publish(&first_person),
        ["XB proposed", "BJ waits_for_layer"]
    );
    assert_eq!(publish(&first_person), ["XB refused", "BJ waits_for_layer"]);
    assert_eq!(publish(&second_person), ["XB in_force", "BJ proposed"]);
    assert_eq!(publish(&first_person), ["BJ in_force"]);
    assert_eq!(publish(&second_person), [""; 0]);

    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
