#!/usr/bin/env bash
# Plays failures of a PostgreSQL cluster under Patroni while the suite writes to it.
#
#   [TONGGUAN=/path/to/tongguan] [TONGGUAN_KEEP_LOGS=/a/folder] tests/cluster/run.sh
#
# Every fault is played twice, in up to 15 minutes.
#
# Needs Debian and root. Missing packages are installed from Debian and PyPI. Without TONGGUAN the program is built with cargo.
# Every host is a network namespace on a bridge of its own: nothing listens outside of them. All of it is removed at the end.
# Prints a table of the faults and exits 0 when every write was kept once and writes were never away for 30 seconds.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2

readonly PATRONI=5.0.0 PSYCOPG=3.3.11
readonly ROLES=(registry maintenance destinations inspection clearance gateway)
# Namespace and last number of its address.
declare -rA HOSTS=([db1]=11 [db2]=12 [db3]=13 [etcd1]=21 [etcd2]=22 [etcd3]=23 [near]=31 [far]=32)
readonly NET=10.77.0 DATABASES=10.77.0.11:5432,10.77.0.12:5432,10.77.0.13:5432
CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/tongguan}
here=$PWD/tests/cluster prefix=tgc$$

[[ $# -eq 0 ]] || { echo "usage: $0" >&2; exit 2; }
[[ $EUID -eq 0 ]] || { echo 'needs root' >&2; exit 2; }
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-cluster.XXXXXX") || exit 2
chmod 711 "$work"

leave() {
    local code=$? name pids
    trap - EXIT
    for name in "${!HOSTS[@]}" bridge; do
        pids=$(ip netns pids "$prefix-$name" 2>/dev/null) && [[ -n $pids ]] && xargs kill -KILL <<<"$pids" 2>/dev/null
    done
    wait 2>/dev/null
    for name in "${!HOSTS[@]}" bridge; do ip netns delete "$prefix-$name" 2>/dev/null; done
    umount "$work/memory" 2>/dev/null
    [[ -n ${TONGGUAN_KEEP_LOGS:-} ]] && mkdir -p "$TONGGUAN_KEEP_LOGS" && cp "$work"/*.log "$TONGGUAN_KEEP_LOGS"
    rm -rf "$work"
    exit "$code"
}
trap leave EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

fail() { # message, then log files
    echo "$1" >&2
    shift
    [[ $# -eq 0 ]] || tail -n 20 "$@" | cut -c1-400 >&2
    exit 1
}

on() { # host, then a command
    ip netns exec "$prefix-$1" "${@:2}"
}

unprivileged() { # host, then a command: PostgreSQL refuses to run as root
    on "$1" setpriv --reuid=postgres --regid=postgres --clear-groups env HOME="$work" "${@:2}"
}

until_true() { # seconds, then a command
    local end=$((SECONDS + $1))
    shift
    until "$@" >/dev/null 2>&1; do
        [[ $SECONDS -lt $end ]] || return 1
        sleep 0.5
    done
}

install_debian() { # package…; none of them may start a server on this machine
    local policy=/usr/sbin/policy-rc.d conf=/etc/postgresql-common/createcluster.conf made='' code
    export DEBIAN_FRONTEND=noninteractive
    [[ -e $policy ]] || { printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod +x "$policy" && made=yes; }
    # Nor may PostgreSQL make a cluster of its own.
    apt-get update -q && apt-get install -qy --no-install-recommends postgresql-common && cp -p "$conf" "$work/createcluster.conf" &&
        sed -i 's/^#\? *create_main_cluster.*/create_main_cluster = false/' "$conf" && apt-get install -qy --no-install-recommends "$@"
    code=$?
    [[ ! -f $work/createcluster.conf ]] || cp -p "$work/createcluster.conf" "$conf"
    [[ -z $made ]] || rm "$policy"
    return $code
}

set_up() {
    local package missing=()
    for package in postgresql etcd-server haproxy pgbouncer iproute2 iptables curl openssl python3-venv; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed' || missing+=("$package")
    done
    [[ ${#missing[@]} -eq 0 ]] || install_debian "${missing[@]}" || return 1
    local venv=$CACHE/patroni-$PATRONI-$PSYCOPG
    if [[ ! -f $venv/ready ]]; then
        /usr/bin/python3 -m venv --clear "$venv" && "$venv/bin/pip" install -q --disable-pip-version-check \
            "patroni[etcd3]==$PATRONI" "psycopg[binary]==$PSYCOPG" && touch "$venv/ready" || return 1
    fi
    cp -r "$venv" "$work/venv" # readable by the user that PostgreSQL runs as
}

connect_hosts() {
    local name
    ip netns add "$prefix-bridge" && on bridge ip link set lo up && on bridge ip link add lan type bridge &&
        on bridge ip address add "$NET.1/24" dev lan && on bridge ip link set lan up || return 1
    for name in "${!HOSTS[@]}"; do
        ip netns add "$prefix-$name" && on bridge ip link add "$name" type veth peer name eth0 netns "$prefix-$name" &&
            on bridge ip link set "$name" master lan up && on "$name" ip link set lo up &&
            on "$name" ip address add "$NET.${HOSTS[$name]}/24" dev eth0 && on "$name" ip link set eth0 up || return 1
    done
}

start_etcd() {
    local name address members=''
    for name in etcd1 etcd2 etcd3; do members+="$name=http://$NET.${HOSTS[$name]}:2380,"; done
    for name in etcd1 etcd2 etcd3; do
        address=http://$NET.${HOSTS[$name]}
        install -d -m 700 -o postgres "$work/$name"
        unprivileged "$name" etcd --name "$name" --data-dir "$work/$name" --initial-cluster "${members%,}" \
            --listen-peer-urls "$address:2380" --initial-advertise-peer-urls "$address:2380" \
            --listen-client-urls "$address:2379" --advertise-client-urls "$address:2379" >"$work/$name.log" 2>&1 &
    done
    until_true 30 on etcd1 curl -fsS "http://$NET.${HOSTS[etcd1]}:2379/health"
}

start_patroni() {
    local name bin
    # No fault here is a loss of power, and a slow disk would make each restart take a minute.
    mkdir "$work/memory" && mount -t tmpfs -o size=6g,mode=711 tmpfs "$work/memory" || echo 'the databases are on disk'
    bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -t/ -k5 -rn | head -n 1)
    for name in db1 db2 db3; do
        install -d -m 700 -o postgres "$work/memory/$name"
        sed -e "s|@NAME@|$name|g; s|@ADDRESS@|$NET.${HOSTS[$name]}|g; s|@FOLDER@|$work/memory/$name|g; s|@BIN@|$bin|g; s|@PASSWORD@|$password|g" \
            "$here/patroni.yaml" >"$work/memory/$name/patroni.yaml"
        chown postgres "$work/memory/$name/patroni.yaml"
        unprivileged "$name" "$work/venv/bin/python" -m patroni "$work/memory/$name/patroni.yaml" >"$work/$name.log" 2>&1 &
    done
    until_true 60 on db1 "$work/venv/bin/python" "$here/faults.py" healthy
}

create_databases() {
    local primary role passwords=()
    for role in "${ROLES[@]}"; do passwords+=("TONGGUAN_DB_PASSWORD_${role^^}=$password-$role"); done
    primary=$(on bridge python3 "$here/faults.py" primary) &&
        PGPASSWORD=$password on bridge env "${passwords[@]}" psql -q -h "$primary" -U postgres -d postgres -f deploy/postgres/init.sql
}

database_url() { echo "postgres://$1:$password-$1@$2/$1?sslmode=disable"; } # role, hosts; this cluster has no TLS

finds_primary() { # HAProxy sends connections to each server in turn until its first check: three must all meet the primary
    local _
    for _ in 1 2 3; do
        [[ $(PGPASSWORD=$password on far psql -XAt -h "$NET.${HOSTS[far]}" -U postgres -d postgres -c 'select pg_is_in_recovery()') == f ]] || return 1
    done
}

start_haproxy() {
    sed "s|@ADDRESS@|$NET.${HOSTS[far]}|" "$here/haproxy.cfg" >"$work/haproxy.cfg"
    unprivileged far haproxy -db -f "$work/haproxy.cfg" >"$work/haproxy.log" 2>&1 &
    until_true 20 finds_primary
}

is_served() { # host and role
    on bridge curl -fsS -m 2 "http://$NET.${HOSTS[$1]}:$((port[$2] + 1000))/readyz"
}

serve() { # host, address of the database, then roles; one after the other
    local role address=$NET.${HOSTS[$1]}
    for role in "${@:3}"; do
        (cd "$work/suite" && on "$1" env "TONGGUAN_${role^^}__DATABASE__URL=$(database_url "$role" "$2")" "${peers[@]}" \
            TONGGUAN_SERVER__LISTEN="$address:${port[$role]}" TONGGUAN_ADMIN__LISTEN="$address:$((port[$role] + 1000))" \
            "$work/tongguan" serve "$role") >"$work/$1-$role.log" 2>&1 &
        until_true 60 is_served "$1" "$role" || return 1
    done
}

start_suite() {
    local role urls=()
    for role in "${ROLES[@]}"; do
        port[$role]=$((7070 + ${#port[@]}))
        peers+=("TONGGUAN_${role^^}__ADDRESS=http://$NET.${HOSTS[near]}:${port[$role]}")
        urls+=("TONGGUAN_${role^^}__DATABASE__URL=$(database_url "$role" "$DATABASES")")
    done
    (cd "$work/suite" && on near env "${urls[@]}" "$work/tongguan" migrate) >"$work/migrate.log" 2>&1 || return 1
    serve near "$DATABASES" "${ROLES[@]}" || return 1
    peers+=("TONGGUAN_REGISTRY__ADDRESS=http://$NET.${HOSTS[far]}:${port[registry]}")
    serve far "$NET.${HOSTS[far]}:5432" registry gateway
}

through_pooler() { # mode of PgBouncer, then a command of the program for the registry's database
    local url=postgres://registry@$NET.${HOSTS[far]}:6432/registry?sslmode=disable code
    sed "s|@ADDRESS@|$NET.${HOSTS[far]}|g; s|@PASSWORD@|$password-registry|; s|@MODE@|$1|; s|@FOLDER@|$work/pooler|" \
        "$here/pgbouncer.ini" >"$work/pgbouncer.ini"
    install -d -o postgres "$work/pooler"
    unprivileged far pgbouncer -q "$work/pgbouncer.ini" >"$work/pgbouncer.log" 2>&1 &
    until_true 20 on far pg_isready -h "$NET.${HOSTS[far]}" -p 6432
    (cd "$work/suite" && on far env TONGGUAN_REGISTRY__DATABASE__URL="$url" timeout 60 "$work/tongguan" "${@:2}") 2>&1
    code=$?
    kill "$(<"$work/pooler/pid")" && wait $!
    return $code
}

pooler_is_understood() { # session mode works; transaction mode, which loses prepared statements here, is refused with the reason
    through_pooler session migrate registry && ! through_pooler transaction migrate registry >"$work/refused.log" &&
        grep -q 'pooler in transaction mode' "$work/refused.log" && ! through_pooler transaction serve registry >"$work/refused.log" &&
        grep -q 'pooler in transaction mode' "$work/refused.log"
}

program=${TONGGUAN:-}
if [[ -z $program ]]; then
    cargo build --bin tongguan || exit 1
    program=${CARGO_TARGET_DIR:-target}/debug/tongguan
fi
cp "$program" "$work/tongguan" || exit 2
password=$(od -An -N12 -tx1 /dev/urandom | tr -d ' \n')
declare -A port=()
peers=()

set_up >"$work/set-up.log" 2>&1 || fail 'packages were not installed' "$work/set-up.log"
connect_hosts || fail 'this machine makes no network namespaces'
start_etcd || fail 'etcd does not start' "$work"/etcd?.log
start_patroni || fail 'the cluster does not start' "$work"/db?.log
create_databases || fail 'the databases were not created'
mkdir -p "$work/suite/data" && openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 |
    openssl pkcs8 -topk8 -nocrypt -outform DER -out "$work/suite/data/issuer.p8" || exit 1
token=$(cd "$work/suite" && "$work/tongguan" token --role exporter --role licence_officer --tenant acme --organisation 91310000MA1FL0AB1X) || exit 1
start_haproxy || fail 'HAProxy finds no primary' "$work/haproxy.log"
pooler_is_understood >"$work/pooler.log" || fail 'PgBouncer is not understood' "$work"/{pooler,refused,pgbouncer}.log
start_suite || fail 'a role does not start' "$work"/{migrate,near-*,far-*}.log
echo "started after $SECONDS s"
TOKEN=$token PGPASSWORD=$password on bridge python3 "$here/faults.py" play "$prefix"
