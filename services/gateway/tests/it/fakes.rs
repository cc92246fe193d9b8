//! Fake peers made of closures, behind the same guard as the real ones, and a gateway that calls them.

use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};

use bytes::{BufMut as _, Bytes, BytesMut};
use futures::future::BoxFuture;
use http::{HeaderMap, Request, Response};
use http_body::Frame;
use http_body_util::{BodyExt as _, StreamBody};
use prost::Message;
use tongguan_access::{Access, Caller, Grant, generate_key};
use tongguan_gateway::{
    Config, Error, HttpApi, HttpDependencies, Peers, SERVICES, build_http_api, migrations, serve,
};
use tongguan_rpc::{Body, Channel, Routes, Tasks};
use tongguan_storage::Database;
use tongguan_vocabulary::{Clock, ClockAndIds, Ids, Tenant};
use tonic::Status;
use tower::ServiceExt as _;

pub(crate) const VIN: &str = "LSVAU2A37N2100005";

/// A handler: takes the caller's tenant and the bytes of the request, and returns the bytes of the answers.
type Handler =
    Arc<dyn Fn(&Tenant, Bytes) -> BoxFuture<'static, Result<Vec<Vec<u8>>, Status>> + Send + Sync>;

/// A service with handlers for some methods; the other methods return an empty message.
#[derive(Clone, Default)]
pub(crate) struct FakeService {
    handlers: HashMap<String, Handler>,
    pub(crate) seen: Arc<Mutex<Vec<(String, HeaderMap)>>>,
}

impl FakeService {
    /// Answers `method` (its last path segment) with the result of the closure.
    pub(crate) fn on<Q: Message + Default, A: Message + 'static>(
        mut self,
        method: &str,
        answer: impl Fn(Q) -> Result<A, Status> + Send + Sync + 'static,
    ) -> Self {
        let handler: Handler = Arc::new(move |_, bytes| {
            let answer =
                answer(Q::decode(bytes).expect("the gateway sent a message of another kind"));
            Box::pin(async move { answer.map(|message| vec![message.encode_to_vec()]) })
        });
        self.handlers.insert(method.to_owned(), handler);
        self
    }

    /// Answers `method` with a stream of these messages.
    pub(crate) fn streams<A: Message>(mut self, method: &str, answers: Vec<A>) -> Self {
        let answers: Vec<Vec<u8>> = answers.iter().map(Message::encode_to_vec).collect();
        let handler: Handler = Arc::new(move |_, _| {
            let answers = answers.clone();
            Box::pin(async move { Ok(answers) })
        });
        self.handlers.insert(method.to_owned(), handler);
        self
    }

    /// Answers `method` with a stream of messages that the closure makes from the caller's tenant and the request.
    pub(crate) fn streams_on<Q: Message + Default, A: Message + 'static>(
        mut self,
        method: &str,
        answer: impl Fn(&Tenant, Q) -> Vec<A> + Send + Sync + 'static,
    ) -> Self {
        let handler: Handler = Arc::new(move |tenant, bytes| {
            let request = Q::decode(bytes).expect("the gateway sent a message of another kind");
            let answers = answer(tenant, request);
            Box::pin(async move { Ok(answers.iter().map(Message::encode_to_vec).collect()) })
        });
        self.handlers.insert(method.to_owned(), handler);
        self
    }

    /// Answers `method` with an empty message, but not before `gate` is closed.
    pub(crate) fn answers_when_closed(
        mut self,
        method: &str,
        gate: Arc<tokio::sync::Semaphore>,
    ) -> Self {
        let handler: Handler = Arc::new(move |_, _| {
            let gate = gate.clone();
            Box::pin(async move {
                let _closed = gate.acquire().await;
                Ok(vec![Vec::new()])
            })
        });
        self.handlers.insert(method.to_owned(), handler);
        self
    }

    /// Never answers `method`.
    pub(crate) fn never_answers(mut self, method: &str) -> Self {
        self.handlers.insert(
            method.to_owned(),
            Arc::new(|_, _| Box::pin(std::future::pending())),
        );
        self
    }

    pub(crate) fn channel(self, access: &Access) -> Channel {
        let service = tower::service_fn(move |request: Request<Body>| -> BoxFuture<'static, Result<Response<Body>, Infallible>> {
            let fake = self.clone();
            Box::pin(async move { Ok(fake.answer(request).await.unwrap_or_else(Status::into_http)) })
        });
        Channel::from_service(
            access
                .guard(service)
                .map_err(|never: Infallible| match never {}),
        )
    }

    async fn answer(&self, request: Request<Body>) -> Result<Response<Body>, Status> {
        let (parts, body) = request.into_parts();
        self.seen
            .lock()
            .unwrap()
            .push((parts.uri.path().to_owned(), parts.headers.clone()));

        let framed = body.collect().await?.to_bytes();
        let message = framed.slice(5.min(framed.len())..);
        let method = parts.uri.path().rsplit('/').next().unwrap_or_default();
        let answers = match self.handlers.get(method) {
            Some(handler) => {
                let caller = parts.extensions.get::<Arc<Caller>>();
                // The call of a public method may have no caller.
                let anonymous = "anonymous".parse().unwrap();
                let tenant = caller.map_or(&anonymous, |caller| &caller.tenant);
                handler(tenant, message).await?
            }
            None => vec![Vec::new()],
        };

        let mut trailers = HeaderMap::new();
        trailers.insert("grpc-status", "0".parse().unwrap());
        let data = answers
            .into_iter()
            .map(|message| Frame::data(framed_message(&message)));
        let frames = data.chain([Frame::trailers(trailers)]).map(Ok::<_, Status>);

        let mut response = Response::new(Body::new(StreamBody::new(futures::stream::iter(
            frames.collect::<Vec<_>>(),
        ))));
        response
            .headers_mut()
            .insert("content-type", "application/grpc".parse().unwrap());
        Ok(response)
    }
}

