#!/usr/bin/env bash
# Starts a real Kubernetes, and does there what the pages docs/operation/kubernetes*.md say, with their own commands.
#
#   tests/kubernetes/run.sh                                       starts the cluster, runs all steps, and removes the cluster
#   tests/kubernetes/cluster.sh run tests/kubernetes/run.sh STEP…  runs steps in a cluster that is up
#
# TONGGUAN_BIN is the program. TONGGUAN_TEST_OLD is the program of an earlier release; without it, the upgrade from one is left out.
# Exits with 77 if the machine cannot run the cluster.
set -euo pipefail
self=$(realpath "${BASH_SOURCE[0]}")
here=${self%/*}
repository=$(realpath "$here/../..")

readonly STEPS=(images trial load_balancer metrics scale restart kill_pod database_outage restore fixed_values remove one_service remove
    install upgrade snapshot overlay)
readonly IMAGE=localhost/tongguan
TAG=new

if (($# == 0)); then
    [[ -x ${TONGGUAN_BIN:-} ]] || { echo 'TONGGUAN_BIN must name a program'; exit 2; }
    TONGGUAN_BIN=$(realpath "$TONGGUAN_BIN")
    if [[ -n ${TONGGUAN_TEST_OLD:-} ]]; then
        [[ -x $TONGGUAN_TEST_OLD ]] || { echo 'TONGGUAN_TEST_OLD names no program'; exit 2; }
        TONGGUAN_TEST_OLD=$(realpath "$TONGGUAN_TEST_OLD")
    fi
    "$here/cluster.sh" down # what a run that was killed has left
    trap '"$here/cluster.sh" down' EXIT
    trap 'exit 143' INT TERM HUP
    "$here/cluster.sh" up
    "$here/cluster.sh" run "$self" "${STEPS[@]}"
    exit
fi

# The manual's commands write files, so they run in a copy, with a home folder of their own.
[[ ${KUBECONFIG:-} == "${KUBE_DIR:-}/state/admin.conf" ]] || { echo 'run steps through cluster.sh, so that they reach no other cluster'; exit 2; }
work=$KUBE_DIR/state/work
mkdir -p "$work/bin" && cd "$work"
rm -rf deploy && cp -r "$repository/deploy" .
ln -sfn "$repository/tests" tests
ln -sfn "$repository/services" services
ln -sf "$TONGGUAN_BIN" bin/tongguan
export HOME=$work PATH=$work/bin:$PATH PYTHONDONTWRITEBYTECODE=1

kube() { kubectl -n tongguan "$@"; }
note() { echo "result: $*"; }

stop_jobs() {
    local job
    for job in $(jobs -p); do kill "$job" 2>/dev/null || true; done
    wait || true
}

leave() {
    local code=$? pod
    stop_jobs
    ((code != 0)) || return 0
    for pod in $(kube get pods -o name); do kube logs "$pod" --tail=4 --prefix || true; done
    kube get pods -o wide
    echo "failed in the step $step"
}
trap leave EXIT

manual() { # heading, and the number of a block of commands under it
    local commands
    commands=$(awk -v heading="## $1" -v wanted="${2:-1}" '
        /^## / { is_inside = $0 == heading }
        /^```$/ { is_printing = 0 }
        is_printing { print }
        is_inside && /^```sh$/ && ++count == wanted { is_printing = 1 }' "$repository"/docs/operation/kubernetes*.md)
    [[ -n $commands ]] || { echo "the manual has no block ${2:-1} under $1"; return 1; }
    eval "$commands"
}

within() { # seconds, then a command that must succeed by then; its last output is shown
    local end=$((SECONDS + $1))
    until "${@:2}" >attempt.log 2>&1; do
        ((SECONDS < end)) || { cat attempt.log; echo "not within $1 s: ${*:2}"; return 1; }
        sleep 2
    done
    cat attempt.log
}

in_gateway() { kube exec deploy/tongguan-gateway -- tongguan "$@"; }
gateway_url() { echo "http://$(kube get service tongguan-gateway -o jsonpath='{.spec.clusterIP}'):7070"; }
pod_addresses() { kube get pods -l "app.kubernetes.io/component=$1" -o jsonpath='{.items[*].status.podIP}'; }
reaches() { kubectl exec -n "$1" "$2" -- nc -w 2 "$3" "$4" </dev/null; } # namespace, pod, host, port
upgrade() { helm upgrade tongguan deploy/helm/tongguan -n tongguan --wait --reset-then-reuse-values "$@"; }
exporter_token() { in_gateway token --role exporter --tenant acme --organisation 91310000MA1FL0AB1X "$@"; }
call() { curl -sS -m 20 -H "authorization: Bearer $1" "$(gateway_url)$2" "${@:3}"; } # token, path, options of curl

certify() { # tenant, and the gateway's URL if its service has no address
    python3 tests/containers/car.py "${2:-$(gateway_url)}" "$1" kubectl -n tongguan exec deploy/tongguan-gateway -- tongguan
}

answers_everywhere() { # name servers may still know only the addresses from before
    local token path
    token=$(exporter_token)
    for path in /v1/vehicles /v1/inspectionBodies /v1/maintenance/sources /v1/markets /v1/cases; do
        curl -fsS -m 20 -o /dev/null -H "authorization: Bearer $token" "${1:-$(gateway_url)}$path" || return 1
    done
}

no_pod_is_stopping() { [[ -z $(kube get pods -o jsonpath='{.items[*].metadata.deletionTimestamp}') ]]; }

only_the_gateway_has_the_token_key() {
    local secrets
    secrets=$(kube get pods -l 'app.kubernetes.io/component!=gateway' -o jsonpath='{.items[*].spec.volumes[*].secret.secretName}')
    [[ $secrets == *tongguan-identity-* && $secrets != *tongguan-keys* ]]
}

start_load() { # calls that may fail
    rm -f stop
    python3 "$here/load.py" "$(gateway_url)" "$(exporter_token)" stop "$1" >load.log &
    load=$!
}

finish_load() { # what happened meanwhile
    touch stop
    wait "$load" || { cat load.log; return 1; }
    note "$1: $(tail -n 1 load.log)"
}

step_images() {
    "$here/cluster.sh" image "$IMAGE:new" "$TONGGUAN_BIN"
    "$here/cluster.sh" backup "$IMAGE:new-backup" "$TONGGUAN_BIN"
    "$here/cluster.sh" image "$IMAGE:old" "${TONGGUAN_TEST_OLD:-$TONGGUAN_BIN}"
}

step_trial() {
    manual 'Try it'
    stop_jobs

    local role
    for role in registry inspection maintenance destinations clearance gateway; do
        kube exec "deploy/tongguan-$role" -- tongguan doctor "$role"
    done
    only_the_gateway_has_the_token_key

    # A pod of another namespace reaches the gateway, and no other role.
    reaches default probe tongguan-gateway.tongguan 7070
    if reaches default probe tongguan-registry.tongguan 7070; then return 1; fi
}

step_load_balancer() { # a pod with the label that Istio gives to the load balancer of our Gateway
    kube run balancer --image localhost/busybox:1 --labels gateway.networking.k8s.io/gateway-name=tongguan \
        --command -- nc -ll -p 8443 -e cat
    kube wait pod/balancer --for=condition=Ready
    local address
    address=$(kube get pod balancer -o jsonpath='{.status.podIP}')
    sleep 3 # until the policies know the pod
    if reaches default probe "$address" 8443; then return 1; fi

    helm template tongguan deploy/helm/tongguan -n tongguan --set public.enabled=true --show-only templates/public.yaml |
        awk 'BEGIN { RS = "\n---\n" } /\nkind: NetworkPolicy\n/' | kubectl create -f -

    within 20 reaches default probe "$address" 8443
    reaches tongguan balancer tongguan-gateway 7070
    if reaches tongguan balancer tongguan-registry 7070; then return 1; fi
    kube delete pod balancer --now
}

step_metrics() {
    manual Metrics >metrics.txt
    grep -q '^tongguan_role_ready' metrics.txt

    mkdir -p prometheus
    helm template tongguan deploy/helm/tongguan -n tongguan --set monitoring.prometheusOperator=true,monitoring.dashboards=true \
        --show-only templates/monitoring.yaml | kubectl label --local -f - tested=true -o json >monitoring.json
    python3 "$here/monitoring.py" configure monitoring.json prometheus
    prometheus --config.file prometheus/prometheus.yaml --storage.tsdb.path prometheus/data --web.listen-address 127.0.0.1:9090 2>prometheus/log &

    python3 "$here/traffic.py" "$(gateway_url)" kubectl -n tongguan exec deploy/tongguan-gateway -- tongguan
    within 90 python3 "$here/monitoring.py" check monitoring.json http://127.0.0.1:9090
    note "Prometheus: $(tail -n 1 attempt.log)"
    stop_jobs
}

every_replica_has_answered() {
    local address
    for address in $(pod_addresses destinations); do
        curl -fsS "http://$address:7071/metrics" | grep '^rpc_server_call_duration_seconds_count.*ListMarkets' || return 1
    done
}

step_scale() {
    start_load 0
    manual 'Scale and restart' 1
    [[ $(pod_addresses destinations | wc -w) == 3 ]]
    within 60 every_replica_has_answered
    finish_load 'destinations scaled from 1 to 3'
}

step_restart() {
    start_load 0
    manual 'Scale and restart' 2
    certify sandbox-restart
    within 120 no_pod_is_stopping
    sleep 5
    finish_load 'all roles restarted'
}

step_kill_pod() {
    start_load 1 # the call that the pod is answering
    kube delete --force --grace-period=0 "$(kube get pods -l app.kubernetes.io/component=destinations -o name | head -n 1)"
    kube rollout status deployment/tongguan-destinations
    within 60 every_replica_has_answered
    finish_load 'a pod killed'
}

waits_for_its_database() { curl -sS "http://$(pod_addresses registry):7071/readyz" | grep 'database'; }

step_database_outage() {
    kube scale statefulset tongguan-postgres --replicas=0
    # Not by force: the old PostgreSQL would go on beside the new one, and its last commits would be lost.
    kube delete pod --now --ignore-not-found tongguan-postgres-0
    kube delete pod --force --grace-period=0 -l app.kubernetes.io/component=registry
    within 60 waits_for_its_database
    curl -fsS "http://$(pod_addresses registry):7071/livez"

    kube scale statefulset tongguan-postgres --replicas=1
    within 120 answers_everywhere
    [[ $(kube get pods -l app.kubernetes.io/component=registry -o jsonpath='{.items[*].status.containerStatuses[0].restartCount}') == 0 ]]
}

count_cases() { call "$(in_gateway token --role auditor --tenant "$1")" /v1/cases --fail | python3 -c 'import json, sys; print(len(json.load(sys.stdin).get("cases", [])))'; }

has_two_replicas_of_each_role() {
    [[ $(kube get deployments -o jsonpath='{.items[*].status.readyReplicas}') == '2 2 2 2 2 2' ]]
}

start_autoscalers() { # without metrics they still keep the minimum, and so take over the number of replicas
    upgrade --set defaults.autoscaling.enabled=true,defaults.autoscaling.minReplicas=2,defaults.autoscaling.maxReplicas=3
    within 120 has_two_replicas_of_each_role
}

lose_database() {
    kube delete persistentvolumeclaim data-tongguan-postgres-0 --wait=false
    kube delete pod tongguan-postgres-0 --now
    within 180 kube exec tongguan-postgres-0 -- pg_isready --host=127.0.0.1
    [[ $(kube exec tongguan-postgres-0 -- psql -d clearance -Atc "select count(*) from pg_tables where schemaname = 'public'") == 0 ]]
}

step_restore() {
    start_autoscalers
    manual 'Back up and restore' 1
    manual 'Back up and restore' 2
    tar -tf backups.tar | grep issuer.p8

    certify sandbox-lost
    lose_database
    manual 'Back up and restore' 3
    manual 'Back up and restore' 4

    within 120 has_two_replicas_of_each_role
    within 60 answers_everywhere
    [[ $(count_cases acme) == 1 && $(count_cases sandbox-lost) == 0 ]]
    manual 'Back up and restore' 5
    certify sandbox-restored
}

step_fixed_values() {
    local value
    for value in gatewayServiceType=Headless database.single.size=6Gi; do
        if upgrade --set "$value"; then return 1; fi
    done

    manual Upgrade 2
    upgrade --set gatewayServiceType=Headless,database.single.size=6Gi
    [[ $(kube get service tongguan-gateway -o jsonpath='{.spec.clusterIP}') == None ]]
    within 60 answers_everywhere "http://$(pod_addresses gateway | cut -d ' ' -f 1):7070"
}

step_remove() { # without the time in which stopping pods still serve
    kube delete deployments,statefulsets,jobs,cronjobs --all
    kube delete pods --all --force --grace-period=0 2>/dev/null
    kubectl delete namespace tongguan
}

step_one_service() {
    manual 'One service alone'

    local token
    token=$(exporter_token)
    within 60 call "$token" /v1/markets --fail -o /dev/null
    manual 'One service alone' 2 >answer.json
    stop_jobs
    grep -q '"market":"KZ"' answer.json

    call "$token" /v1/vehicles | grep SERVICE_NOT_INSTALLED
    call "$token" /v1/events --fail -o /dev/null
    [[ $(in_gateway doctor gateway | grep -c 'not installed') == 4 ]]
    if kube logs -l app.kubernetes.io/part-of=tongguan --tail=-1 | grep -i 'collector\|exporter.*otlp\|feed failed'; then return 1; fi
}

start_own_postgres() {
    # Without a request for CPU, it would starve while the roles start.
    local pod='{"spec": {"securityContext": {"runAsUser": 999}, "containers": [{"name": "postgres", "resources": {"requests": {"cpu": "500m"}}}]}}'
    kubectl run postgres --image postgres:17 --port 5432 --override-type strategic --overrides "$pod" --command -- sh -ec '
        initdb -D /tmp/data -E UTF8 --locale=C --no-sync
        printf "host all postgres all trust\nhost all all all scram-sha-256\n" >/tmp/data/pg_hba.conf
        exec postgres -D /tmp/data -k /tmp -c listen_addresses="*" -c max_connections=300'
    kubectl expose pod postgres
    DATABASE_HOST=postgres.default DATABASE_PARAMETERS=sslmode=disable
    DATABASE_ADMIN=postgres://postgres@$(kubectl get service postgres -o jsonpath='{.spec.clusterIP}')/postgres
    within 60 psql "$DATABASE_ADMIN?connect_timeout=2" -c 'select 1'
}

step_install() {
    start_own_postgres
    manual Secrets
    cat >my-values.yaml <<'END'
defaults: {replicas: 1, resources: {requests: {cpu: 50m}}}
tls: {gateway: false}
backup: {enabled: true}
settings: {TONGGUAN_DATA__SIMULATE_NATIONAL_RECORDS: true}
END
    TAG=old manual Install
    certify acme
}

step_upgrade() {
    start_load 0
    manual Upgrade 1
    within 120 no_pod_is_stopping
    if [[ -n ${TONGGUAN_TEST_OLD:-} ]]; then
        finish_load "upgraded from $("$TONGGUAN_TEST_OLD" --version | head -n 1)"
    else
        finish_load 'upgraded to another tag of the same program'
        note 'LEFT OUT: the migration from an earlier release, and its pods beside the new ones; TONGGUAN_TEST_OLD names no program'
    fi

    only_the_gateway_has_the_token_key
    [[ $(count_cases acme) == 1 ]]
    certify sandbox-upgraded
    kube exec deploy/tongguan-clearance -- tongguan log fsck
}

# CloudNativePG is not to be had. Its kinds exist without a schema, a loop declares each cluster ready, and the roles keep their database.
imitate_cloudnative_pg() {
    local kind
    for kind in Cluster Database ScheduledBackup; do
        kubectl create -f - <<END
{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "${kind,,}s.postgresql.cnpg.io"},
 "spec": {"group": "postgresql.cnpg.io", "scope": "Namespaced", "names": {"kind": "$kind", "plural": "${kind,,}s"}, "versions": [{"name": "v1",
  "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
END
    done
    kubectl wait customresourcedefinitions --all --for=condition=Established
    kube create secret generic tongguan-ca --from-literal ca.crt=unused

    while sleep 2; do
        kube patch cluster tongguan --type merge -p '{"status": {"conditions": [{"type": "Ready", "status": "True"}]}}' &>/dev/null || true
    done &
}

step_snapshot() {
    imitate_cloudnative_pg
    upgrade --set 'database.mode=cloudNativePG,backup.enabled=false,networkPolicy.egressPorts={5432}'
    kube patch cluster tongguan --type merge -p '{"spec": {"imageName": "mirror.example/postgresql:17.7"}}'
    start_autoscalers
    [[ $(kube get cluster tongguan -o jsonpath='{.spec.imageName}') == *:17.7 ]]

    SNAPSHOT=nightly manual 'Start from a snapshot'
    stop_jobs

    [[ $(kube get cluster tongguan -o jsonpath='{.spec.bootstrap.recovery.backup.name}') == nightly ]]
    manual 'Start from a snapshot' 2
    within 120 has_two_replicas_of_each_role
    within 60 answers_everywhere
    { kube exec deploy/tongguan-clearance -- tongguan doctor clearance || true; } | grep 'went back in time'

    manual 'Start from a snapshot' 3
    certify sandbox-snapshot
    kube exec deploy/tongguan-clearance -- tongguan log fsck
}

step_overlay() { # on the secrets and the databases of the step before
    helm uninstall tongguan -n tongguan --cascade foreground
    kube delete pods --all --force --grace-period=0 2>/dev/null
    kube wait deployment --all --for=delete --timeout=60s
    manual 'With Kustomize'

    local url
    url=http://$(pod_addresses gateway):7070
    within 60 answers_everywhere "$url"
    certify sandbox-overlay "$url"
    only_the_gateway_has_the_token_key
}

for step in "$@"; do
    began=$SECONDS
    echo "== $step"
    "step_$step"
    note "$step: $((SECONDS - began)) s"
done
