//! The edge, which is the HTTP server: gRPC, gRPC-Web, JSON, the manual and a verification page, as one service on one port.
//!
//! Calls of known methods are forwarded unchanged. Each service checks the token itself, so no route bypasses the check. The
//! server adds quotas, API keys, limits for the size of messages, and the audit log.
//!
//! Keeps nothing itself. Calls every service, and uses every feature except `api_docs`, whose pages it gets as a function.

pub(crate) mod caller;
pub(crate) mod catalogue;
pub(crate) mod catalogue_upload;
mod compress;
mod cross_border;
pub(crate) mod descriptors;
mod fact_words;
pub(crate) mod failure;
pub(crate) mod file_routes;
mod grpc_gzip;
mod grpc_standard;
mod head;
mod http_cache;
pub(crate) mod job_listing;
pub(crate) mod job_workbooks;
pub(crate) mod list_jobs;
pub(crate) mod lists;
mod localize;
mod middleware;
mod origin;
pub(crate) mod page;
mod page_limit;
mod privacy;
mod protocol;
mod quota;
mod request_log;
pub(crate) mod response;
pub(crate) mod rest;
mod size_limit;
mod status_list;
pub(crate) mod text;
mod transparency_log;
mod upload;
mod verification;

use std::convert::Infallible;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Instant;

use futures::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, header};
use tokio::sync::watch;
use tongguan_access::{Access, Caller};
use tongguan_rpc::{
    Body, MAX_PUBLIC_STATUS_BYTES, ObservedCall, Routes, Tasks, into_head_response,
    limit_status_size, proxy_span, record_proxy_response, tag_trace,
};
use tongguan_storage::Database;
use tongguan_vocabulary::{Clock, Ids};
use tonic::Status;
use tower::Service;
use tracing::Instrument as _;

use crate::accounts::session_exchange::SessionExchange;
use crate::accounts::store::AccountStore;
use crate::audit::service::AuditRecorder;
use crate::audit::store::AuditStore;
use crate::events::request_log::store::RequestStore;
use crate::readiness::store::JobStore;
use crate::sandbox::key_exchange::ApiKeyExchange;
use crate::sandbox::store::SandboxStore;
use crate::{Config, Error, Version};
use catalogue::catalogue;
use failure::unwrap_or_error_response;
use middleware::{CallContext, with_audit_and_size_limits, with_call_context};
use origin::{client_address, legal_basis_from_headers, purpose_from_headers, truncate_to_network};
use page::DocumentationPages;
use protocol::{Protocol, detect_protocol, refusal_response, serve_grpc, serve_grpc_web};
use quota::{QuotaClass, RateLimits};
use request_log::RequestLog;
use response::with_header;
use rest::RestTranscoder;

/// Tells `/readyz` whether a role is ready.
pub type ReadinessProbe = Arc<dyn Fn() -> bool + Send + Sync>;

/// Dependencies of the HTTP server.
pub struct HttpDependencies {
    /// The services by full proto name, such as `tongguan.registry.v1.VehicleRegistry`.
    pub routes: Routes,
    /// The readiness check behind `/readyz`.
    pub ready: ReadinessProbe,
    /// The answer of `/version`.
    pub version: Version,
    /// Verifies and issues tokens.
    pub access: Access,
    /// The gateway's own database, with API keys and the audit log.
    pub database: Database,
    /// The source of the current time.
    pub clock: Clock,
    /// Creates ids for requests that have none.
    pub ids: Ids,
    /// Runs background tasks.
    pub tasks: Tasks,
}

/// The service on the public port. Cheap to clone.
#[derive(Clone)]
pub struct HttpApi(Arc<Server>);

impl HttpApi {
    /// Sets what `GET /v1/caller` says about the installation.
    pub fn report_status(&self, status: caller::InstallationStatus) {
        self.0.installation.send_replace(status);
    }
}

struct Server {
    installation: watch::Sender<caller::InstallationStatus>,
    routes: Routes,
    rest: RestTranscoder,
    cors_origins: Vec<String>,
    ready: ReadinessProbe,
    version: Version,
    documentation: DocumentationPages,
    access: Access,
    key_exchange: ApiKeyExchange,
    session_exchange: SessionExchange,
    jobs: JobStore,
    recorder: AuditRecorder,
    rate_limits: RateLimits,
    request_log: RequestLog,
    clock: Clock,
}

