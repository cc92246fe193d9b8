//! The guard around every server on both transports: it enforces the deadline, catches panics and opens a span.

use std::convert::Infallible;
use std::panic::AssertUnwindSafe;
use std::task::{Context, Poll};

use futures::FutureExt;
use futures::future::BoxFuture;
use tonic::{Code, Status};
use tower::Service;
use tracing::Instrument;

use crate::metrics::CallMetricsRecorder;
use crate::{Body, deadline, malformed, trace};

/// Wraps a generated server, so that both transports behave alike. For in-process calls, tonic enforces no `grpc-timeout`, and a
/// handler's panic would reach the caller.
#[derive(Clone)]
pub(crate) struct DeadlineAndPanicGuard<S>(pub(crate) S);

impl<S> Service<http::Request<Body>> for DeadlineAndPanicGuard<S>
where
    S: Service<http::Request<Body>, Response = http::Response<Body>, Error = Infallible>,
    S::Future: Send + 'static,
{
    type Response = http::Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Self::Response, Infallible>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.0.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        let timeout = deadline::effective_timeout(&request);
        let span = trace::server_span(&request);
        let record = CallMetricsRecorder::new(request.uri().path(), &span);

        let start_call = AssertUnwindSafe(|| self.0.call(request));
        let Ok(call) = std::panic::catch_unwind(start_call) else {
            record.finish(Code::Internal as usize);
            return Box::pin(async { Ok(report_panic().into_http()) });
        };

        let guarded = async move {
            let call = AssertUnwindSafe(call).catch_unwind();
            let response =
                match tokio::time::timeout(timeout, deadline::run_with_deadline(timeout, call))
                    .await
                {
                    // From the outside in, the three results are those of the timeout, of catching a panic, and of the service.
                    Ok(Ok(Ok(response))) => malformed::correct_response_status(response),
                    Ok(Ok(Err(never))) => match never {},
                    Ok(Err(_)) => report_panic().into_http(),
                    Err(_) => deadline::exceeded_status().into_http(),
                };
            record.finish(trace::status_code(&response));
            Ok(response)
        };
        Box::pin(guarded.instrument(span))
    }
}

/// Logs that a handler panicked, and returns the INTERNAL status for its caller. In a test program, this ends the process.
fn report_panic() -> Status {
    tracing::error!("a handler panicked");
    #[cfg(debug_assertions)]
    crate::panics::fail_test_on_caught_panic();
    Status::new(Code::Internal, "a fault on our side")
}

#[cfg(test)]
mod tests {
    use std::future::pending;
    use std::sync::{Arc, Mutex};

    use tower::service_fn;
    use tracing::field::{Field, Visit};
    use tracing::span::{Attributes, Id, Record};
    use tracing::subscriber::NoSubscriber;
    use tracing::{Event, Metadata, Subscriber};

    use super::*;

    /// Keeps the status codes that spans record.
    #[derive(Clone, Default)]
    struct StatusCodeRecorder(Arc<Mutex<Vec<i64>>>);

    impl Visit for StatusCodeRecorder {
        fn record_i64(&mut self, _: &Field, code: i64) {
            self.0.lock().unwrap().push(code);
        }

        fn record_debug(&mut self, _: &Field, _: &dyn std::fmt::Debug) {}
    }

    impl Subscriber for StatusCodeRecorder {
        fn enabled(&self, _: &Metadata<'_>) -> bool {
            true
        }

        fn new_span(&self, _: &Attributes<'_>) -> Id {
            Id::from_u64(1)
        }

        fn record(&self, _: &Id, values: &Record<'_>) {
            values.record(&mut self.clone());
        }

        fn record_follows_from(&self, _: &Id, _: &Id) {}

        fn event(&self, _: &Event<'_>) {}

        fn enter(&self, _: &Id) {}

        fn exit(&self, _: &Id) {}
    }

    #[tokio::test]
    async fn dropped_call_is_recorded_as_cancelled() {
        // With only one dispatcher, `tracing` lets the first thread that reaches a span disable it for all threads.
        let _second_dispatcher = tracing::Dispatch::new(NoSubscriber::default());
        let codes = StatusCodeRecorder::default();
        let _guard = tracing::subscriber::set_default(codes.clone());
        let endless = service_fn(|_: http::Request<Body>| {
            pending::<Result<http::Response<Body>, Infallible>>()
        });
        let request = http::Request::post("/a.B/C").body(Body::empty()).unwrap();

        let response = DeadlineAndPanicGuard(endless).call(request).now_or_never();

        assert!(response.is_none());
        assert_eq!(*codes.0.lock().unwrap(), [Code::Cancelled as i64]);
    }
}
