#!/usr/bin/env bash
# Runs the smoke test on kind, with the official images of the default versions, the node agent and PgBouncer, and deletes the cluster again:
#   [LIFE=postgres,redis] [KIND_LOGS=FOLDER] kind.sh
# It needs Linux, rootful Docker, kind, `npm ci`, and root or sudo for the routes. KIND_LOGS gets the nodes' logs after a failure.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH=$PWD/node_modules/.bin:$PATH

fail() {
  echo "kind.sh: $1" >&2
  exit 1
}
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }

name=quorate-smoke service_cidr=10.97.0.0/16
[ "$(uname -s)" = Linux ] || fail 'it needs Linux: elsewhere Docker runs in a VM, and pods cannot be reached'
for program in docker kind ip node; do command -v "$program" >/dev/null || fail "$program is not on PATH"; done
[ -z "$(kind get nodes --name $name 2>/dev/null)" ] || fail "the cluster exists already: kind delete cluster --name $name"

work=$(mktemp -d) routes=()
export KUBECONFIG=$work/kubeconfig
finish() {
  local status=$? cidr
  [ $status = 0 ] || [ -z "${KIND_LOGS:-}" ] || kind export logs --name $name "$KIND_LOGS" || true
  for cidr in "${routes[@]}"; do as_root ip route del "$cidr" || true; done
  kind delete cluster --name $name
  rm -rf "$work"
}
trap 'exit 130' INT TERM HUP
trap finish EXIT

image=docker.io/library/quorate:$(node --print "require('./package.json').version")
docker build --file deploy/Dockerfile --tag "$image" .
kind create cluster --name $name --wait 5m --config - <<YAML
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
networking: {podSubnet: 10.245.0.0/16, serviceSubnet: $service_cidr}
nodes: [{role: control-plane}, {role: worker}, {role: worker}, {role: worker}]
YAML
kind load docker-image --name $name "$image"

node_kubectl() { docker exec $name-control-plane kubectl --kubeconfig /etc/kubernetes/admin.conf "$@"; }
node_kubectl wait --for=condition=Ready nodes --all --timeout=5m

# The tests' clients run on this machine, and connect to pod and Service IPs.
route() {
  as_root ip route add "$1" via "$2"
  routes+=("$1")
}
nodes=$(node_kubectl get nodes --output 'jsonpath={range .items[*]}{.spec.podCIDR} {.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}')
while read -r cidr address _; do route "$cidr" "$address"; done <<<"$nodes"
# The kube-proxy of any node serves all Services.
read -r _ address _ <<<"$nodes"
route $service_cidr "$address"

# kind enforces NetworkPolicies, and the chart's would keep the tests from the bundled NATS.
VERSIONS=default node test/e2e/main.ts --chart-defaults --set networkPolicies.enabled=false \
  --set nodeAgent.enabled=true --set nodeAgent.namespace=kube-system smoke
