//! The whole suite on its ports with one certified car, and the calls that the benchmark makes.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use http_body_util::{BodyExt as _, Full};
use pbjson_types::Struct;
use prost::Message;
use tokio::task::JoinSet;
use tongguan::client::with_bearer;
use tongguan::demo_env::advance_in_real_time;
use tongguan::demo_env::{self, DemoEnv};
use tongguan::{Role as Part, Settings, dossier};
use tongguan_access::{Access, Grant, Role};
use tongguan_api::clearance::v1 as clearance;
use tongguan_api::clearance::v1::export_clearance_client::ExportClearanceClient;
use tongguan_api::gateway::v1 as gateway;
use tongguan_api::gateway::v1::audit_client::AuditClient;
use tongguan_api::gateway::v1::export_readiness_client::ExportReadinessClient;
use tongguan_api::registry::v1 as registry;
use tongguan_api::registry::v1::vehicle_registry_client::VehicleRegistryClient;
use tongguan_gateway::{HttpApi, HttpDependencies, TenantQuotaMultiplier};
use tongguan_rpc::{Body, Channel};
use tongguan_runtime::Shutdown;
use tongguan_vocabulary::{Ids, Tenant};
use tower::{Service as _, ServiceExt as _};

/// One call through a channel; returns true if the answer is as expected.
pub(crate) type Call = Arc<dyn Fn(Channel) -> BoxFuture<'static, bool> + Send + Sync>;

/// A running suite.
pub(crate) struct BenchEnv {
    /// Address of the gateway.
    pub(crate) uri: String,
    /// The same gateway, called without a socket.
    pub(crate) in_process: Channel,
    /// The car as the registry returns it.
    pub(crate) vehicle: registry::Vehicle,
    case_id: String,
    qr_text: String,
    access: Access,
    audit: AuditClient<Channel>,
    tenant: Tenant,
    folder: PathBuf,
    shutdown: Shutdown,
    serving: JoinSet<()>,
}

impl BenchEnv {
    pub(crate) async fn set_up() -> Self {
        let folder = std::env::temp_dir().join(format!("tongguan-door-{}", Ids::random().next()));
        std::fs::create_dir_all(&folder).unwrap();
        let (name, text) = dossier::samples().into_iter().next().unwrap();
        let car = dossier::parse(name, text).unwrap();
        let tenant: Tenant = "acme".parse().unwrap();

        let mut settings = Settings::in_folder(&folder);
        // The raised quota counts every call and refuses none.
        let raised = TenantQuotaMultiplier::try_from(format!("{tenant}=1000")).unwrap();
        settings.gateway.service.quotas.raised.push(raised);

        let env = DemoEnv::set_up(settings, std::slice::from_ref(&car));
        let DemoEnv { started, clock, .. } = Box::pin(env).await.unwrap();
        let outcome = Box::pin(demo_env::run_dossier(&started.suite, &tenant, &clock, &car))
            .await
            .unwrap();

        let database = started.suite.database(Part::Gateway).unwrap();

        let dependencies = HttpDependencies {
            version: tongguan::VERSION,
            routes: started.suite.routes.clone(),
            ready: Arc::new(|| true),
            access: started.suite.access.clone(),
            database: database.clone(),
            clock: clock.clone(),
            ids: Ids::random(),
            tasks: started.process.tasks.clone(),
        };
        let gateway_api =
            tongguan_gateway::build_http_api(&started.settings.gateway.service, dependencies);
        let route = |name: &str| started.suite.routes.get(name).unwrap().clone();

        let mut env = Self {
            uri: format!("http://{}", started.process.address()),
            in_process: in_process_channel(gateway_api),
            vehicle: registry::Vehicle::default(),
            case_id: outcome.case.unwrap().case_id,
            qr_text: outcome.certificate.unwrap().qr_text,
            access: started.suite.access.clone(),
            audit: AuditClient::new(route("tongguan.gateway.v1.Audit")),
            tenant,
            folder,
            shutdown: started.process.shutdown.clone(),
            serving: JoinSet::new(),
        };

        let mut registry =
            VehicleRegistryClient::new(route("tongguan.registry.v1.VehicleRegistry"));
        let request = registry::GetVehicleRequest {
            vin: car.vehicle.vin,
            as_of: None,
            tenant: String::new(),
        };
        env.vehicle = registry
            .get_vehicle(with_bearer(&env.token(Role::Integrator), request))
            .await
            .unwrap()
            .into_inner();

        env.serving.spawn(advance_in_real_time(clock));
        env.serving.spawn(async move {
            Box::pin(started.serve(None)).await.unwrap();
        });
        env
    }

