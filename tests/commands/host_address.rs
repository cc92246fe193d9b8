//! The variable `PGHOSTADDR` is the host only of a database whose URL names none.

use std::net::TcpListener;
use std::sync::mpsc;
use std::thread;

use crate::process::{fresh_folder, tongguan_command};

#[test]
fn host_in_the_url_wins_over_the_address_in_the_environment() {
    let folder = fresh_folder();

    for (host_in_url, address) in [("127.0.0.1", "127.0.0.2"), ("", "127.0.0.1")] {
        let database = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = database.local_addr().unwrap().port();
        let url = format!("postgres://{host_in_url}/cars?port={port}");
        let (report, connections) = mpsc::channel();
        // The database reports its first connection and then closes it, so the command fails.
        thread::spawn(move || {
            let (_connection, client) = database.accept().unwrap();
            report.send(client).unwrap();
        });

        let output = tongguan_command(&folder)
            .args(["migrate", "registry"])
            .env("TONGGUAN_REGISTRY__DATABASE__URL", &url)
            .env("PGHOSTADDR", address)
            .output()
            .unwrap();

        assert!(connections.try_recv().is_ok(), "{url}: {output:?}");
    }
    std::fs::remove_dir_all(folder).unwrap();
}
