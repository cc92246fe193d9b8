//! Middleware for calls to the services: limits messages, records calls, and counts data that goes abroad.

use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};

use futures::future::BoxFuture;
use http::{Request, Response};
use prost_reflect::DynamicMessage;
use tongguan_access::{Caller, Refusal};
use tongguan_rpc::{Body, BoxedTransport, Channel, ObservedCall, Routes};
use tongguan_vocabulary::Clock;
use tonic::{Code, Status};
use tower::{Service, ServiceExt as _};

use super::catalogue::{ApiMethod, catalogue};
use super::cross_border::{audit_response_body, strip_unknown_fields};
use super::grpc_gzip::decompress_request;
use super::localize::{localize_trailers, requested_language};
use super::privacy::{
    add_disclosure_counts_to_record, audit_subjects_of, audit_subjects_of_encoded_request,
};
use super::size_limit::{CapturedRequest, SizeLimitedBody};
use crate::Error;
use crate::audit::domain::{AuditRecord, TenantAuditRecord};
use crate::audit::service::AuditRecorder;
use crate::rights::is_outside_mainland_china;
use crate::unix_micros::to_unix_micros;

/// The name of an unknown method is the client's text, so the audit log keeps only this much of it.
const MAX_METHOD_CHARS: usize = 200;

tokio::task_local! {
    static CALL_CONTEXT: Arc<CallContext>;
}

/// Data about a call that only the HTTP server knows, and that this middleware needs.
#[derive(Debug, Default)]
pub(crate) struct CallContext {
    pub(crate) caller: Option<Arc<Caller>>,
    pub(crate) network: String,
    pub(crate) purpose: String,
    pub(crate) basis: String,
}

impl CallContext {
    fn is_caller_abroad(&self) -> bool {
        self.caller
            .as_ref()
            .and_then(|caller| caller.region.as_deref())
            .is_some_and(is_outside_mainland_china)
    }

    /// Adds the time, the caller and its stated purpose to the audit record of a call, and pairs it with the caller's tenant.
    /// Calls without a token go into the log of the tenant `anonymous`.
    fn complete_audit_record(
        &self,
        clock: &Clock,
        record: AuditRecord,
    ) -> Option<TenantAuditRecord> {
        let mut record = AuditRecord {
            micros: to_unix_micros(clock.now()),
            caller: "anonymous".to_owned(),
            purpose: self.purpose.clone(),
            basis: self.basis.clone(),
            network: self.network.clone(),
            ..record
        };

        let Some(caller) = self.caller.as_deref() else {
            return Some(("anonymous".parse().ok()?, record));
        };

        caller.actor().clone_into(&mut record.caller);
        record.organisation = caller.organisation.clone().unwrap_or_default();
        record.region = caller.region.clone().unwrap_or_default();
        if caller.delegate.is_some() {
            record.on_behalf_of.clone_from(&caller.subject);
        }
        Some((caller.tenant.clone(), record))
    }
}

/// Records a message that the HTTP server itself returns, without a call to a service. The response must wait until this succeeds.
pub(super) async fn audit_disclosed_message(
    recorder: &AuditRecorder,
    clock: &Clock,
    method: &str,
    message: &DynamicMessage,
) -> Result<(), Error> {
    let record = AuditRecord {
        method: method.to_owned(),
        subjects: audit_subjects_of(message),
        ..AuditRecord::default()
    };
    let call_context = CALL_CONTEXT.try_with(Arc::clone).ok();
    let entry =
        call_context.and_then(|call_context| call_context.complete_audit_record(clock, record));
    let Some((tenant, mut record)) = entry else {
        return Ok(());
    };

    if is_outside_mainland_china(&record.region) {
        add_disclosure_counts_to_record(message, &mut record);
    }
    recorder.record((tenant, record)).await
}

