#!/usr/bin/env bash
# Tests the Python and TypeScript clients as a user gets them: builds both packages from a clean clone, installs them in other
# folders, and runs the quick-starts, and the commands of the READMEs and of /docs, against a server on loopback. The official Standard
# Webhooks libraries verify its webhooks. integration.sh runs the programs of the integration guide.
#
#   TONGGUAN_BIN=target/release/tongguan tests/interop/quickstarts.sh
#
# The clone has the last commit and the uncommitted changes of tracked files; add new files with `git add` first.
# Needs bash, git, curl, Python 3.10 with venv, Node 26 with npm, and access to PyPI and npm; micromamba installs grpcurl.
# Writes nothing into the checkout: downloads are kept in $TONGGUAN_CACHE (default ~/.cache/tongguan), all other files in a temporary folder.
# Prints one line per check, and `N passed, N failed` at the end; exits 0 if all checks passed.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2

readonly CLIENTS=libs/clients
readonly TOOLS=(build==1.6.1 mypy==2.5.0 ruff==0.17.9)
CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/tongguan}
binary=$(realpath -e -- "${TONGGUAN_BIN:?names the tongguan binary}") || exit 2
export PIP_CACHE_DIR=$CACHE/pip PIP_DISABLE_PIP_VERSION_CHECK=1 PYTHONDONTWRITEBYTECODE=1
export npm_config_cache=$CACHE/npm npm_config_prefer_offline=true npm_config_update_notifier=false npm_config_fund=false npm_config_audit=false

root=$PWD suite='' settings=() passed=0 failed=0
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-quickstarts.XXXXXX") || exit 2
clone=$work/clone python=$work/python/.venv/bin/python

stop_suite() {
    [[ -n $suite ]] || return 0
    kill "$suite" 2>/dev/null
    wait "$suite" 2>/dev/null
    suite=''
}

leave() {
    local code=$?
    trap - EXIT
    stop_suite
    rm -rf "$work"
    exit "$code"
}
trap leave EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

check() { # name, then a command; its output only when it fails
    local name=$1
    shift
    if "$@" >"$work/log" 2>&1; then
        passed=$((passed + 1))
        echo "ok      $name"
    else
        failed=$((failed + 1))
        echo "FAILED  $name"
        tail -n 20 "$work/log" | cut -c1-600 | sed 's/^/    /'
        return 1
    fi
}

finish() {
    echo "$passed passed, $failed failed"
    [[ $failed -eq 0 ]]
    exit
}

make_clone() { # one commit, whatever history the checkout has: pip's partial clone of a shallow repository never ends
    git diff --binary HEAD -- proto "$CLIENTS" >"$work/changes" && git init -q "$clone" && git archive HEAD | tar -xf - -C "$clone" || return 1
    [[ ! -s $work/changes ]] || git -C "$clone" apply "$work/changes" || return 1
    git -C "$clone" add --all --force &&
        git -C "$clone" -c user.name=test -c user.email=test@localhost commit -q --no-verify --no-gpg-sign -m 'Clean clone'
}

install_tools() { # for the checks, and what the Python package is built with; kept between runs
    local wanted
    read -ra wanted -d '' < <(echo "${TOOLS[@]}"; sed -n 's/^requires = \[\(.*\)\]$/\1/p' "$clone/$CLIENTS/python/pyproject.toml" | tr -d '",')
    tools=$CACHE/clients-tools-$(cksum <<<"$(python3 --version) ${wanted[*]}" | cut -d' ' -f1)
    [[ -f $tools/ready ]] && return 0
    python3 -m venv --clear "$tools" && "$tools/bin/pip" install -q "${wanted[@]}" && touch "$tools/ready"
}

install_grpcurl() { # Debian has no package of it; without micromamba, its commands are reported as skipped
    PATH=$PATH:$CACHE/grpcurl/bin
    command -v grpcurl || ! command -v micromamba || micromamba create -qy -p "$CACHE/grpcurl" -c conda-forge grpcurl
}

