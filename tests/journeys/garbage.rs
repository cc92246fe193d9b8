//! Unreadable requests get a client error on every method of every service: never UNKNOWN, never INTERNAL.

use bytes::Bytes;
use http::{HeaderMap, Request, header};
use http_body_util::{BodyExt as _, Full};
use tokio::task::JoinSet;
use tongguan::Settings;
use tongguan::demo_env::DemoEnv;
use tongguan_access::{Grant, Role};
use tongguan_rpc::Body;
use tonic::transport::{Channel, Endpoint};
use tonic::{Code, Status};
use tower::{Service as _, ServiceExt as _};

use crate::dossiers::{TempFolder, sample_dossiers};

/// One kind of invalid request.
struct InvalidRequest {
    description: &'static str,
    header: (&'static str, &'static [u8]),
    body: Vec<u8>,
    /// Allowed status codes; if empty, all codes except UNKNOWN and INTERNAL.
    codes: &'static [Code],
}

/// Returns a gRPC frame: a flag, four bytes of length, the message.
fn grpc_frame(flag: u8, length: u32, message: &[u8]) -> Vec<u8> {
    let mut bytes = vec![flag];
    bytes.extend(length.to_be_bytes());
    bytes.extend(message);
    bytes
}

fn invalid_requests() -> Vec<InvalidRequest> {
    const PLAIN: (&str, &[u8]) = ("x-request-id", b"garbage");
    let invalid = |description, header, body, codes| InvalidRequest {
        description,
        header,
        body,
        codes,
    };
    let unreadable = &[Code::InvalidArgument][..];

    vec![
        invalid(
            "no protobuf",
            PLAIN,
            grpc_frame(0, 2, &[0xff, 0xff]),
            unreadable,
        ),
        invalid(
            "half a message",
            PLAIN,
            grpc_frame(0, 100, &[0x0a]),
            unreadable,
        ),
        invalid("half a head", PLAIN, vec![0, 0], unreadable),
        invalid(
            "a flag that is none",
            PLAIN,
            grpc_frame(7, 1, &[0]),
            unreadable,
        ),
        invalid(
            "compressed, not said how",
            PLAIN,
            grpc_frame(1, 1, &[0]),
            unreadable,
        ),
        invalid(
            "two gigabytes announced",
            PLAIN,
            grpc_frame(0, 0x7fff_ffff, &[0]),
            &[Code::ResourceExhausted],
        ),
        invalid(
            "compressed as nobody does",
            ("grpc-encoding", b"middle-out"),
            grpc_frame(1, 1, &[0]),
            &[Code::Unimplemented],
        ),
        invalid("nothing at all", PLAIN, Vec::new(), &[]),
        invalid(
            "no number of seconds",
            ("grpc-timeout", b"soon"),
            grpc_frame(0, 0, &[]),
            &[],
        ),
        invalid(
            "a trace that is none",
            ("traceparent", b"00-zz-1"),
            grpc_frame(0, 0, &[]),
            &[],
        ),
        invalid(
            "a purpose of no letters",
            ("x-purpose", b"\xff\xfe"),
            grpc_frame(0, 0, &[]),
            &[],
        ),
        invalid(
            "binary that is none",
            ("x-any-bin", b"%%%"),
            grpc_frame(0, 0, &[]),
            &[],
        ),
    ]
}

/// Returns the status code of an answer, from its headers or its trailers.
async fn call_for_code(channel: &mut Channel, request: Request<Body>) -> Code {
    let response = channel.ready().await.unwrap().call(request).await.unwrap();
    let code_in =
        |headers: &HeaderMap| Status::from_header_map(headers).map(|status| status.code());
    if let Some(code) = code_in(response.headers()) {
        return code;
    }
    match response.into_body().collect().await {
        Ok(body) => body.trailers().and_then(code_in).unwrap(),
        Err(status) => status.code(),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn malformed_request_is_a_client_error_on_every_method() {
    let folder = TempFolder::fresh();
    let dossiers = sample_dossiers();
    let env = DemoEnv::set_up(Settings::in_folder(&folder.0), &dossiers[..1]);
    let DemoEnv { started, .. } = Box::pin(env).await.unwrap();

    let grant = Grant::new("sandbox-garbage".parse().unwrap(), "nobody").role(Role::Operator);
    let operator_token = format!("Bearer {}", started.suite.access.mint_token(&grant));
    // No role may call the methods that are for other services.
    let peer_grant = Grant::new("sandbox-garbage".parse().unwrap(), "service:clearance");
    let peer_grant = peer_grant
        .scope("registry.peer")
        .scope("clearance.peer")
        .scope("maintenance.peer")
        .scope("destinations.peer");
    let peer_token = format!("Bearer {}", started.suite.access.mint_token(&peer_grant));

    let address = format!("http://{}", started.process.address());
    let endpoint = Endpoint::from_shared(address).unwrap();
    let shutdown = started.process.shutdown.clone();
    let mut serving = JoinSet::new();
    serving.spawn(async move { Box::pin(started.serve(None)).await.unwrap() });

    let pool = tongguan_api::descriptors();
    let methods = pool
        .services()
        .flat_map(|service| service.methods().collect::<Vec<_>>());
    let scope_option = pool
        .get_extension_by_name("tongguan.common.v1.scope")
        .unwrap();
    let mut failures = Vec::new();
    for method in methods {
        let path = format!("/{}/{}", method.parent_service().full_name(), method.name());
        let options = method.options();
        let scope = options.get_extension(&scope_option);
        let verb = scope
            .as_str()
            .and_then(|scope| scope.split('.').next_back());
        let is_for_peers = verb == Some("peer");
        let token = if is_for_peers {
            &peer_token
        } else {
            &operator_token
        };
        // The server closes a connection at its age, which all methods together would reach.
        let mut channel = endpoint.connect_lazy();

        for invalid in invalid_requests() {
            // A client stream may be empty, and a server stream that accepts the request ends only at its deadline.
            let endless = method.is_server_streaming() && invalid.codes.is_empty();
            if endless || method.is_client_streaming() && invalid.description == "nothing at all" {
                continue;
            }

            let request = Request::post(&path)
                .header(header::CONTENT_TYPE, "application/grpc")
                .header(header::TE, "trailers")
                .header(header::AUTHORIZATION, token)
                .header(invalid.header.0, invalid.header.1)
                .body(Body::new(Full::new(Bytes::from(invalid.body))))
                .unwrap();
            let code = call_for_code(&mut channel, request).await;
            let blames_server = [Code::Unknown, Code::Internal].contains(&code);
            if blames_server || !invalid.codes.is_empty() && !invalid.codes.contains(&code) {
                failures.push(format!("{path}, {}: {code:?}", invalid.description));
            }
        }
    }

    assert!(
        failures.is_empty(),
        "{} wrong:\n{}",
        failures.len(),
        failures.join("\n")
    );
    shutdown.stop();
    serving.join_all().await;
    folder.remove();
}
