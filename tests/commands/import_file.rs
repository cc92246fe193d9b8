//! `tongguan import` as users run it: good, bad and repeated rows, run twice, disconnected, killed and run again.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use futures::{StreamExt, stream};
use serde_json::Value;
use tongguan_api::registry::v1 as pb;

use crate::process::fresh_folder;
use crate::registry::{Exporter, RegistryProcess, vin};

/// Number of rows in the file; the rows in [`REFUSED_ROWS`] are refused.
const ROWS: u32 = 2_600;
/// An unreadable number, an invalid VIN, the VIN of row 5 again in the same message and in a later one, and a three-wheeler.
const REFUSED_ROWS: [(u64, &str); 5] = [
    (3, "UNREADABLE"),
    (7, "INVALID_FIELDS"),
    (8, "VIN_TAKEN"),
    (1_900, "VIN_TAKEN"),
    (2_599, "NOT_A_USED_CAR"),
];
const VALID_ROWS: u64 = ROWS as u64 - REFUSED_ROWS.len() as u64;

fn write_list(folder: &Path) -> PathBuf {
    let mut text = "vin,brand,model,category,vehicle_type,use_nature,colour,powertrain,first_registered,seats\n".to_owned();
    for row in 0..ROWS {
        let (vin, kind, seats) = match row {
            3 => (vin(row), "K33", "five"),
            7 => ("short".to_owned(), "K33", "5"),
            8 | 1_900 => (vin(5), "K33", "5"),
            2_599 => (vin(row), "N11", "5"),
            _ => (vin(row), "K33", "5"),
        };
        writeln!(text, "{vin},试验牌,T1,M1,{kind},A,A,ICE,2024-05,{seats}").unwrap();
    }
    let file = folder.join("cars.csv");
    std::fs::write(&file, text).unwrap();
    file
}

fn import_command(folder: &Path, address: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_tongguan"));
    command
        .args(["import", "cars.csv", "--tenant", "acme", "--server"])
        .arg(format!("http://{address}"))
        .args(arguments)
        .current_dir(folder);
    command
}

fn run_import(folder: &Path, address: &str, arguments: &[&str]) -> Output {
    import_command(folder, address, arguments).output().unwrap()
}

fn lines(text: &[u8]) -> Vec<String> {
    String::from_utf8_lossy(text)
        .lines()
        .map(str::to_owned)
        .collect()
}

/// Parses the output of `--json`: row and reason of each refusal, and the totals. Row 0 is on line 2.
fn parse_report(output: &Output) -> (BTreeSet<(u64, String)>, Value) {
    let mut values: Vec<Value> = lines(&output.stdout)
        .iter()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    let totals = values.pop().unwrap();

    let count = values.len();
    let refused: BTreeSet<_> = values
        .iter()
        .map(|line| {
            (
                line["line"].as_u64().unwrap() - 2,
                line["reason"].as_str().unwrap().to_owned(),
            )
        })
        .collect();
    assert_eq!(refused.len(), count, "each refused row is named once");
    (refused, totals)
}

fn expected_refusals() -> BTreeSet<(u64, String)> {
    REFUSED_ROWS
        .iter()
        .map(|(row, reason)| (*row, (*reason).to_owned()))
        .collect()
}

/// Starts a proxy to the suite and returns its address. The proxy forwards `bytes` of the first connection, then closes or stalls
/// the connection. Later connections are forwarded in full.
fn start_faulty_proxy(to: &str, bytes: usize, stalls: bool) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    let to = to.to_owned();
    std::thread::spawn(move || {
        let connections = Arc::new(AtomicUsize::new(0));
        for client in listener.incoming() {
            let (Ok(client), Ok(suite)) = (client, TcpStream::connect(&to)) else {
                return;
            };

            let byte_limit = if connections.fetch_add(1, Ordering::SeqCst) == 0 {
                bytes
            } else {
                usize::MAX
            };
            let back = client.try_clone().unwrap();
            let answers = suite.try_clone().unwrap();
            std::thread::spawn(move || forward_bytes(client, suite, byte_limit, stalls));
            std::thread::spawn(move || forward_bytes(answers, back, usize::MAX, false));
        }
    });
    address
}

fn forward_bytes(mut from: TcpStream, mut to: TcpStream, mut byte_limit: usize, stalls: bool) {
    let mut buffer = [0; 4_096];
    while byte_limit > 0
        && let Ok(read @ 1..) = from.read(&mut buffer)
    {
        let read = read.min(byte_limit);
        if to.write_all(&buffer[..read]).is_err() {
            return;
        }
        byte_limit = byte_limit.saturating_sub(read);
    }

    if byte_limit > 0 || !stalls {
        let _gone = (
            from.shutdown(std::net::Shutdown::Both),
            to.shutdown(std::net::Shutdown::Both),
        );
        return;
    }
    // Stalled: discard all further data until the client disconnects.
    while let Ok(1..) = from.read(&mut buffer) {}
    let _gone = to.shutdown(std::net::Shutdown::Both);
}