/// Runs `call` with `call_context` available to this middleware.
pub(crate) async fn with_call_context<F: Future>(call_context: CallContext, call: F) -> F::Output {
    CALL_CONTEXT.scope(Arc::new(call_context), call).await
}

/// Returns the same routes with this middleware.
pub(crate) fn with_audit_and_size_limits(
    routes: &Routes,
    recorder: &AuditRecorder,
    clock: &Clock,
) -> Routes {
    let services = routes.services().into_iter().filter_map(|name| {
        let service = AuditingService {
            inner: routes.get(name)?.clone().into_transport(),
            recorder: recorder.clone(),
            clock: clock.clone(),
        };
        Some((name.to_owned(), Channel::from_service(service)))
    });
    Routes::new(services)
}

/// A service with this middleware. Only calls about a vehicle or a person are recorded.
#[derive(Clone)]
struct AuditingService {
    inner: BoxedTransport,
    recorder: AuditRecorder,
    clock: Clock,
}

impl Service<Request<Body>> for AuditingService {
    type Response = Response<Body>;
    type Error = Status;
    type Future = BoxFuture<'static, Result<Response<Body>, Status>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Status>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        let service = self.clone();
        let Some(method) = catalogue().find_grpc_method(request.uri().path()) else {
            return Box::pin(service.refuse_unknown_method(request.uri().path().to_owned()));
        };

        // An error at the end of a stream is translated here, because later layers encode it differently for each protocol.
        let language = requested_language(request.headers());
        Box::pin(async move {
            let call = ObservedCall::of_api(&request);
            let response = match service.forward_and_audit_call(method, request).await {
                Ok(response)
                    if response
                        .extensions()
                        .get::<Status>()
                        .is_some_and(is_forced_by_sandbox) =>
                {
                    call.record_success();
                    response
                }
                outcome => call.record_outcome(outcome)?,
            };

            Ok(match language {
                Some(language) => response.map(|body| localize_trailers(body, language)),
                None => response,
            })
        })
    }
}

impl AuditingService {
    /// Refuses and records a call of a method that this version does not know. A newer service may have the method, but the
    /// gateway could neither tell whom the call is about nor filter its response for a caller abroad.
    async fn refuse_unknown_method(self, path: String) -> Result<Response<Body>, Status> {
        let record = AuditRecord {
            method: path.chars().skip(1).take(MAX_METHOD_CHARS).collect(),
            code: Code::Unimplemented as i32,
            ..AuditRecord::default()
        };

        let call_context = CALL_CONTEXT.try_with(Arc::clone).ok();
        if let Some(entry) =
            call_context.and_then(|context| context.complete_audit_record(&self.clock, record))
        {
            self.recorder.record(entry).await?;
        }

        Ok(Status::from(Refusal::NoPolicy).into_http())
    }