/// Builds the HTTP server, and starts its background tasks.
pub(crate) fn build_server(
    config: &Config,
    dependencies: HttpDependencies,
    jobs: JobStore,
    documentation: DocumentationPages,
) -> HttpApi {
    let HttpDependencies {
        routes,
        ready,
        version,
        access,
        database,
        clock,
        ids,
        tasks,
    } = dependencies;
    let clock = clock.without_offset();

    let (recorder, audit_worker) =
        AuditRecorder::new(AuditStore::new(database.clone()), tasks.stopping());
    tasks.spawn("audit log", audit_worker);
    let (request_log, request_worker) = RequestLog::new(
        RequestStore::new(database.clone()),
        clock.clone(),
        ids,
        tasks.stopping(),
    );
    tasks.spawn("request log", request_worker);

    let routes = fact_words::with_fact_normalisation(&routes);
    let routes = with_audit_and_size_limits(
        &page_limit::with_page_size_limit(&routes),
        &recorder,
        &clock,
    );
    HttpApi(Arc::new(Server {
        installation: watch::Sender::default(),
        rest: RestTranscoder::new(&routes, config.max_json_bytes),
        routes: grpc_standard::with_reflection_and_health(&routes, ready.clone(), tasks.stopping()),
        cors_origins: config.cors_origins.clone(),
        ready,
        version,
        documentation,
        key_exchange: ApiKeyExchange::new(
            SandboxStore::new(database.clone()),
            access.clone(),
            clock.clone(),
        ),
        session_exchange: SessionExchange::new(
            AccountStore::new(database),
            config.sign_in,
            access.clone(),
            clock.clone(),
        ),
        jobs,
        recorder,
        access,
        rate_limits: RateLimits::new(&config.quotas, clock.clone()),
        request_log,
        clock,
    }))
}

impl Service<Request<Body>> for HttpApi {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = BoxFuture<'static, Result<Response<Body>, Infallible>>;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        let server = Arc::clone(&self.0);
        let span = proxy_span("gateway", &request);
        Box::pin(async move { Ok(server.handle_request(request).await) }.instrument(span))
    }
}

impl Server {
    /// Answers one request in any protocol, and adds what every response gets: translation, compression, CORS headers and the
    /// request id.
    async fn handle_request(&self, mut request: Request<Body>) -> Response<Body> {
        let protocol = detect_protocol(request.headers());
        let request_id = self.request_log.ensure_request_id(request.headers_mut());
        let headers = request.headers();
        let origin = headers
            .get(header::ORIGIN)
            .filter(|origin| self.allows_origin(origin))
            .cloned();
        let accept_encoding = headers
            .get(header::ACCEPT_ENCODING)
            .filter(|_| protocol == Protocol::Http)
            .cloned();
        let language = localize::requested_language(headers);
        let is_head = request.method() == Method::HEAD;

        let (parts, body) = request.into_parts();
        let mut response = if parts.method == Method::OPTIONS {
            preflight_response()
        } else if protocol == Protocol::Http
            && let Some(page) =
                page::serve_public_page(&parts, &self.ready, &self.version, self.documentation)
        {
            page
        } else {
            let response = Box::pin(self.authenticate_and_serve(protocol, parts, body)).await;
            request_log::record_for_operators(&request_id, &response);
            response
        };

        if let Some(language) = language {
            localize::localize_response(&mut response, language);
        }
        response = limit_status_size(response, MAX_PUBLIC_STATUS_BYTES);

        response = compress::compress_response(accept_encoding, response).await;
        if is_head {
            response = into_head_response(response);
        }

        if let Some(origin) = origin {
            add_cors_headers(response.headers_mut(), origin);
        }
        response
            .headers_mut()
            .insert(request_log::REQUEST_ID_HEADER, request_id);
        if protocol != Protocol::Http {
            let encodings = HeaderValue::from_static("identity,gzip");
            response
                .headers_mut()
                .insert("grpc-accept-encoding", encodings);
        }

        record_proxy_response(&response);
        response
    }

    /// Exchanges an API key or a session for a token, answers the call, and logs the request where necessary.
    async fn authenticate_and_serve(
        &self,
        protocol: Protocol,
        mut parts: Parts,
        body: Body,
    ) -> Response<Body> {
        let started_at = Instant::now();
        if let Err(status) = self.exchange_credentials(&mut parts).await {
            ObservedCall::record_api_refusal(started_at, status.code());
            return refusal_response(protocol, status).await;
        }

        if protocol == Protocol::Http
            && let Some(target) = page::resolve_well_known_path(parts.uri.path())
        {
            parts = page::with_replaced_path(parts, target);
        }

        let caller = self.access.authenticate(&parts.headers).ok();
        let pending_entry = self
            .request_log
            .begin_entry(protocol, &parts, caller.as_ref());
        head::route_head_as_get(&mut parts);
        let response = self.serve_within_quota(protocol, parts, body, caller).await;
        if let Some(pending_entry) = pending_entry {
            self.request_log.finish_entry(pending_entry, &response);
        }
        response
    }

