//! A program that the launcher confines reaches neither our files nor the network. The shell stands in for a subverted one.

use std::net::{TcpListener, UdpSocket};
use std::path::Path;

use crate::process::{fresh_folder, tongguan_command};

fn succeeds(mode: &str, folder: &Path, script: &str) -> bool {
    let mut command = tongguan_command(folder);
    command
        .args([mode, "", "/bin/bash", "--norc", "-c", script])
        .current_dir(folder);
    command.output().unwrap().status.success()
}

#[test]
#[ignore = "needs Linux with Landlock"]
fn confined_program_reaches_no_key_no_socket_and_no_other_process() {
    let folder = fresh_folder();
    std::fs::write(folder.join("issuer.key"), "secret\n").unwrap();
    let tcp = TcpListener::bind("127.0.0.1:0").unwrap();
    let udp = UdpSocket::bind("127.0.0.1:0").unwrap();

    assert!(succeeds("--launch-confined", &folder, "true"));
    for script in [
        "read line < issuer.key".to_owned(),
        "echo changed >> issuer.key".to_owned(),
        format!("true < /proc/{}/environ", std::process::id()),
        format!(
            "echo > /dev/tcp/127.0.0.1/{}",
            tcp.local_addr().unwrap().port()
        ),
        format!(
            "echo > /dev/udp/127.0.0.1/{}",
            udp.local_addr().unwrap().port()
        ),
        format!("kill -0 {}", std::process::id()),
        "true & wait $!".to_owned(),
    ] {
        assert!(succeeds("--launch-limited", &folder, &script), "{script}");
        assert!(!succeeds("--launch-confined", &folder, &script), "{script}");
    }
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn launched_program_has_limits_of_memory_and_time() {
    let folder = fresh_folder();

    assert!(succeeds(
        "--launch-limited",
        &folder,
        "[ $(ulimit -Hv) = 1048576 ] && [ $(ulimit -Ht) = 120 ]"
    ));
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn doctor_names_the_packages_for_scans() {
    let folder = fresh_folder();

    let output = tongguan_command(&folder)
        .arg("doctor")
        .env("PATH", "")
        .env("TONGGUAN_CLEARANCE__SERVICE__SCAN_PROGRAMS", "unconfined")
        .output()
        .unwrap();

    let findings = String::from_utf8(output.stdout).unwrap();
    assert!(findings.contains("poppler-utils"), "{findings}");
    assert!(findings.contains("tesseract-ocr-chi-sim"), "{findings}");
    std::fs::remove_dir_all(folder).unwrap();
}
