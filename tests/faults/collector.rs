//! An OpenTelemetry collector that keeps all telemetry from a test's processes.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use opentelemetry_proto::tonic::collector::logs::v1 as logs;
use opentelemetry_proto::tonic::collector::logs::v1::logs_service_server as logs_server;
use opentelemetry_proto::tonic::collector::metrics::v1 as metrics;
use opentelemetry_proto::tonic::collector::metrics::v1::metrics_service_server as metrics_server;
use opentelemetry_proto::tonic::collector::trace::v1 as traces;
use opentelemetry_proto::tonic::collector::trace::v1::trace_service_server as traces_server;
use opentelemetry_proto::tonic::common::v1::{KeyValue, any_value::Value};
use opentelemetry_proto::tonic::metrics::v1::metric::Data;
use opentelemetry_proto::tonic::metrics::v1::{Metric, number_data_point};
use tongguan_rpc::{Routes, Tasks, local};
use tongguan_runtime::{Server, ServerConfig, Shutdown};
use tonic::{Request, Response, Status};

/// Telemetry received so far; cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct Collector(Arc<Mutex<ReceivedTelemetry>>);

#[derive(Debug, Default)]
struct ReceivedTelemetry {
    traces: Vec<traces::ExportTraceServiceRequest>,
    metrics: Vec<metrics::ExportMetricsServiceRequest>,
    logs: Vec<logs::ExportLogsServiceRequest>,
}

/// A finished span, as a search in a trace store sees it.
pub(crate) struct Span {
    pub(crate) trace: Vec<u8>,
    pub(crate) id: Vec<u8>,
    pub(crate) parent: Vec<u8>,
    /// The ids of the spans that it links to.
    pub(crate) links: Vec<Vec<u8>>,
    /// The attributes of its process.
    pub(crate) resource: BTreeMap<String, String>,
    /// Role of the process and name of the span, such as `registry tongguan.registry.v1.VehicleRegistry/GetVehicle`.
    pub(crate) name: String,
    pub(crate) labels: BTreeMap<String, String>,
}

impl Collector {
    /// Starts a collector that serves until `tasks` stop.
    pub(crate) async fn start(listen: &str, tasks: &Tasks) -> (Self, SocketAddr) {
        let config = ServerConfig {
            listen: listen.to_owned(),
            ..ServerConfig::default()
        };
        Self::serve(&config, tasks).await
    }

    /// Like [`Self::start`], with all settings of the server.
    pub(crate) async fn serve(config: &ServerConfig, tasks: &Tasks) -> (Self, SocketAddr) {
        let collector = Self::default();
        let server = Server::bind(config).await.unwrap();
        let address = server.address();

        let traces = traces_server::TraceServiceServer::new(collector.clone());
        let metrics = metrics_server::MetricsServiceServer::new(collector.clone());
        let logs = logs_server::LogsServiceServer::new(collector.clone());
        let routes = Routes::new([
            (
                traces_server::SERVICE_NAME.to_owned(),
                local(traces, &tongguan_rpc::Tasks::new()),
            ),
            (
                metrics_server::SERVICE_NAME.to_owned(),
                local(metrics, &tongguan_rpc::Tasks::new()),
            ),
            (
                logs_server::SERVICE_NAME.to_owned(),
                local(logs, &tongguan_rpc::Tasks::new()),
            ),
        ]);

        let stop = Shutdown::new();
        let stopping = tasks.stopping();
        tasks.spawn("collector", async move {
            let stopped = async {
                stopping.cancelled().await;
                stop.abandon();
            };
            tokio::join!(Box::pin(server.serve(routes, stop.clone())), stopped);
        });
        (collector, address)
    }

    /// Returns everything received, as text.
    pub(crate) fn text(&self) -> String {
        format!("{:?}", self.0.lock().unwrap())
    }

    /// Returns the trace ids of the log records.
    pub(crate) fn traces_of_logs(&self) -> BTreeSet<Vec<u8>> {
        let received = self.0.lock().unwrap();
        let resources = received
            .logs
            .iter()
            .flat_map(|export| &export.resource_logs);
        let scopes = resources.flat_map(|resource| &resource.scope_logs);
        let records = scopes.flat_map(|scope| &scope.log_records);
        records.map(|record| record.trace_id.clone()).collect()
    }

