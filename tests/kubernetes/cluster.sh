#!/usr/bin/env bash
# A real Kubernetes of one node, made of Debian's and conda-forge's packages. No registry of images is asked.
#
#   cluster.sh up                     installs what is missing, starts the cluster, waits until a pod resolves a name
#   cluster.sh image NAME PROGRAM     makes the image NAME as the last stage of deploy/Dockerfile does
#   cluster.sh backup NAME PROGRAM    makes the image NAME as its stage `backup` does
#   cluster.sh run COMMAND...         runs a command in the cluster's network, with kubectl and helm on its path
#   cluster.sh down                   ends everything, and removes all but the downloads
#
# Needs Debian 12, root, micromamba, Python 3 and cgroup v1. Everything is kept in $KUBE_DIR; $KUBE_NAME names the network namespace
# and the cgroups; $KUBE_MEMORY limits them.
#
# The node has its own network (no route out), processes, mounts and cgroup root: the kubelet sees nothing that it did not start.
# Real: etcd, API server, controllers, scheduler, kubelet, kube-proxy, containerd, runc, CoreDNS. Stand-ins: policies.py enforces
# the network policies, Debian's PostgreSQL is the image postgres:17, and volumes are local folders. There is no metrics-server.
set -euo pipefail
self=$(realpath "${BASH_SOURCE[0]}")
export KUBE_DIR=${KUBE_DIR:-${XDG_CACHE_HOME:-$HOME/.cache}/tongguan/kubernetes} KUBE_NAME=${KUBE_NAME:-tongguan-kubernetes}
here=${self%/*} dir=$KUBE_DIR state=$KUBE_DIR/state name=$KUBE_NAME
node=10.99.0.1 pods=10.244.0.0/24 services=10.96.0.0/24
postgres_path=/usr/lib/postgresql/15/bin:/usr/local/bin:/usr/bin:/bin
export PATH=$dir/env/bin:$PATH:/usr/sbin KUBECONFIG=$state/admin.conf KUBECACHEDIR=$state/cache HELM_CACHE_HOME=$state/cache

within() { # seconds, then a command that must succeed by then
    local end=$((SECONDS + $1))
    until "${@:2}" >/dev/null 2>&1; do
        ((SECONDS < end)) || { echo "not in $1 s: ${*:2}; see $state/log" >&2; return 1; }
        sleep 1
    done
}
inside() { nsenter --net="/run/netns/$name" env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY "$@"; }

install_missing() {
    local package missing=()
    for package in containerd runc containernetworking-plugins iptables nftables conntrack iproute2 mmdebstrap busybox-static openssl curl; do
        dpkg-query -W -f '${Status}' "$package" 2>/dev/null | grep -q ' installed' || missing+=("$package")
    done
    command -v psql >/dev/null || missing+=(postgresql-client)
    if ((${#missing[@]})); then
        apt-get -o DPkg::Lock::Timeout=600 update -qq
        DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=600 install -qy --no-install-recommends "${missing[@]}"
    fi
    [[ -x $dir/env/bin/kubelet && -x $dir/env/bin/coredns ]] ||
        micromamba create -qy -p "$dir/env" -c conda-forge kubernetes-{server,node,client}=1.34 etcd coredns kubernetes-helm prometheus
    if [[ ! -f $dir/base.tar ]]; then # glibc and no shell, as in distroless
        mmdebstrap --quiet --variant=extract --include=base-files,libc6,libgcc-s1,netbase,tzdata bookworm "$dir/base.new.tar"
        mv "$dir/base.new.tar" "$dir/base.tar"
    fi
    if [[ ! -f $dir/postgres.tar ]]; then
        mmdebstrap --quiet --variant=extract --include=base-files,libc6,dash,coreutils,tar,postgresql bookworm "$dir/postgres.new.tar"
        mv "$dir/postgres.new.tar" "$dir/postgres.tar"
    fi
}

import() { # name, the image's configuration as JSON, then its layers
    python3 "$here/image.py" "$@" | ctr --address "$state/containerd.sock" --namespace k8s.io images import - >/dev/null
}

import_program() { # name, program, base layer, PATH
    local tree=$state/tree
    mkdir -p "$tree"/{usr/local/bin,data,keys,etc/ssl/certs}
    chown 65532:65532 "$tree"/{data,keys}
    install -m 755 "$2" "$tree/usr/local/bin/tongguan"
    cat /usr/share/ca-certificates/mozilla/*.crt >"$tree/etc/ssl/certs/ca-certificates.crt"
    tar -C "$tree" -cf "$tree.tar" .
    import "$1" '{"User": "65532", "WorkingDir": "/data", "Env": ["PATH='"$4"'"], "Entrypoint": ["/usr/local/bin/tongguan"], "Cmd": ["serve"]}' \
        "$3" "$tree.tar"
    rm -rf "$tree" "$tree.tar"
}

import_postgres() {
    mkdir -p "$state/users/etc"
    echo 'postgres:x:999:999::/volume:/bin/sh' >"$state/users/etc/passwd"
    tar -C "$state/users" -cf "$state/users.tar" .
    import docker.io/library/postgres:17 '{"Env": ["PATH='"$postgres_path"'"]}' "$dir/postgres.tar" "$state/users.tar"
}

add_volumes() { # each can be claimed once, and binds only for a pod, as the volumes of clouds do
    inside kubectl create -f - >/dev/null <<END
{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer",
 "metadata": {"name": "local", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}
END
    local number
    for number in {1..12}; do
        mkdir "$state/volumes/$number"
        cat <<END
{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "local-$number"}, "spec": {"capacity": {"storage": "100Gi"},
 "storageClassName": "local", "accessModes": ["ReadWriteOnce"], "local": {"path": "$state/volumes/$number"},
 "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}]}}}}
END
    done | inside kubectl create -f - >/dev/null
}

configure() (
    cd "$state"
    mkdir -p log cni var-lib var-log volumes
    local new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30)
    openssl req -x509 "${new_key[@]}" -subj /CN=authority -keyout ca.key -out ca.crt 2>/dev/null
    openssl req -x509 "${new_key[@]}" -subj /CN=kubernetes -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key \
        -addext basicConstraints=critical,CA:FALSE -addext "subjectAltName=IP:$node,IP:${services%.*}.1,DNS:kubernetes.default.svc" 2>/dev/null
    openssl genrsa -out accounts.key 2048 2>/dev/null
    token=$(openssl rand -hex 16)
    (umask 077 && echo "$token,admin,admin,system:masters" >tokens.csv && cat >admin.conf) <<END
{"apiVersion": "v1", "kind": "Config", "current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
 "clusters": [{"name": "c", "cluster": {"server": "https://$node:6443", "certificate-authority": "$state/ca.crt"}}],
 "users": [{"name": "u", "user": {"token": "$token"}}]}
END
    echo "nameserver $node" >resolv.conf
    cat >containerd.toml <<END
version = 2
root = "$state/containerd"
grpc.address = "$state/containerd.sock"
[plugins."io.containerd.internal.v1.opt"]
path = "$state/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/busybox:1"
restrict_oom_score_adj = true # asks for no protection from the OOM killer, which would need CAP_SYS_RESOURCE
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$state/cni"}
END
    # Routed, not bridged: all that pods send each other passes the node's forward hook, where the policies are.
    cat >cni/10-pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "ptp", "ipam": {"type": "host-local", "subnet": "$pods", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
    cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$state/containerd.sock
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}} # the network has no way in
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
clusterDNS: [$node]
clusterDomain: cluster.local
resolvConf: ""
failSwapOn: false
protectKernelDefaults: true # never writes the machine's sysctls
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
evictionHard: {memory.available: "0%", nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%"}
imageGCHighThresholdPercent: 100 # an image that was deleted cannot be pulled again
END
    cat >proxy.yaml <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $KUBECONFIG}
mode: iptables
clusterCIDR: $pods
oomScoreAdj: 0
conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s} # the table's size is the machine's
END
    cat >Corefile <<END
.:53 {
    bind $node
    errors
    kubernetes cluster.local in-addr.arpa {
        kubeconfig $KUBECONFIG c
        ttl 30
    }
    cache 30
    loadbalance
    reload 2s
}
END
)

be_node() { # process 1 of the node's namespaces: when it ends, all its processes and mounts go
    cd "$state"
    hostname node
    mount -t tmpfs tmpfs /sys/fs/cgroup
    local controller setting
    while read -r controller _; do
        mkdir "/sys/fs/cgroup/${controller#name=}"
        mount -t cgroup -o "$([[ $controller == name=* ]] && echo none,)$controller" cgroup "/sys/fs/cgroup/${controller#name=}"
    done <cgroups
    mount -t tmpfs tmpfs /run
    mount --bind var-lib /var/lib
    mount --bind var-log /var/log
    mount --bind resolv.conf /etc/resolv.conf
    # The kubelet wants these values for the whole machine. It is shown files that have them; the machine keeps its own.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        echo "${setting#*=}" >"/run/${setting//\//.}"
        mount --bind "/run/${setting//\//.}" "/proc/sys/${setting%=*}"
    done
    mount --make-rshared / # among the node's own mounts: unshare has cut them off from the machine's
    echo 1 >/proc/sys/net/ipv4/ip_forward
    start() { "$@" >"log/${1##*/}.log" 2>&1 & }
    start containerd --config containerd.toml
    start etcd --data-dir etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \
        --listen-peer-urls http://127.0.0.1:2380
    start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $node --bind-address $node \
        --tls-cert-file tls.crt --tls-private-key-file tls.key --token-auth-file tokens.csv --authorization-mode RBAC \
        --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
        --service-account-issuer https://kubernetes.default.svc --service-cluster-ip-range $services \
        --kubelet-preferred-address-types InternalIP
    within 180 kubectl get --raw /readyz
    start kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --root-ca-file ca.crt \
        --service-account-private-key-file accounts.key --flex-volume-plugin-dir "$state/flex"
    start kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
    start kubelet --kubeconfig "$KUBECONFIG" --config kubelet.yaml --node-ip $node --volume-plugin-dir "$state/flex"
    start kube-proxy --config proxy.yaml
    start coredns -conf Corefile
    start python3 "$here/policies.py" "$KUBECONFIG"
    while :; do sleep 3600 & wait $! || true; done
}

