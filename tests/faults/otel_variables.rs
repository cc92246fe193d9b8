//! OpenTelemetry's standard variables configure a process, unless its own settings do.

use tongguan_rpc::Tasks;

use crate::collector::{Collector, Span};
use crate::process::{Process, fresh_folder, http_client, variables};

/// Runs a gateway with the four variables and `more`, calls it once, and returns its spans and its log.
async fn trace_one_call(more: &[(&str, &str)]) -> (Vec<Span>, String) {
    let folder = fresh_folder();
    let tasks = Tasks::new();
    let (collector, address) = Collector::start("127.0.0.1:0", &tasks).await;
    let mut environment = variables(&[
        ("OTEL_EXPORTER_OTLP_ENDPOINT", &format!("http://{address}")),
        ("OTEL_SERVICE_NAME", "exports"),
        (
            "OTEL_RESOURCE_ATTRIBUTES",
            "team=used%20cars, service.name=other,service.instance.id=pod-7",
        ),
        ("OTEL_TRACES_SAMPLER", "always_on"),
    ]);
    environment.extend(variables(more));

    let process = Process::start(&folder, &["gateway"], &environment).unwrap();
    http_client()
        .get(format!("http://{}/version", process.address))
        .send()
        .await
        .unwrap();
    assert!(
        process
            .read_metric("tongguan_role_ready", &[r#"service_name="gateway""#])
            .await
            > 0
    );
    assert!(process.stop().success());

    tasks.stop().await;
    let log = std::fs::read_to_string(folder.join("log")).unwrap();
    std::fs::remove_dir_all(folder).unwrap();
    (collector.spans(), log)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn standard_variables_name_and_export_the_traces() {
    let (spans, _) = trace_one_call(&[]).await;

    let span = spans
        .iter()
        .find(|span| span.name == "exports gateway")
        .unwrap();
    assert_eq!(span.resource["team"], "used cars");
    assert_eq!(span.resource["service.instance.id"], "pod-7");
    assert_eq!(span.resource["tongguan.role"], "gateway");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn own_setting_wins_even_if_it_is_empty() {
    for setting in [
        ("TONGGUAN_TELEMETRY__ENDPOINT", ""),
        ("TONGGUAN_TELEMETRY__ENDPOINT", "http://127.0.0.1:1"),
        ("TONGGUAN_TELEMETRY__SAMPLE", "0"),
    ] {
        let (spans, _) = trace_one_call(&[setting]).await;

        assert!(spans.is_empty(), "{setting:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unusable_standard_variables_are_reported_and_stop_nothing() {
    let (_, log) = trace_one_call(&[
        ("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf"),
        ("OTEL_RESOURCE_ATTRIBUTES", "team"),
        ("OTEL_TRACES_SAMPLER", "xray"),
    ])
    .await;

    assert_eq!(log.matches(" is ignored, because ").count(), 3, "{log}");
}
