# Six services as six processes, with everything around them, on one machine. docs/operation/deployment.md says how to run it.
#
#   docker compose -f deploy/compose.yaml up --build --detach --wait
#   docker compose -f deploy/compose.yaml exec gateway tongguan token --role exporter --tenant acme --organisation 91310000MA1FL0AB1X
#
# gRPC and JSON on 127.0.0.1:7070, pages for people on :7080, Grafana on :3000, Jaeger on :16686, Prometheus on :9090; all on loopback only.
# From a certificate to its traces: http://127.0.0.1:3000/d/tongguan-certificate?var-certificate=<id>, or from a case: ?var-case=<id>
# Logs, each line with its trace: Grafana, Explore, Loki, {service_namespace="tongguan"}

name: tongguan

x-program: &program
  image: tongguan:latest
  build: {context: .., dockerfile: deploy/Dockerfile}
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp]

# Writes the identity of one service, and at the first start the key that signs tokens. It ends at once.
x-identity: &identity
  <<: *program
  restart: "no"
  environment:
    TONGGUAN_ACCESS__ISSUER_KEY: /keys/issuer.p8

x-role: &role
  <<: *program
  restart: unless-stopped
  # Your own settings, a line each: TONGGUAN_… as tongguan.toml explains.
  env_file: [{path: settings.env, required: false}]
  stop_grace_period: 45s
  healthcheck:
    test: [CMD, tongguan, ready]
    interval: 5s
    timeout: 5s
    retries: 3
    start_period: 60s
  depends_on:
    migrate: {condition: service_completed_successfully}
    certificates: {condition: service_completed_successfully}
    identity-registry: {condition: service_completed_successfully}
    identity-inspection: {condition: service_completed_successfully}
    identity-maintenance: {condition: service_completed_successfully}
    identity-destinations: {condition: service_completed_successfully}
    identity-clearance: {condition: service_completed_successfully}

x-settings: &settings
  TONGGUAN_SERVER__LISTEN: "0.0.0.0:7070"
  TONGGUAN_ADMIN__LISTEN: "0.0.0.0:7071"
  TONGGUAN_SERVER__MAX_CONNECTIONS_PER_ADDRESS: "0"  # peers share few addresses
  TONGGUAN_TELEMETRY__ENDPOINT: "${TONGGUAN_COLLECTOR-http://otel-collector:4317}"  # yours, or empty for none
  TONGGUAN_TELEMETRY__SAMPLE: "0.1"
  # Each service has a volume of its own at /data, with its own keys.
  TONGGUAN_DATA__FOLDER: /data
  PGPASSFILE: /login/pgpass
  TONGGUAN_PEERS__AUTHORITIES: /tls/ca.crt
  TONGGUAN_PEERS__CERTIFICATE: /tls/tls.crt
  TONGGUAN_PEERS__KEY: /tls/tls.key
  TONGGUAN_REGISTRY__ADDRESS: "https://registry:7070"
  TONGGUAN_INSPECTION__ADDRESS: "https://inspection:7070"
  TONGGUAN_MAINTENANCE__ADDRESS: "https://maintenance:7070"
  TONGGUAN_DESTINATIONS__ADDRESS: "https://destinations:7070"
  TONGGUAN_CLEARANCE__ADDRESS: "https://clearance:7070"

# A service behind the gateway: its callers show a certificate. It has an identity of its own, and cannot sign a user's token.
x-inner: &inner
  <<: *settings
  TONGGUAN_ACCESS__IDENTITY: /keys/identity.json
  TONGGUAN_SERVER__TLS__CERTIFICATE: /tls/tls.crt
  TONGGUAN_SERVER__TLS__KEY: /tls/tls.key
  TONGGUAN_SERVER__TLS__CLIENT_AUTHORITIES: /tls/ca.crt

# PostgreSQL has no TLS here: it listens only on the network of these containers.
x-databases: &databases
  PGPASSFILE: /login/pgpass
  TONGGUAN_REGISTRY__DATABASE__URL: "postgres://registry@postgres/registry?sslmode=disable"
  TONGGUAN_INSPECTION__DATABASE__URL: "postgres://inspection@postgres/inspection?sslmode=disable"
  TONGGUAN_MAINTENANCE__DATABASE__URL: "postgres://maintenance@postgres/maintenance?sslmode=disable"
  TONGGUAN_DESTINATIONS__DATABASE__URL: "postgres://destinations@postgres/destinations?sslmode=disable"
  TONGGUAN_CLEARANCE__DATABASE__URL: "postgres://clearance@postgres/clearance?sslmode=disable"
  TONGGUAN_GATEWAY__DATABASE__URL: "postgres://gateway@postgres/gateway?sslmode=disable"

