//! `serve` ends cleanly on a signal, and `ready` says whether it runs.

use std::net::{SocketAddr, TcpListener};
use std::process::Stdio;

use crate::process::{Process, fresh_folder, send_signal, tongguan_command};

#[test]
fn sigterm_during_the_start_ends_the_process_cleanly() {
    let folder = fresh_folder();
    // This database accepts connections but never answers, so the start waits for it.
    let database = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = database.local_addr().unwrap();
    let child = tongguan_command(&folder)
        .args(["serve", "registry"])
        .env("TONGGUAN_SERVER__LISTEN", "127.0.0.1:0")
        .env("TONGGUAN_ADMIN__LISTEN", "127.0.0.1:0")
        .env(
            "TONGGUAN_REGISTRY__DATABASE__URL",
            format!("postgres://me@{address}/registry"),
        )
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();

    let _connection = database.accept().unwrap();
    send_signal("TERM", &[child.id()]);

    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{}", output.status);
    assert_eq!(String::from_utf8(output.stdout).unwrap(), "");
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn ready_command_distinguishes_a_serving_process_from_a_stopped_one() {
    let folder = fresh_folder();
    let check_ready = |admin: SocketAddr| {
        let mut command = tongguan_command(&folder);
        command
            .arg("ready")
            .env("TONGGUAN_ADMIN__LISTEN", admin.to_string());
        let output = command.output().unwrap();
        let page = String::from_utf8(output.stdout).unwrap();
        (output.status.code(), page)
    };

    let process = Process::start(&folder, &["registry"], &[]).unwrap();
    assert_eq!(check_ready(process.admin), (Some(0), "ready\n".to_owned()));
    let admin = process.admin;
    assert!(process.stop().success());
    assert_eq!(check_ready(admin), (Some(3), String::new()));
    std::fs::remove_dir_all(folder).unwrap();
}