    /// Forwards a call within its size limit, and writes its audit entry if it is about a vehicle or a person. The response to
    /// a caller outside mainland China is also filtered, and what it discloses is counted.
    async fn forward_and_audit_call(
        self,
        method: &'static ApiMethod,
        request: Request<Body>,
    ) -> Result<Response<Body>, Status> {
        let call_context = CALL_CONTEXT.try_with(Arc::clone).ok();
        let is_abroad_caller = call_context
            .as_ref()
            .is_some_and(|context| context.is_caller_abroad());
        let audit_context = call_context.filter(|call_context| {
            method.identifies_subject && (call_context.caller.is_some() || method.scope == "public")
        });

        // The request is copied while the service reads it, because the audit entry needs its fields.
        let captured = CapturedRequest {
            keep_message: audit_context.is_some(),
            ..CapturedRequest::default()
        };
        let captured = Arc::new(Mutex::new(captured));
        let request =
            decompress_request(request, method.max_request_bytes(), Arc::clone(&captured));
        let request = request.map(|body| {
            Body::new(SizeLimitedBody::new(
                body,
                method.max_request_bytes(),
                Arc::clone(&captured),
            ))
        });

        // If the client disconnects, this future is dropped, and the guard records a write as cancelled.
        let result = {
            let mut guard = AuditOnDisconnectGuard {
                service: &self,
                method,
                captured: &captured,
                call_context: audit_context.clone().filter(|_| !method.read_only),
            };
            let result = self.inner.clone().oneshot(request).await;
            // The client is still there, so the guard has nothing to record.
            guard.call_context = None;
            result
        };

        let captured =
            std::mem::take(&mut *captured.lock().unwrap_or_else(PoisonError::into_inner));
        if let Some(refusal) = captured.refusal {
            return Ok(refusal.into_http());
        }
        if let Some(size) = captured.too_large {
            let error = Error::MessageTooLarge {
                size,
                most: method.max_request_bytes(),
            };
            return Ok(Status::from(error).into_http());
        }

        let Some(call_context) = audit_context else {
            // No audit entry is needed. A caller abroad still gets no unknown fields, because a newer service may have added
            // personal ones.
            return match result {
                Ok(response)
                    if is_abroad_caller && grpc_code_in_headers(&response) == Code::Ok as i32 =>
                {
                    Ok(response.map(|body| strip_unknown_fields(body, method)))
                }
                result => result,
            };
        };

        let code = match &result {
            Ok(response) => grpc_code_in_headers(response),
            Err(status) => status.code() as i32,
        };
        let record = audit_record_for_call(method, &captured.message, code);
        let Some((tenant, record)) = call_context.complete_audit_record(&self.clock, record) else {
            return result;
        };

        match result {
            Ok(response)
                if is_outside_mainland_china(&record.region) && code == Code::Ok as i32 =>
            {
                // Personal data may go abroad only with a stated purpose and legal basis.
                let hide_personal = record.purpose.is_empty() || record.basis.is_empty();
                let entry = (tenant, record);
                Ok(response.map(|body| {
                    audit_response_body(body, method, hide_personal, self.recorder, entry)
                }))
            }
            result => {
                self.recorder.record((tenant, record)).await?;
                result
            }
        }
    }
}

/// Records a write whose client disconnects before the response, because the service may finish the write all the same.
struct AuditOnDisconnectGuard<'a> {
    service: &'a AuditingService,
    method: &'static ApiMethod,
    captured: &'a Mutex<CapturedRequest>,
    /// `None` once there is a response, and for calls that are not recorded.
    call_context: Option<Arc<CallContext>>,
}

impl Drop for AuditOnDisconnectGuard<'_> {
    fn drop(&mut self) {
        if let Some(call_context) = self.call_context.take() {
            let captured = self.captured.lock().unwrap_or_else(PoisonError::into_inner);
            let record =
                audit_record_for_call(self.method, &captured.message, Code::Cancelled as i32);
            if let Some(entry) = call_context.complete_audit_record(&self.service.clock, record) {
                self.service.recorder.record_without_waiting(entry);
            }
        }
    }
}

/// True for an error that a magic VIN asked for, which must wake no operator.
fn is_forced_by_sandbox(status: &Status) -> bool {
    let cause = std::error::Error::source(status).and_then(|cause| cause.downcast_ref());
    matches!(cause, Some(Error::Forced(_)))
}

fn audit_record_for_call(
    method: &ApiMethod,
    request_message: &[u8],
    status_code: i32,
) -> AuditRecord {
    AuditRecord {
        method: format!("{}/{}", method.service, method.name),
        write: !method.read_only,
        subjects: audit_subjects_of_encoded_request(&method.input, request_message),
        code: status_code,
        ..AuditRecord::default()
    }
}

/// Returns the gRPC code in the response headers. A stream can still end with another code.
fn grpc_code_in_headers(response: &Response<Body>) -> i32 {
    response
        .headers()
        .get("grpc-status")
        .and_then(|code| code.to_str().ok())
        .and_then(|code| code.parse().ok())
        .unwrap_or(Code::Ok as i32)
}
