#!/usr/bin/env bash
# Generates stubs for Go and Java with the buf.gen.yaml of docs/guides/stubs.md, and checks their names.
#
# Needs buf, protoc and the plugins that the guide installs. Writes only into a temporary folder.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-stubs.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'echo "FAILED  docs/guides/stubs.md: $BASH_COMMAND"' ERR

cp -r proto "$work"
awk '/^```/ {is_yaml = /yaml$/; next} is_yaml' docs/guides/stubs.md >"$work/buf.gen.yaml"
cd "$work"
buf generate

grep -q '"example.com/shop/gen/go/tongguan/common/v1"' gen/go/tongguan/gateway/v1/readiness.pb.go
grep -q '"google.golang.org/genproto/googleapis/type/date"' gen/go/tongguan/clearance/v1/trade.pb.go
test -f gen/go/tongguan/gateway/v1/readiness_grpc.pb.go

java=gen/java/com/example/shop/tongguan
test -f $java/gateway/v1/CheckReadinessRequest.java
test -f $java/gateway/v1/ExportReadinessGrpc.java
grep -q ' com.google.type.Date ' $java/clearance/v1/Contract.java
test -z "$(find gen -name '*OuterClass.java')"
echo 'ok      docs/guides/stubs.md'