    /// Returns every span received.
    pub(crate) fn spans(&self) -> Vec<Span> {
        let received = self.0.lock().unwrap();
        let mut spans = Vec::new();
        for export in received
            .traces
            .iter()
            .flat_map(|export| &export.resource_spans)
        {
            let resource = labels(&export.resource.as_ref().unwrap().attributes);
            for span in export.scope_spans.iter().flat_map(|scope| &scope.spans) {
                spans.push(Span {
                    trace: span.trace_id.clone(),
                    id: span.span_id.clone(),
                    parent: span.parent_span_id.clone(),
                    links: span.links.iter().map(|link| link.span_id.clone()).collect(),
                    resource: resource.clone(),
                    name: format!("{} {}", resource["service.name"], span.name),
                    labels: labels(&span.attributes),
                });
            }
        }
        spans
    }

    /// Returns the received metrics by name, each with the keys of its labels.
    pub(crate) fn metrics(&self) -> BTreeMap<String, BTreeSet<String>> {
        let mut keys_by_metric = BTreeMap::new();
        for metric in self.0.lock().unwrap().metrics() {
            let points: Vec<&[KeyValue]> = match metric.data.as_ref().unwrap() {
                Data::Gauge(data) => attributes(&data.data_points, |point| &point.attributes),
                Data::Sum(data) => attributes(&data.data_points, |point| &point.attributes),
                Data::Histogram(data) => attributes(&data.data_points, |point| &point.attributes),
                other => panic!("a kind that we have no instrument for: {other:?}"),
            };
            let keys: &mut BTreeSet<String> =
                keys_by_metric.entry(metric.name.clone()).or_default();
            keys.extend(points.into_iter().flatten().map(|label| label.key.clone()));
        }
        keys_by_metric
    }

    /// Returns the highest value of a gauge among the points with this label value.
    pub(crate) fn highest_gauge_value(&self, gauge: &str, label_value: &str) -> Option<i64> {
        let received = self.0.lock().unwrap();
        received
            .metrics()
            .filter_map(|metric| match &metric.data {
                Some(Data::Gauge(data)) if metric.name == gauge => Some(&data.data_points),
                _ => None,
            })
            .flatten()
            .filter(|point| {
                labels(&point.attributes)
                    .values()
                    .any(|value| value == label_value)
            })
            .filter_map(|point| match point.value {
                Some(number_data_point::Value::AsInt(value)) => Some(value),
                _ => None,
            })
            .max()
    }
}

impl ReceivedTelemetry {
    fn metrics(&self) -> impl Iterator<Item = &Metric> {
        let resources = self.metrics.iter().flat_map(|sent| &sent.resource_metrics);
        let scopes = resources.flat_map(|resource| &resource.scope_metrics);
        scopes.flat_map(|scope| &scope.metrics)
    }
}

fn attributes<P>(points: &[P], attributes_of: impl Fn(&P) -> &Vec<KeyValue>) -> Vec<&[KeyValue]> {
    points
        .iter()
        .map(|point| attributes_of(point).as_slice())
        .collect()
}

fn labels(attributes: &[KeyValue]) -> BTreeMap<String, String> {
    let text = |label: &KeyValue| match label.value.as_ref().and_then(|any| any.value.as_ref()) {
        Some(Value::StringValue(text)) => text.clone(),
        other => format!("{other:?}"),
    };
    attributes
        .iter()
        .map(|label| (label.key.clone(), text(label)))
        .collect()
}

#[tonic::async_trait]
impl traces_server::TraceService for Collector {
    async fn export(
        &self,
        request: Request<traces::ExportTraceServiceRequest>,
    ) -> Result<Response<traces::ExportTraceServiceResponse>, Status> {
        self.0.lock().unwrap().traces.push(request.into_inner());
        Ok(Response::new(traces::ExportTraceServiceResponse::default()))
    }
}

#[tonic::async_trait]
impl metrics_server::MetricsService for Collector {
    async fn export(
        &self,
        request: Request<metrics::ExportMetricsServiceRequest>,
    ) -> Result<Response<metrics::ExportMetricsServiceResponse>, Status> {
        self.0.lock().unwrap().metrics.push(request.into_inner());
        Ok(Response::new(
            metrics::ExportMetricsServiceResponse::default(),
        ))
    }
}

#[tonic::async_trait]
impl logs_server::LogsService for Collector {
    async fn export(
        &self,
        request: Request<logs::ExportLogsServiceRequest>,
    ) -> Result<Response<logs::ExportLogsServiceResponse>, Status> {
        self.0.lock().unwrap().logs.push(request.into_inner());
        Ok(Response::new(logs::ExportLogsServiceResponse::default()))
    }
}