/// Returns the next row that the suite expects for an import.
async fn next_expected_row(suite: &RegistryProcess, exporter: &Exporter, id: &str) -> u64 {
    let message = pb::ImportVehiclesRequest {
        import_id: id.into(),
        ..Default::default()
    };
    let request = exporter.request(stream::iter([message]));
    let responses = suite.client.clone().import_vehicles(request).await;
    responses
        .unwrap()
        .into_inner()
        .next()
        .await
        .unwrap()
        .unwrap()
        .next_row
}

#[test]
fn second_import_stores_nothing_and_reports_refused_rows_again() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    write_list(&folder);

    let first = run_import(&folder, &suite.address, &[]);
    assert_eq!(first.status.code(), Some(1), "{first:?}");
    assert_eq!(
        lines(&first.stdout),
        [format!(
            "{VALID_ROWS} stored, 0 stored by earlier runs, 5 refused"
        )]
    );

    let error_lines = lines(&first.stderr);
    for (row, reason) in REFUSED_ROWS {
        let prefix = format!("tongguan: line {} ", row + 2);
        let line = error_lines
            .iter()
            .find(|line| line.starts_with(&prefix))
            .unwrap();
        assert!(line.contains(&format!(": {reason}: ")), "{line}");
    }
    assert!(
        error_lines
            .iter()
            .any(|line| line.contains("\"five\" is no whole number")),
        "{error_lines:?}"
    );
    let (refusals, notes): (Vec<_>, Vec<_>) = error_lines
        .iter()
        .partition(|line| line.starts_with("tongguan: line "));
    assert_eq!(refusals.len(), REFUSED_ROWS.len(), "{refusals:?}");
    assert!(
        matches!(notes[..], [note] if note.starts_with("line 10 repeats the VIN of line 7")),
        "{notes:?}"
    );

    for _ in 0..2 {
        let repeated = run_import(&folder, &suite.address, &["--json"]);
        assert_eq!(repeated.status.code(), Some(1), "{repeated:?}");
        let (refused, totals) = parse_report(&repeated);
        assert_eq!(refused, expected_refusals());
        assert_eq!(
            (
                &totals["stored"],
                &totals["stored_before"],
                &totals["refused"]
            ),
            (&0.into(), &VALID_ROWS.into(), &5.into())
        );
    }
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn valid_file_can_be_imported_repeatedly_and_unusable_input_exits_with_code_2() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    let file = write_list(&folder);
    let text = std::fs::read_to_string(&file).unwrap();
    let good: Vec<&str> = text.lines().take(3).collect();
    std::fs::write(&file, good.join("\n")).unwrap();

    for line in [
        "2 stored, 0 stored by earlier runs, 0 refused",
        "0 stored, 2 stored by earlier runs, 0 refused",
    ] {
        let output = run_import(&folder, &suite.address, &[]);
        assert_eq!(
            (output.status.code(), lines(&output.stdout)),
            (Some(0), vec![line.to_owned()]),
            "{output:?}"
        );
    }

    std::fs::write(&file, "brand,wheels\n大众牌,4\n").unwrap();
    let output = run_import(&folder, &suite.address, &[]);
    assert_eq!(output.status.code(), Some(2));
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("wheels"),
        "{output:?}"
    );
    let output = run_import(&folder, &suite.address, &["--id", &"x".repeat(65)]);
    assert_eq!(output.status.code(), Some(2));
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}

#[test]
fn import_reconnects_after_a_broken_connection_and_counts_each_row_once() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    write_list(&folder);

    let output = run_import(
        &folder,
        &start_faulty_proxy(&suite.address, 90_000, false),
        &["--json"],
    );

    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let (refused, totals) = parse_report(&output);
    assert_eq!(refused, expected_refusals());
    assert_eq!(
        (&totals["stored"], &totals["stored_before"]),
        (&VALID_ROWS.into(), &0.into())
    );
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn killed_import_is_completed_by_the_next_run() {
    let folder = fresh_folder();
    let suite = RegistryProcess::start(&folder);
    write_list(&folder);
    let exporter = Exporter::for_installation(&folder);

    let stalling_proxy = start_faulty_proxy(&suite.address, 90_000, true);
    let mut killed = import_command(&folder, &stalling_proxy, &["--id", "cut"])
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();

    let reached = async {
        loop {
            let reached = next_expected_row(&suite, &exporter, "cut").await;
            if reached > 0 {
                break reached;
            }
        }
    };
    let timeout = std::time::Duration::from_mins(1);
    let reached = tokio::time::timeout(timeout, reached).await.unwrap();
    killed.kill().unwrap();
    killed.wait().unwrap();
    assert!((500..u64::from(ROWS)).contains(&reached), "{reached}");

    let output = run_import(&folder, &suite.address, &["--id", "cut", "--json"]);
    assert_eq!(output.status.code(), Some(1), "{output:?}");
    let (refused, totals) = parse_report(&output);
    assert_eq!(
        refused,
        expected_refusals(),
        "those the killed run was told of too"
    );
    let stored = totals["stored"].as_u64().unwrap();
    let stored_before = totals["stored_before"].as_u64().unwrap();
    assert_eq!(stored + stored_before, VALID_ROWS);
    assert!(stored_before > 0 && stored > 0, "{totals}");
    suite.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