    /// Replaces an API key or a session by a token. Both are looked up in the gateway's database.
    async fn exchange_credentials(&self, parts: &mut Parts) -> Result<(), Status> {
        self.key_exchange
            .replace_key_with_token(&mut parts.headers)
            .await?;
        self.session_exchange
            .replace_session_with_token(parts)
            .await?;
        Ok(())
    }

    /// Charges the call to the caller's quota, unpacks its body, and hands it to the handler of its protocol. The response gets
    /// the headers about the quota.
    async fn serve_within_quota(
        &self,
        protocol: Protocol,
        mut parts: Parts,
        body: Body,
        caller: Option<Arc<Caller>>,
    ) -> Response<Body> {
        let path = parts.uri.path();
        let method = match protocol {
            Protocol::Http => catalogue().find_rest_method(parts.method.as_str(), path),
            Protocol::Grpc | Protocol::GrpcWeb => catalogue().find_grpc_method(path),
        };

        if let Some(method) = method {
            tag_trace("rpc.method", format!("{}/{}", method.service, method.name));
        }
        // Only the template goes into the trace, because a path can hold a VIN.
        if let Some(binding) =
            method.and_then(|method| method.find_rest_binding(parts.method.as_str(), path))
        {
            tag_trace("http.route", &binding.template);
        }

        let address = client_address(&parts);
        // Checking an uploaded list and building a workbook are no API methods, but cost as much as a bulk call.
        let class = match QuotaClass::for_method(method, caller.as_deref()) {
            QuotaClass::Read
                if list_jobs::is_list_check_request(&parts)
                    || catalogue_upload::is_catalogue_upload(&parts) =>
            {
                QuotaClass::Bulk
            }
            QuotaClass::Read if job_workbooks::job_id_in_workbook_path(&parts).is_some() => {
                QuotaClass::Bulk
            }
            class => class,
        };
        let quota = match self
            .rate_limits
            .try_consume_one_call(class, caller.as_deref(), address)
        {
            Ok(quota) => quota,
            Err(quota) => {
                let error = Error::QuotaExceeded {
                    class: quota.class.name(),
                    wait: quota.wait,
                };
                let mut response = refusal_response(protocol, error.into()).await;
                quota.write_headers(response.headers_mut());
                return response;
            }
        };

        // A sandbox can set its clock ahead, and a header tells the services by how much. A client must not set that header
        // itself.
        match &caller {
            Some(caller) => self
                .access
                .set_clock_header(&caller.tenant, &mut parts.headers),
            None => drop(parts.headers.remove(tongguan_access::CLOCK_HEADER)),
        }

        let stated_basis = match legal_basis_from_headers(&parts.headers) {
            Ok(stated_basis) => stated_basis,
            Err(error) => return refusal_response(protocol, error.into()).await,
        };
        let body = match self
            .decode_request_body(protocol, &mut parts, body, caller.is_some())
            .await
        {
            Ok(body) => body,
            Err(error) => return refusal_response(protocol, error.into()).await,
        };

        let call_context = CallContext {
            network: address.map_or_default(truncate_to_network),
            purpose: purpose_from_headers(&parts.headers),
            basis: stated_basis,
            caller,
        };

        let call = async {
            match protocol {
                Protocol::Grpc => serve_grpc(&self.routes, Request::from_parts(parts, body)).await,
                Protocol::GrpcWeb => {
                    serve_grpc_web(&self.routes, Request::from_parts(parts, body)).await
                }
                Protocol::Http => self.route_plain_http_request(method, parts, body).await,
            }
        };
        let mut response = with_call_context(call_context, call).await;

        if let Some(quota) = quota {
            quota.write_headers(response.headers_mut());
        }
        response
    }

