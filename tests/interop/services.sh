#!/usr/bin/env bash
# Runs the commands in the README of each folder of services/, and compares what they print with the comments behind them. The gateway's
# check thus passes through the five programs. Then `tongguan serve registry` takes the place of `tongguan-registry`.
# It also runs the main README's example of one service.
#
#   TONGGUAN_BIN=target/debug/tongguan TONGGUAN_PROGRAMS=target/debug tests/interop/services.sh
#
# Needs curl, jq and grpcurl. Writes only into a temporary folder.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2
source tests/interop/stated_results.sh

readonly ROOT=$PWD
readonly SERVICES=(registry inspection maintenance destinations clearance)
readonly HOST=127.$((RANDOM % 250 + 1)).$((RANDOM % 250 + 1)).1 # on which the READMEs' ports are free
binary=$(realpath -e -- "${TONGGUAN_BIN:?names the tongguan binary}") || exit 2
programs=$(realpath -e -- "${TONGGUAN_PROGRAMS:?names the folder with the programs of the services}") || exit 2
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-services.XXXXXX") || exit 2
folder=''
trap 'stop_all; rm -rf "$work"' EXIT
trap 'exit 143' INT TERM HUP

fail() {
    echo "FAILED  services/$folder: $1"
    exit 1
}

stop_all() {
    local job
    for job in $(jobs -p); do
        kill "$job" && wait "$job"
    done 2>/dev/null
}

block() { # the commands under this heading of the README, or of the page that is named second
    awk -v heading="## $1" '/^## / {is_here = index($0, heading) == 1} /^```/ {is_code = /sh$/; next} is_here && is_code' \
        "$ROOT/${2:-services/$folder/README.md}" | sed "s/127\.0\.0\.1/$HOST/g"
}

start() { # a command that serves
    : >"$folder.log" # an earlier start has left the line that is awaited
    "${clean[@]}" bash -c "$1" >"$folder.log" 2>&1 &
    local deadline=$((SECONDS + 120))
    until grep -q ' serves ' "$folder.log"; do
        kill -0 $! 2>/dev/null && ((SECONDS < deadline)) || fail "it did not start: $(tail -n 20 "$folder.log")"
        sleep 0.1
    done
}

follow_readme() {
    folder=$1
    start "$(block 'Run it')"

    block 'Call it' >calls.sh
    check_stated_results

    # Other stages run these tests.
    package=$(sed -n '0,/^name = /s/^name = "\(.*\)"/\1/p' "$ROOT/services/$folder/Cargo.toml")
    [[ $(block 'Change and test it') == "cargo test -p $package" ]] || fail "the README does not test $package"
    echo "ok      services/$folder/README.md: $(wc -l <expected) results"
}

call_registry() { # method, request
    grpcurl -plaintext -H "authorization: Bearer $token" -d "$2" "$HOST:7110" "tongguan.registry.v1.VehicleRegistry/$1"
}

describe_registry() { # its data, its health and the names of its metrics
    call_registry GetVehicle "$(jq '{vin}' vehicle.json)" || return 1
    grpcurl -plaintext "$HOST:7110" grpc.health.v1.Health/Check && curl -fs "http://$HOST:7111/readyz" || return 1
    curl -fs "http://$HOST:7111/metrics" | awk '$2 == "TYPE" {print $3}' | sort
}

cd "$work" && mkdir bin && ln -s "$binary" bin/tongguan || exit 2
for service in "${SERVICES[@]}"; do
    ln -s "$programs/tongguan-$service" bin/ || exit 2
done
# Stands in for `cargo run`, because the programs are built.
cat >bin/cargo <<'SCRIPT'
#!/usr/bin/env bash
[[ $1 == run ]] || exit 2
shift
program=tongguan
[[ $1 != -q ]] || shift
[[ $1 != --bin ]] || { program=$2; shift 2; }
[[ $# -eq 0 || $1 == -- ]] || exit 2
exec "$program" "${@:2}"
SCRIPT
chmod +x bin/cargo
clean=(env -i PATH="$work/bin:$PATH" HOME="$work" TONGGUAN_SERVER__LISTEN="$HOST:7070" TONGGUAN_ADMIN__LISTEN="$HOST:7071")

for service in "${SERVICES[@]}" gateway console; do
    follow_readme "$service"
done
stop_all

folder=registry
{ read -r serve && read -r call; } < <(block 'For a team' README.md) || fail 'the main README lacks its two lines'
start "$serve"
echo "$call" >calls.sh
check_stated_results
stop_all
echo 'ok      README.md: the registry runs alone'

[[ $("${clean[@]}" tongguan-registry migrate) == 'registry: up to date' ]] || fail 'migrate failed'
token=$("${clean[@]}" tongguan-registry token --role exporter --tenant demo --organisation 91654004MA8TGD002K)
jq .vehicle "$ROOT"/services/suite/dossiers/01-*.json >vehicle.json
request=$(jq '{requestId: "first", vehicle: .}' vehicle.json)
for program in tongguan-registry 'tongguan serve registry'; do
    start "TONGGUAN_SERVER__LISTEN=$HOST:7110 TONGGUAN_ADMIN__LISTEN=$HOST:7111 $program"
    call_registry RegisterVehicle "$request" >/dev/null || fail "$program registers no vehicle"
    describe_registry >"${program%% *}.txt" || fail "$program does not answer"
    stop_all
done
diff -u tongguan-registry.txt tongguan.txt || fail 'the two programs differ'
echo 'ok      tongguan-registry and tongguan serve registry have the same data, health and metrics'

follow_readme suite
for readme in "$ROOT"/services/*/; do
    folder=$(basename "$readme")
    [[ -f $folder.log ]] || fail 'this script does not run its README'
done
