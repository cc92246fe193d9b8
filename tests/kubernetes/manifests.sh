#!/usr/bin/env bash
# Lints the Helm chart, and renders it and the overlays into FOLDER, one file for each way to install.
#
#   manifests.sh FOLDER
#
# Fails if the overlays are not those of the chart, if an object has no namespace, if the chart accepts values that cannot work, or if
# the backup image does not fit a PostgreSQL that we start.
set -euo pipefail
folder=$(realpath "$1")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

readonly CHART=deploy/helm/tongguan
readonly ONLY_RULES=roles.registry.enabled=false,roles.inspection.enabled=false,roles.maintenance.enabled=false,roles.clearance.enabled=false

render() { helm template tongguan "$CHART" --namespace tongguan --kube-version 1.34.0 "$@"; }

render_profile() { # name, then values
    helm lint --quiet --strict --kube-version 1.34.0 "$CHART" "${@:2}"
    render "${@:2}" >"$folder/chart-$1.yaml"
}

render_own_overlay() { # overlay, components
    local own=$folder/kubernetes/overlays/mine
    mkdir -p "$own"
    printf 'resources: [../%s]\ncomponents: [%s]\n' "$1" "$2" >"$own/kustomization.yaml"
    kubectl kustomize "$own" >"$folder/overlay-$1-with-components.yaml"
}

expect_refusal() { # values, a part of the message
    local message
    if message=$(render --set "$1" 2>&1); then
        echo "the chart accepts $1"
        return 1
    fi
    [[ $message == *"$2"* ]] || { echo "the refusal of $1 does not say $2: $message"; return 1; }
}

find_version() { # file, and what stands before the major version of PostgreSQL
    grep -oP -m 1 "$2\K[0-9]+" "$1" || { echo "$1 names no version of PostgreSQL after $2" >&2; return 1; }
}

expect_that() { # message, then the arguments of `test`
    test "${@:2}" || { echo "$1: ${*:2}"; return 1; }
}

check_backup_image_fits() {
    local tools production trial compose_tools compose
    tools=$(find_version deploy/Dockerfile '^ARG POSTGRES_VERSION=')
    production=$(find_version "$folder/chart-production.yaml" 'imageName: ".*:')
    trial=$(find_version "$folder/chart-trial.yaml" 'image: "postgres:')
    compose_tools=$(find_version deploy/compose.yaml 'POSTGRES_VERSION: "')
    compose=$(find_version deploy/compose.yaml 'image: postgres:')

    expect_that 'the backup image does not fit the production profile' "$tools" -eq "$production"
    expect_that 'the backup image of Compose does not fit its server' "$compose_tools" -eq "$compose"
    expect_that "pg_dump refuses the trial's server" "$trial" -le "$tools"
    # From version 17 on, pg_restore sets transaction_timeout, which older servers lack.
    expect_that "pg_restore fails on the trial's server" "$trial" -ge 17
}

deploy/kubernetes/render.sh --check

awk '/^```$/ { is_inside = 0 } is_inside { print } /^```yaml$/ { is_inside = 1 }' docs/operation/kubernetes.md >"$folder/manual.values"
render_profile trial -f "$CHART/trial.yaml" --set backup.enabled=true,backup.restore=true
render_profile production -f "$CHART/production.yaml" -f "$folder/manual.values" \
    --set monitoring.prometheusOperator=true,monitoring.dashboards=true,backup.enabled=true
render_profile recovery -f "$CHART/production.yaml" --set backup.restore=true,backup.external=true,database.cloudNativePG.recoverFrom=nightly
render_profile rules-alone --set "$ONLY_RULES,roles.gateway.enabled=false,tls.mode=existing"

check_backup_image_fits
expect_that 'a minor version would undo patches of PostgreSQL' "$(grep -cE 'imageName: ".*:[0-9]+\.' "$folder/chart-production.yaml")" -eq 0
expect_that 'a recovery leaves deployments' "$(grep -c '^kind: Deployment' "$folder/chart-recovery.yaml")" -eq 0
expect_that 'no pod records the return to a snapshot' "$(grep -c 'name: tongguan-restore' "$folder/chart-recovery.yaml")" -eq 1
expect_that 'no job binds the volume of backups' "$(grep -c 'name: tongguan-bind-backups' "$folder/chart-production.yaml")" -eq 1
expect_that 'no policy admits the load balancer' "$(grep -c 'gateway-name: tongguan' "$folder/chart-production.yaml")" -eq 1
expect_that 'a patch restarts the primary' "$(grep -cE '^  (primaryUpdateMethod: switchover|smartShutdownTimeout: [0-9])$' "$folder/chart-production.yaml")" -eq 2
expect_that 'the nightly copies are not made at 02:00 in China' "$(grep -cE '^  (timeZone: "Asia/Shanghai"|schedule: "0 0 18 )' "$folder/chart-production.yaml")" -eq 2
expect_that "a user's own schedule moves to another zone" "$(render --set 'backup.enabled=true,backup.schedule=0 18 * * *' | grep -c timeZone)" -eq 0

cp -r deploy/kubernetes "$folder/"
render_own_overlay small ../../mtls
render_own_overlay production ../../public

expect_refusal roles.registry.enabled=false 'inspection needs registry'
expect_refusal roles.registry.replica=3 replica
expect_refusal identities=false identities
expect_refusal database.mode=mysql mode
expect_refusal secrets.create=true 'tongguan secrets'

for file in "$folder"/*.yaml; do
    awk -v file="${file##*/}" 'BEGIN { RS = "\n---\n" }
        /(^|\n)kind: / && !/(^|\n)kind: Namespace(\n|$)/ && !/\nmetadata:\n(  [^\n]*\n)*  namespace: tongguan(\n|$)/ {
            print file ": an object has no namespace:\n" $0
            failed = 1
        }
        END { exit failed }' "$file"
done

# A role with its own image is migrated by that image.
migration=$(render --set roles.registry.imageTag=own --show-only templates/migrate.yaml)
[[ $(grep -A 2 ':own"' <<<"$migration") == *'args: [migrate, registry]' && $migration == *'args: [migrate, inspection, '* ]] ||
    { echo "the migration does not use the registry's own image"; exit 1; }