services:
  # A database and a password for each service. To renew the passwords: docs/operation/security.md
  logins:
    image: postgres:17
    entrypoint: [sh, /setup/logins.sh, /logins]
    network_mode: none
    read_only: true
    cap_drop: [ALL]
    cap_add: [CHOWN, DAC_OVERRIDE]  # the files belong to the program's user
    security_opt: ["no-new-privileges:true"]
    volumes:
      - ./postgres:/setup:ro
      - postgres-socket:/var/run/postgresql
      - login-registry:/logins/registry
      - login-inspection:/logins/inspection
      - login-maintenance:/logins/maintenance
      - login-destinations:/logins/destinations
      - login-clearance:/logins/clearance
      - login-gateway:/logins/gateway
      - login-all:/logins/all
    depends_on:
      postgres: {condition: service_healthy}

  # The schemas of all six databases, before any service starts.
  migrate:
    <<: *role
    command: [migrate]
    restart: "no"
    healthcheck: {disable: true}
    environment: *databases
    volumes: [login-all:/login:ro]
    depends_on:
      logins: {condition: service_completed_successfully}

  # A certificate for each service, made at the first start. To renew them: docker compose run --rm certificates renew
  certificates:
    image: alpine/openssl:3.5.4
    entrypoint: [sh, /certificates.sh, /tls]
    volumes:
      - ./certificates.sh:/certificates.sh:ro
      - tls-registry:/tls/registry
      - tls-inspection:/tls/inspection
      - tls-maintenance:/tls/maintenance
      - tls-destinations:/tls/destinations
      - tls-clearance:/tls/clearance
      - tls-gateway:/tls/gateway

  identity-registry:
    <<: *identity
    command: [identity, registry, --create-issuer-key, --out, /data/identity.json]
    volumes: [keys:/keys, identity-registry:/data]

  identity-inspection:
    <<: *identity
    command: [identity, inspection, --create-issuer-key, --out, /data/identity.json]
    volumes: [keys:/keys, identity-inspection:/data]

  identity-maintenance:
    <<: *identity
    command: [identity, maintenance, --create-issuer-key, --out, /data/identity.json]
    volumes: [keys:/keys, identity-maintenance:/data]

  identity-destinations:
    <<: *identity
    command: [identity, destinations, --create-issuer-key, --out, /data/identity.json]
    volumes: [keys:/keys, identity-destinations:/data]

  identity-clearance:
    <<: *identity
    command: [identity, clearance, --create-issuer-key, --out, /data/identity.json]
    volumes: [keys:/keys, identity-clearance:/data]

  registry:
    <<: *role
    command: [serve, registry]
    environment:
      <<: *inner
      TONGGUAN_REGISTRY__DATABASE__URL: "postgres://registry@postgres/registry?sslmode=disable"
    volumes: [identity-registry:/keys:ro, login-registry:/login:ro, tls-registry:/tls:ro, registry:/data]

  inspection:
    <<: *role
    command: [serve, inspection]
    environment:
      <<: *inner
      TONGGUAN_INSPECTION__DATABASE__URL: "postgres://inspection@postgres/inspection?sslmode=disable"
    volumes: [identity-inspection:/keys:ro, login-inspection:/login:ro, tls-inspection:/tls:ro, evidence:/data]

  maintenance:
    <<: *role
    command: [serve, maintenance]
    environment:
      <<: *inner
      TONGGUAN_MAINTENANCE__DATABASE__URL: "postgres://maintenance@postgres/maintenance?sslmode=disable"
    volumes: [identity-maintenance:/keys:ro, login-maintenance:/login:ro, tls-maintenance:/tls:ro, maintenance:/data]

  destinations:
    <<: *role
    command: [serve, destinations]
    environment:
      <<: *inner
      TONGGUAN_DESTINATIONS__DATABASE__URL: "postgres://destinations@postgres/destinations?sslmode=disable"
    volumes: [identity-destinations:/keys:ro, login-destinations:/login:ro, tls-destinations:/tls:ro]

  clearance:
    <<: *role
    command: [serve, clearance]
    environment:
      <<: *inner
      TONGGUAN_CLEARANCE__DATABASE__URL: "postgres://clearance@postgres/clearance?sslmode=disable"
    volumes: [identity-clearance:/keys:ro, login-clearance:/login:ro, tls-clearance:/tls:ro, clearance:/data]

  # Speaks plaintext to a proxy or this machine; public.yaml gives it a certificate for the outside.
  gateway:
    <<: *role
    command: [serve, gateway]
    environment:
      <<: *settings
      TONGGUAN_ACCESS__ISSUER_KEY: /keys/issuer.p8
      TONGGUAN_GATEWAY__DATABASE__URL: "postgres://gateway@postgres/gateway?sslmode=disable"
      TONGGUAN_GATEWAY__SERVICE__NATS__SERVERS: nats://nats:4222
      TMPDIR: /data  # long workbooks need a disk
    volumes: [keys:/keys, login-gateway:/login:ro, tls-gateway:/tls:ro, gateway:/data]
    ports: ["127.0.0.1:${TONGGUAN_PORT:-7070}:7070"]

  # Pages for people, in front of the gateway; they need no database. Settings for a public address: docs/operation/console.md.
  console:
    <<: *role
    command: [serve, console]
    environment:
      TONGGUAN_SERVER__LISTEN: "0.0.0.0:7070"
      TONGGUAN_ADMIN__LISTEN: "0.0.0.0:7071"
      TONGGUAN_TELEMETRY__ENDPOINT: "${TONGGUAN_COLLECTOR-http://otel-collector:4317}"
      TONGGUAN_TELEMETRY__SAMPLE: "0.1"
      TONGGUAN_GATEWAY__ADDRESS: "http://gateway:7070"
    depends_on:
      gateway: {condition: service_started}
    ports: ["127.0.0.1:${TONGGUAN_CONSOLE_PORT:-7080}:7070"]

  # `docker compose run --rm backup backup /backups/NAME`, and `restore`: databases, keys and evidence.
  backup:
    <<: *role
    image: tongguan:backup
    build: {context: .., dockerfile: deploy/Dockerfile, target: backup, args: {POSTGRES_VERSION: "17"}}
    profiles: [backup]
    restart: "no"
    healthcheck: {disable: true}
    environment:
      <<: *databases
      TONGGUAN_DATA__FOLDER: /tmp/data  # all that lasts is named below
      TONGGUAN_ACCESS__ISSUER_KEY: /keys/issuer.p8
      TONGGUAN_REGISTRY__SERVICE__VAULT_KEY_FILE: /registry/registry-vault.key
      TONGGUAN_INSPECTION__SERVICE__EVIDENCE_FOLDER: /inspection/evidence
      TONGGUAN_MAINTENANCE__SERVICE__RAW_KEY_FILE: /maintenance/maintenance-raw.key
      TONGGUAN_CLEARANCE__SERVICE__KEYS: /clearance/clearance-keys
      TONGGUAN_GATEWAY__SERVICE__WEBHOOK_KEY_FILE: /gateway/gateway-webhooks.key
    volumes:
      - keys:/keys
      - login-all:/login:ro
      - registry:/registry
      - evidence:/inspection
      - maintenance:/maintenance
      - clearance:/clearance
      - gateway:/gateway
      - "${TONGGUAN_BACKUPS:-./backups}:/backups"
    depends_on:
      logins: {condition: service_completed_successfully}

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      # The image demands a first password for the superuser. Nobody learns this random one, and `logins` removes it.
      POSTGRES_PASSWORD_FILE: /proc/sys/kernel/random/uuid
    volumes:
      - postgres:/var/lib/postgresql/data
      - postgres-socket:/var/run/postgresql  # whoever mounts it is the superuser
    healthcheck:
      # By address, because the image's first start runs a temporary server on the socket.
      test: [CMD-SHELL, "pg_isready -h 127.0.0.1 -U postgres"]
      interval: 2s
      timeout: 2s
      retries: 30

  # Passes events on. It may lose its data: the gateway then sends all events again from its log.
  nats:
    image: nats:2
    command: [--jetstream, --store_dir, /data]
    restart: unless-stopped
    volumes: [nats:/data]

  otel-collector:
    image: otel/opentelemetry-collector-contrib:0.140.0
    command: [--config, /etc/otel/collector.yaml]
    restart: unless-stopped
    volumes: [./otel:/etc/otel:ro]

  prometheus:
    image: prom/prometheus:v3.7.3
    command: [--config.file=/etc/prometheus/prometheus.yaml, --storage.tsdb.retention.time=15d]
    restart: unless-stopped
    volumes: [./otel:/etc/prometheus:ro, prometheus:/prometheus]
    ports: ["127.0.0.1:9090:9090"]

  jaeger:
    image: jaegertracing/jaeger:2.12.0
    command: [--config, /etc/jaeger/jaeger.yaml]
    restart: unless-stopped
    volumes: [./otel:/etc/jaeger:ro, "jaeger:/tmp"]  # the one folder of the image that its user may write
    ports: ["127.0.0.1:16686:16686"]

  loki:
    image: grafana/loki:3.6.0
    command: [-config.file=/etc/loki/loki.yaml]
    restart: unless-stopped
    volumes: [./otel:/etc/loki:ro, "loki:/loki"]

  grafana:
    image: grafana/grafana:12.3.0
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"  # bound to loopback
      GF_AUTH_ANONYMOUS_ORG_ROLE: Editor  # a viewer may not search logs and traces
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana
    ports: ["127.0.0.1:3000:3000"]

volumes:
  keys: {}
  identity-registry: {}
  identity-inspection: {}
  identity-maintenance: {}
  identity-destinations: {}
  identity-clearance: {}
  registry: {}
  evidence: {}
  maintenance: {}
  clearance: {}
  gateway: {}
  tls-registry: {}
  tls-inspection: {}
  tls-maintenance: {}
  tls-destinations: {}
  tls-clearance: {}
  tls-gateway: {}
  login-registry: {}
  login-inspection: {}
  login-maintenance: {}
  login-destinations: {}
  login-clearance: {}
  login-gateway: {}
  login-all: {}
  postgres: {}
  postgres-socket: {}
  nats: {}
  prometheus: {}
  jaeger: {}
  loki: {}
  grafana: {}
