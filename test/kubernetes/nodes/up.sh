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
case ${1:-} in '') ;; --check) exit 0 ;; *) usage ;; esac
"$here/down.sh" >/dev/null 2>&1 || true

export DEBIAN_FRONTEND=noninteractive
need=()
for p in containerd runc containernetworking-plugins iptables nftables conntrack iproute2 procps xfsprogs e2fsprogs openssl python3 mmdebstrap gcc libc6-dev; do
  dpkg -s "$p" >/dev/null 2>&1 || need+=("$p")
done
if [ ${#need[@]} -gt 0 ]; then apt-get update -qq; apt-get -o DPkg::Lock::Timeout=300 install -y -qq "${need[@]}" >/dev/null; fi
if [ ! -x "$KUBE_BIN/coredns" ]; then
  micromamba create -y -q -p "$KUBE_CACHE/programs" -c conda-forge \
    kubernetes-{server,node,client}=$KUBE_VERSION kubernetes-helm etcd coredns >/dev/null
fi
mkdir -p "$KUBE_CACHE/clients" "$KUBE_RUN/volumes"
ln -sf "$KUBE_BIN/kubectl" "$KUBE_BIN/helm" "$KUBE_CACHE/clients/"
cd "$KUBE_RUN"
spawn() { local name=$1; shift; setsid "$@" >"$KUBE_RUN/$name.log" 2>&1 </dev/null & echo $! >"$KUBE_RUN/$name.pid"; }

# Linux's default. With more, a power loss would drop older writes than on a real node. down.sh puts it back.
sysctl vm.dirty_expire_centisecs >sysctl.conf
sysctl -qw vm.dirty_expire_centisecs=3000

# Volumes are mounted here after the nodes have started, and must reach them.
mount --bind volumes volumes; mount --make-shared volumes

# The bridge first, so that no address of a node, pod or service ever has a route out of this machine.
if [ -z "${KUBE_SECOND:-}" ]; then
  ip link add $BRIDGE type bridge
  ip addr add $CONTROL_IP/24 dev $BRIDGE
  ip link set $BRIDGE up
  ip route add $NET.0.0/16 dev $BRIDGE
  ip route add $SERVICE_CIDR dev $BRIDGE
  iptables -I FORWARD -i $BRIDGE ! -o $BRIDGE -j REJECT
else
  ip addr replace $CONTROL_IP/24 dev $BRIDGE || fail 'start the first cluster before the second'
  # This machine's kube-proxy serves the first cluster.
  ip route replace $SERVICE_CIDR via "$NET.0.1$NODE_NUMBERS"
fi
for n in $NODE_NUMBERS; do ip route replace "$NET.$n.0/24" via "$NET.0.1$n"; done

openssl genrsa -out sa.key 2048 2>/dev/null; openssl rsa -in sa.key -pubout -out sa.pub 2>/dev/null
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 365 -subj /CN=kube-ca 2>/dev/null
openssl req -newkey rsa:2048 -nodes -keyout api.key -out api.csr -subj /CN=kube-apiserver 2>/dev/null
openssl x509 -req -in api.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out api.crt -days 365 2>/dev/null \
  -extfile <(echo "subjectAltName=IP:$CONTROL_IP,IP:${SERVICE_CIDR%0/16}1,DNS:kubernetes,DNS:kubernetes.default,DNS:kubernetes.default.svc")
token=$(openssl rand -hex 16)
echo "$token,admin,admin,\"system:masters\"" >tokens.csv
cat >kubeconfig <<K
apiVersion: v1
kind: Config
clusters: [{name: nodes, cluster: {server: "https://$CONTROL_IP:$API_PORT", certificate-authority-data: $(base64 -w0 ca.crt)}}]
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
spawn apiserver "$KUBE_BIN/kube-apiserver" --etcd-servers=$client --secure-port="$API_PORT" --bind-address=$CONTROL_IP \
  --advertise-address=$CONTROL_IP --tls-cert-file=api.crt --tls-private-key-file=api.key --client-ca-file=ca.crt \
  --service-cluster-ip-range=$SERVICE_CIDR --authorization-mode=RBAC --token-auth-file=tokens.csv --allow-privileged=true \
  --service-account-issuer=https://kubernetes.default.svc --service-account-signing-key-file=sa.key \
  --service-account-key-file=sa.pub --kubelet-preferred-address-types=InternalIP "${more_flags[@]}"
for _ in $(seq 240); do kubectl get --raw /readyz >/dev/null 2>&1 && break; sleep 0.5; done
kubectl get --raw /readyz >/dev/null || fail "the API server did not come up: see $KUBE_RUN/apiserver.log"
spawn controller-manager "$KUBE_BIN/kube-controller-manager" --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 \
  --service-account-private-key-file=sa.key --root-ca-file=ca.crt
spawn scheduler "$KUBE_BIN/kube-scheduler" --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
spawn provisioner python3 "$here/provisioner.py" "https://$CONTROL_IP:$API_PORT" "$KUBE_RUN"
spawn policies python3 "$here/policies.py" "https://$CONTROL_IP:$API_PORT" "$KUBE_RUN" $NET
cat >Corefile <<K
.:53 {
  bind $CONTROL_IP
  kubernetes ${CLUSTER_DOMAIN:-cluster.local} in-addr.arpa {
    kubeconfig $KUBE_RUN/kubeconfig nodes
    pods insecure
  }
  cache 30
}
K
spawn dns "$KUBE_BIN/coredns" -conf Corefile
kubectl apply -f - >/dev/null <<K
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: nodes.test/disk
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: network}
provisioner: nodes.test/disk
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ext4}
provisioner: nodes.test/disk
volumeBindingMode: WaitForFirstConsumer
K

booting=()
for n in $NODE_NUMBERS; do
  "$here/node.sh" on "$n" &
  booting+=($!)
done
for pid in "${booting[@]}"; do wait "$pid"; done
"$here/image.sh" --pause >/dev/null
kubectl wait --for=condition=Ready node --all --timeout=120s >/dev/null
# This machine reaches services as a node does.
[ -n "${KUBE_SECOND:-}" ] || spawn proxy "$KUBE_BIN/kube-proxy" --kubeconfig=kubeconfig --hostname-override=node1 --proxy-mode=nftables --conntrack-max-per-core=0 \
  --cluster-cidr=$NET.0.0/16 --metrics-bind-address=127.0.0.1:21249 --healthz-bind-address=127.0.0.1:21256
echo ". $here/env.sh"
