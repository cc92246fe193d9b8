#!/usr/bin/env bash
# Starts deploy/compose.yaml for real, and does to it what its operator does: clears a car, stops a role, renews the certificates,
# backs up and restores.
#
#   [TONGGUAN_BIN=target/release/tongguan] tests/containers/run.sh [--long]
#
# Needs Debian and root. Podman and what it needs are installed where they are missing. The images are made of Debian packages, since
# no registry of images is asked: the runtime stage of deploy/Dockerfile on a base without a shell, PostgreSQL, NATS, OpenSSL. Left
# out, because Debian has no packages of them: the OpenTelemetry collector, Jaeger, Loki, Grafana, and Prometheus, which reads the
# collector alone.
#
# --long also replaces every role, rotates the keys, gives the gateway a certificate for the outside, and lets inspection read a
# VIN plate with the image `photos`.
#
# Everything listens on loopback or between the containers. Containers, images and volumes are kept apart from those of the machine,
# and removed at the end, however the end comes. Root file systems stay in $TONGGUAN_CACHE (default ~/.cache/tongguan).
# Prints one line a check, and `N passed, N failed` at the end; exits 0 when everything passed.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2

readonly PODMAN_COMPOSE=1.6.0
readonly ROLES=(registry inspection maintenance destinations clearance gateway)
readonly IDENTITIES=(identity-{registry,inspection,maintenance,destinations,clearance})
CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/tongguan}
binary=$(realpath -e -- "${TONGGUAN_BIN:-target/debug/tongguan}") || exit 2
case ${1:-} in '' | --long) form=${1:-} ;; *) echo "usage: $0 [--long]" >&2; exit 2 ;; esac

here=$PWD/tests/containers passed=0 failed=0
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-containers.XXXXXX") || exit 2
cp -r deploy "$work/deploy" # settings are written beside compose.yaml
files=(--file "$work/deploy/compose.yaml") tls=$work/database-tls
export CONTAINERS_CONF=$work/containers.conf CONTAINERS_STORAGE_CONF=$work/storage.conf

leave() {
    local code=$?
    trap - EXIT
    touch "$work/stop"
    if command -v podman >/dev/null; then
        podman rm --all --force --time 0
        podman network prune --force
        podman volume rm --all --force
    fi >/dev/null 2>&1
    wait
    awk -v "work=$work/" 'index($2, work) == 1 {print $2}' /proc/mounts | sort -r | xargs -r umount
    rm -rf "$work" /var/lib/cni/networks/{one,two}_default
    exit "$code"
}
trap leave EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP

check() { # name, then a command; its output only when it fails
    local name=$1 began=$SECONDS
    shift
    if "$@" >"$work/log" 2>&1 </dev/null; then
        passed=$((passed + 1))
        printf 'ok     %4d s  %s\n' $((SECONDS - began)) "$name"
    else
        failed=$((failed + 1))
        printf 'FAILED %4d s  %s\n' $((SECONDS - began)) "$name"
        grep -v systemd "$work/log" | tail -n 40 | cut -c1-600 | sed 's/^/    /'
        return 1
    fi
}

finish() {
    echo "$passed passed, $failed failed"
    [[ $failed -eq 0 ]]
    exit
}

