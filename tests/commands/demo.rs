//! The demo tells its story in whole sentences, and with `--stay` it opens a company at work.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::process::Stdio;

use serde_json::Value;

use crate::process::{Process, fresh_folder, http_client, tongguan_command};

const COMPANY: &str = "91654004MA8TGD081Q";
const INSPECTION_BODY: &str = "91654004MA8TGD012L";

#[tokio::test]
async fn demo_tells_its_story_and_stays_with_a_sale_at_each_stage() {
    let folder = fresh_folder();
    let mut child = tongguan_command(&folder)
        .args(["demo", "--stay", "--lang", "en", "--folder", "data"])
        // Without Tesseract, the demo spends no time on reading its scans.
        .env("PATH", "")
        .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
        .env("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0")
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let story = BufReader::new(child.stdout.take().unwrap());
    let welcome = BufReader::new(child.stderr.take().unwrap());
    let welcome: Vec<String> = welcome
        .lines()
        .map(Result::unwrap)
        .take_while(|line| !line.contains("Ctrl-C"))
        .collect();
    let demo = Process::from_line_of_ports(child, &welcome[1]);
    let story: Vec<String> = story
        .lines()
        .map(Result::unwrap)
        .take_while(|line| !line.contains("dossiers ended"))
        .collect();

    let get = async |options: &str, path: &str| {
        let token = tongguan_command(&folder)
            .arg("token")
            .args(options.split(' '))
            .output();
        let token = String::from_utf8(token.unwrap().stdout).unwrap();
        let request = http_client().get(format!("http://{}{path}", demo.address));
        request
            .bearer_auth(token.trim())
            .send()
            .await
            .unwrap()
            .text()
            .await
            .unwrap()
    };
    let list = async |options: &str, path: &str, items: &str, field: &str| -> Vec<String> {
        let page: Value = serde_json::from_str(&get(options, path).await).unwrap();
        let items = page[items].as_array().unwrap_or_else(|| panic!("{page}"));
        items.iter().map(|item| item[field].to_string()).collect()
    };
    let clerk = format!("--tenant demo --role exporter --organisation {COMPANY}");
    let inspector =
        format!("--tenant demo --role inspection_body --organisation {INSPECTION_BODY}");

    let first_words: Vec<&str> = story
        .iter()
        .filter_map(|line| line.split(' ').next())
        .collect();
    let steps = "gateway registry inspection maintenance destinations clearance certificate";
    assert!(first_words.join(" ").contains(steps), "{story:#?}");
    assert_eq!(
        first_words
            .iter()
            .filter(|word| **word == "because")
            .count(),
        3
    );
    let story = story.concat();
    assert!(
        !story.contains('…') && !story.contains("apply for the export licence"),
        "{story}"
    );

    assert!(welcome[0].contains("serves"), "{welcome:#?}");
    let stages = BTreeSet::from_iter(list(&clerk, "/v1/cars", "cars", "stage").await);
    assert_eq!(stages.len(), 8, "{stages:?}");
    assert_eq!(
        list(&clerk, "/v1/issuedPapers", "papers", "paperNumber")
            .await
            .len(),
        6
    );
    assert_eq!(
        list(&inspector, "/v1/inspectionOrders", "orders", "vin")
            .await
            .len(),
        2
    );
    for page in ["/console/sign-in", "/console/verify", "/console/buyer/none"] {
        assert!(
            get(&clerk, page).await.contains("Demo: every company"),
            "{page}"
        );
    }

    demo.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
