//! Faults that would otherwise pass without a word: a backup without photographs, and a log that nobody reads.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::process::Stdio;

use tongguan::{Installation as _, Role, Settings};
use tongguan_storage::{close, connect, execute, sqlx};

use crate::lost_data::{start, stop};
use crate::process::{Process, fresh_folder, http_client, tongguan_command, wait_until};

#[tokio::test]
async fn backup_and_its_check_name_missing_photographs() {
    const INSERT: &str = "
        insert into evidence (tenant_id, sha256, media_type, size, uploaded_by, uploaded_at)
        values ('acme', $1, 'image/jpeg', 1, 'zhao', $2)";
    let folder = fresh_folder();
    stop(start(&folder).unwrap()).await;
    let database = connect(&Settings::in_folder(&folder.join("data")).database(Role::Inspection))
        .await
        .unwrap();
    let [present, absent] = ["a", "b"].map(|digit| digit.repeat(64));
    for sha256 in [&present, &absent] {
        let time = tongguan_storage::Instant(time::OffsetDateTime::UNIX_EPOCH);
        execute!(&database, |pool| sqlx::query(INSERT)
            .bind(sha256)
            .bind(time)
            .execute(pool))
        .unwrap();
    }
    close(&database).await;
    fs::create_dir_all(folder.join("data/evidence/acme/aa")).unwrap();
    fs::write(
        folder.join("data/evidence/acme/aa").join(present),
        "a photograph",
    )
    .unwrap();

    for command in [&["backup", "copy"][..], &["restore", "copy", "--check"]] {
        let output = tongguan_command(&folder).args(command).output().unwrap();

        let warning = String::from_utf8(output.stderr).unwrap();
        assert!(
            output.status.success() && warning.contains("NOT in the backup: 1 of the photographs"),
            "{warning}"
        );
    }
    assert_eq!(
        fs::read_to_string(folder.join("copy/missing-evidence.txt"))
            .unwrap()
            .trim(),
        absent
    );
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn calls_go_on_while_nobody_reads_the_log() {
    const PIPE_BYTES: usize = 64 * 1024;
    let folder = fresh_folder();
    let mut child = tongguan_command(&folder)
        .args(["serve", "registry"])
        .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
        .env("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0")
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap())
        .lines()
        .map(Result::unwrap);
    let ports = lines
        .find(|line| line.trim_start().starts_with("gRPC"))
        .unwrap();
    let process = Process::from_line_of_ports(child, &ports);
    let (client, admin) = (http_client(), format!("http://{}", process.admin));
    wait_until(async || client.get(format!("{admin}/livez")).send().await.is_ok()).await;

    // Each change of the filter writes a line of more than 64 bytes.
    for _ in 0..PIPE_BYTES / 64 {
        let change = client
            .put(format!("{admin}/log-filter"))
            .body("info")
            .timeout(std::time::Duration::from_secs(30));
        assert!(change.send().await.unwrap().status().is_success());
    }

    assert_eq!(
        client
            .get(format!("{admin}/livez"))
            .send()
            .await
            .unwrap()
            .status(),
        200
    );
    process.kill();
    fs::remove_dir_all(folder).unwrap();
}
