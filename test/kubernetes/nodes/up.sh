#!/usr/bin/env bash
# A real Kubernetes of several nodes on this machine. Each node is a set of namespaces with its own containerd, kubelet and
# kube-proxy, so it can lose power or its network alone (node.sh). Root only. See README.md.
#   up.sh --check   only checks that this machine can run it
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/env.sh"
. "$here/preamble.sh"
command -v apt-get >/dev/null || fail 'the test cluster needs Debian or a derivative'
[ -x "$KUBE_BIN/coredns" ] || command -v micromamba >/dev/null ||
  fail 'micromamba is not on PATH. It installs Kubernetes from conda-forge: see https://mamba.readthedocs.io'
command -v go >/dev/null || fail 'go is not on PATH. Go 1.27 builds the CSI sidecars'
case ${KUBE_VARIANT:-} in '' | ipv6 | mesh) ;; *) fail 'KUBE_VARIANT must be ipv6 or mesh' ;; esac
case ${1:-} in '') ;; --check) exit 0 ;; *) usage ;; esac
"$here/down.sh" >/dev/null 2>&1 || true
# Again, without the variant of the cluster that ran.
. "$here/env.sh"

export DEBIAN_FRONTEND=noninteractive
need=()
for p in containerd runc containernetworking-plugins iptables nftables conntrack iproute2 procps xfsprogs e2fsprogs openssl python3 mmdebstrap gcc libc6-dev \
  docker-registry apache2-utils jq; do
  dpkg -s "$p" >/dev/null 2>&1 || need+=("$p")
