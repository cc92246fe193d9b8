# Settings of the chart. docs/operation/kubernetes.md explains them; trial.yaml and production.yaml are complete profiles.
# Objects have fixed names, and the network policies cover the whole namespace: give each installation a namespace of its own.

image:
  # No public image exists. Build deploy/Dockerfile, and push it to your registry.
  repository: registry.example/tongguan
  # Empty means the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of secrets with the login of the registry.
  pullSecrets: []

# What every service has, unless its entry in `roles` says otherwise.
defaults:
  # Ignored while `autoscaling` is enabled.
  replicas: 2
  resources:
    requests: {cpu: 250m, memory: 128Mi}
    # The gateway needs this much to read the largest list as one JSON document. The other roles run in 512Mi.
    limits: {memory: 1Gi}
  # Needs metrics-server.
  autoscaling:
    enabled: false
    minReplicas: 2
    maxReplicas: 12
    cpuPercent: 70
  # True schedules no replica that would make the zones uneven. Every node then needs the label topology.kubernetes.io/zone.
  requireZones: false
  # Another tag of the image, such as that of the target `photos` for inspection. It also migrates the role's database.
  imageTag: ""
  # More variables, as in a container: the place for passwords from your own secrets.
  env: []
  nodeSelector: {}
  tolerations: []
  podAnnotations: {}
  serviceAccountAnnotations: {}

# Inspection needs registry. Clearance needs registry, inspection, maintenance and destinations. The gateway needs none.
roles:
  registry: {enabled: true}
  inspection: {enabled: true}
  maintenance: {enabled: true}
  destinations: {enabled: true}
  clearance: {enabled: true}
  gateway: {enabled: true}

# Variables of all services, such as TONGGUAN_CONSOLE__PUBLIC_URL. deploy/tongguan.toml lists every setting.
settings: {}

secrets:
  # True lets a job create the secrets before the installation. Otherwise run `tongguan secrets` first.
  create: false

# How long the cluster's name servers keep an answer, added up over all caches. A stopping replica serves ten seconds longer than
# this, because callers know only its address until then.
dnsCacheSeconds: 30

database:
  # external: your PostgreSQL. cloudNativePG: a cluster of three, by that operator. single: one pod without a standby, for trials.
  # An address without `sslmode` gets verify-full, or disable with `single`, which has no TLS.
  mode: external
  external:
    # The port that the network policies open.
    port: 5432
    # A secret with the server's authority as `ca.crt`. Pods have it as /database/ca.crt.
    authoritySecret: ""
  cloudNativePG:
    # Empty gives a new cluster the newest PostgreSQL 18, which the backup image fits, and leaves a running one its image.
    # Set it to apply patches, and always with `helm template`: see "Patch PostgreSQL" in docs/operation/kubernetes-maintenance.md.
    image: ""
    instances: 3
    size: 100Gi
    walSize: 20Gi
    storageClass: ""
    # A VolumeSnapshotClass whose driver is that of the volumes.
    snapshotClass: snapshots
    # Seconds first, in the operator's time zone, which is usually UTC. The default is then 02:00 in China.
    backupSchedule: "0 0 18 * * *"
    # A replica uses up to 10. While an upgrade rolls, each service has up to twice its replicas, and one more.
    maxConnections: 700
    # The name of a Backup from which a new cluster starts.
    recoverFrom: ""
    operatorNamespace: cnpg-system
    resources:
      requests: {cpu: "1", memory: 2Gi}
      limits: {memory: 4Gi}
  single:
    # The stored data opens only with the major version that wrote it.
    image: postgres:17
    # Kubernetes refuses to change these two in an upgrade: see "Upgrade" in docs/operation/kubernetes-maintenance.md.
    size: 5Gi
    storageClass: ""
    resources:
      requests: {cpu: 500m, memory: 256Mi}
      limits: {memory: 1Gi}

migration:
  # True migrates the databases before Helm replaces any pod. False makes the job an ordinary object, for `kubectl apply`.
  hook: true

# Photographs and reports of inspections.
evidence:
  # An S3-compatible bucket, if it has a name. Its keys are in the secret tongguan-evidence. Without that secret, give the
  # service account a role in roles.inspection.serviceAccountAnnotations. The network policies do not let a pod ask for the machine's role.
  bucket: {name: "", region: us-east-1, endpoint: ""}
  # Otherwise a volume. With ReadWriteOnce, all replicas of inspection run on one node.
  volume: {size: 50Gi, storageClass: "", accessMode: ReadWriteOnce}

# Mutual TLS between the services.
tls:
  # helm: Helm signs certificates for two years. certManager: cert-manager signs and renews them.
  # existing: you create the secrets tongguan-tls-<service> with tls.crt, tls.key and ca.crt. none: no TLS.
  mode: helm
  # False lets the gateway serve plain HTTP, for a proxy that ends TLS in front of it.
  gateway: true

# Headless, ClusterIP, NodePort or LoadBalancer. The other Services are headless, so that callers see every replica.
# Kubernetes refuses a change from or to Headless in an upgrade: see "Upgrade" in docs/operation/kubernetes-maintenance.md.
gatewayServiceType: ClusterIP

# The gateway on the internet, behind a load balancer of the Gateway API 1.5 that passes TLS through.
public:
  enabled: false
  host: tongguan.example
  gatewayClass: example
  # A ClusterIssuer of cert-manager that browsers trust. It must ask by DNS, because nothing answers at port 80.
  # If it is empty, create the TLS secret tongguan-public yourself.
  issuer: letsencrypt

networkPolicy:
  enabled: true
  # Ports of other hosts that all services may reach, besides 443.
  egressPorts: []

monitoring:
  # The namespace of Prometheus and of the collector.
  namespace: observability
  # An OTLP collector (gRPC), such as http://otel-collector.observability:4317. Empty exports nothing.
  collector: ""
  # True lets that namespace reach the operators' port, which serves /metrics and also changes the log filter.
  scrape: false
  # True adds a PodMonitor and the alert rules, and implies `scrape`. Needs the Prometheus Operator.
  prometheusOperator: false
  # Labels by which your Prometheus selects both, such as {release: prometheus}.
  labels: {}
  # True adds a config map with the label grafana_dashboard, which the sidecar of Grafana's chart loads.
  dashboards: false

# `tongguan backup` on a schedule. Its pod reads every key and every database.
backup:
  enabled: false
  # The tag of the image's target `backup`. Empty means the tag of the image, and "-backup".
  imageTag: ""
  schedule: "0 2 * * *"
  # Empty means Asia/Shanghai for the default schedule, and the zone of Kubernetes' controller for any other.
  timeZone: ""
  volume: {size: 100Gi, storageClass: "", accessMode: ReadWriteOnce}
  # True if you restore the databases with other tools, such as a snapshot.
  external: false
  # True stops all services. If `enabled` or `external` is true as well, it starts the pod tongguan-restore.
  restore: false
