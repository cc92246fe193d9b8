#!/usr/bin/env bash
# Measures how destinations and clearance scale from 1 to 2 and 4 replicas; README.md explains the output.
#
#   TONGGUAN_BIN=target/release/tongguan tests/scaling/run.sh [--role ROLE] [--rounds N] [--share SHARE]
#
# Needs root, for cgroups and mount namespaces, and PostgreSQL's server programs: those in POSTGRES_BIN, or else Debian's newest.
set -euo pipefail
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")

[[ $EUID -eq 0 ]] || { echo 'please run this as root: it creates cgroups and mount namespaces' >&2; exit 2; }
[[ -x ${TONGGUAN_BIN:-} ]] || { echo 'TONGGUAN_BIN names no program' >&2; exit 2; }
TONGGUAN_BIN=$(realpath "$TONGGUAN_BIN")
POSTGRES_BIN=${POSTGRES_BIN:-$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)}
[[ -x $POSTGRES_BIN/initdb ]] || { echo 'please install PostgreSQL, or name the folder of initdb in POSTGRES_BIN' >&2; exit 2; }

export TONGGUAN_BIN POSTGRES_BIN PYTHONPATH=$here/../outside
exec python3 -B -u "$here/measure.py" "$@"
