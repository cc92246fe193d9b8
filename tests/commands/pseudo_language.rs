//! A fourth language needs no code beyond its line in the list of languages: the pseudo-language `qps` shows it.

use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpStream};

use crate::process::{Process, fresh_folder, tongguan_command};

/// Returns the whole HTTP response.
fn get_in_language(address: SocketAddr, path: &str, language: &str) -> String {
    let mut connection = TcpStream::connect(address).unwrap();
    let request = format!("GET {path} HTTP/1.0\r\naccept-language: {language}\r\n\r\n");
    connection.write_all(request.as_bytes()).unwrap();

    let mut response = String::new();
    connection.read_to_string(&mut response).unwrap();
    response
}

#[test]
fn api_and_command_line_answer_in_the_pseudo_language() {
    let folder = fresh_folder();
    let facts = r#"{"vehicle.category": "M1", "vehicle.first_registered": "2023-08"}"#;
    std::fs::write(folder.join("car.json"), facts).unwrap();
    let process = Process::start(&folder, &[], &[]).unwrap();

    let refusal = get_in_language(process.address, "/v1/vehicles", "qps");
    let check = tongguan_command(&folder)
        .args(["check", "car.json", "--to", "KE", "--lang", "qps"])
        .output()
        .unwrap();

    assert!(refusal.contains(r#""locale":"qps""#), "{refusal}");
    assert!(
        refusal.contains("Thé réqúést hás nó válíd tókén"),
        "{refusal}"
    );
    let answer = String::from_utf8(check.stdout).unwrap();
    assert!(answer.contains("máy nót gó"), "{answer}");

    assert!(process.stop().success());
    std::fs::remove_dir_all(folder).unwrap();
}