/// Returns a message with the five bytes that gRPC puts before it.
pub(crate) fn framed_message(message: &[u8]) -> Bytes {
    let mut framed = BytesMut::new();
    framed.put_u8(0);
    framed.put_u32(message.len() as u32);
    framed.put_slice(message);
    framed.freeze()
}

/// The peers of a gateway under test.
#[derive(Default)]
pub(crate) struct FakePeers {
    pub(crate) registry: FakeService,
    pub(crate) inspection: FakeService,
    pub(crate) maintenance: FakeService,
    pub(crate) destinations: FakeService,
    pub(crate) clearance: FakeService,
}

/// A gateway under test, with its clock fixed at noon.
pub(crate) struct TestEnv {
    pub(crate) access: Access,
    pub(crate) http_api: HttpApi,
    pub(crate) gateway: Channel,
    pub(crate) clock: Clock,
}

pub(crate) async fn test_env(fakes: FakePeers) -> TestEnv {
    let database = tongguan_testkit::databases::sqlite(&migrations()).await;
    test_env_on(fakes, database, &Tasks::new()).await
}

pub(crate) async fn test_env_on(fakes: FakePeers, database: Database, tasks: &Tasks) -> TestEnv {
    test_env_with(fakes, database, tasks, Config::default()).await
}

pub(crate) async fn test_env_with(
    fakes: FakePeers,
    database: Database,
    tasks: &Tasks,
    config: Config,
) -> TestEnv {
    try_start_env(fakes, database, tasks, config).await.unwrap()
}

/// First id of the next gateway: two gateways on one database must not create the same ids.
static FIRST_ID: AtomicU64 = AtomicU64::new(1);