    /// Answers a plain HTTP request: by one of the gateway's own routes, or else by the REST binding of `method`.
    async fn route_plain_http_request(
        &self,
        method: Option<&catalogue::ApiMethod>,
        parts: Parts,
        body: Body,
    ) -> Response<Body> {
        let Self {
            access,
            clock,
            routes,
            jobs,
            recorder,
            ..
        } = self;

        if caller::is_get_caller_request(&parts) {
            return unwrap_or_error_response(caller::describe_caller(
                access,
                clock,
                self.installation.borrow().clone(),
                &parts,
            ));
        }
        if job_listing::parse_job_and_row_from_path(&parts).is_some() {
            return unwrap_or_error_response(
                job_listing::serve_submitted_listing(access, jobs, recorder, clock, &parts).await,
            );
        }
        if lists::is_list_read_request(&parts) {
            return unwrap_or_error_response(
                lists::serve_uploaded_list_as_json(access, clock, parts, body).await,
            );
        }
        if list_jobs::is_list_check_request(&parts) {
            return unwrap_or_error_response(
                Box::pin(list_jobs::start_job_for_uploaded_list(
                    access, routes, parts, body,
                ))
                .await,
            );
        }
        if catalogue_upload::is_catalogue_upload(&parts) {
            return unwrap_or_error_response(
                Box::pin(catalogue_upload::store_uploaded_catalogue(
                    access, routes, parts, body,
                ))
                .await,
            );
        }
        if job_workbooks::job_id_in_workbook_path(&parts).is_some() {
            return unwrap_or_error_response(
                Box::pin(job_workbooks::serve_workbook(access, routes, parts, body)).await,
            );
        }
        if verification::is_verification_form_post(&parts) {
            return Box::pin(verification::verify_certificate(routes, &parts, body)).await;
        }
        if file_routes::is_file_route(&parts) {
            return file_routes::serve_file_route(routes, &self.rest, parts, body).await;
        }

        let conditional = http_cache::ConditionalRequest::from_parts(&parts);
        let response = if let Some(path) = transparency_log::requested_log_file(&parts) {
            transparency_log::serve_log_file(routes, path).await
        } else if let Some(number) = status_list::requested_status_list_number(&parts) {
            unwrap_or_error_response(status_list::serve_status_list(routes, number).await)
        } else {
            self.rest.handle_call(method, parts, body).await
        };
        conditional.apply_etag(response).await
    }

    /// Decompresses the body of a plain HTTP request. For an authenticated file upload, it also extracts the file from a
    /// multipart form and allows a larger size. gRPC bodies pass unchanged.
    async fn decode_request_body(
        &self,
        protocol: Protocol,
        parts: &mut Parts,
        body: Body,
        has_token: bool,
    ) -> Result<Body, Error> {
        // The routes for car lists decode their bodies themselves, because they also need the other fields of the form.
        if protocol != Protocol::Http
            || lists::is_list_read_request(parts)
            || list_jobs::is_list_check_request(parts)
            || catalogue_upload::is_catalogue_upload(parts)
            || job_workbooks::is_price_workbook_request(parts)
        {
            return Ok(body);
        }

        if has_token && file_routes::is_file_route(parts) {
            let max_bytes = tongguan_lists::MAX_BYTES as usize;
            return Box::pin(upload::extract_form_file(parts, body, max_bytes)).await;
        }
        upload::decompress_body(parts, body, self.rest.max_body_bytes, None).await
    }

    fn allows_origin(&self, origin: &HeaderValue) -> bool {
        self.cors_origins
            .iter()
            .any(|allowed| allowed == "*" || allowed.as_bytes() == origin.as_bytes())
    }
}

fn add_cors_headers(headers: &mut HeaderMap, origin: HeaderValue) {
    const EXPOSED: &str = "grpc-status, grpc-message, grpc-status-details-bin, x-request-id, retry-after, ratelimit, \
        ratelimit-policy, link, upload-offset, upload-complete, etag, location, \
        content-disposition, www-authenticate, grpc-accept-encoding, tongguan-more-rows, idempotent-replayed";

    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    headers.insert(
        header::ACCESS_CONTROL_EXPOSE_HEADERS,
        HeaderValue::from_static(EXPOSED),
    );
    headers.append(header::VARY, HeaderValue::from_static("origin"));
}

fn preflight_response() -> Response<Body> {
    let allowed = "authorization, content-type, accept, idempotency-key, x-request-id, x-purpose, x-legal-basis, traceparent, tracestate, \
                   grpc-timeout, x-grpc-web, x-user-agent, content-range, content-encoding, grpc-encoding, if-none-match";
    let verbs = "GET, POST, PATCH, PUT, DELETE";

    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::NO_CONTENT;
    let response = with_header(response, header::ACCESS_CONTROL_ALLOW_HEADERS, allowed);
    let response = with_header(response, header::ACCESS_CONTROL_ALLOW_METHODS, verbs);
    with_header(response, header::ACCESS_CONTROL_MAX_AGE, "7200")
}
