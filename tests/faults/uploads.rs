//! Uploads share the memory of a gateway.

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;

use crate::process::{Process, fresh_folder, http_client, integrator_token, wait_until};

/// Announces a list of 45 MB without sending it. Returns the connection and the head of the first response.
async fn announce_large_list(gateway: &Process, token: &str) -> (BufReader<TcpStream>, String) {
    let mut socket = BufReader::new(TcpStream::connect(gateway.address).await.unwrap());
    let request = format!(
        "POST /v1/lists:read HTTP/1.1\r\nhost: gateway\r\nauthorization: Bearer {token}\r\n\
         content-length: 45000000\r\nexpect: 100-continue\r\n\r\n"
    );
    socket.write_all(request.as_bytes()).await.unwrap();

    let mut head = String::new();
    while socket.read_line(&mut head).await.unwrap() > "\r\n".len() {}
    (socket, head)
}

#[tokio::test]
async fn third_large_upload_is_refused_before_it_is_sent_and_a_small_one_passes() {
    let folder = fresh_folder();
    let gateway = Process::start(&folder, &["gateway"], &[]).unwrap();
    let token = integrator_token(&folder);
    let first = announce_large_list(&gateway, &token).await;
    let _second = announce_large_list(&gateway, &token).await;

    let (_, third) = announce_large_list(&gateway, &token).await;
    let small = http_client()
        .post(format!("http://{}/v1/lists:read", gateway.address))
        .bearer_auth(&token)
        .body("make,year\nBYD,2022\n")
        .send()
        .await;

    assert!(
        third.starts_with("HTTP/1.1 429") && third.contains("retry-after: 5"),
        "{third}"
    );
    assert_eq!(small.unwrap().status(), 200);
    assert_eq!(
        gateway
            .read_metric("tongguan_server_refusals_total", &["upload_memory"])
            .await,
        1
    );

    // A client that does not wait for "100 Continue" reads the refusal after it has sent everything.
    let mut eager = BufReader::new(TcpStream::connect(gateway.address).await.unwrap());
    let head = format!(
        "POST /v1/lists:read HTTP/1.1\r\nhost: gateway\r\nauthorization: Bearer {token}\r\ncontent-length: 45000000\r\n\r\n"
    );
    eager.write_all(head.as_bytes()).await.unwrap();
    eager.write_all(&vec![b'x'; 45_000_000]).await.unwrap();
    let status = eager.lines().next_line().await.unwrap().unwrap();
    assert!(status.starts_with("HTTP/1.1 429"), "{status}");

    drop(first);
    wait_until(async || {
        announce_large_list(&gateway, &token)
            .await
            .1
            .starts_with("HTTP/1.1 100")
    })
    .await;
    gateway.kill();
    std::fs::remove_dir_all(folder).unwrap();
}