/// Like [`test_env_with`], but returns the error if the gateway does not start.
pub(crate) async fn try_start_env(
    fakes: FakePeers,
    database: Database,
    tasks: &Tasks,
    config: Config,
) -> Result<TestEnv, Error> {
    let clock = Clock::fixed(tongguan_testkit::noon());
    let access = Access::embedded(&generate_key().unwrap(), clock.clone()).unwrap();
    let peers = Peers {
        registry: fakes.registry.channel(&access),
        inspection: fakes.inspection.channel(&access),
        maintenance: fakes.maintenance.channel(&access),
        destinations: fakes.destinations.channel(&access),
        clearance: fakes.clearance.channel(&access),
    };

    let mut routes = vec![
        (
            "tongguan.registry.v1.VehicleRegistry".to_owned(),
            peers.registry.clone(),
        ),
        (
            "tongguan.inspection.v1.InspectionIntake".to_owned(),
            peers.inspection.clone(),
        ),
        (
            "tongguan.maintenance.v1.MaintenanceLookup".to_owned(),
            peers.maintenance.clone(),
        ),
        (
            "tongguan.destinations.v1.DestinationRules".to_owned(),
            peers.destinations.clone(),
        ),
        (
            "tongguan.clearance.v1.ExportClearance".to_owned(),
            peers.clearance.clone(),
        ),
        (
            "tongguan.clearance.v1.ExportPapers".to_owned(),
            peers.clearance.clone(),
        ),
        (
            "tongguan.inspection.v1.InspectionPapers".to_owned(),
            peers.inspection.clone(),
        ),
    ];

    let world = ClockAndIds {
        clock: clock.clone(),
        ids: Ids::seeded(FIRST_ID.fetch_add(1_000_000, Ordering::SeqCst)),
    };
    let gateway = serve(
        config.clone(),
        database.clone(),
        peers,
        &access,
        world,
        tasks,
    )
    .await?;
    routes.extend(SERVICES.map(|name| (name.to_owned(), gateway.clone())));

    let dependencies = HttpDependencies {
        version: tongguan_gateway::Version::default(),
        routes: Routes::new(routes),
        ready: Arc::new(|| true),
        access: access.clone(),
        database,
        clock: clock.clone(),
        ids: Ids::seeded(FIRST_ID.fetch_add(1_000_000, Ordering::SeqCst)),
        tasks: tasks.clone(),
    };
    let http_api = build_http_api(&config, dependencies);
    Ok(TestEnv {
        access,
        http_api,
        gateway,
        clock,
    })
}

impl TestEnv {
    /// Returns an authorization header with these scopes for the tenant acme.
    pub(crate) fn token(&self, scopes: &[&str]) -> String {
        let mut grant = Grant::new("acme".parse().unwrap(), "li.wei");
        grant.scopes = scopes.iter().map(|scope| (*scope).to_owned()).collect();
        format!("Bearer {}", self.access.mint_token(&grant))
    }

    /// Returns a request with a token for the gateway and the sandbox.
    pub(crate) fn request<M>(&self, message: M) -> tonic::Request<M> {
        let mut request = tonic::Request::new(message);
        // A call can wait behind a job for longer than the default timeout in a debug build.
        request.set_timeout(std::time::Duration::from_mins(1));
        let token = self.token(&[
            "gateway.read",
            "gateway.write",
            "sandbox.read",
            "sandbox.write",
        ]);
        request
            .metadata_mut()
            .insert("authorization", token.parse().unwrap());
        request
    }

    /// Sends a request to the gateway; returns the complete answer.
    pub(crate) async fn send(&self, request: Request<Body>) -> Response<Bytes> {
        let (parts, body) = self
            .http_api
            .clone()
            .oneshot(request)
            .await
            .unwrap()
            .into_parts();
        Response::from_parts(parts, body.collect().await.unwrap().to_bytes())
    }

    /// Makes a JSON call with all scopes.
    pub(crate) async fn json(
        &self,
        verb: &str,
        target: &str,
        body: &str,
    ) -> (u16, serde_json::Value) {
        self.json_as(&self.token(&["*.*"]), verb, target, body)
            .await
    }

    /// Like [`Self::json`], with this authorization header.
    pub(crate) async fn json_as(
        &self,
        token: &str,
        verb: &str,
        target: &str,
        body: &str,
    ) -> (u16, serde_json::Value) {
        let request = Request::builder()
            .method(verb)
            .uri(target)
            .header("authorization", token);
        let answer = self.send(request.body(text_body(body)).unwrap()).await;
        let json = serde_json::from_slice(answer.body()).unwrap_or(serde_json::Value::Null);
        (answer.status().as_u16(), json)
    }
}

pub(crate) fn text_body(body: &str) -> Body {
    Body::new(http_body_util::Full::new(Bytes::from(body.to_owned())))
}
