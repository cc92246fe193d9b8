//! Bad days on an office computer: a key is lost, a backup is damaged, a restore is cut off, a window is closed.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use tongguan::{Installation as _, Role, Settings};
use tongguan_storage::seal::load_configured_key;
use tongguan_storage::{Vault, close, connect, execute, sqlx};

use crate::lost_data::{
    find_copy, install_with_backup, read_refusal, remove_database, start, stop,
};
use crate::process::{
    Process, fresh_folder, http_client, run_command, tongguan_command, variables,
};

/// The exit code of a command, and all that it prints.
fn run(folder: &Path, arguments: &[&str]) -> (i32, String) {
    let output = tongguan_command(folder).args(arguments).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

fn assert_contains(text: &str, words: &[&str]) {
    for word in words {
        assert!(text.contains(word), "{word} is not in {text}");
    }
}

/// Gives the vault of documents its first row, as the first upload does.
async fn use_document_key(data: &Path) {
    let database = connect(&Settings::in_folder(data).database(Role::Clearance))
        .await
        .unwrap();
    let key = load_configured_key("", Some(&data.join("clearance-keys/documents.key"))).unwrap();
    Vault::open(&database, &[key])
        .unwrap()
        .check()
        .await
        .unwrap();
    close(&database).await;
}

#[tokio::test]
async fn lost_key_is_named_with_its_backup_and_never_replaced_in_silence() {
    let (folder, copy) = install_with_backup().await;
    let data = folder.join("data");
    use_document_key(&data).await;
    let in_backup = |key: &str| {
        copy.strip_prefix(&folder)
            .unwrap()
            .join("files")
            .join(key)
            .display()
            .to_string()
    };
    let keys = [
        "clearance-keys/documents.key",
        "clearance-keys/root-es256.pk8",
        "registry-vault.key",
    ];
    for key in keys.iter().chain(&["issuer.p8"]) {
        fs::remove_file(data.join(key)).unwrap();
    }

    let refusal = read_refusal(&folder);
    let (_, report) = run(&folder, &["doctor"]);

    assert_contains(&report, &["issuer.p8 is missing", &in_backup("issuer.p8")]);
    for key in keys {
        for text in [&refusal, &report] {
            assert_contains(text, &[&format!("data/{key} is missing"), &in_backup(key)]);
        }
        assert!(!data.join(key).exists() && !data.join("issuer.p8").exists());
        fs::copy(folder.join(in_backup(key)), data.join(key)).unwrap();
    }

    // The documented rotations: one key is deleted, and the others are renamed.
    fs::rename(
        data.join(keys[0]),
        data.join("clearance-keys/documents.old.key"),
    )
    .unwrap();
    fs::rename(data.join(keys[2]), data.join("old.key")).unwrap();
    let old_key = variables(&[(
        "TONGGUAN_REGISTRY__SERVICE__VAULT_OLD_KEY_FILES",
        "data/old.key",
    )]);
    stop(Process::start(&folder, &[], &old_key).unwrap()).await;
    assert_contains(
        &fs::read_to_string(folder.join("log")).unwrap(),
        &["a new key was made", &in_backup("issuer.p8")],
    );
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn restore_is_finished_past_a_damaged_photograph_and_after_an_interruption() {
    let folder = fresh_folder();
    stop(start(&folder).unwrap()).await;
    for file in ["evidence/damaged", "evidence/whole", "lost+found/#12"] {
        let path = folder.join("data").join(file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, "a photograph").unwrap();
    }
    assert!(!run_command(&folder, &["backup", "copy"]).contains("lost+found"));
    fs::write(folder.join("copy/files/evidence/damaged"), "a photograpH").unwrap();
    fs::remove_dir_all(folder.join("data")).unwrap();
    let restore = ["restore", "copy", "--original-is-stopped", "--skip-damaged"];

    let (code, refusal) = run(&folder, &["restore", "copy", "--lang", "zh"]);
    assert_eq!(code, 2);
    assert_contains(
        &refusal,
        &[
            "备份不完整或已损坏",
            "files/evidence/damaged",
            "--skip-damaged",
        ],
    );
    run_command(
        &folder,
        &["restore", "copy", "--check", "--service", "registry"],
    );

    // A folder in the place of the partial copy has the effect of a full disk.
    let obstacle = folder.join("data/registry-vault.key.partial");
    fs::create_dir_all(&obstacle).unwrap();
    assert_contains(
        &run(&folder, &restore).1,
        &[
            "data/registry-vault.key cannot be written",
            "same command again",
        ],
    );
    assert_contains(&read_refusal(&folder), &["A restore was begun"]);
    assert_contains(&run(&folder, &["doctor"]).1, &["A restore was begun"]);

    fs::remove_dir(obstacle).unwrap();
    assert_contains(
        &run_command(&folder, &restore),
        &["NOT restored", "files/evidence/damaged"],
    );
    assert!(
        folder.join("data/evidence/whole").exists()
            && !folder.join("data/evidence/damaged").exists()
    );
    stop(start(&folder).unwrap()).await;
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn nothing_is_migrated_without_a_copy_unless_the_operator_says_so() {
    const UNDO: &str = "alter table event_feeds drop column last_event; delete from _sqlx_migrations where version = 250";
    let folder = fresh_folder();
    run_command(&folder, &["migrate"]);
    let database = connect(&Settings::in_folder(&folder.join("data")).database(Role::Gateway))
        .await
        .unwrap();
    execute!(&database, |pool| sqlx::raw_sql(UNDO).execute(pool)).unwrap();
    close(&database).await;
    for backups in ["data-backups", "data/backups"] {
        fs::write(folder.join(backups), "not a folder").unwrap();
    }

    let refusal = read_refusal(&folder);
    let migrated = run_command(&folder, &["migrate", "--without-backup"]);

    assert_contains(
        &refusal,
        &[
            "Nothing was changed",
            "data-backups",
            "migrate --without-backup",
        ],
    );
    assert_contains(&migrated, &["gateway: up to date now, after 1 migration"]);
    assert_eq!(find_copy(&folder, "before-upgrade"), None);
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn program_stops_when_its_database_is_replaced() {
    let folder = fresh_folder();
    let process = Process::start(&folder, &["registry"], &[]).unwrap();
    let file = folder.join("data/registry.db");

    fs::copy(&file, folder.join("synced")).unwrap();
    fs::rename(folder.join("synced"), file).unwrap();

    assert_eq!(process.wait_for_exit().code(), Some(3));
    assert_contains(
        &fs::read_to_string(folder.join("log")).unwrap(),
        &["registry.db was replaced"],
    );
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn closed_window_stops_the_program_cleanly_but_not_under_nohup() {
    let folder = fresh_folder();
    let start_through = async |program: &str, option: &str| {
        let mut command = Command::new(program);
        command
            .args([option, env!("CARGO_BIN_EXE_tongguan")])
            .current_dir(&folder);
        let process = Process::start_command(command, &folder, &["registry"], &[]).unwrap();
        process.read_metric("tongguan_ready", &[]).await;
        process.signal("HUP");
        process
    };

    assert!(
        start_through("env", "--default-signal=HUP")
            .await
            .wait_for_exit()
            .success()
    );
    assert!(!folder.join("data/registry.db-wal").exists());

    let process = start_through("nohup", "--").await;
    let address = format!("http://{}", process.admin);
    for _ in 0..20 {
        assert!(
            http_client()
                .get(format!("{address}/metrics"))
                .send()
                .await
                .is_ok(),
            "it has stopped"
        );
    }
    assert!(process.stop().success());
    fs::remove_dir_all(folder).unwrap();
}

#[tokio::test]
async fn lost_data_are_named_in_the_users_language_and_on_the_set_up_page() {
    let (folder, _) = install_with_backup().await;
    remove_database(&folder, Role::Registry);
    assert!(Process::start(&folder, &["--lang", "zh"], &[]).is_none());
    assert_contains(
        &fs::read_to_string(folder.join("log")).unwrap(),
        &["registry.db 不见了", "如需从备份恢复"],
    );

    fs::remove_dir_all(folder.join("data")).unwrap();
    let mut child = tongguan_command(&folder)
        .envs([
            ("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0"),
            ("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0"),
        ])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap())
        .lines()
        .map(Result::unwrap);
    let _process =
        Process::from_line_of_ports(child, &lines.find(|line| line.contains("gRPC")).unwrap());
    let link = lines.find_map(|line| {
        Some(
            line.strip_prefix("  console ")?
                .split('?')
                .next()?
                .to_owned(),
        )
    });

    let page = http_client()
        .get(link.unwrap())
        .header("accept-language", "zh")
        .send()
        .await
        .unwrap();
    assert_contains(&page.text().await.unwrap(), &["存在以往数据的备份"]);
    fs::remove_dir_all(folder).unwrap();
}