up() {
    [[ ! -e $state && ! -e /run/netns/$name ]] || { echo "$state or the namespace $name is there: down first" >&2; exit 1; }
    [[ -d /sys/fs/cgroup/memory ]] || { echo "only cgroup v1 was tried" >&2; exit 77; }
    mkdir -p "$dir"
    install_missing
    local began=$SECONDS controller path group
    mkdir "$state"
    configure
    ip netns add "$name"
    touch "$state/namespace"
    ip -n "$name" link set lo up
    ip -n "$name" link add node type bridge # leads nowhere; these kernels have no dummy device
    ip -n "$name" address add $node/32 dev node
    ip -n "$name" link set node up
    ip -n "$name" route add $services dev node
    # Beneath the caller's own cgroups, so that their limits hold.
    while IFS=: read -r _ controller path; do
        [[ -n $controller ]] || continue
        group=/sys/fs/cgroup/${controller#name=}${path%/}/$name
        mkdir "$group"
        echo "$controller $group" >>"$state/cgroups"
        case $controller in
        cpuset) cat "$group/../cpuset.cpus" >"$group/cpuset.cpus" && cat "$group/../cpuset.mems" >"$group/cpuset.mems" ;;
        cpu) echo "${KUBE_SHARES:-5120}" >"$group/cpu.shares" ;; # on a busy machine, the default weighs the node as one process
        memory) echo "${KUBE_MEMORY:-4G}" >"$group/memory.limit_in_bytes" ;;
        esac
    done </proc/self/cgroup
    (
        while read -r _ group; do echo $BASHPID >"$group/cgroup.procs"; done <"$state/cgroups"
        exec env -i PATH="$PATH" HOME="$state" KUBE_DIR="$dir" KUBE_NAME="$name" setsid ip netns exec "$name" \
            unshare --mount --pid --cgroup --uts --ipc --fork --kill-child --mount-proc bash "$self" node
    ) >"$state/log/node.log" 2>&1 </dev/null &
    echo $! >"$state/pid"
    within 60 ctr --address "$state/containerd.sock" version
    mkdir -p "$state/busybox/bin"
    cp /bin/busybox "$state/busybox/bin/"
    for path in sh sleep nc nslookup wget cat timeout; do ln -s busybox "$state/busybox/bin/$path"; done
    tar -C "$state/busybox" -cf "$state/busybox.tar" .
    import localhost/busybox:1 '{"User": "65535", "Env": ["PATH=/bin"], "Cmd": ["sleep", "2147483647"]}' "$state/busybox.tar"
    within 240 inside kubectl wait --for=condition=Ready node/node
    within 60 inside kubectl get serviceaccount default
    inside kubectl label node node topology.kubernetes.io/zone=one
    add_volumes
    import_postgres
    inside kubectl run probe --image localhost/busybox:1 --overrides '{"spec": {"terminationGracePeriodSeconds": 0}}'
    within 120 inside kubectl exec probe -- nslookup -type=a kubernetes.default.svc.cluster.local
    inside kubectl exec probe -- nc -w 3 kubernetes.default 443 </dev/null
    group=$(awk '$1 == "memory" {print $2}' "$state/cgroups")
    echo "up in $((SECONDS - began)) s, $(awk '$1 == "total_rss" {print int($2 / 1048576)}' "$group/memory.stat") MB resident"
}

down() {
    [[ -d $state ]] || return 0
    local pid group
    if [[ -f $state/pid && -f $state/cgroups ]]; then
        pid=$(<"$state/pid") group=$(awk '$1 == "memory" {print $2}' "$state/cgroups")
        # Only if that id still is the process that was started here. Process 1 of the node dies with it, and the rest with that.
        if grep -qx "$pid" "$group/cgroup.procs"; then kill -KILL "$pid"; fi
    fi
    gone() { [[ ! -d $1 ]] || find "$1" -depth -type d -exec rmdir {} +; }
    [[ ! -f $state/cgroups ]] || while read -r _ group; do within 60 gone "$group"; done <"$state/cgroups"
    [[ ! -f $state/namespace ]] || ip netns delete "$name"
    rm -rf --one-file-system "$state"
}

case ${1:-} in
up | down) "$1" ;;
image) import_program "$2" "$3" "$dir/base.tar" /usr/local/bin:/usr/bin:/bin ;;
backup) import_program "$2" "$3" "$dir/postgres.tar" "$postgres_path" ;;
run) inside "${@:2}" ;;
node) [[ $$ == 1 ]] && be_node ;;
*) sed -n '2,8s/^# \?//p' "$self" >&2; exit 2 ;;
esac
