#!/usr/bin/env bash
# Starts a local four-node Kubernetes cluster, runs end-to-end tests on it, and stops it:
#   four-nodes.sh --gate                    the explorer's scenario `smoke`, and its histories/gate
#   four-nodes.sh --explore OPTIONS         what `npm run explore` runs
#   four-nodes.sh --failover                what `npm run bench -- failover` runs
#   four-nodes.sh --snapshots               what `npm run bench -- snapshots` runs
#   four-nodes.sh --apps NAME…              what `npm run test:apps` runs
#   four-nodes.sh --install                 the manual's two ways to install, each with a backup and a restore
#   four-nodes.sh --publish                 a release is pushed to the nodes' registry, and installed from there
#   four-nodes.sh --olm                     OLM installs the bundle, which then backs up and restores a cluster
#   four-nodes.sh --logins                  the logins of the bundled NATS and Redis, when new and after an upgrade
#   four-nodes.sh --monitoring              Prometheus scrapes every engine, and alerts fire
#   four-nodes.sh --production              the production manifests, and the commands of the incident pages
#   four-nodes.sh --from-release COMMIT     the upgrade from that release of Quorate
#   four-nodes.sh --two-clusters NAME…      these test files, with the fourth node as a second Kubernetes, and two other cluster domains
#   four-nodes.sh --chart-defaults NAME…    these test files, with the chart's defaults
#   four-nodes.sh [options of npm run e2e]  with `size: replicated`, and the audit of RBAC
# IMAGES=gate, explore or current builds only that set of test/images/main.ts.
# It needs root, and first stops a test cluster that is running. See nodes/README.md.
kube=$(cd "$(dirname "$0")/nodes" && pwd) || exit 2
[ "${1:-}" != --two-clusters ] || export NODES=3 CLUSTER_DOMAIN=east.test
. "$(dirname "$0")/run.sh"

APISERVER_FLAGS=$audit_flags "$kube/up.sh" >/dev/null
took 'start'

nodes=()
for n in $(seq "$NODES"); do nodes+=("'$kube/node.sh' run $n ctr -a '$KUBE_RUN/node$n/containerd.sock'"); done
if [ "${1:-}" = --two-clusters ]; then
  KUBE_SECOND=yes CLUSTER_DOMAIN=west.test "$kube/up.sh" >/dev/null
  export SECOND_KUBECONFIG=$KUBE_RUN-second/kubeconfig
  nodes+=("KUBE_SECOND=yes '$kube/node.sh' run 4 ctr -a '$KUBE_RUN-second/node4/containerd.sock'")
fi
run_tests "$@"