done
if [ ${#need[@]} -gt 0 ]; then apt-get update -qq; apt-get -o DPkg::Lock::Timeout=300 install -y -qq "${need[@]}" >/dev/null; fi
if [ ! -x "$KUBE_BIN/coredns" ]; then
  micromamba create -y -q -p "$KUBE_CACHE/programs" -c conda-forge \
    kubernetes-{server,node,client}=$KUBE_VERSION kubernetes-helm etcd coredns >/dev/null
fi
"$here/programs/build.sh"
mkdir -p "$KUBE_CACHE/clients" "$KUBE_RUN/volumes"
ln -sf "$KUBE_BIN/kubectl" "$KUBE_BIN/helm" "$KUBE_CACHE/clients/"
cd "$KUBE_RUN"
echo "$VARIANT" >variant
spawn() { local name=$1; shift; setsid "$@" >"$KUBE_RUN/$name.log" 2>&1 </dev/null & echo $! >"$KUBE_RUN/$name.pid"; }

# Linux's default. With more, a power loss would drop older writes than on a real node. down.sh puts it back.
sysctl vm.dirty_expire_centisecs >sysctl.conf
sysctl -qw vm.dirty_expire_centisecs=3000

# The volumes' image files lie in an XFS, whose reflinks are their snapshots. This machine never loses power, so it need not sync.
truncate -s 1T volumes.img; mkfs.xfs -q -l size=64m volumes.img
mount -o loop,discard volumes.img volumes
echo 'write through' >"/sys/block/$(basename "$(findmnt -no SOURCE "$KUBE_RUN/volumes")")/queue/write_cache"
# Volumes are mounted here after the nodes have started, and must reach them.
mount --make-shared volumes

# The bridge first, so that no address of a node, pod or service ever has a route out of this machine.
if [ -z "${KUBE_SECOND:-}" ]; then
  ip link add $BRIDGE address 02:00:00:00:00:01 type bridge mcast_snooping 0
  iptables -I FORWARD -i $BRIDGE ! -o $BRIDGE -j REJECT
  address_flags=()
  if [ "$VARIANT" = ipv6 ]; then
    ip6tables -I FORWARD -i $BRIDGE ! -o $BRIDGE -j REJECT
    sysctl -qw net.ipv6.conf.$BRIDGE.{disable_ipv6,accept_dad}=0
    address_flags=(nodad)
  fi
  ip link set $BRIDGE up
  ip addr add "$CONTROL_IP/$SUBNET_BITS" dev $BRIDGE "${address_flags[@]}"
  ip route add $CLUSTER_CIDR dev $BRIDGE
  ip route add $SERVICE_CIDR dev $BRIDGE
else
  ip addr replace "$CONTROL_IP/$SUBNET_BITS" dev $BRIDGE || fail 'start the first cluster before the second'
  # This machine's kube-proxy serves the first cluster.
  ip route replace $SERVICE_CIDR via "$(node_ip "$NODE_NUMBERS")"
fi
for n in $NODE_NUMBERS; do ip route replace "$(subnet "$n")" via "$(node_ip "$n")"; done

openssl genrsa -out sa.key 2048 2>/dev/null; openssl rsa -in sa.key -pubout -out sa.pub 2>/dev/null
# Since 3.13, Python refuses a CA without a key usage.
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 365 -subj /CN=kube-ca -addext keyUsage=critical,keyCertSign 2>/dev/null
openssl req -newkey rsa:2048 -nodes -keyout api.key -out api.csr -subj /CN=kube-apiserver 2>/dev/null
openssl x509 -req -in api.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out api.crt -days 365 2>/dev/null \
  -extfile <(echo "subjectAltName=IP:$CONTROL_IP,IP:${SERVICE_CIDR%0/*}1,DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc")
token=$(openssl rand -hex 16)
echo "$token,admin,admin,\"system:masters\"" >tokens.csv
cat >kubeconfig <<K
apiVersion: v1
kind: Config
clusters: [{name: nodes, cluster: {server: "https://$CONTROL_HOST:$API_PORT", certificate-authority-data: $(base64 -w0 ca.crt)}}]
users: [{name: admin, user: {token: $token}}]
contexts: [{name: nodes, context: {cluster: nodes, user: admin}}]
current-context: nodes
K
chmod 600 kubeconfig

peer=http://127.0.0.1:$((ETCD_PORT + 1)) client=http://127.0.0.1:$ETCD_PORT
mkdir etcd; mount -t tmpfs tmpfs etcd
spawn etcd "$KUBE_BIN/etcd" --data-dir etcd/data --listen-client-urls $client --advertise-client-urls $client \
  --listen-peer-urls $peer --initial-advertise-peer-urls $peer --initial-cluster default=$peer
# APISERVER_FLAGS: more flags, such as those of an audit log.
read -ra more_flags <<<"${APISERVER_FLAGS:-}"
spawn apiserver "$KUBE_BIN/kube-apiserver" --etcd-servers=$client --secure-port="$API_PORT" --bind-address="$CONTROL_IP" \
  --advertise-address="$CONTROL_IP" --tls-cert-file=api.crt --tls-private-key-file=api.key --client-ca-file=ca.crt \
  --service-cluster-ip-range=$SERVICE_CIDR --authorization-mode=RBAC --token-auth-file=tokens.csv --allow-privileged=true \
  --service-account-issuer=https://kubernetes.default.svc --service-account-signing-key-file=sa.key \
  --service-account-key-file=sa.pub --kubelet-preferred-address-types=InternalIP "${more_flags[@]}"
for _ in $(seq 240); do kubectl get --raw /readyz >/dev/null 2>&1 && break; sleep 0.5; done
kubectl get --raw /readyz >/dev/null || fail "the API server did not come up: see $KUBE_RUN/apiserver.log"
spawn controller-manager "$KUBE_BIN/kube-controller-manager" --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 \
  --service-account-private-key-file=sa.key --root-ca-file=ca.crt
spawn scheduler "$KUBE_BIN/kube-scheduler" --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
spawn policies python3 "$here/policies.py" "https://$CONTROL_HOST:$API_PORT" "$KUBE_RUN" "$(subnet 0)"
cat >Corefile <<K
.:53 {
  bind $CONTROL_IP
  kubernetes ${CLUSTER_DOMAIN:-cluster.local} in-addr.arpa ip6.arpa {
    kubeconfig $KUBE_RUN/kubeconfig nodes
    pods insecure
    ttl 30
  }
  cache 30
}
K
spawn dns "$KUBE_BIN/coredns" -conf Corefile

htpasswd -Bbn "${REGISTRY_LOGIN%:*}" "${REGISTRY_LOGIN#*:}" >logins
cat >registry.yaml <<K
version: 0.1
http: {addr: "$REGISTRY"}
storage: {filesystem: {rootdirectory: $KUBE_RUN/registry}}
auth: {htpasswd: {realm: registry.example, path: logins}}
K
spawn registry docker-registry serve registry.yaml
mkdir -p hosts/registry.example
printf 'server = "http://%s"\n[host]\n' "$REGISTRY" >hosts/registry.example/hosts.toml

# What containers get from containerd 2 under systemd.
ctr oci spec | jq --argjson most "$(ulimit -Hn)" '.process.rlimits = [{type: "RLIMIT_NOFILE", soft: 1024, hard: ([524288, $most] | min)}]' >container.json
mkdir cni; ln -s /usr/lib/cni/* cni/; cp "$here/mesh-cni.sh" cni/mesh

kubectl create -f "$KUBE_CACHE/go/crds" >/dev/null
kubectl wait --for=condition=Established -f "$KUBE_CACHE/go/crds" >/dev/null
kubectl create -f "$here/storage.yaml" >/dev/null
spawn csi-driver "$KUBE_CACHE/go/csi-driver" "$KUBE_RUN/volumes" csi.sock
client_flags=(--kubeconfig=kubeconfig --kube-api-qps=50 --kube-api-burst=100)
sidecar() { spawn "$1" "$KUBE_CACHE/go/$1" "${client_flags[@]}" --csi-address="$KUBE_RUN/csi.sock" --timeout=2m "${@:2}"; }
sidecar csi-provisioner --strict-topology --default-fstype=xfs
sidecar csi-attacher
sidecar csi-resizer --handle-volume-inuse-error=false
sidecar csi-snapshotter
spawn snapshot-controller "$KUBE_CACHE/go/snapshot-controller" "${client_flags[@]}"

booting=()
for n in $NODE_NUMBERS; do
  "$here/node.sh" on "$n" &
  booting+=($!)
done
for pid in "${booting[@]}"; do wait "$pid"; done
"$here/image.sh" --pause >/dev/null
kubectl wait --for=condition=Ready node --all --timeout=120s >/dev/null
# Without enforcement all traffic passes, and few tests would notice.
timeout 60 sh -c 'until [ -e policies.ready ]; do sleep 0.2; done' || fail "NetworkPolicies are not enforced: $(tail -n 1 policies.log)"
# This machine reaches services as a node does.
[ -n "${KUBE_SECOND:-}" ] || spawn proxy "$KUBE_BIN/kube-proxy" --kubeconfig=kubeconfig --hostname-override=node1 --proxy-mode=nftables --conntrack-max-per-core=0 \
  --cluster-cidr=$CLUSTER_CIDR --metrics-bind-address=127.0.0.1:21249 --healthz-bind-address=127.0.0.1:21256
echo ". $here/env.sh"