    /// Runs more work in the background until the suite stops.
    pub(crate) fn spawn(&mut self, work: impl Future<Output = ()> + Send + 'static) {
        self.serving.spawn(work);
    }

    fn token(&self, role: Role) -> String {
        let grant = Grant::new(self.tenant.clone(), role.as_str()).role(role);
        self.access
            .mint_token(&grant.lifetime(Duration::from_hours(1)))
    }

    pub(crate) fn vin(&self) -> String {
        self.vehicle.details.as_ref().unwrap().vin.clone()
    }

    /// Reads the car, as a generated client does.
    pub(crate) fn get_vehicle_call(&self) -> Call {
        let token = self.token(Role::Integrator);
        let vin = self.vin();
        Arc::new(move |channel| {
            let vin = vin.clone();
            let request = with_bearer(
                &token,
                registry::GetVehicleRequest {
                    vin,
                    as_of: None,
                    tenant: String::new(),
                },
            );
            Box::pin(async move {
                let mut client = VehicleRegistryClient::new(channel);
                client.get_vehicle(request).await.is_ok()
            })
        })
    }

    /// Reads the car as JSON, without parsing the answer.
    pub(crate) fn raw_json_read_call(&self) -> Call {
        let request = http::Request::get(format!("/v1/vehicles/{}", self.vin()));
        self.raw_http_call(request, Role::Exporter, Vec::new(), 1)
    }

    /// Reads the car by gRPC, without parsing the answer.
    pub(crate) fn raw_grpc_read_call(&self) -> Call {
        let request = registry::GetVehicleRequest {
            vin: self.vin(),
            as_of: None,
            tenant: String::new(),
        };
        let path = "/tongguan.registry.v1.VehicleRegistry/GetVehicle";
        self.raw_grpc_call(path, Role::Exporter, &request, 1)
    }

    /// Checks readiness of the car for these markets and an entry port. The first answer must include every service; later
    /// answers are not parsed, but must have at least 90% of its length.
    pub(crate) async fn readiness_call(&self, role: Role, markets: &[&str], port: &str) -> Call {
        let port = [("trip.entry_port".to_owned(), port.to_owned().into())];
        let request = gateway::CheckReadinessRequest {
            listing: Some(gateway::Listing {
                vin: self.vin(),
                facts: Some(Struct {
                    fields: port.into(),
                }),
                ..Default::default()
            }),
            markets: markets.iter().map(|market| (*market).to_owned()).collect(),
            ..Default::default()
        };

        let mut client =
            ExportReadinessClient::new(self.in_process.clone()).max_decoding_message_size(16 << 20);
        let response = client
            .check_readiness(with_bearer(&self.token(role), request.clone()))
            .await
            .unwrap()
            .into_inner();
        assert!(response.sources.len() == 4 && response.unreachable.is_empty());
        assert_eq!(response.markets.len(), markets.len());

        let path = "/tongguan.gateway.v1.ExportReadiness/CheckReadiness";
        self.raw_grpc_call(path, role, &request, response.encoded_len() * 9 / 10)
    }

