//! Web pages for users, built only on the gateway's public HTTP API.
//!
//! The server renders the pages, which work without JavaScript. A cookie holds the user's own token or session. The
//! gateway decides what each request may see, and the console stores nothing.

mod address;
mod answers;
mod api;
mod api_date;
mod border;
mod browser_request;
mod car_list;
mod cases;
mod charges;
mod config;
mod content;
mod controls;
mod documents;
mod driven_wheels;
mod facts;
mod files;
mod form;
mod frame;
mod front;
mod inspection_form;
mod locale;
mod middleware;
mod missing_facts;
mod navigation;
mod odometer;
mod openid;
mod page;
mod pages;
mod pictures;
mod reasons;
mod recent_lists;
mod refusal_page;
mod routes;
mod rules;
mod scan;
mod session;
mod texts;
mod url_encoding;
mod user;
mod world_map;

use std::convert::Infallible;
use std::sync::Arc;
use std::task::{Context, Poll};

use axum::Router;
use futures::future::BoxFuture;
use http::{Request, Response};
use tongguan_rpc::{Body, Channel};
use tower::Service;

pub use config::{Config, OpenId};
pub use front::Front;
pub use refusal_page::render_refusal_page;
pub use session::{Links, Mint};

use api::Api;
use car_list::ListCache;
use session::CookieSealer;

/// Address of the browser, which the server adds to each request.
pub(crate) type Peer = tonic::transport::server::TcpConnectInfo;

/// Why the console can not start.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    /// The key for session cookies is invalid.
    #[error(
        "console.session_key has {0} characters; it must have 64 hexadecimal digits, as `openssl rand -hex 32` prints them"
    )]
    Key(usize),
    /// The identity provider can not be used.
    #[error("console.openid: {0}")]
    OpenId(String),
    /// The system gives no random numbers.
    #[error("the system gives no random numbers")]
    Random,
}

/// The console as a service. Cheap to clone.
#[derive(Clone)]
pub struct Console(Router);

pub(crate) struct ConsoleState {
    config: Config,
    api: Api,
    sealer: CookieSealer,
    links: Links,
    openid: Option<openid::Client>,
    /// Cached answers of lists, so that filtering does not read them again.
    list_cache: ListCache,
    names: pages::MarketNameCache,
    /// True if the port uses TLS.
    tls: bool,
}

impl Console {
    /// Creates the console. `gateway` is the channel to the gateway; `tls` is true if the console's own port uses TLS.
    pub fn new(config: Config, gateway: Channel, links: Links, tls: bool) -> Result<Self, Error> {
        let openid = openid::Client::new(&config)?;
        let state = ConsoleState {
            api: Api::new(gateway),
            sealer: CookieSealer::new(&config.session_key)?,
            links,
            openid,
            list_cache: ListCache::default(),
            names: pages::MarketNameCache::default(),
            tls,
            config,
        };
        Ok(Self(pages::router(Arc::new(state))))
    }
}

impl Service<Request<Body>> for Console {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response<Body>, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        let request = middleware::normalize_path(request.map(axum::body::Body::new));
        let response = self.0.call(request);
        Box::pin(async move { Ok(response.await?.map(Body::new)) })
    }
}
