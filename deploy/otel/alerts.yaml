# Alerts by how fast the error budget burns (Google SRE workbook, chapter 5): in 30 days 99.9 % of calls do not fail by our
# fault, and 99 % begin to be answered within half a second. tests/deploy/alerts.yaml plays them.
# Our fault are UNAVAILABLE, INTERNAL, DEADLINE_EXCEEDED, UNKNOWN, DATA_LOSS. A refusal is an answer.
# LookupHistory and CheckReadiness wait for outside sources by design: how long they take says nothing of us.

groups:
  - name: tongguan-recording
    rules:
      - record: tongguan:bad_ratio:5m
        expr: >-
          (sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_response_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[5m]))
          or 0 * sum by (service_name) (rate(rpc_server_call_duration_seconds_count[5m])))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count[5m]))
      - record: tongguan:bad_ratio:30m
        expr: >-
          (sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_response_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[30m]))
          or 0 * sum by (service_name) (rate(rpc_server_call_duration_seconds_count[30m])))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count[30m]))
      - record: tongguan:bad_ratio:1h
        expr: >-
          (sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_response_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[1h]))
          or 0 * sum by (service_name) (rate(rpc_server_call_duration_seconds_count[1h])))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count[1h]))
      - record: tongguan:bad_ratio:6h
        expr: >-
          (sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_response_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[6h]))
          or 0 * sum by (service_name) (rate(rpc_server_call_duration_seconds_count[6h])))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count[6h]))
      - record: tongguan:bad_ratio:3d
        expr: >-
          (sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_response_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[3d]))
          or 0 * sum by (service_name) (rate(rpc_server_call_duration_seconds_count[3d])))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count[3d]))
      - record: tongguan:slow_ratio:5m
        expr: >-
          1 - sum by (service_name) (rate(rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method!~".+/(LookupHistory|CheckReadiness)"}[5m]))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_method!~".+/(LookupHistory|CheckReadiness)"}[5m]))
      - record: tongguan:slow_ratio:30m
        expr: >-
          1 - sum by (service_name) (rate(rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method!~".+/(LookupHistory|CheckReadiness)"}[30m]))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_method!~".+/(LookupHistory|CheckReadiness)"}[30m]))
      - record: tongguan:slow_ratio:1h
        expr: >-
          1 - sum by (service_name) (rate(rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method!~".+/(LookupHistory|CheckReadiness)"}[1h]))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_method!~".+/(LookupHistory|CheckReadiness)"}[1h]))
      - record: tongguan:slow_ratio:6h
        expr: >-
          1 - sum by (service_name) (rate(rpc_server_call_duration_seconds_bucket{le="0.5",rpc_method!~".+/(LookupHistory|CheckReadiness)"}[6h]))
          / sum by (service_name) (rate(rpc_server_call_duration_seconds_count{rpc_method!~".+/(LookupHistory|CheckReadiness)"}[6h]))
      # Every replica tells what waits for all of them.
      - record: tongguan:queue_depth
        expr: max by (queue) (tongguan_queue_depth)

  - name: tongguan-objectives
    rules:
      - alert: ErrorBudgetBurnsFast
        expr: tongguan:bad_ratio:1h > 14.4 * 0.001 and tongguan:bad_ratio:5m > 14.4 * 0.001
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service_name }} burns a month's error budget in two days"
      - alert: ErrorBudgetBurns
        expr: tongguan:bad_ratio:6h > 6 * 0.001 and tongguan:bad_ratio:30m > 6 * 0.001
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service_name }} burns a month's error budget in five days"
      - alert: ErrorBudgetBurnsSlowly
        expr: tongguan:bad_ratio:3d > 0.001 and tongguan:bad_ratio:6h > 0.001
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service_name }} will have no error budget left at the end of the month"
      - alert: CallsAreSlow
        expr: tongguan:slow_ratio:1h > 14.4 * 0.01 and tongguan:slow_ratio:5m > 14.4 * 0.01
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service_name }} answers more than one call in seven after half a second"
      - alert: CallsGrowSlow
        expr: tongguan:slow_ratio:6h > 6 * 0.01 and tongguan:slow_ratio:30m > 6 * 0.01
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.service_name }} burns a month's budget of slow calls in five days"

  # Failures as callers meet them, also when no service answered. Both alerts need five failures in five minutes, and the share of
  # ErrorBudgetBurnsFast. A series begins with its first failures, which `increase` misses. So a new series of a known process counts whole.
  - name: tongguan-callers
    rules:
      - alert: ApiCallsFail
        expr: >-
          (sum by (service_name) (
            (tongguan_api_call_duration_seconds_count{rpc_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}
              unless tongguan_api_call_duration_seconds_count offset 5m
              and on (job, instance) target_info offset 5m)
            or increase(tongguan_api_call_duration_seconds_count{rpc_status_code=~"UNAVAILABLE|INTERNAL|DEADLINE_EXCEEDED|UNKNOWN|DATA_LOSS"}[5m])
          ) >= 5)
          > 14.4 * 0.001 * sum by (service_name) (increase(tongguan_api_call_duration_seconds_count[5m]))
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "API calls fail at {{ $labels.service_name }}: the dashboard Roles shows which methods"
      # Jobs retry such cars by themselves.
      - alert: AnswersUnavailable
        expr: >-
          (sum by (kind) (
            (tongguan_answers_total{outcome="unavailable",kind!="job"}
              unless tongguan_answers_total offset 5m
              and on (job, instance) target_info offset 5m)
            or increase(tongguan_answers_total{outcome="unavailable",kind!="job"}[5m])
          ) >= 5)
          > 14.4 * 0.001 * sum by (kind) (increase(tongguan_answers_total[5m]))
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.kind }} calls succeed, but their answers say unavailable: look for a service or source that is down"

  - name: tongguan-causes
    rules:
      # A closed port is normal for a name with an unused IPv6 address. Stopping replicas are not ready, so the alert outwaits a rollout.
      - alert: ReplicaAvoided
        expr: max by (peer) (tongguan_peer_avoided{reason!="closed"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "callers avoid a replica of {{ $labels.peer }} that is silent or not ready: ask /readyz on each replica's operators' port"
      - alert: CallsRefusedForLoad
        expr: sum by (service_name) (rate(tongguan_server_refusals_total{reason="overloaded"}[5m])) > 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.service_name }} refuses calls: add replicas"
      # The collector forgets a process five minutes after its last word, and names it by job and instance here. One that is
      # switched off for good is forgotten after six hours.
      - alert: RoleSilent
        expr: count by (job) (last_over_time(target_info{job=~"tongguan/.+"}[6h])) unless count by (job) (target_info)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.job }} sends no telemetry any more"
      # Also where a witness contradicts the log of certificates: what clearance refuses then is no error.
      - alert: RoleNotReady
        expr: min by (service_name, rpc_service) (tongguan_role_ready) == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.rpc_service }} is not ready in a replica of {{ $labels.service_name }}: /readyz on its operators' port says why"
      - alert: TlsCertificateDue
        expr: max by (service_name, setting) (tongguan_tls_due) == 1
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.setting }} of {{ $labels.service_name }} ends soon or has ended: replace it; `tongguan doctor` says when"
      - alert: PoolExhausted
        expr: >-
          max by (db_client_connection_pool_name) (
          sum by (db_client_connection_pool_name, instance) (db_client_connection_count{db_client_connection_state="used"})
          / sum by (db_client_connection_pool_name, instance) (db_client_connection_max)) >= 0.9
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "the connections of {{ $labels.db_client_connection_pool_name }} to its database are used up: more connections, or fewer slow statements"
      - alert: WorkPilesUp
        expr: min_over_time(tongguan:queue_depth[30m]) > 100 and delta(tongguan:queue_depth[30m]) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.queue }} wait longer and longer"
      - alert: ConsumerFallsBehind
        expr: max by (consumer) (tongguan_outbox_lag) > 1000
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.consumer }} are more than a thousand events behind"
      - alert: EventsHeldUp
        expr: max by (consumer) (tongguan_outbox_wait_seconds) > 300
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "events are held up: {{ $labels.consumer }} is more than five minutes behind"
      - alert: SourceCutOff
        expr: min by (source) (tongguan_breaker_open) == 1
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "the record system {{ $labels.source }} does not answer: its cases are parked"
      - alert: PackRefused
        expr: max(tongguan_packs_refused) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "a published rule pack does not load, an older version stays in force: the log of destinations says why; publish it again"
      # The reference rates are built into the program, and no update renews them.
      - alert: ExchangeRatesOld
        expr: max by (source) (tongguan_rates_age_seconds{source!="reference"}) > 14 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "the exchange rates of {{ $labels.source }} are more than 14 days old: `tongguan rates update` renews them, or says why it cannot"
      - alert: DataLost
        expr: max(tongguan_data_losses) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "a service has lost data: `tongguan doctor` says which, and what to do"
      - alert: KnowledgeOld
        expr: max(tongguan_knowledge_age_seconds) > 180
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "clearance does not hear of thefts, reports or rules, and will stop renewing its status lists: its log says which peer fails"
      - alert: ClockSkewed
        expr: max by (service) (tongguan_clock_offset_seconds) > 10
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "a replica of {{ $labels.service }} has another time than its database: synchronise the clocks"
      - alert: LogLinesDropped
        expr: max(delta(tongguan_log_dropped[15m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "a process drops log lines, because nobody reads its standard error"
      - alert: BackupOld
        expr: max(tongguan_backup_age_seconds) > 2 * 86400
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "the last good backup is more than two days old: the log says why the copies are skipped"
      - alert: DiskNearlyFull
        expr: min by (folder) (tongguan_disk_free_bytes) < 1073741824
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "less than 1 GiB is free for the {{ $labels.folder }} folder"
