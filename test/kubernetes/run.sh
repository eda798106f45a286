# Sourced by four-nodes.sh, which sets `kube` before, and `nodes` before `run_tests`.
# shellcheck shell=bash disable=SC2154
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=test/kubernetes/nodes/env.sh
. "$kube/env.sh"
export KUBECONFIG PATH=$PWD/node_modules/.bin:$PATH

times='' phase_began=$SECONDS
took() {
  times="${times:+$times, }$1 $((SECONDS - phase_began)) s"
  phase_began=$SECONDS
}

work=$(mktemp -d) helpers=()
finish() {
  [ ${#helpers[@]} = 0 ] || kill "${helpers[@]}" 2>/dev/null || true
  "$kube/down.sh" >/dev/null 2>&1 || true
  rm -rf "$work"
  [ -z "$times" ] || echo "Kubernetes $KUBE_VERSION: $times"
}
trap 'exit 130' INT TERM HUP
trap finish EXIT

cat >"$work/audit.yaml" <<P
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: Metadata
    userGroups: ["system:serviceaccounts:quorate-e2e"]
  - level: None
P
# One file: the API server would rotate the log after 100 MB.
audit_flags="--audit-log-path=$work/audit.log --audit-log-maxsize=100000 --audit-policy-file=$work/audit.yaml"

# The audit needs `size: replicated`, where each service has its own account.
case ${1:-} in --gate | --explore | --failover | --snapshots | --apps | --install | --publish | --olm | --logins | --chart-defaults | --monitoring | --production | --from-release | --two-clusters) audit_flags='' ;; esac

run_tests() {
  local images=() options=("$@") explore=() status=0
  [ -z "$audit_flags" ] || options+=(--next-image docker.io/library/quorate:next --audit-log "$work/audit.log")
  case ${1:-} in
  --gate) images=(--only gate) options=() explore=(--running --parallel 3 --scenario smoke test/explore/histories/gate/*.yaml) ;;
  --explore) images=(--only explore) options=() explore=(--running "${@:2}") ;;
  --failover | --snapshots | --apps | --install | --publish | --olm) images=(--only gate) options=() ;;
  --logins) images=(--only 90858537) options=() ;;
  --monitoring) images=(--only monitoring) options=(--chart-defaults monitoring) ;;
  --production) images=(--only production) options=(--chart-defaults production) ;;
  --from-release) images=(--only "$2") options+=(release-upgrade) ;;
  --two-clusters) images=(--only gate) options=(--chart-defaults --set "clusterDomain=$CLUSTER_DOMAIN" "${@:2}") ;;
  esac
  [ -z "${IMAGES:-}" ] || images=(--only "$IMAGES")
  node test/images/main.ts "${images[@]}" "${nodes[@]}"
  # Each node keeps every image twice, as blobs and unpacked. Without links, the images of the release tests would take over 50 GiB.
  # No pod runs yet, so no linked file is written again.
  find "$KUBE_CACHE" -maxdepth 3 '(' -name blobs -o -name snapshots ')' -exec hardlink --quiet --respect-name --minimum-size 64K {} +
  took 'images'
  if [ ${#options[@]} -gt 0 ]; then
    node test/e2e/main.ts "${options[@]}" || status=$?
    took 'tests'
  fi
  [ "${1:-}" != --failover ] || node test/bench/failover/main.ts || status=$?
  [ "${1:-}" != --snapshots ] || node test/bench/backup/snapshots.ts || status=$?
  [ "${1:-}" != --apps ] || node test/apps/main.ts "${@:2}" || status=$?
  [ "${1:-}" != --install ] || node --test test/kubernetes/install.test.ts || status=$?
  [ "${1:-}" != --publish ] || node --test test/kubernetes/publish.test.ts || status=$?
  [ "${1:-}" != --olm ] || node --test test/kubernetes/olm.test.ts || status=$?
  [ "${1:-}" != --logins ] || node --test test/kubernetes/logins.test.ts || status=$?
  if [ ${#explore[@]} -gt 0 ]; then
    node test/explore/main.ts "${explore[@]}" || status=$?
    took 'explorer'
  fi
  return $status
}
