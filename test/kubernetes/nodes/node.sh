#!/usr/bin/env bash
# What can happen to node N:
#   node.sh off N     it loses power: every process dies at once, nothing answers at its addresses, and its volumes lose what was not synced
#   node.sh on N      it boots, with its disks as they were
#   node.sh new N     a new machine boots in its place, with none of its pods. Its CSI driver starts 20 s late
#   node.sh cut N     it loses its network, and runs on
#   node.sh join N    its network is back
#   node.sh split N M its pods and those of node M cannot reach each other; both reach everything else
#   node.sh mend N M  they can again
#   node.sh run N …   runs a command in its namespaces, as a client beside its pods would
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/env.sh"
. "$here/preamble.sh"
verb=${1:-} n=${2:-}
[ -n "$n" ] || usage
[ -d "$KUBE_RUN" ] || fail 'no cluster is running: start one with up.sh'
name=node$n zone=zone$(((n - 1) % 3 + 1)) dir=$KUBE_RUN/node$n link=kn$n
# A file from before a reboot may name somebody else's process, so the command line must match too.
init() { pgrep -P "$(cat "$dir/pid")" -f "$dir/init.sh"; }
volumes_of() { grep -ohP '~csi/\Kpvc-[0-9a-f-]+' "/proc/$(cat "$1")/mounts" 2>/dev/null | sort -u || true; }
# A failed volume is on no node once its pod is deleted, and no new pod can mount it.
failed_volumes() {
  awk -v top="$KUBE_RUN/volumes/" 'index($2, top) == 1 && $3 ~ /^(xfs|ext4)$/ {print $2}' /proc/mounts |
    while read -r folder; do
      if [ ! -e "$folder" ] || grep -qE " $folder ext4 (.*[,_])?ro\b" /proc/mounts; then basename "$folder"; fi
    done
}
# The folders of the volumes that only this node has mounted, or that have failed.
own_volumes() {
  local others volume
  others=$(for file in "$KUBE_RUN"/node*/pid; do [ "$file" = "$dir/pid" ] || volumes_of "$file"; done)
  for volume in $({ volumes_of "$dir/pid"; failed_volumes; } | sort -u); do
    [[ $others = *$volume* ]] || awk -v folder="$KUBE_RUN/volumes/$volume" '$2 == folder && $3 ~ /^(xfs|ext4)$/ {print $2; exit}' /proc/mounts
  done
}
remount() {
  umount -c -l "$1"
  for _ in $(seq 300); do [ -n "$(losetup -j "$1.img")" ] || break; sleep 0.1; done
  [ ! -f "$1.img" ] || mount -o loop,nouuid "$1.img" "$1" 2>/dev/null || mount -o loop "$1.img" "$1"
}

case $verb in
split) "$0" run "$n" ip route replace blackhole "$(subnet "$3")"; "$0" run "$3" ip route replace blackhole "$(subnet "$n")" ;;
mend) "$0" run "$n" ip route replace "$(subnet "$3")" via "$(node_ip "$3")"; "$0" run "$3" ip route replace "$(subnet "$n")" via "$(node_ip "$n")" ;;
cut) ip link set "$link" nomaster ;;
join) ip link set "$link" master $BRIDGE ;;
run) shift 2; exec nsenter -t "$(init)" -m -n -p -u "$@" ;;
off)
  [ -f "$dir/pid" ] || exit 0
  first=$(init || true) volumes=$(own_volumes)
  # The link goes first: a machine without power sends no last packets.
  ip link del "$link" 2>/dev/null || true
  for folder in $volumes; do fsfreeze -u "$folder" 2>/dev/null || true; xfs_io -x -c shutdown "$folder" 2>/dev/null || true; done
  [ -z "$first" ] || kill -KILL "$first"
  while [ -n "$first" ] && [ -e "/proc/$first" ]; do
    sleep 0.1
    # runc freezes a container to signal or update it. If it dies just then, cgroup v1 keeps even SIGKILL from the container.
    grep -rlsx FROZEN --include freezer.state "/sys/fs/cgroup/freezer/kube-$name" | while read -r state; do echo THAWED >"$state"; done || true
  done
  rm "$dir/pid"
  for folder in $volumes; do remount "$folder"; done ;;
