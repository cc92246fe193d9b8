//! The deny-by-default layer before every generated server.

use std::convert::Infallible;
use std::future::ready;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use http::header::AUTHORIZATION;
use http::{HeaderMap, Request, Response};
use tongguan_vocabulary::ClockOffset;
use tonic::codegen::BoxFuture;
use tonic::{Status, body::Body};
use tower::Service;

use crate::{Access, Caller, Refusal, Requirement, Role, method_requirement, other_method_scope};

/// A generated server behind the guard.
#[derive(Clone)]
pub struct Guarded<S> {
    pub(crate) access: Access,
    pub(crate) server: S,
}

/// The future that a generated server returns.
type ResponseFuture = BoxFuture<Response<Body>, Infallible>;

impl<S, B> Service<Request<B>> for Guarded<S>
where
    S: Service<Request<B>, Response = Response<Body>, Error = Infallible, Future = ResponseFuture>,
{
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.server.poll_ready(context)
    }

    /// Refuses an unauthorised call. Otherwise stores the caller in the request, and passes it to the server.
    fn call(&mut self, mut request: Request<B>) -> ResponseFuture {
        let caller = match authorise_call(&self.access, request.uri().path(), request.headers()) {
            Ok(caller) => caller,
            Err(refusal) => {
                tracing::debug!(path = request.uri().path(), %refusal, "refused");
                return Box::pin(ready(Ok(Status::from(refusal).into_http())));
            }
        };

        let stream_token = token_of_watch_stream(&self.access, &request);
        // Only this guard may set the caller, so drop any that the request already has.
        request.extensions_mut().remove::<Arc<Caller>>();
        let mut clock_offset = ClockOffset::NONE;
        if let Some(caller) = caller {
            clock_offset = self
                .access
                .resolve_clock_offset(&caller.tenant, request.headers());
            request.extensions_mut().insert(caller);
        }

        if clock_offset == ClockOffset::NONE && stream_token.is_none() {
            return self.server.call(request);
        }

        // A sandbox's test clock must apply while the call starts, while it runs, and while its response is streamed.
        // `GuardedBody` does the last, and also ends a watch stream whose token has expired.
        let call = clock_offset.scope(clock_offset.sync_scope(|| self.server.call(request)));
        Box::pin(async move {
            let response = call.await;
            response.map(|response| {
                response.map(|body| {
                    Body::new(GuardedBody {
                        clock_offset,
                        stream_token,
                        body,
                    })
                })
            })
        })
    }
}

/// The scopes with which an agent or an inspection body changes the records of a car.
const CAR_WRITING_SCOPES: [&str; 3] = ["registry.write", "inspection.write", "clearance.write"];

/// Returns the caller if the call may pass, or `None` for an anonymous call of a public method. On public methods an invalid
/// token counts as no token: an expired one must not keep a border officer from checking a certificate.
fn authorise_call(
    access: &Access,
    path: &str,
    headers: &HeaderMap,
) -> Result<Option<Arc<Caller>>, Refusal> {
    let authenticated = access.authenticate(headers);
    match method_requirement(path) {
        None => Err(Refusal::NoPolicy),
        Some(Requirement::Nothing) => Ok(authenticated.ok()),
        Some(Requirement::Scope(scope)) => {
            let mut caller = authenticated?;
            if !other_method_scope(path).is_some_and(|other| caller.scopes.allows(other)) {
                caller.require_scope(scope)?;
            }

            // An auditor reads the whole tenant. That must not widen what its other roles change.
            if caller.has_role(Role::Auditor) && CAR_WRITING_SCOPES.contains(&scope.as_str()) {
                Arc::make_mut(&mut caller)
                    .roles
                    .retain(|role| *role != Role::Auditor);
            }
            Ok(Some(caller))
        }
    }
}

/// For a `Watch…` method, returns the bearer token with its verifier, to check the token again later: such a stream lasts for
/// hours, but a token only for minutes. `None` for other methods.
fn token_of_watch_stream<B>(access: &Access, request: &Request<B>) -> Option<(Access, String)> {
    let (_, method) = request.uri().path().rsplit_once('/')?;
    if !method.starts_with("Watch") {
        return None;
    }
    let token = bearer_token(request.headers()).ok()?;
    Some((access.clone(), token.to_owned()))
}

/// Returns the token of the `authorization: Bearer …` header. Fails if there is no such header, or more than one.
pub(crate) fn bearer_token(headers: &HeaderMap) -> Result<&str, Refusal> {
    let mut values = headers.get_all(AUTHORIZATION).iter();
    let (Some(value), None) = (values.next(), values.next()) else {
        return Err(Refusal::NoToken);
    };

    let (scheme, token) = value
        .to_str()
        .ok()
        .and_then(|text| text.split_once(' '))
        .ok_or(Refusal::NoToken)?;
    if scheme.eq_ignore_ascii_case("bearer") {
        Ok(token.trim_matches(' '))
    } else {
        Err(Refusal::NoToken)
    }
}

/// A response body that is read under the clock offset of its call, because a stream creates its messages only then.
struct GuardedBody {
    clock_offset: ClockOffset,
    /// The token of a watch, which must stay valid.
    stream_token: Option<(Access, String)>,
    body: Body,
}

impl http_body::Body for GuardedBody {
    type Data = bytes::Bytes;
    type Error = Status;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<http_body::Frame<bytes::Bytes>, Status>>> {
        let clock_offset = self.clock_offset;
        let polled = clock_offset.sync_scope(|| Pin::new(&mut self.body).poll_frame(context));
        let frame = std::task::ready!(polled);

        // Before each message of a watch stream, check the token again. If it is no longer valid, drop the message and end the
        // stream with that error. The client resumes with a new token, so no event is lost.
        if let Some((access, token)) = &self.stream_token
            && matches!(&frame, Some(Ok(frame)) if frame.is_data())
            && let Err(refusal) = access.verify(token)
        {
            self.body = Body::empty();
            let mut trailers = HeaderMap::new();
            let ended = Status::from(refusal).add_header(&mut trailers);
            return Poll::Ready(Some(ended.map(|()| http_body::Frame::trailers(trailers))));
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> http_body::SizeHint {
        self.body.size_hint()
    }
}
