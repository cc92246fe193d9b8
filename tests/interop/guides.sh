#!/usr/bin/env bash
# Runs the README's `verify` and its call of a customs system, and the calls of four guides, against the demo, and compares what they print
# with the comments behind them.
#
#   TONGGUAN_BIN=target/debug/tongguan tests/interop/guides.sh
#
# Needs curl and jq. Writes only into a temporary folder.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2
source tests/interop/stated_results.sh

readonly ROOT=$PWD
binary=$(realpath -e -- "${TONGGUAN_BIN:?names the tongguan binary}") || exit 2
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-guides.XXXXXX") || exit 2
demo='' page=docs/guides/customs.md
trap '[[ -z $demo ]] || { kill "$demo"; wait "$demo"; } 2>/dev/null; rm -rf "$work"' EXIT
trap 'exit 143' INT TERM HUP

fail() {
    echo "FAILED  $page: $1"
    exit 1
}

for verdict in $(sed -n 's/^  VERDICT_\([A-Z_]*\) = [1-9][0-9]*;$/\1/p' proto/tongguan/clearance/v1/certificate.proto); do
    grep -q "^| \`$verdict\` |" docs/reference/border.md || fail "the table of docs/reference/border.md lacks the verdict $verdict"
done

cd "$work" && mkdir -p target/debug && ln -s target/debug bin && ln -s "$binary" bin/tongguan && ln -s "$ROOT/services" services || exit 2
clean=(env -i PATH="$work/bin:$PATH" HOME="$work")
# Without Tesseract on its PATH, the demo spends no time on reading its scans.
"${clean[@]}" PATH="$work/bin" TONGGUAN_SERVER__LISTEN=127.0.0.1:0 TONGGUAN_ADMIN__LISTEN=127.0.0.1:0 tongguan demo --stay >demo.log 2>&1 &
demo=$!

address=''
while [[ -z $address ]]; do
    kill -0 "$demo" 2>/dev/null && ((SECONDS < 300)) || fail "the demo did not start: $(tail -n 20 demo.log)"
    sleep 0.25
    address=$(awk '$1 == "gRPC" {print $2; exit}' demo.log)
done

run_calls() { # a page, and the patterns of the lines at which its calls begin and, optionally, end
    page=$1
    awk -v first="$2" -v last="${3:-}" 'last && $0 ~ last {is_calls = 0} $0 ~ first {is_calls = 1} /^```/ {is_code = /sh$/; next} is_calls && is_code' "$ROOT/$page" |
        sed "s/127\.0\.0\.1:7070/$address/" >calls.sh
    check_stated_results
    echo "ok      $page: $(wc -l <expected) results"
}

page=README.md
read -ra arguments < <(sed -n 's/^cargo run -- verify //p' "$ROOT/$page")
"${clean[@]}" tongguan verify "${arguments[@]}" >verified 2>&1
code=$?
grep -q "exits with $code\." "$ROOT/$page" && grep -q '^VALID' verified && grep -q 'CHECK FIRST' verified || fail "verify exits with $code: $(<verified)"
echo "ok      $page: verify"

# The pages share the demo, as they do for a reader who follows one after the other.
run_calls README.md '^## For a customs system' '^## '
for guide in customs contracts papers inspectors; do
    run_calls "docs/guides/$guide.md" '^TONGGUAN='
done
