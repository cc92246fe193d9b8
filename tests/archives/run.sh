#!/usr/bin/env bash
# Packs the program that TONGGUAN_BIN names with deploy/archives/make.py, and tries the archive as a user would.
#
#   run.sh linux      on a Debian 12 without any added package
#   run.sh windows    under Wine. The program for Windows is built, unless TONGGUAN_WINDOWS_BIN names one.
#                     TONGGUAN_BIN is the program for Linux with which it exchanges data.
#
# Needs Debian and root. The tests run in namespaces of their own, without a network. Further words go to pytest.
# What is installed stays in TONGGUAN_CACHE.
set -euo pipefail
TONGGUAN_BIN=$(realpath -e -- "${TONGGUAN_BIN:?names the program for Linux}")
[[ -z ${TONGGUAN_WINDOWS_BIN:-} ]] || TONGGUAN_WINDOWS_BIN=$(realpath -e -- "$TONGGUAN_WINDOWS_BIN")
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

readonly CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/tongguan}/archives
readonly WINDOWS=x86_64-pc-windows-gnu
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-archives.XXXXXX")
trap 'rm -rf "$work"' EXIT
export TONGGUAN_BIN PYTHONDONTWRITEBYTECODE=1

install_debian() { # package…
    local package missing=()
    for package in "$@"; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed' || missing+=("$package")
    done
    [[ ${#missing[@]} -gt 0 ]] || return 0
    apt-get update -q
    DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends "${missing[@]}"
}

build_for_windows() {
    local options=()
    # Where rustup cannot add the target, its standard library is built from conda-forge's sources.
    if ! rustup target add $WINDOWS; then
        local version sources
        version=$(rustc --version | cut -d' ' -f2)
        sources=$CACHE/rust-src-$version
        [[ -d $sources ]] || micromamba create -qy -p "$sources" -c conda-forge --no-deps "rust-src=$version"
        local -x RUSTC_BOOTSTRAP=1 __CARGO_TESTS_ONLY_SRC_ROOT=$sources/lib/rustlib/src/rust/library
        options=(-Zbuild-std)
    fi
    RUSTC_WORKSPACE_WRAPPER='' CARGO_INCREMENTAL=0 cargo build "${options[@]}" --target $WINDOWS --package tongguan
    TONGGUAN_WINDOWS_BIN=${CARGO_TARGET_DIR:-$PWD/target}/$WINDOWS/debug/tongguan.exe
}

case ${1:-} in
linux)
    install_debian iproute2 mmdebstrap python3-venv
    export BARE_DEBIAN=$CACHE/bookworm-minbase.tar
    if [[ ! -f $BARE_DEBIAN ]]; then
        TMPDIR=$work mmdebstrap --variant=minbase bookworm "$work/system.tar"
        install -D -m 644 "$work/system.tar" "$BARE_DEBIAN"
    fi
    ARCHIVE=$(deploy/archives/make.py --program "$TONGGUAN_BIN" --output "$work")
    ;;
windows)
    install_debian iproute2 gcc-mingw-w64-x86-64-win32 nasm python3-venv wine wine64
    [[ -n ${TONGGUAN_WINDOWS_BIN:-} ]] || build_for_windows
    ARCHIVE=$(deploy/archives/make.py $WINDOWS --program "$TONGGUAN_WINDOWS_BIN" --output "$work")
    ;;
*)
    echo "usage: run.sh linux|windows [options of pytest]" >&2
    exit 2
    ;;
esac
export ARCHIVE
(cd "$work" && sha256sum --check ./*.sha256)

[[ -x $CACHE/venv/bin/pytest ]] || { python3 -m venv "$CACHE/venv" && "$CACHE/venv/bin/pip" install -q --disable-pip-version-check pytest; }
# The end of the namespaces also ends every process that a test has left.
PYTHONPATH=tests/outside unshare --net --pid --fork --mount-proc --kill-child sh -c 'ip link set lo up && "$@"' sh \
    "$CACHE/venv/bin/pytest" -q -p no:cacheprovider --basetemp "$work/tests" "tests/archives/test_$1.py" "${@:2}"
