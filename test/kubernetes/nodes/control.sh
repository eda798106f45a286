#!/usr/bin/env bash
# An outage of the control plane:
#   control.sh hang apiserver|dns|scheduler|controller-manager   it stops answering
#   control.sh thaw …                                            it goes on
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
. "$here/env.sh"
. "$here/preamble.sh"
case ${1:-} in hang) signal=STOP ;; thaw) signal=CONT ;; *) usage ;; esac
[ -n "${2:-}" ] || usage
[ -f "$KUBE_RUN/$2.pid" ] || fail "$2 is not running"
pid=$(cat "$KUBE_RUN/$2.pid")
[ "$(readlink "/proc/$pid/cwd")" = "$KUBE_RUN" ] || fail "$2 is not running"
kill -$signal "$pid"
