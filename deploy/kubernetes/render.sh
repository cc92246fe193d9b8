#!/usr/bin/env bash
# Renders the overlays from the Helm chart, and copies the alerts and dashboards into the chart. Run it after a change to any of them.
#
#   deploy/kubernetes/render.sh            writes the files
#   deploy/kubernetes/render.sh --check    fails if a file is not up to date
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

readonly CHART=../helm/tongguan
readonly NOTICE='# Made by deploy/kubernetes/render.sh from the Helm chart. Do not edit.'
# `kubectl apply` knows no hooks, and must keep working on installations of earlier releases.
readonly OVERLAY_VALUES=migration.hook=false,gatewayServiceType=Headless

mode=${1:-write}

save() { # file; the content is on standard input
    if [[ $mode == --check ]]; then
        diff -u "$1" - || { echo "$1 is not up to date: run deploy/kubernetes/render.sh" >&2; return 1; }
    else
        cat >"$1"
    fi
}

render() { # arguments of `helm template`; versions of Helm differ in their empty lines
    echo "$NOTICE"
    helm template tongguan "$CHART" --namespace tongguan --kube-version 1.34.0 --set "$OVERLAY_VALUES" "$@" | grep -vE '^\s*$|^# Source: '
}

render_overlay() { # name, values file
    local folder=overlays/$1

    # Kustomize generates the config map itself, so that the pods restart when an overlay changes a setting.
    {
        printf '%s\n' "$NOTICE" 'apiVersion: kustomize.config.k8s.io/v1beta1' 'kind: Kustomization' 'resources: [objects.yaml]' \
            'configMapGenerator:' '  - name: tongguan-settings' '    namespace: tongguan' '    literals:'
        render --values "$2" --show-only templates/settings.yaml | sed -nE 's/^  (TONGGUAN_[A-Z_]+): "(.*)"$/      - \1=\2/p'
    } | save "$folder/kustomization.yaml"

    {
        render --values "$2" | awk 'BEGIN { RS = "\n---\n"; ORS = "\n---\n" } !/\nkind: ConfigMap\n/' | grep .
        cat namespace.yaml
    } | save "$folder/objects.yaml"
}

for file in ../otel/alerts.yaml ../grafana/dashboards/*.json; do
    save "$CHART/files/${file##*/}" <"$file"
done

render_overlay small overlays/small/values.yaml
render_overlay production "$CHART/production.yaml"
render --set tls.mode=certManager --show-only templates/cert-manager.yaml | save mtls/certificates.yaml
render --set public.enabled=true --show-only templates/public.yaml | save public/public.yaml
