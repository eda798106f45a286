#!/usr/bin/env bash
# Starts a local four-node Kubernetes cluster, runs end-to-end tests on it, and stops it:
#   four-nodes.sh FOLDER --gate                    the smoke tests, the tenant rules and the loss of Quorate's node, with the chart's defaults
#   four-nodes.sh FOLDER --current                 the same on today's versions of the databases
#   four-nodes.sh FOLDER --monitoring              Prometheus scrapes every engine, and alerts fire
#   four-nodes.sh FOLDER --from-release COMMIT     the upgrade from that release of Quorate
#   four-nodes.sh FOLDER --chart-defaults NAME…    these test files, with the chart's defaults
#   four-nodes.sh FOLDER [options of npm run e2e]  with `size: replicated`, and the audit of RBAC
# FOLDER has the cluster's scripts: up.sh, down.sh, env.sh and node.sh. It needs root, and stops a cluster of FOLDER that is running.
kube=$(cd "$1" && pwd) || exit 2
shift
. "$(dirname "$0")/run.sh"

# A kubelet exits if containerd is not initialized yet, and nothing on these nodes restarts it.
start() { APISERVER_FLAGS=$audit_flags "$kube/up.sh" >/dev/null; }
start || start
took 'start'

export KUBE_NODE_SCRIPT=$kube/node.sh
nodes=()
for n in $(seq "$NODES"); do nodes+=("'$kube/node.sh' run $n ctr -a '$KUBE_RUN/node$n/containerd.sock'"); done
run_tests "$@"
