//! A call ends by its deadline, whatever the name server and the connections do.

use std::convert::Infallible;
use std::future::pending;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use http::{Request, Response};
use http_body_util::{BodyExt, Full, StreamBody};
use hyper::body::Frame;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tongguan_rpc::{Body, Channel, remote_with_resolver};
use tongguan_runtime::{Server, ServerConfig, Shutdown};
use tonic::{Code, Status};
use tower::ServiceExt;

use crate::ageing::pass;
use crate::{serve, soon, tiny};

/// A port that answers no attempt to connect, like the address of a pod that is gone: its queue of connections is full.
struct SilentPort {
    address: SocketAddr,
    _listener: TcpListener,
    _queued: Vec<TcpStream>,
}

impl SilentPort {
    async fn open() -> Self {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
        let listener = socket.listen(1).unwrap();
        let address = listener.local_addr().unwrap();

        let mut queued = Vec::new();
        let wait = Duration::from_millis(200);
        while let Ok(connection) = tokio::time::timeout(wait, TcpStream::connect(address)).await {
            queued.push(connection.unwrap());
        }
        Self {
            address,
            _listener: listener,
            _queued: queued,
        }
    }
}

pub(crate) fn channel_to(addresses: Vec<SocketAddr>) -> Channel {
    remote_with_resolver("http://registry:7070", None, move || {
        let addresses = addresses.clone();
        Box::pin(async move { Ok(addresses) })
    })
    .unwrap()
}

/// Calls a method with a single response; `timeout` is written as in the header `grpc-timeout`.
async fn call(channel: &Channel, timeout: &str) -> Result<Bytes, Status> {
    let request = Request::post("/tongguan.registry.v1.VehicleRegistry/GetVehicle")
        .header("grpc-timeout", timeout)
        .body(Body::new(Full::<Bytes>::from("request")))
        .unwrap();

    let response = channel.clone().oneshot(request).await?;
    Ok(response.into_body().collect().await?.to_bytes())
}

#[tokio::test]
async fn call_ends_by_its_deadline_while_the_name_server_is_silent() {
    let channel =
        remote_with_resolver("http://registry:7070", None, || Box::pin(pending())).unwrap();

    let status = soon(call(&channel, "50m")).await.unwrap_err();

    assert_eq!(status.code(), Code::DeadlineExceeded);
}

#[tokio::test]
async fn cached_address_is_used_while_dns_does_not_answer() {
    let (address, _stop, _served) = serve(&tiny()).await;
    let has_answered = AtomicBool::new(false);
    let channel = remote_with_resolver("http://registry:7070", None, move || {
        if has_answered.swap(true, Ordering::Relaxed) {
            return Box::pin(pending());
        }
        Box::pin(async move { Ok(vec![address]) })
    })
    .unwrap();
    call(&channel, "5S").await.unwrap();
    pass(Duration::from_secs(6)).await;

    // The deadline is shorter than the timeout for a name.
    soon(call(&channel, "1900m")).await.unwrap();
}

#[tokio::test]
async fn calls_to_an_unresponsive_address_end_by_their_deadline() {
    let port = SilentPort::open().await;
    let channel = channel_to(vec![port.address]);

    let outcomes = soon(join_all((0..20).map(|_| call(&channel, "100m")))).await;

    for outcome in outcomes {
        assert_eq!(outcome.unwrap_err().code(), Code::DeadlineExceeded);
    }
}

#[tokio::test]
async fn queued_calls_fail_over_from_an_unresponsive_address_after_one_timeout() {
    let port = SilentPort::open().await;
    let (address, _stop, _served) = serve(&ServerConfig {
        listen: "127.0.0.1:0".to_owned(),
        ..ServerConfig::default()
    })
    .await;
    let channel = channel_to(vec![port.address, address]);

    let outcomes = soon(join_all((0..20).map(|_| call(&channel, "8S")))).await;

    for outcome in outcomes {
        outcome.unwrap();
    }
}

#[tokio::test]
async fn response_that_stalls_after_its_headers_ends_by_the_deadline() {
    let server = Server::bind(&tiny()).await.unwrap();
    let channel = channel_to(vec![server.address()]);
    let stalling = tower::service_fn(|_: Request<Body>| async {
        let frames = futures::stream::pending::<Result<Frame<Bytes>, Infallible>>();
        Ok::<_, Infallible>(Response::new(StreamBody::new(frames)))
    });

    let outcome = tokio::select! {
        outcome = soon(call(&channel, "500m")) => outcome,
        () = server.serve(stalling, Shutdown::new()) => panic!("the server ended"),
    };

    assert_eq!(outcome.unwrap_err().code(), Code::DeadlineExceeded);
}