set_up() {
    local package missing=()
    for package in podman runc iptables containernetworking-plugins golang-github-containernetworking-plugin-dnsname dnsmasq-base \
        mmdebstrap binutils python3-venv; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed' || missing+=("$package")
    done
    if [[ ${#missing[@]} -gt 0 ]]; then
        export DEBIAN_FRONTEND=noninteractive
        apt-get update -q && apt-get install -qy --no-install-recommends "${missing[@]}" || return 1
    fi
    local venv=$CACHE/podman-compose-$PODMAN_COMPOSE
    if [[ ! -f $venv/ready ]]; then
        python3 -m venv --clear "$venv" && "$venv/bin/pip" install -q --disable-pip-version-check "podman-compose==$PODMAN_COMPOSE" &&
            touch "$venv/ready" || return 1
    fi
    # Of the runtimes, crun refuses hybrid cgroups. Of the networks, netavark's names are away for seconds after each start.
    cat >"$CONTAINERS_CONF" <<CONF
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "file"
tmp_dir = "$work/libpod"
[containers]
default_ulimits = ["nofile=20000:20000", "nproc=4096:4096"]
[network]
network_backend = "cni"
cni_plugin_dirs = ["/usr/lib/cni"]
network_config_dir = "$work/networks"
CONF
    printf '[storage]\ndriver = "overlay"\ngraphroot = "%s"\nrunroot = "%s"\n' "$work/images" "$work/run" >"$CONTAINERS_STORAGE_CONF"
}

bootstrap() { # file, then packages: a root file system of nothing else, with what installing them would have made
    local file=$1 packages=$2 tree=$work/tree
    [[ -f $file ]] && return 0
    mkdir -p "$CACHE" "$tree" && mmdebstrap --variant=extract --include="$packages" trixie "$work/packages.tar" &&
        tar -C "$tree" -xf "$work/packages.tar" || return 1
    rm -rf "$tree"/usr/share/{doc,man,info,locale,i18n}
    printf 'root:x:0:0::/root:/bin/sh\npostgres:x:999:999::/var/lib/postgresql:/bin/sh\n' >"$tree/etc/passwd"
    printf 'root:x:0:\npostgres:x:999:\n' >"$tree/etc/group"
    mkdir -p "$tree/etc/ssl/certs" && cat "$work"/authorities/usr/share/ca-certificates/mozilla/*.crt >"$tree/etc/ssl/certs/ca-certificates.crt" &&
        tar -C "$tree" -cf "$file.new" . && mv "$file.new" "$file" && rm -rf "$tree" "$work/packages.tar"
}

images() {
    local base=$CACHE/containers-base-2.tar tools=$CACHE/containers-tools-2.tar debian=$CACHE/containers-debian-13.tar built=$work/built
    if [[ ! -f $base || ! -f $tools ]]; then
        (cd "$work" && apt-get update -q && apt-get download -q ca-certificates && dpkg-deb -x ca-certificates_*.deb authorities) || return 1
    fi
    # As in `distroless`, there is no shell in the first one.
    bootstrap "$base" base-files,libc6,libgcc-s1,netbase,tzdata &&
        bootstrap "$tools" base-files,bash,coreutils,dash,grep,nats-server,openssl,sed,util-linux || return 1
    [[ -f $debian ]] || { mmdebstrap --variant=minbase trixie "$work/debian.tar" && mv "$work/debian.tar" "$debian"; } || return 1
    podman import --change 'USER 65532' "$base" gcr.io/distroless/cc-debian13:nonroot && podman import "$tools" localhost/tools &&
        podman import "$debian" docker.io/library/debian:trixie-slim &&
        podman build --network host --tag docker.io/library/postgres:17 --target postgres "$here" &&
        podman build --tag docker.io/library/nats:2 --target nats "$here" &&
        podman tag localhost/tools docker.io/alpine/openssl:3.5.4 || return 1
    # The build stage is replaced by a folder with what it would have made; all after it is as it stands.
    mkdir -p "$built/src/target/dist" "$built/empty" && strip -o "$built/src/target/dist/tongguan" "$binary" &&
        sed '1,/^RUN cargo build/{/^ARG /!d}' deploy/Dockerfile >"$work/Dockerfile" || return 1
    local build=(podman build --network host --build-context "build=$built" --file "$work/Dockerfile")
    "${build[@]}" --tag localhost/tongguan:latest "$built/empty" &&
        "${build[@]}" --tag localhost/tongguan:backup --target backup --build-arg POSTGRES_VERSION=17 "$built/empty"
}

compose() ( # installation, then a command of compose
    local project=$1
    shift
    export TONGGUAN_COLLECTOR='' TONGGUAN_BACKUPS=$work/backups TONGGUAN_PORT=${port[$project]}
    "$CACHE/podman-compose-$PODMAN_COMPOSE/bin/podman-compose" --in-pod false --project-name "$project" "${files[@]}" --profile backup "$@"
)

up() { # installation, then services. Their dependencies are there: this podman waits for none to be healthy.
    compose "$1" up --detach --no-build --no-deps --force-recreate "${@:2}"
}

healthy() { # installation, then services: runs their health checks, which is systemd's work elsewhere
    local project=$1 service end=$((SECONDS + 180))
    shift
    for service; do
        until podman healthcheck run "${project}_${service}_1"; do
            [[ $SECONDS -lt $end ]] || { podman logs --tail 20 "${project}_${service}_1"; return 1; }
            sleep 0.5
        done
    done
}

logins() { compose "$1" run --rm --no-deps -T logins "${@:2}"; } # installation, then the arguments of logins.sh

database() { up "$1" postgres nats && healthy "$1" postgres && logins "$1"; }

read_password_file() { cat "$(podman volume inspect --format '{{.Mountpoint}}' "one_login-$1")/pgpass"; } # role, or `all`

admitted_logins() { # password: the logins that it opens from another container
    # shellcheck disable=SC2016 # the inner shell expands them
    podman run --rm --network one_default --env PGPASSWORD="$1" --entrypoint sh docker.io/library/postgres:17 -c \
        'for login; do psql -XAtw -h postgres -U "$login" -d postgres -c "select current_user" 2>/dev/null; done' sh postgres "${ROLES[@]}"
}

passwords_are_separate() {
    local role
    for role in "${ROLES[@]}"; do
        [[ $(admitted_logins "$(read_password_file "$role" | cut -d : -f 5)") == "$role" ]] || { echo "the password of $role"; return 1; }
    done
}

identities() { # installation
    local service
    up "$1" "${IDENTITIES[@]}" || return 1
    for service in "${IDENTITIES[@]}"; do
        [[ $(podman wait "$1_${service}_1") == 0 ]] || { podman logs "$1_${service}_1"; return 1; }
    done
}

serve() {
    up "$1" certificates migrate && [[ $(podman wait "$1_certificates_1" "$1_migrate_1" | tr -d '\n') == 00 ]] &&
        identities "$1" && up "$1" "${ROLES[@]}" && healthy "$1" "${ROLES[@]}"
}

tongguan() { # installation and role, then a command of the program there
    podman exec "$1_$2_1" tongguan "${@:3}"
}

car() { # installation and sandbox; the certificate's id
    python3 -B "$here/car.py" "http://127.0.0.1:${port[$1]}" "$2" podman exec "$1_gateway_1" tongguan | tee "$work/$2"
}

begin_calls() { # each role, until `end_calls`
    rm -f "$work/stop"
    token=$(tongguan one gateway token --role exporter --tenant sandbox-one --organisation 91654004MA8TGD002K) || return 1
    python3 -B "$here/calls.py" "http://127.0.0.1:${port[one]}" "$token" "$work/stop" >"$work/calls" 2>&1 &
    calls=$!
}

end_calls() {
    touch "$work/stop"
    wait "$calls"
    local code=$?
    cat "$work/calls"
    return $code
}

restart() { # a role: while it is away its calls fail, and no others
    begin_calls && sleep 2 && compose one stop "$1" && sleep 2 && compose one start "$1" && healthy one "$1" && sleep 8 || return 1
    end_calls
    ! grep -v "^$1:" "$work/calls" | grep failed\ between
}

create_database_certificate() { # by an authority that a copy of the backup image adds to those of its system
    local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2)
    mkdir "$tls" && openssl req -x509 "${key[@]}" -subj /CN=authority -keyout "$tls/ca.key" -out "$tls/ca.crt" &&
        openssl req -x509 "${key[@]}" -subj /CN=postgres -CA "$tls/ca.crt" -CAkey "$tls/ca.key" -addext subjectAltName=DNS:postgres \
            -addext basicConstraints=critical,CA:FALSE -keyout "$tls/server.key" -out "$tls/server.crt" &&
        podman build --tag localhost/tongguan:backup-trusting --file "$here/Trusting.containerfile" "$tls"
}

enable_tls() { # installation
    tar -C "$tls" -c server.key server.crt | podman exec --interactive --user postgres "$1_postgres_1" tar -C /var/lib/postgresql/data -x &&
        podman exec "$1_postgres_1" psql -q -U postgres -c 'alter system set ssl = on' -c 'select pg_reload_conf()'
}

over_tls() ( # installation and tag of the backup image, then its command; with the address that docs/operation/kubernetes.md gives
    local role overlay=$work/deploy/tls-$2.yaml
    printf 'services:\n  backup:\n    image: "tongguan:%s"\n    environment:\n' "$2" >"$overlay"
    for role in "${ROLES[@]}"; do
        echo "      TONGGUAN_${role^^}__DATABASE__URL: postgres://$role@postgres/$role?sslmode=verify-full&sslrootcert=system"
    done >>"$overlay"
    files+=(--file "$overlay")
    compose "$1" run --rm --no-deps -T backup "${@:3}"
)

back_up() {
    create_database_certificate && enable_tls one || return 1
    # The image as it is shipped knows the public authorities, and so refuses ours.
    podman run --rm --network none --entrypoint test localhost/tongguan:backup -s /etc/ssl/certs/ISRG_Root_X1.pem &&
        over_tls one backup backup /backups/refused 2>&1 | tee "$work/refused"
    grep -qi certificate "$work/refused" && over_tls one backup-trusting backup /backups/first
}

restore() { # beside the original; what was certified and uploaded there is here
    database two && enable_tls two && over_tls two backup-trusting restore /backups/first && serve two || return 1
    local token certificate
    certificate=$(<"$work/sandbox-one")
    token=$(tongguan two gateway token --role exporter --tenant sandbox-one --organisation 91654004MA8TGD002K) || return 1
    curl -sS --fail-with-body -H "authorization: Bearer $token" "http://127.0.0.1:${port[two]}/v1/certificates/$certificate" |
        grep -F "$certificate" && tongguan two clearance log fsck && same_evidence || return 1
    # A copy issues certificates once somebody says that the original does not, and acknowledges the loss.
    compose two run --rm --no-deps -T backup restore --original-is-stopped &&
        compose two run --rm --no-deps -T backup restore --acknowledge-loss && car two sandbox-restored
}

same_evidence() {
    local from to
    from=$(podman volume inspect --format '{{.Mountpoint}}' one_evidence) to=$(podman volume inspect --format '{{.Mountpoint}}' two_evidence)
    [[ -n $(find "$from" -type f) ]] && diff -r --exclude 'expects-*' "$from" "$to" # each process writes a marker of its own
}

begin_renewal() {
    begin_calls || return 1
    compose one run --rm --no-deps -T certificates renew >"$work/renewal" 2>&1 &
    renewal=$!
}

end_renewal() {
    wait "$renewal" && grep '^3 of 3' "$work/renewal" || { cat "$work/renewal"; return 1; }
    sleep 10 # clients see now that the old authority is gone
    end_calls
}

keys() { compose one run --rm --no-deps -T --entrypoint sh backup -c "$1"; } # a command where all keys are

rotate_encryption_keys() { # as docs/operation/security.md does: owners, webhook secrets, raw maintenance records
    local role roles=(registry gateway maintenance)
    keys 'mv /registry/registry-vault.key /registry/registry-vault.old.key
        mv /gateway/gateway-webhooks.key /gateway/gateway-webhooks.old.key
        mv /maintenance/maintenance-raw.key /maintenance/maintenance-raw.old.key' || return 1
    cat >"$work/deploy/settings.env" <<'ENV'
TONGGUAN_REGISTRY__SERVICE__VAULT_OLD_KEY_FILES=/data/registry-vault.old.key
TONGGUAN_GATEWAY__SERVICE__WEBHOOK_OLD_KEY_FILES=/data/gateway-webhooks.old.key
TONGGUAN_MAINTENANCE__SERVICE__RAW_OLD_KEY_FILES=/data/maintenance-raw.old.key
ENV
    up one "${roles[@]}" && healthy one "${roles[@]}" && sleep 2 || return 1
    for role in "${roles[@]}"; do podman logs "one_${role}_1" 2>&1 | grep 'older keys can go' || return 1; done
    rm "$work/deploy/settings.env"
    keys 'rm /*/*.old.key' && up one "${roles[@]}" && healthy one "${roles[@]}"
}

rotate_issuer_key() { # announced, then used; what the old one signed stays valid
    local folder=/clearance/clearance-keys token qr
    keys "openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 | openssl pkcs8 -topk8 -nocrypt -outform DER -out $folder/issuer-es256.next.pk8" &&
        compose one restart clearance && healthy one clearance && keys "cd $folder && mv issuer-es256.next.pk8 issuer-es256.pk8" &&
        compose one restart clearance && healthy one clearance && sleep 8 || return 1
    token=$(tongguan one gateway token --role exporter --tenant sandbox-one --organisation 91654004MA8TGD002K)
    qr=$(curl -sS -H "authorization: Bearer $token" "http://127.0.0.1:${port[one]}/v1/certificates/$(<"$work/sandbox-one")" |
        python3 -c 'import json, sys; print(json.load(sys.stdin)["qrText"])')
    curl -sS "http://127.0.0.1:${port[one]}/v1/certificates:verify" -d "{\"qrText\": \"$qr\"}" | grep VERDICT_VALID
}

rotate_token_key() {
    local service
    keys 'rm /keys/issuer.p8' || return 1
    for service in "${IDENTITIES[@]}"; do compose one run --rm --no-deps -T "$service" || return 1; done
    compose one restart "${ROLES[@]}" && healthy one "${ROLES[@]}" && sleep 8
}

rotate_database_passwords() { # as docs/operation/security.md does
    local old
    old=$(read_password_file registry | cut -d : -f 5)
    logins one renew && compose one restart "${ROLES[@]}" && healthy one "${ROLES[@]}" && sleep 8 && [[ -z $(admitted_logins "$old") ]]
}

separate_shared_password() { # as on a volume of 0.7.0: all logins have one password, and no service has a password file
    local login
    for login in postgres "${ROLES[@]}"; do
        podman exec one_postgres_1 psql -q -U postgres -c "alter role $login password 'shared'" || return 1
    done
    compose one run --rm --no-deps -T --entrypoint sh logins -c 'rm /logins/*/pgpass' && [[ $(admitted_logins shared | wc -l) == 7 ]] &&
        logins one && up one "${ROLES[@]}" && healthy one "${ROLES[@]}" && sleep 8 && [[ -z $(admitted_logins shared) ]] && passwords_are_separate
}

photos_image() {
    podman build --network host --build-context "build=$work/built" --file "$work/Dockerfile" --tag localhost/tongguan:photos \
        --target photos "$work/built/empty"
}

read_plate() { # with the image that docs/operation/deployment.md gives to inspection
    local venv=$CACHE/containers-pillow token
    if [[ ! -f $venv/ready ]]; then
        python3 -m venv --clear "$venv" && "$venv/bin/pip" install -q --disable-pip-version-check 'pillow>=10.1' pillow-heif &&
            touch "$venv/ready" || return 1
    fi

    echo 'services: {inspection: {image: "tongguan:photos"}}' >"$work/deploy/photos.yaml"
    files+=(--file "$work/deploy/photos.yaml")
    up one inspection && healthy one inspection && sleep 8 || return 1

    token=$(tongguan one gateway token --role operator --tenant sandbox-one) &&
        "$venv/bin/python" -B "$here/photos.py" "http://127.0.0.1:${port[one]}" "$token"
}

publish() { # the gateway with a certificate for the outside
    local public=$work/public outside
    outside=$(free_port)
    mkdir "$public" && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=tongguan.example \
        -addext subjectAltName=DNS:tongguan.example -keyout "$public/tls.key" -out "$public/tls.crt" && chown -R 65532 "$public" || return 1
    export TONGGUAN_PUBLIC=$public TONGGUAN_PUBLIC_PORT=127.0.0.1:$outside
    files+=(--file "$work/deploy/public.yaml")
    up one gateway && healthy one gateway &&
        curl -sS --fail --cacert "$public/tls.crt" --resolve "tongguan.example:$outside:127.0.0.1" "https://tongguan.example:$outside/readyz"
}

free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }

[[ $EUID -eq 0 ]] || { echo 'needs root' >&2; exit 2; }
declare -A port=([one]=$(free_port) [two]=$(free_port))
while [ "${port[one]}" = "${port[two]}" ]; do port[two]=$(free_port); done
install -d -m 700 -o 65532 "$work/backups"

check 'install what is missing' set_up || finish
check 'make the images' images || finish
podman run --rm --network none localhost/tools true 2>"$work/log" || { cat "$work/log"; echo 'this machine starts no containers'; exit 1; }
check 'start PostgreSQL and NATS' database one || finish
check "a role's password opens only its own login" passwords_are_separate
check 'start six roles' serve one || finish
check 'clear a car' car one sandbox-one || finish
check 'stop a role and start it again: its calls fail meanwhile, and no others' restart registry
check 'back up over verified TLS' back_up || finish
check 'begin to renew the certificates' begin_renewal || finish
check 'restore the backup beside the original, over verified TLS' restore
check 'end of the renewal: no call failed' end_renewal
check 'clear another car' car one sandbox-two
if [[ $form == --long ]]; then
    for role in inspection maintenance destinations clearance; do check "stop $role and start it again" restart "$role"; done
    check 'rotate the keys that encrypt owners, webhook secrets and raw records' rotate_encryption_keys
    check 'rotate the key that signs certificates' rotate_issuer_key
    check 'rotate the key that signs tokens' rotate_token_key
    check 'replace a password that all logins share' separate_shared_password
    check 'rotate the passwords of the databases' rotate_database_passwords
    check 'clear a car with the new keys' car one sandbox-three
    check 'make the image for photographs' photos_image && check 'read a VIN plate from PNG and HEIC' read_plate
    check 'give the gateway a certificate for the outside' publish
fi
finish
