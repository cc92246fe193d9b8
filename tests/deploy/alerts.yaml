# Plays the alerts of deploy/otel/alerts.yaml: `promtool test rules tests/deploy/alerts.yaml`, in the stage `manifests` of tests/run.
# Series have the labels that the collector gives them; tests/repository/deploy/metrics.rs holds them to that, and wants every alert
# seen both to fire and to keep still.

rule_files: [../../deploy/otel/alerts.yaml]
evaluation_interval: 1m

tests:
  # All is well: refusals are answers, one of two replicas was cut off from a source, some work waits.
  - interval: 1m
    input_series:
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0+4000x300'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_response_status_code="NOT_FOUND",rpc_status_code="NOT_FOUND",rpc_system_name="grpc",error_type="",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0+900x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0+3990x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_response_status_code="NOT_FOUND",rpc_status_code="NOT_FOUND",rpc_system_name="grpc",error_type="",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0+900x300'}
      - {series: 'tongguan_server_refusals_total{reason="overloaded",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0+6x300'}
      - {series: 'target_info{service_version="0.1.0",job="tongguan/registry",instance="7"}', values: '1x300'}
      - {series: 'db_client_connection_count{db_client_connection_pool_name="registry",db_client_connection_state="used",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '5x300'}
      - {series: 'db_client_connection_max{db_client_connection_pool_name="registry",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '10x300'}
      - {series: 'tongguan_queue_depth{queue="cases",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '40+0.1x300'}
      - {series: 'tongguan_queue_depth{queue="cases",service_name="clearance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/clearance",instance="8",otel_scope_name="tongguan"}', values: '40+0.1x300'}
      - {series: 'tongguan_outbox_lag{consumer="webhooks",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '600x300'}
      - {series: 'tongguan_outbox_lag{consumer="webhooks",service_name="gateway",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/gateway",instance="8",otel_scope_name="tongguan"}', values: '600x300'}
      - {series: 'tongguan_outbox_wait_seconds{consumer="broker",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '2x300'}
      - {series: 'tongguan_breaker_open{source="hunan",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '1x300'}
      - {series: 'tongguan_breaker_open{source="hunan",service_name="maintenance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/maintenance",instance="8",otel_scope_name="tongguan"}', values: '0x300'}
      - {series: 'tongguan_packs_refused{service_name="destinations",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/destinations",instance="7",otel_scope_name="tongguan"}', values: '0x300'}
      - {series: 'tongguan_role_ready{rpc_service="tongguan.registry.v1.VehicleRegistry",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '1x100 0 1x199'}
      - {series: 'tongguan_tls_due{setting="server.tls.certificate",service_name="registry",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/registry",instance="7",otel_scope_name="tongguan"}', values: '0x300'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.maintenance.v1.MaintenanceLookup/LookupHistory",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '0+1000x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.maintenance.v1.MaintenanceLookup/LookupHistory",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '0+10x300'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.maintenance.v1.MaintenanceLookup/PurgeHistory",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '0+1000x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.maintenance.v1.MaintenanceLookup/PurgeHistory",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '0+1000x300'}
    promql_expr_test:
      - expr: tongguan:bad_ratio:1h
        eval_time: 4h
        exp_samples:
          - {labels: 'tongguan:bad_ratio:1h{service_name="registry"}', value: 0}
          - {labels: 'tongguan:bad_ratio:1h{service_name="maintenance"}', value: 0}
    alert_rule_test:
      - {alertname: ErrorBudgetBurnsFast, eval_time: 4h, exp_alerts: []}
      - {alertname: ErrorBudgetBurns, eval_time: 4h, exp_alerts: []}
      - {alertname: ErrorBudgetBurnsSlowly, eval_time: 4h, exp_alerts: []}
      - {alertname: CallsAreSlow, eval_time: 4h, exp_alerts: []}
      - {alertname: CallsGrowSlow, eval_time: 4h, exp_alerts: []}
      - {alertname: CallsRefusedForLoad, eval_time: 4h, exp_alerts: []}
      - {alertname: RoleSilent, eval_time: 4h, exp_alerts: []}
      - {alertname: RoleNotReady, eval_time: 102m, exp_alerts: []}
      - {alertname: TlsCertificateDue, eval_time: 4h, exp_alerts: []}
      - {alertname: PoolExhausted, eval_time: 4h, exp_alerts: []}
      - {alertname: WorkPilesUp, eval_time: 4h, exp_alerts: []}
      - {alertname: ConsumerFallsBehind, eval_time: 4h, exp_alerts: []}
      - {alertname: EventsHeldUp, eval_time: 4h, exp_alerts: []}
      - {alertname: SourceCutOff, eval_time: 4h, exp_alerts: []}
      - {alertname: PackRefused, eval_time: 4h, exp_alerts: []}

  # Nothing is well: one call in fifty fails by our fault and one in five is slow, calls are refused, a role falls silent after
  # two hours, one replica's pool is full, work and events pile up, a source answers nobody.
  - interval: 1m
    input_series:
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+4000x300'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="INTERNAL",rpc_status_code="INTERNAL",rpc_system_name="grpc",error_type="INTERNAL",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+100x300'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="NOT_FOUND",rpc_status_code="NOT_FOUND",rpc_system_name="grpc",error_type="",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+900x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+3000x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="INTERNAL",rpc_status_code="INTERNAL",rpc_system_name="grpc",error_type="INTERNAL",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+100x300'}
      - {series: 'rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method="tongguan.clearance.v1.ExportClearance/GetCase",rpc_response_status_code="NOT_FOUND",rpc_status_code="NOT_FOUND",rpc_system_name="grpc",error_type="",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+900x300'}
      - {series: 'tongguan_server_refusals_total{reason="overloaded",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0+120x300'}
      - {series: 'target_info{service_version="0.1.0",job="tongguan/clearance",instance="7"}', values: '1x300'}
      - {series: 'target_info{service_version="0.1.0",job="tongguan/registry",instance="7"}', values: '1x120'}
      - {series: 'db_client_connection_count{db_client_connection_pool_name="clearance",db_client_connection_state="used",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '10x300'}
      - {series: 'db_client_connection_count{db_client_connection_pool_name="clearance",db_client_connection_state="used",service_name="clearance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/clearance",instance="8",otel_scope_name="tongguan"}', values: '1x300'}
      - {series: 'db_client_connection_max{db_client_connection_pool_name="clearance",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '10x300'}
      - {series: 'db_client_connection_max{db_client_connection_pool_name="clearance",service_name="clearance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/clearance",instance="8",otel_scope_name="tongguan"}', values: '10x300'}
      - {series: 'tongguan_queue_depth{queue="cases",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '200+10x300'}
      - {series: 'tongguan_queue_depth{queue="cases",service_name="clearance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/clearance",instance="8",otel_scope_name="tongguan"}', values: '200+10x300'}
      - {series: 'tongguan_outbox_lag{consumer="webhooks",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '2000x300'}
      - {series: 'tongguan_outbox_lag{consumer="webhooks",service_name="gateway",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/gateway",instance="8",otel_scope_name="tongguan"}', values: '2000x300'}
      - {series: 'tongguan_outbox_wait_seconds{consumer="vehicles",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+60x300'}
      - {series: 'tongguan_breaker_open{source="hunan",service_name="maintenance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/maintenance",instance="7",otel_scope_name="tongguan"}', values: '1x300'}
      - {series: 'tongguan_breaker_open{source="hunan",service_name="maintenance",service_namespace="tongguan",service_instance_id="8",service_version="0.1.0",job="tongguan/maintenance",instance="8",otel_scope_name="tongguan"}', values: '1x300'}
      - {series: 'tongguan_packs_refused{service_name="destinations",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/destinations",instance="7",otel_scope_name="tongguan"}', values: '1x300'}
      - {series: 'tongguan_role_ready{rpc_service="tongguan.clearance.v1.ExportClearance",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '0x300'}
      - {series: 'tongguan_tls_due{setting="server.tls.certificate",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '1x300'}
    promql_expr_test:
      - expr: round(tongguan:bad_ratio:1h, 0.0001)
        eval_time: 4h
        exp_samples: [{labels: '{service_name="clearance"}', value: 0.02}]
    alert_rule_test:
      - alertname: ErrorBudgetBurnsFast
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance}
            exp_annotations: {summary: "clearance burns a month's error budget in two days"}
      - alertname: ErrorBudgetBurns
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance}
            exp_annotations: {summary: "clearance burns a month's error budget in five days"}
      - alertname: ErrorBudgetBurnsSlowly
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, service_name: clearance}
            exp_annotations: {summary: "clearance will have no error budget left at the end of the month"}
      - alertname: CallsAreSlow
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance}
            exp_annotations: {summary: "clearance answers more than one call in seven after half a second"}
      - alertname: CallsGrowSlow
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, service_name: clearance}
            exp_annotations: {summary: "clearance burns a month's budget of slow calls in five days"}
      - alertname: CallsRefusedForLoad
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance}
            exp_annotations: {summary: "clearance refuses calls: add replicas"}
      - alertname: RoleSilent
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, job: tongguan/registry}
            exp_annotations: {summary: "tongguan/registry sends no telemetry any more"}
      - alertname: RoleNotReady
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance, rpc_service: tongguan.clearance.v1.ExportClearance}
            exp_annotations: {summary: "tongguan.clearance.v1.ExportClearance is not ready in a replica of clearance: /readyz on its operators' port says why"}
      - alertname: TlsCertificateDue
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page, service_name: clearance, setting: server.tls.certificate}
            exp_annotations: {summary: "server.tls.certificate of clearance ends soon or has ended: replace it; `tongguan doctor` says when"}
      - alertname: PoolExhausted
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, db_client_connection_pool_name: clearance}
            exp_annotations: {summary: "the connections of clearance to its database are used up: more connections, or fewer slow statements"}
      - alertname: WorkPilesUp
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, queue: cases}
            exp_annotations: {summary: "cases wait longer and longer"}
      - alertname: ConsumerFallsBehind
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, consumer: webhooks}
            exp_annotations: {summary: "webhooks are more than a thousand events behind"}
      - alertname: EventsHeldUp
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, consumer: vehicles}
            exp_annotations: {summary: "events are held up: vehicles is more than five minutes behind"}
      - alertname: SourceCutOff
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, source: hunan}
            exp_annotations: {summary: "the record system hunan does not answer: its cases are parked"}
      - alertname: PackRefused
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "a published rule pack does not load, an older version stays in force: the log of destinations says why; publish it again"}

  # A short burst is forgiven: the long window does not see it, or the short one forgets it.
  - interval: 1m
    input_series:
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.gateway.v1.ExportReadiness/CheckReadiness",rpc_response_status_code="OK",rpc_status_code="OK",rpc_system_name="grpc",error_type="",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+10000x240'}
      - {series: 'rpc_server_call_duration_seconds_count{rpc_method="tongguan.gateway.v1.ExportReadiness/CheckReadiness",rpc_response_status_code="UNAVAILABLE",rpc_status_code="UNAVAILABLE",rpc_system_name="grpc",error_type="UNAVAILABLE",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0x120 400 800 800x120'}
    alert_rule_test:
      - {alertname: ErrorBudgetBurnsFast, eval_time: 125m, exp_alerts: []}
      - {alertname: ErrorBudgetBurnsFast, eval_time: 4h, exp_alerts: []}

  # At low traffic, 30 of 60 calls and answers fail within three minutes. Then the outage ends.
  - interval: 1m
    input_series:
      - {series: 'target_info{service_version="0.1.0",job="tongguan/gateway",instance="7"}', values: '1x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="OK",error_type="",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+10x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="DEADLINE_EXCEEDED",error_type="DEADLINE_EXCEEDED",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x10 11 21 31x17'}
      - {series: 'tongguan_answers_total{kind="readiness",outcome="answered",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+10x30'}
      - {series: 'tongguan_answers_total{kind="readiness",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x10 11 21 31x17'}
      - {series: 'tongguan_answers_total{kind="job",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x10 11 21 31x17'}
    alert_rule_test:
      - {alertname: ApiCallsFail, eval_time: 10m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 10m, exp_alerts: []}
      - alertname: ApiCallsFail
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: page, service_name: "gateway"}
            exp_annotations: {summary: "API calls fail at gateway: the dashboard Roles shows which methods"}
      - alertname: AnswersUnavailable
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: page, kind: "readiness"}
            exp_annotations: {summary: "readiness calls succeed, but their answers say unavailable: look for a service or source that is down"}
      - {alertname: ApiCallsFail, eval_time: 20m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 20m, exp_alerts: []}

  # The first 30 failures of a process fall between two scrapes, so their series never rises.
  - interval: 1m
    input_series:
      - {series: 'target_info{service_version="0.1.0",job="tongguan/gateway",instance="7"}', values: '1x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="UNAVAILABLE",error_type="UNAVAILABLE",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 30x20'}
      - {series: 'tongguan_answers_total{kind="verification",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 30x20'}
    alert_rule_test:
      - alertname: ApiCallsFail
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: page, service_name: "gateway"}
            exp_annotations: {summary: "API calls fail at gateway: the dashboard Roles shows which methods"}
      - alertname: AnswersUnavailable
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: page, kind: "verification"}
            exp_annotations: {summary: "verification calls succeed, but their answers say unavailable: look for a service or source that is down"}
      - {alertname: ApiCallsFail, eval_time: 20m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 20m, exp_alerts: []}

  # Prometheus first sees a process whose failures are long past.
  - interval: 1m
    input_series:
      - {series: 'target_info{service_version="0.1.0",job="tongguan/gateway",instance="7"}', values: '_x10 1x20'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="UNAVAILABLE",error_type="UNAVAILABLE",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 30x20'}
      - {series: 'tongguan_answers_total{kind="verification",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 30x20'}
    alert_rule_test:
      - {alertname: ApiCallsFail, eval_time: 13m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 13m, exp_alerts: []}

  # Two failures at low traffic, refusals, and calls to a role that is not installed page nobody.
  - interval: 1m
    input_series:
      - {series: 'target_info{service_version="0.1.0",job="tongguan/gateway",instance="7"}', values: '1x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="UNAVAILABLE",error_type="UNAVAILABLE",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 2x20'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="NOT_FOUND",error_type="",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+5x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="UNIMPLEMENTED",error_type="UNIMPLEMENTED",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+5x30'}
      - {series: 'tongguan_answers_total{kind="readiness",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '_x10 2x20'}
    alert_rule_test:
      - {alertname: ApiCallsFail, eval_time: 13m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 13m, exp_alerts: []}

  # At high traffic, one in a thousand fails.
  - interval: 1m
    input_series:
      - {series: 'target_info{service_version="0.1.0",job="tongguan/gateway",instance="7"}', values: '1x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="OK",error_type="",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+9990x30'}
      - {series: 'tongguan_api_call_duration_seconds_count{rpc_method="tongguan.registry.v1.VehicleRegistry/GetVehicle",rpc_status_code="UNAVAILABLE",error_type="UNAVAILABLE",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+10x30'}
      - {series: 'tongguan_answers_total{kind="readiness",outcome="answered",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+9990x30'}
      - {series: 'tongguan_answers_total{kind="readiness",outcome="unavailable",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '0+10x30'}
    alert_rule_test:
      - {alertname: ApiCallsFail, eval_time: 13m, exp_alerts: []}
      - {alertname: AnswersUnavailable, eval_time: 13m, exp_alerts: []}

  # Two callers avoid a frozen registry. Inspection restarts, and later loses its database. Maintenance has an unused address.
  - interval: 1m
    input_series:
      - {series: 'tongguan_peer_avoided{peer="registry:7070",reason="silent",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x15 0x25'}
      - {series: 'tongguan_peer_avoided{peer="registry:7070",reason="silent",service_name="clearance",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/clearance",instance="7",otel_scope_name="tongguan"}', values: '1x15 0x25'}
      - {series: 'tongguan_peer_avoided{peer="inspection:7070",reason="not_ready",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x5 0x15 1x20'}
      - {series: 'tongguan_peer_avoided{peer="maintenance:7070",reason="closed",service_name="gateway",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/gateway",instance="7",otel_scope_name="tongguan"}', values: '1x40'}
    alert_rule_test:
      - {alertname: ReplicaAvoided, eval_time: 5m, exp_alerts: []}
      - alertname: ReplicaAvoided
        eval_time: 12m
        exp_alerts:
          - exp_labels: {severity: ticket, peer: "registry:7070"}
            exp_annotations: {summary: "callers avoid a replica of registry:7070 that is silent or not ready: ask /readyz on each replica's operators' port"}
      - {alertname: ReplicaAvoided, eval_time: 20m, exp_alerts: []}
      - alertname: ReplicaAvoided
        eval_time: 35m
        exp_alerts:
          - exp_labels: {severity: ticket, peer: "inspection:7070"}
            exp_annotations: {summary: "callers avoid a replica of inspection:7070 that is silent or not ready: ask /readyz on each replica's operators' port"}

  # One bank's rates turn 14 days old after two hours. Another's are a day old, and the built-in ones a year.
  - interval: 1m
    input_series:
      - {series: 'tongguan_rates_age_seconds{source="CBR",service_name="destinations",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/destinations",instance="7",otel_scope_name="tongguan"}', values: '1202400+60x240'}
      - {series: 'tongguan_rates_age_seconds{source="NBK",service_name="destinations",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/destinations",instance="7",otel_scope_name="tongguan"}', values: '86400+60x240'}
      - {series: 'tongguan_rates_age_seconds{source="reference",service_name="destinations",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/destinations",instance="7",otel_scope_name="tongguan"}', values: '31536000+60x240'}
    alert_rule_test:
      - {alertname: ExchangeRatesOld, eval_time: 2h, exp_alerts: []}
      - alertname: ExchangeRatesOld
        eval_time: 4h
        exp_alerts:
          - exp_labels: {severity: ticket, source: "CBR"}
            exp_annotations: {summary: "the exchange rates of CBR are more than 14 days old: `tongguan rates update` renews them, or says why it cannot"}

  # After two hours a follower of clearance is stuck, a replica's clock is three minutes ahead, and the log's reader hangs.
  - interval: 1m
    input_series:
      - {series: 'tongguan_knowledge_age_seconds{service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '0x120 0+60x120'}
      - {series: 'tongguan_clock_offset_seconds{service="clearance",service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '0x120 180x120'}
      - {series: 'tongguan_log_dropped{service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '0x120 0+500x120'}
    alert_rule_test:
      - {alertname: LogLinesDropped, eval_time: 1h, exp_alerts: []}
      - alertname: LogLinesDropped
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "a process drops log lines, because nobody reads its standard error"}
      - {alertname: KnowledgeOld, eval_time: 1h, exp_alerts: []}
      - alertname: KnowledgeOld
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "clearance does not hear of thefts, reports or rules, and will stop renewing its status lists: its log says which peer fails"}
      - {alertname: ClockSkewed, eval_time: 1h, exp_alerts: []}
      - alertname: ClockSkewed
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: ticket, service: clearance}
            exp_annotations: {summary: "a replica of clearance has another time than its database: synchronise the clocks"}

  # After two hours data are lost, the last backup turns two days old, and the disk fills.
  - interval: 1m
    input_series:
      - {series: 'tongguan_data_losses{service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '0x120 1x120'}
      - {series: 'tongguan_backup_age_seconds{service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '165000+60x240'}
      - {series: 'tongguan_disk_free_bytes{folder="data",service_name="tongguan",service_namespace="tongguan",service_instance_id="7",service_version="0.1.0",job="tongguan/tongguan",instance="7",otel_scope_name="tongguan"}', values: '5000000000x120 900000000x120'}
    alert_rule_test:
      - {alertname: DataLost, eval_time: 1h, exp_alerts: []}
      - alertname: DataLost
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: page}
            exp_annotations: {summary: "a service has lost data: `tongguan doctor` says which, and what to do"}
      - {alertname: BackupOld, eval_time: 1h, exp_alerts: []}
      - alertname: BackupOld
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: ticket}
            exp_annotations: {summary: "the last good backup is more than two days old: the log says why the copies are skipped"}
      - {alertname: DiskNearlyFull, eval_time: 1h, exp_alerts: []}
      - alertname: DiskNearlyFull
        eval_time: 3h
        exp_alerts:
          - exp_labels: {severity: ticket, folder: data}
            exp_annotations: {summary: "less than 1 GiB is free for the data folder"}