on | new)
  [ ! -f "$dir/pid" ] || exit 0
  driver_delay=0 driver_socket=$dir/kubelet/plugins_registry/disk.sock mesh=''
  [ "$verb" = on ] || { rm -rf "$dir/kubelet/pods"; driver_delay=20; }
  [ "$VARIANT" != mesh ] || mesh=",{\"type\":\"mesh\",\"proxy\":\"$KUBE_CACHE/go/mesh-proxy\"}"
  everywhere=0.0.0.0/0 network_settings='net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1'
  [ "$VARIANT" != ipv6 ] ||
    everywhere=::/0 network_settings='net.ipv6.conf.all.forwarding=1 net.ipv6.conf.default.accept_dad=0 net.bridge.bridge-nf-call-ip6tables=1'
  mkdir -p "$dir/cni" "$dir/kubelet/plugins_registry" "$dir/logs" "$KUBE_CACHE/$name"
  rm -rf "$dir/state" "$dir/ipam" "$dir/containerd.sock" "$driver_socket"
  awk '$3 ~ /^cgroup/ {print $2}' /proc/mounts | while read -r m; do
    mkdir -p "$m/kube-$name"
    for f in cpuset.cpus cpuset.mems; do [ ! -f "$m/$f" ] || cat "$m/$f" >"$m/kube-$name/$f"; done
  done
  cat >"$dir/cni/10-bridge.conflist" <<K
{"cniVersion":"0.4.0","name":"k8s","plugins":[{"type":"bridge","bridge":"cni0","isGateway":true,"hairpinMode":true,
 "ipam":{"type":"host-local","dataDir":"$dir/ipam","ranges":[[{"subnet":"$(subnet "$n")"}]],"routes":[{"dst":"$everywhere"}]}}$mesh]}
K
  cat >"$dir/containerd.toml" <<K
version = 2
root = "$KUBE_CACHE/$name"
state = "$dir/state"
[grpc]
  address = "$dir/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "$KUBE_RUN/cni"
    conf_dir = "$dir/cni"
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "$KUBE_RUN/hosts"
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
    base_runtime_spec = "$KUBE_RUN/container.json"
K
  cat >"$dir/kubelet.yaml" <<K
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: ["$CONTROL_IP"]
clusterDomain: ${CLUSTER_DOMAIN:-cluster.local}
resolvConf: ""
cgroupDriver: cgroupfs
cgroupRoot: /kube-$name
failSwapOn: false
failCgroupV1: false
enforceNodeAllocatable: []
evictionHard: {memory.available: "50Mi"}
imageGCHighThresholdPercent: 100
makeIPTablesUtilChains: false
podLogsDir: $dir/logs
# A pod needs a pull secret even if another pod has pulled its image.
featureGates: {KubeletEnsureSecretPulledImages: true}
# Each attach and detach waits for the node's status. The default is 10 s.
nodeStatusUpdateFrequency: 2s
nodeStatusReportFrequency: 5m
K
  cat >"$dir/init.sh" <<K
mount -t tmpfs tmpfs /run; mkdir -p /var/log/containers /var/lib/cni /var/lib/kubelet
for d in /var/log/containers /var/lib/cni /var/lib/kubelet; do mount -t tmpfs tmpfs \$d; done
mount --make-rshared /
hostname $name
sysctl -qw $network_settings
until ip link show eth0 >/dev/null 2>&1; do sleep 0.05; done
ip link set lo up; ip link set eth0 up; ip addr add $(node_ip "$n")/$SUBNET_BITS dev eth0
ip route add default via $CONTROL_IP
$(for m in $(seq 9); do [ "$m" = "$n" ] || echo "ip route add $(subnet "$m") via $(node_ip "$m")"; done)
containerd --config $dir/containerd.toml >>$dir/containerd.log 2>&1 &
until ctr -a $dir/containerd.sock version >/dev/null 2>&1; do sleep 0.2; done
# As under systemd: the kubelet exits if containerd is not ready yet.
while sleep 0.5; do $KUBE_BIN/kubelet --kubeconfig=$KUBECONFIG --config=$dir/kubelet.yaml --container-runtime-endpoint=unix://$dir/containerd.sock \
  --node-ip=$(node_ip "$n") --root-dir=$dir/kubelet --cert-dir=$dir/certs --housekeeping-interval=30s \
  --node-labels=topology.kubernetes.io/zone=$zone >>$dir/kubelet.log 2>&1; done &
$KUBE_BIN/kube-proxy --kubeconfig=$KUBECONFIG --proxy-mode=nftables --cluster-cidr=$CLUSTER_CIDR --conntrack-max-per-core=0 >>$dir/proxy.log 2>&1 &
sleep $driver_delay
while sleep 0.5; do rm -f $driver_socket; $KUBE_CACHE/go/csi-driver $KUBE_RUN/volumes $driver_socket $name $zone >>$dir/csi-driver.log 2>&1; done
K
  setsid unshare --mount --propagation slave --net --uts --pid --fork --mount-proc bash "$dir/init.sh" >>"$dir/init.log" 2>&1 </dev/null &
  echo $! >"$dir/pid"
  until init >/dev/null; do sleep 0.05; done
  ip link add "$link" type veth peer name eth0 address "02:00:00:00:00:1$n" netns "$(init)"
  ip link set "$link" master $BRIDGE up
  for _ in $(seq 240); do ctr -a "$dir/containerd.sock" version >/dev/null 2>&1 && kubectl get node "$name" >/dev/null 2>&1 && exit 0; sleep 0.5; done
  fail "$name did not come up: see $dir" ;;
*) usage ;;
esac
