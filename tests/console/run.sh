#!/usr/bin/env bash
# Tests the web console in Chromium: every page in three languages, on a phone's and a desktop's width.
#
#   TONGGUAN_BIN=target/debug/tongguan tests/console/run.sh [FOLDER]
#
# Starts `tongguan demo --stay` on loopback and stops it at the end. Needs bash, Node 26 with npm, chromium, ffmpeg, tesseract, Poppler,
# a Chinese font, and npm packages, which are kept in $TONGGUAN_CACHE (default ~/.cache/tongguan).
# The exporter's journeys use chromium-headless-shell if that is installed.
# With FOLDER it leaves a picture of each page there.
# CONSOLE_CHECKS selects checks by a regular expression, which must match the first one too: CONSOLE_CHECKS='signs in once|charges'.
# CONSOLE_THOROUGH=1 adds the longer checks of exporter.cjs.
# Prints a line per check with its seconds, and `N passed, N failed`; exits 0 if all checks passed.
set -uo pipefail

readonly PACKAGES=(playwright-core@1.66.1 axe-core@4.14.2 typescript@7.1.2)
CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/tongguan}
binary=$(realpath -e -- "${TONGGUAN_BIN:?names the tongguan binary}") || exit 2
pictures=${1:+$(realpath -m -- "$1")}
cd "$(dirname "${BASH_SOURCE[0]}")" || exit 2
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-console.XXXXXX") || exit 2
suite=''

leave() {
    local code=$?
    trap - EXIT
    [[ -z $suite ]] || { kill "$suite" 2>/dev/null; wait "$suite" 2>/dev/null; }
    rm -rf "$work"
    exit "$code"
}
trap leave EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

tools=$CACHE/console-$(cksum <<<"${PACKAGES[*]}" | cut -d' ' -f1)
if [[ ! -f $tools/ready ]]; then
    mkdir -p "$tools" && npm install --prefix "$tools" --no-audit --no-fund --silent "${PACKAGES[@]}" && touch "$tools/ready" || exit 1
fi
export NODE_PATH=$tools/node_modules

# The scripts of the pages have their types in comments.
"$tools/node_modules/.bin/tsc" --noEmit --allowJs --checkJs --strict --noUncheckedIndexedAccess --target es2022 --module es2022 \
    --lib es2022,dom,dom.iterable ../../services/console/files/*.js || exit 1
echo 'ok      types of the scripts'
node verifier.mjs || exit 1

export TONGGUAN_SERVER__LISTEN=127.0.0.1:0 TONGGUAN_ADMIN__LISTEN=127.0.0.1:0
export TONGGUAN_GATEWAY__SERVICE__READINESS_WAIT_MS=20000 # a busy machine is no outage
# With Tesseract, the demo would read all its scans during the checks. So it finds only Poppler, until a check adds Tesseract.
TESSERACT=$(command -v tesseract) || { echo 'tesseract is not on the PATH'; exit 1; }
mkdir "$work/programs" && ln -s $(command -v pdfinfo pdftoppm pdftotext) "$work/programs" || exit 1
(cd "$work" && PATH=$work/programs exec "$binary" demo --stay --folder "$work/demo" >"$work/suite.log" 2>&1) &
suite=$!
for _ in $(seq 1500); do
    link=$(awk '$1 == "console" {print $2}' "$work/suite.log")
    [[ -n $link ]] && break
    kill -0 "$suite" 2>/dev/null || break
    sleep 0.2
done
[[ -n ${link:-} ]] || { tail -n 20 "$work/suite.log"; exit 1; }

CHROMIUM=$(command -v chromium || command -v chromium-browser || command -v google-chrome) || { echo 'chromium is not on the PATH'; exit 1; }
# The shell has Chromium's engine without its windows, and needs much less processor time.
CHROMIUM_SHELL=$(command -v chromium-headless-shell) || CHROMIUM_SHELL=$CHROMIUM
export CHROMIUM CHROMIUM_SHELL TESSERACT TONGGUAN=$binary
node pages.cjs "$link" "$work" "$pictures"
