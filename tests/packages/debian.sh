#!/usr/bin/env bash
# Makes the Debian package of a built program, installs it on a Debian that has systemd and little else, and does there what
# deploy/debian/README.md says.
#
#   TONGGUAN_BIN=target/release/tongguan tests/packages/debian.sh
#
# Needs Debian, root and cargo. mmdebstrap and binutils are installed where they are missing. The installed system runs in namespaces of
# its own, without a network, and is stopped and removed at the end, however the end comes. cargo-deb and the system's files stay in
# $TONGGUAN_CACHE (default ~/.cache/tongguan). Prints one line a check, and `N passed, N failed` at the end; exits 0 if all checks passed.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit 2

readonly CARGO_DEB=3.8.0 PAGE=deploy/debian/README.md
CACHE=${TONGGUAN_CACHE:-${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/tongguan}
binary=$(realpath -e -- "${TONGGUAN_BIN:?names the tongguan binary}") || exit 2
work=$(mktemp -d "${TMPDIR:-/tmp}/tongguan-debian.XXXXXX") || exit 2
root=$work/root booted='' passed=0 failed=0

leave() {
    local code=$?
    trap - EXIT
    if [[ -n $booted ]]; then
        kill -KILL "$booted" 2>/dev/null # and with it all that runs there
        wait "$booted" 2>/dev/null
    fi
    rm -rf "$work"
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
        tail -n 30 "$work/log" | cut -c1-400 | sed 's/^/    /'
        return 1
    fi
}

finish() {
    echo "$passed passed, $failed failed"
    [[ $failed -eq 0 ]]
    exit
}

install_tools() {
    local package missing=()
    for package in mmdebstrap binutils; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed' || missing+=("$package")
    done
    if [[ ${#missing[@]} -gt 0 ]]; then
        export DEBIAN_FRONTEND=noninteractive
        apt-get update -q && apt-get install -qy --no-install-recommends "${missing[@]}" || return 1
    fi
    [[ -x $CACHE/cargo-deb-$CARGO_DEB/bin/cargo-deb ]] && return 0
    CARGO_TARGET_DIR=$work/tools CARGO_PROFILE_DEV_DEBUG=0 cargo install cargo-deb --version "$CARGO_DEB" --locked --debug \
        --root "$CACHE/cargo-deb-$CARGO_DEB"
}

make_package() { # of the program as it is: nothing is compiled
    mkdir -p "$work/target/dist" && strip -o "$work/target/dist/tongguan" "$binary" &&
        CARGO_TARGET_DIR=$work/target "$CACHE/cargo-deb-$CARGO_DEB/bin/cargo-deb" -p tongguan --profile dist --no-build --no-strip --fast --output "$work/package/"
}

make_system() {
    local tree=$CACHE/debian-systemd-1.tar
    if [[ ! -f $tree ]]; then
        mkdir -p "$CACHE" && TMPDIR=$work mmdebstrap --variant=minbase --include=ca-certificates,curl,systemd,systemd-sysv bookworm "$work/tree.tar" &&
            mv "$work/tree.tar" "$tree" || return 1
    fi
    mkdir -p "$root" && tar -C "$root" --exclude='./dev/*' -xf "$tree"
}

boot() { # systemd as the first process of a container
    # shellcheck disable=SC2016 # the inner shell expands them
    unshare --mount --pid --fork --uts --ipc --net --kill-child bash -c '
        root=$1
        mount --make-rprivate / && mount --bind "$root" "$root" && mount -t proc proc "$root/proc" && mount --rbind /sys "$root/sys" &&
            mount --rbind /dev "$root/dev" && mount -t tmpfs -o mode=755 tmpfs "$root/run" && mount -t tmpfs tmpfs "$root/tmp" || exit 1
        mkdir -p "$root/old" && cd "$root" && pivot_root . old && umount -l old || exit 1
        exec env -i container=other PATH=/usr/sbin:/usr/bin:/sbin:/bin /lib/systemd/systemd --system --log-target=journal
    ' boot "$root" &
    booted=$!
    local tries state
    for ((tries = 0; tries < 120; tries++)); do
        state=$(inside systemctl is-system-running)
        [[ $state == running || $state == degraded ]] && return 0
        kill -0 "$booted" || return 1
        sleep 0.5
    done
    echo "the system is $state"
    return 1
}

inside() { # a command in the booted system
    local first
    first=$(pgrep -P "$booted") || return 1
    nsenter --target "$first" --mount --pid --uts --ipc --net env -i HOME=/root LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive \
        PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"
}

follow_page() { # the commands of the page after `As root:`, with the package where it lies
    mkdir -p "$root/root/target/debian" && cp "$work"/package/*.deb "$root/root/target/debian/" || return 1
    sed -n '/^As root:/,/^```$/p' "$PAGE" | sed '1,/^```sh$/d; /^```$/d' >"$root/root/page.sh"
    [[ -s $root/root/page.sh ]] && inside bash -euc 'cd /root && . ./page.sh && declare -p TOKEN >token' | tee "$work/answer" &&
        grep '"maker":"[^"]*Volkswagen' "$work/answer"
}

private() { # the service has a user of its own, and nobody else reads its data or their backups
    [[ $(inside bash -c 'stat -c %U /proc/$(systemctl show -P MainPID tongguan)') == tongguan ]] &&
        [[ $(inside stat -c '%U %a' /var/lib/tongguan) == 'tongguan 700' ]] &&
        [[ $(inside stat -c '%U %a' /var/lib/tongguan-backups) == 'tongguan 700' ]] && inside systemctl is-enabled tongguan
}

has_backup() { [[ -n $(inside find /var/lib/tongguan-backups -name issuer.p8) ]]; }

backs_up_beside_the_data() {
    local tries
    for ((tries = 0; tries < 120; tries++)); do
        has_backup && break
        sleep 1
    done
    has_backup && ! inside test -e /var/lib/tongguan/backups
}

restart() { # the token of before still counts
    inside systemctl restart tongguan && inside bash -c '. /root/token && curl -sS --fail-with-body --retry 9 --retry-connrefused \
        -H "authorization: Bearer $TOKEN" http://127.0.0.1:7070/v1/vins/LSVTGA219N2000001:decode'
}

purge() {
    inside apt-get purge -y tongguan && ! inside systemctl is-active tongguan && ! inside test -e /usr/bin/tongguan &&
        inside test -d /var/lib/tongguan && has_backup
}

check 'tools: installed' install_tools || finish
check 'package: made' make_package || finish
check 'system: made' make_system || finish
check 'system: starts' boot || finish
check 'package: installs and answers as its page says' follow_page || finish
check 'service: a user of its own, private data, enabled' private
check 'service: restarts with the same keys' restart
check 'service: backs up beside its data' backs_up_beside_the_data
check 'package: leaves the data and the backups when it is purged' purge
finish
