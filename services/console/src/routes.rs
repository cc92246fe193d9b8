//! A table of routes in which each handler names its own address.

use std::collections::BTreeMap;
use std::convert::Infallible;

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::handler::Handler;
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter};
use bytes::Bytes;
use http::header;

use crate::address::Address;
use crate::content::content_response;
use crate::pages::small_forms::{DescribeForm, keep_refused_form};

const ALL_BUT_POST: MethodFilter = MethodFilter::GET
    .or(MethodFilter::PUT)
    .or(MethodFilter::PATCH)
    .or(MethodFilter::DELETE)
    .or(MethodFilter::OPTIONS)
    .or(MethodFilter::TRACE);

/// The arguments of a handler that takes its address first. axum puts a marker type before them.
pub(crate) trait AddressFirst: 'static {
    type Address: Address;
}

impl<M: 'static, A: Address + 'static> AddressFirst for (M, A) {
    type Address = A;
}

impl<M: 'static, A: Address + 'static, B: 'static> AddressFirst for (M, A, B) {
    type Address = A;
}

impl<M: 'static, A: Address + 'static, B: 'static, C: 'static> AddressFirst for (M, A, B, C) {
    type Address = A;
}

/// Handlers by address and method.
#[derive(Default)]
pub(crate) struct Routes(BTreeMap<&'static str, MethodRouter>);

impl Routes {
    /// Adds a page that changes nothing. Its handler also runs for HEAD.
    pub(crate) fn get<T: AddressFirst>(self, handler: impl Handler<T, ()>) -> Self {
        self.on(MethodFilter::GET, handler)
    }

    /// Adds a page whose opening uses up or records something. Link previews and scanners send HEAD, so HEAD does not run the
    /// handler. It gets status 200, because a client that is refused tries again with GET.
    pub(crate) fn get_with_effect<T: AddressFirst>(self, handler: impl Handler<T, ()>) -> Self {
        self.get(handler)
            .add(T::Address::ROUTE, axum::routing::head(acknowledge_head))
    }

    pub(crate) fn post<T: AddressFirst>(self, handler: impl Handler<T, ()>) -> Self {
        self.on(MethodFilter::POST, handler)
    }

    /// Adds the handler of a form that is a part of a larger page, and that `describe` shows again after a refusal.
    pub(crate) fn small_form<T: AddressFirst>(
        self,
        handler: impl Handler<T, ()>,
        describe: DescribeForm,
    ) -> Self {
        let keep_form =
            from_fn(move |request: Request, next: Next| keep_refused_form(describe, request, next));
        self.add(
            T::Address::ROUTE,
            axum::routing::post(handler).route_layer(keep_form),
        )
    }

    /// Adds one handler for a page and for the form that is sent to it.
    pub(crate) fn get_and_post<T: AddressFirst>(self, handler: impl Handler<T, ()>) -> Self {
        self.on(MethodFilter::GET.or(MethodFilter::POST), handler)
    }

    /// Adds a public page that changes nothing. It answers other methods like GET, because health checks send OPTIONS too.
    pub(crate) fn all_but_post<T: AddressFirst>(self, handler: impl Handler<T, ()>) -> Self {
        self.on(ALL_BUT_POST, handler)
    }

    /// Builds the router. `otherwise` answers the methods for which an address has no handler.
    pub(crate) fn into_router(self, otherwise: &MethodRouter) -> Router {
        self.0
            .into_iter()
            .fold(Router::new(), |router, (route, handlers)| {
                router.route(route, otherwise.clone().merge(handlers))
            })
    }

    fn on<T: AddressFirst>(self, methods: MethodFilter, handler: impl Handler<T, ()>) -> Self {
        self.add(T::Address::ROUTE, axum::routing::on(methods, handler))
    }

    fn add(mut self, route: &'static str, handler: MethodRouter) -> Self {
        let handlers = self.0.remove(route).unwrap_or_default();
        self.0.insert(route, handlers.merge(handler));
        self
    }
}

/// Answers HEAD without the type and the length of the content, which only the handler knows.
async fn acknowledge_head() -> Response {
    let mut response = content_response("text/plain; charset=utf-8", "");
    response.headers_mut().remove(header::CONTENT_TYPE);
    *response.body_mut() = Body::from_stream(futures::stream::empty::<Result<Bytes, Infallible>>());
    response
}