install_python() ( # from a git URL
    mkdir "$work/python" && cd "$work/python" && python3 -m venv .venv &&
        .venv/bin/pip install -q "git+file://$clone#subdirectory=$CLIENTS/python" && .venv/bin/pip check &&
        cp "$clone/$CLIENTS/python/quickstart.py" .
)

check_python() ( # mypy reads the installed package, as it does for a user
    "$python" -m pip install -q 'tongguan[types]' standardwebhooks && cd "$clone/$CLIENTS/python" || return 1
    mypy=("$tools/bin/mypy" --cache-dir "$work/mypy" --python-executable "$python")
    "$tools/bin/ruff" check --no-cache . && "$tools/bin/ruff" format --no-cache --check . &&
        "${mypy[@]}" -p tongguan && "${mypy[@]}" quickstart.py examples && "$tools/bin/mypy" --cache-dir "$work/mypy" hatch_build.py
)

check_scripts() { # the recorder of the release's databases, the scaling benchmark and the archives' script, by the client's rules
    local scripts=(tests/statements.py tests/released/*.py tests/scaling/*.py deploy/archives/*.py) ruff=(--no-cache --config "$CLIENTS/python/pyproject.toml")
    "$tools/bin/ruff" check "${ruff[@]}" "${scripts[@]}" && "$tools/bin/ruff" format --check "${ruff[@]}" "${scripts[@]}" &&
        "$tools/bin/ruff" check "${ruff[@]}" --ignore ANN tests/archives &&
        MYPYPATH=tests/outside "$tools/bin/mypy" --strict --follow-imports=silent --cache-dir "$work/mypy" "${scripts[@]}"
}

test_python() { (cd "$clone/$CLIENTS/python" && "$python" -m unittest discover tests); } # of the installed package

rebuild_python() { # a source distribution, from it a wheel, and the wheel in place of the package from the git URL
    "$tools/bin/python" -m build --no-isolation -o "$work/built" "$clone/$CLIENTS/python" &&
        "$python" -m pip install -q --force-reinstall --no-deps "$work"/built/*.whl
}

install_typescript() (
    cd "$clone/$CLIENTS/typescript" && npm pack && mkdir "$work/typescript" && cd "$work/typescript" && npm init -y &&
        npm install "$clone/$CLIENTS/typescript"/tongguan-*.tgz && cp "$clone/$CLIENTS/typescript/quickstart.mjs" .
)

check_typescript() ( # a program that uses the installed package, with the compiler that `npm pack` installed in the clone
    modules=$clone/$CLIENTS/typescript/node_modules
    npm run --silent --prefix "$clone/$CLIENTS/typescript" lint && cd "$work/typescript" && cat >types.mts <<'TYPESCRIPT' &&
import { connect, refusal, type Refusal, type Tongguan } from "tongguan";
import type { DecodeVinResponse } from "tongguan/registry/v1/registry.js";

const client: Tongguan = connect("http://127.0.0.1:7070");
const decoded: DecodeVinResponse = await client.registry.decodeVin({ text: "LSVTGA219N2000001" });
export const maker: string = decoded.maker;
export const refused: Refusal = refusal(new Error());
// @ts-expect-error: the schema has no such field
await client.registry.decodeVin({ txt: "" });
TYPESCRIPT
        "$modules/.bin/tsc" --strict --noEmit --target es2022 --module nodenext --typeRoots "$modules/@types" --types node types.mts
)

test_typescript() { npm test --prefix "$clone/$CLIENTS/typescript"; }

become_tongguan() { # in a subshell; nothing of the caller's environment reaches it but these; port 0 is a free one
    cd "$work" && exec env -i PATH="$PATH" HOME="$work" TONGGUAN_DATA__FOLDER="$work/data" TONGGUAN_TEST_PANICS="${TONGGUAN_TEST_PANICS:-$work/panics}" \
        TONGGUAN_SERVER__LISTEN=127.0.0.1:0 TONGGUAN_ADMIN__LISTEN=127.0.0.1:0 \
        TONGGUAN_GATEWAY__SERVICE__READINESS_WAIT_MS=20000 "${settings[@]}" "$binary" "$@"
}

start_suite() {
    (become_tongguan serve) >"$work/suite.log" 2>&1 &
    suite=$!
    local tries
    for ((tries = 0; tries < 240; tries++)); do
        TONGGUAN=$(awk '$1 == "gRPC" {print "http://" $2; exit}' "$work/suite.log")
        [[ -n $TONGGUAN ]] && curl -sf --max-time 5 "$TONGGUAN/readyz" >/dev/null && export TONGGUAN && return 0
        kill -0 "$suite" 2>/dev/null || break
        sleep 0.25
    done
    cat "$work/suite.log"
    return 1
}

token() { # a file, then roles: writes the token there
    local file=$1 role
    local -a roles=()
    shift
    for role in "$@"; do roles+=(--role "$role"); done
    (become_tongguan token --tenant sandbox-interop --organisation 91310000MA1FL0AB1X --person "${roles[@]}") >"$file" && [[ -s $file ]]
}

python_quickstart() { (cd "$work/python" && timeout 60 "$python" quickstart.py | tee "$work/python.out"); }

typescript_quickstart() { (cd "$work/typescript" && timeout 60 node quickstart.mjs | tee "$work/typescript.out"); }

says() { # file, then the lines that must be in it, as extended regular expressions
    local file=$1 line code=0
    shift
    for line in "$@"; do
        grep -qE -- "$line" "$file" || { echo "no line matches: $line"; code=1; }
    done
    [[ $code -eq 0 ]] || cat "$file"
    return $code
}

decided() { says "$1" '^registered LSVTGA2[0-9X]{2}N2[0-9]{6} version 1$' '^decoded .*CHECK_DIGIT_MATCHES$' \
    '^KE +OUTCOME_PROHIBITED .*KE-STEER' '^AE +OUTCOME_(UNDETERMINED|CONDITIONAL|PROHIBITED) [A-Z]' '^unreachable \[\]$' \
    '^refused +INVALID_FIELDS$' '^  vehicle\.vin: '; }

same() { diff <(sed -E 's/LSV[0-9A-Z]{14}/VIN/' "$work/python.out") <(sed -E 's/LSV[0-9A-Z]{14}/VIN/' "$work/typescript.out"); }

json_says_so() { # the third client: the same car asked about as JSON
    local vin
    vin=$(awk '/^registered/ { print $2 }' "$work/python.out")
    curl -sS --fail-with-body --max-time 20 -H "authorization: Bearer $TOKEN" "$TONGGUAN/v1/readiness:check" -d "{\"listing\":{\"vin\":\"$vin\",
        \"facts\":{\"vehicle.body\":\"sedan\",\"trip.arrival\":\"$(date -u -d '30 days' +%F)\"}},\"markets\":[\"KE\",\"AE\"]}" >"$work/readiness.json" &&
        "$python" - "$work/readiness.json" >"$work/json.out" <<'PYTHON' && diff <(grep -E '^(KE|AE) ' "$work/python.out") "$work/json.out"
import json, sys
for market in json.load(open(sys.argv[1]))["markets"]:
    print(market["market"], "       ", market["outcome"], *(each["rule"] for each in market["verdict"]["reasons"] if each.get("decisive")))
PYTHON
}

proved() { # everything above went through the door: its audit log has an entry for each, and is whole
    (become_tongguan log audit --tenant sandbox-interop --server "$TONGGUAN") | tee "$work/audit.out" && says "$work/audit.out" '^[1-9][0-9]* entries, hash chain intact; the last hash is [0-9a-f]{64}$'
}

# This leaves out CreateEndpoint of Webhooks, because the server would contact the address in its request.
operations() { # no fault of the server, every refusal with its details, instants in UTC
    "$python" - "$root/tests/interop" "$TONGGUAN" "$(<"$work/every-role")" <<'PYTHON'
import json, sys, urllib.request
folder, url, token = sys.argv[1:]
sys.path.insert(0, folder)
import openapi
with urllib.request.urlopen(url + "/openapi.json", timeout=20) as page:
    document = json.load(page)
del document["paths"]["/v1/webhooks/endpoints"]["post"]
for _, _, operation in openapi.operations(document):
    operation.setdefault("x-grpc", "")  # /v1/lists:read has no gRPC method
sys.exit(openapi.check(url, token, document))
PYTHON
}

webhooks() { # of a second suite: the first one sends nothing to private addresses
    stop_suite && settings=(TONGGUAN_GATEWAY__SERVICE__WEBHOOK_PRIVATE_ADDRESSES=true) && start_suite &&
        "$python" -m pip install -q 'standardwebhooks[asymmetric]' && cp "$root/tests/interop/webhooks.mjs" "$work/typescript" &&
        (cd "$work/typescript" && npm install standardwebhooks && TOKEN=$(<"$work/every-role") "$python" "$root/tests/interop/webhooks.py")
}

connections() { # of two suites of its own
    cp "$root/tests/interop/connections.mjs" "$work/typescript" && timeout 180 "$python" "$root/tests/interop/connections.py" "$binary" "$work/typescript"
}

example_adapter() { PYTHONPATH=$root/tests/released "$python" "$root/tests/interop/provider.py" "$binary" "$root"; }

integration_guide() { PATH=${python%/*}:$PATH TONGGUAN_BIN=$binary tests/interop/integration.sh; }

readme_call() { # the figures change with the day, so only their presence is checked
    sed -n '/^grpcurl .*Bearer/,/^```$/p' README.md | sed "\$d; s|127.0.0.1:7070|${TONGGUAN#http://}|" | bash -eu >"$work/call.out" &&
        says "$work/call.out" '"line": "Kazakhstan: for a private buyer, may not go; for a company, may go' '"likely": ' '"rule": "KZ-AGE-02"'
}

snippets() { (cd "$work/typescript" && "$python" "$root/tests/interop/snippets.py" "$@"); }

readmes=("$root/$CLIENTS/README.md" "$root/$CLIENTS/python/README.md" "$root/$CLIENTS/typescript/README.md")
readmes+=("$root/docs/guides/integration.md")

check 'clone: made' make_clone || finish
check 'tools: installed' install_tools || finish
check 'grpcurl: installed where possible' install_grpcurl
check 'python: installs from a git URL' install_python || finish
check 'typescript: packs in a clean clone and installs' install_typescript || finish
check 'suite: starts and is ready' start_suite || finish
check 'suite: makes tokens' token "$work/token" exporter || finish
token "$work/every-role" exporter marketplace_agent inspection_body licence_officer customs_officer rule_editor auditor operator integrator
TOKEN=$(<"$work/token")
export TOKEN
check 'python: quick-start' python_quickstart
check 'python: says what it must' decided "$work/python.out"
check 'python: types and style' check_python
check 'scripts: types and style' check_scripts
check 'python: tests' test_python
check 'python: the example adapter orders once' example_adapter
check 'python: builds and installs as a wheel' rebuild_python
check 'python: quick-start with the wheel' python_quickstart
check 'typescript: quick-start' typescript_quickstart
check 'typescript: says what it must' decided "$work/typescript.out"
check 'typescript: types and style' check_typescript
check 'typescript: tests' test_typescript
check 'typescript says what python says' same
check 'JSON says what python says' json_says_so
printf 'CID,名称,上牌时间\n17,大众 朗逸 2019款 1.5L 自动舒适版 国VI,2019年08月\n' >"$work/typescript/che168.csv" # invented
cp "$root/docs/stock.csv" "$root/docs/costs.csv" "$work/typescript"
CUSTOMS_TOKEN=$(<"$work/every-role") check 'READMEs: every line to copy' snippets readme "${readmes[@]}"
grep -a '^skipped' "$work/log"
! command -v grpcurl >/dev/null || check 'README: the gRPC call has its answer' readme_call
check 'python: a list becomes a workbook' "$python" -m zipfile -t "$work/typescript/answers.xlsx"
TOKEN=$(<"$work/every-role") check '/docs: every line to copy' snippets docs
check '/openapi.json: every operation' operations
check 'audit log: proved from the command line' proved
check 'suite: still ready' curl -sf --max-time 5 "$TONGGUAN/readyz"
check 'webhooks: the official libraries verify them' webhooks
stop_suite
check 'both clients: no call fails on aged connections or in a rolling restart' connections
check 'integration guide: its programs, twice' integration_guide
finish
