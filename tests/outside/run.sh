#!/usr/bin/env bash
# Tests the program that TONGGUAN_BIN names against programs of others.
#
#   run.sh openapi     Redocly, Spectral, and Schemathesis on SQLite and on the PostgreSQL in the folder POSTGRES_BIN
#   run.sh programs    NATS, PgBouncer, the newest PostgreSQL, SeaweedFS, grpcurl, heif-convert, a JSON-LD processor;
#                      needs micromamba, mmdebstrap and heif-convert
#
# Further words go to pytest. What is installed stays in TONGGUAN_CACHE.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

readonly CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/tongguan}/outside
readonly NPM_PACKAGES=(@redocly/cli@2.101.1 @stoplight/spectral-cli@6.17.1 @digitalbazaar/credentials-context@3.2.0)
readonly CONDA_PACKAGES=(postgresql seaweedfs grpcurl)
readonly DEBIAN_PACKAGES=(nats-server)

export NODE_MODULES=$CACHE/node/node_modules PYTHONDONTWRITEBYTECODE=1
export PATH=$CACHE/venv/bin:$NODE_MODULES/.bin:$PATH

install_once() { # name, then a command; runs again if this script or the requirements change
    local marker
    marker=$CACHE/$1-$(cat run.sh requirements*.txt | cksum | cut -d' ' -f1).ready
    shift
    [[ -f $marker ]] || { "$@" && touch "$marker"; }
}

install_python() { # file of requirements
    [[ -x $CACHE/venv/bin/pip ]] || python3 -m venv "$CACHE/venv"
    "$CACHE/venv/bin/pip" install -q --disable-pip-version-check --no-compile -r "$1"
}

unpack_debian() ( # unpacked, not installed: the packages would start servers
    mkdir -p "$PROGRAMS/debian" && cd "$PROGRAMS/debian" && apt-get download -q "${DEBIAN_PACKAGES[@]}" || exit 1
    for package in *.deb; do dpkg-deb -x "$package" . || exit 1; done
)

unpack_pgbouncer() { # of Debian 13, which has 1.24; it runs with the libraries of that release
    local root=$PROGRAMS/trixie libraries
    mmdebstrap --quiet --variant=extract --include=pgbouncer trixie "$root"
    libraries=("$root"/usr/lib/*-linux-gnu)
    printf '#!/bin/sh\nexec %s --library-path %s %s "$@"\n' "${libraries[0]}"/ld-linux-*.so.? "${libraries[0]}" "$root/usr/sbin/pgbouncer" \
        >"$PROGRAMS/debian/usr/sbin/pgbouncer"
    chmod 755 "$PROGRAMS/debian/usr/sbin/pgbouncer"
}

mkdir -p "$CACHE"
install_once npm npm install --prefix "$CACHE/node" --no-audit --no-fund --ignore-scripts --silent "${NPM_PACKAGES[@]}" &
npm_job=$!
install_once python install_python requirements.txt
wait "$npm_job"

case ${1:-} in
openapi)
    : "${POSTGRES_BIN:?names the folder with initdb, postgres and psql}"
    # One process for each database.
    pytest -q -p no:cacheprovider test_openapi.py -k postgres "${@:2}" &
    postgres_job=$!
    code=0
    pytest -q -p no:cacheprovider test_openapi.py -k 'not postgres' "${@:2}" || code=$?
    wait "$postgres_job" || code=$?
    exit "$code"
    ;;
programs)
    # Not in the cache, because the servers run as `nobody`, who cannot enter root's home.
    PROGRAMS=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-outside.XXXXXX")
    trap 'rm -rf "$PROGRAMS"' EXIT
    chmod 755 "$PROGRAMS"
    install_once python-programs install_python requirements-programs.txt
    micromamba create -q -y -p "$PROGRAMS/conda" -c conda-forge "${CONDA_PACKAGES[@]}"
    unpack_debian
    unpack_pgbouncer

    # The machine may have an older PgBouncer: the stage `cluster` installs one.
    export POSTGRES_BIN=$PROGRAMS/conda/bin PATH=$PROGRAMS/debian/usr/sbin:$PATH:$PROGRAMS/conda/bin
    pytest -q -p no:cacheprovider --ignore test_openapi.py "${@:2}"
    ;;
*)
    echo "usage: run.sh openapi|programs [options of pytest]" >&2
    exit 2
    ;;
esac