    fn raw_grpc_call(
        &self,
        path: &str,
        role: Role,
        message: &impl Message,
        min_bytes: usize,
    ) -> Call {
        let request = http::Request::post(path)
            .header("content-type", "application/grpc")
            .header("te", "trailers");
        // gRPC frame header: the flag for uncompressed, then the length.
        let mut body = vec![0];
        body.extend((message.encoded_len() as u32).to_be_bytes());
        message.encode(&mut body).unwrap();
        self.raw_http_call(request, role, body, min_bytes)
    }

    fn raw_http_call(
        &self,
        request: http::request::Builder,
        role: Role,
        message: Vec<u8>,
        min_bytes: usize,
    ) -> Call {
        let request = request
            .version(http::Version::HTTP_2)
            .header("authorization", format!("Bearer {}", self.token(role)))
            .body(())
            .unwrap();

        Arc::new(move |mut channel| {
            let body = Body::new(Full::new(message.clone().into()));
            let request = request.clone().map(|()| body);
            Box::pin(async move {
                let Ok(response) = channel.ready().await.unwrap().call(request).await else {
                    return false;
                };
                let (parts, body) = response.into_parts();
                let Ok(body) = body.collect().await else {
                    return false;
                };

                let refused = |headers: &http::HeaderMap| {
                    headers.get("grpc-status").is_some_and(|code| code != "0")
                };
                parts.status == http::StatusCode::OK
                    && !refused(&parts.headers)
                    && !body.trailers().is_some_and(refused)
                    && body.to_bytes().len() >= min_bytes
            })
        })
    }

    /// Reads the car's case.
    pub(crate) fn get_case_call(&self) -> Call {
        let token = self.token(Role::Integrator);
        let case_id = self.case_id.clone();
        Arc::new(move |channel| {
            let case_id = case_id.clone();
            let request = with_bearer(
                &token,
                clearance::GetCaseRequest {
                    case_id,
                    ..Default::default()
                },
            );
            Box::pin(async move {
                let mut client = ExportClearanceClient::new(channel);
                client.get_case(request).await.is_ok()
            })
        })
    }

    /// Verifies the car's certificate, as customs do.
    pub(crate) fn verify_certificate_call(&self) -> Call {
        let token = self.token(Role::CustomsOfficer);
        let qr_text = self.qr_text.clone();
        Arc::new(move |channel| {
            let presented =
                clearance::verify_certificate_request::Presented::QrText(qr_text.clone());
            let request = clearance::VerifyCertificateRequest {
                presented: Some(presented),
                seen: None,
                ..Default::default()
            };
            let request = with_bearer(&token, request);
            Box::pin(async move {
                let mut client = ExportClearanceClient::new(channel);
                let response = client.verify_certificate(request).await;
                response
                    .is_ok_and(|response| response.get_ref().verdict() == clearance::Verdict::Valid)
            })
        })
    }

    /// Waits until the audit log holds this number of calls; a call counts as finished only then.
    pub(crate) async fn wait_for_audit_entries(&self, calls: u64) {
        let token = self.token(Role::Auditor);
        loop {
            let request = gateway::ListAuditEntriesRequest {
                after: calls.saturating_sub(1),
                page_size: 1,
                ..Default::default()
            };
            let mut audit = self.audit.clone();
            let page = audit.list_audit_entries(with_bearer(&token, request)).await;
            if !page.unwrap().into_inner().entries.is_empty() {
                return;
            }
            tokio::task::yield_now().await;
        }
    }

    pub(crate) async fn stop(mut self) {
        self.shutdown.stop();
        self.serving.shutdown().await;
        std::fs::remove_dir_all(&self.folder).unwrap();
    }
}

/// Returns a channel to a gateway in this process; it marks requests as HTTP/2.
fn in_process_channel(gateway_api: HttpApi) -> Channel {
    let gateway_api = gateway_api.map_request(|mut request: http::Request<Body>| {
        *request.version_mut() = http::Version::HTTP_2;
        request
    });
    Channel::from_service(gateway_api.map_err(|never| match never {}))
}
