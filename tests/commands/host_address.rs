//! The variable `PGHOSTADDR` is the host only of a database whose URL names none.

use std::net::TcpListener;
use std::process::Stdio;
use std::time::Duration;

use crate::process::{fresh_folder, tongguan_command};

#[test]
fn host_in_the_url_wins_over_the_address_in_the_environment() {
    let folder = fresh_folder();

    for (host_in_url, address) in [("127.0.0.1", "127.0.0.2"), ("", "127.0.0.1")] {
        let database = TcpListener::bind("127.0.0.1:0").unwrap();
        database.set_nonblocking(true).unwrap();
        let port = database.local_addr().unwrap().port();
        let url = format!("postgres://{host_in_url}/cars?port={port}");

        let mut program = tongguan_command(&folder)
            .args(["migrate", "registry"])
            .env("TONGGUAN_REGISTRY__DATABASE__URL", &url)
            .env("PGHOSTADDR", address)
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let has_connected = loop {
            let has_ended = program.try_wait().unwrap().is_some();
            let has_connected = database.accept().is_ok();
            if has_connected || has_ended {
                break has_connected;
            }
            std::thread::sleep(Duration::from_millis(10));
        };
        program.kill().unwrap();
        program.wait().unwrap();

        assert!(has_connected, "{url} with PGHOSTADDR={address}");
    }
    std::fs::remove_dir_all(folder).unwrap();
}
