#!/usr/bin/env bash
# Runs end-to-end tests on Kubernetes 1.20, the oldest that Quorate supports, and stops it again:
#   KUBE_OLDEST=FOLDER oldest.sh [options of npm run e2e]
# FOLDER has the cluster's scripts: build.sh, up.sh, down.sh and env.sh. They are not in this repository. It needs root.
# env.sh sets KUBECONFIG, KUBE_VERSION, KUBE_RUN (with containerd.sock), KUBE_CACHE and KUBE_BIN, which is $KUBE_CACHE/bin.
kube=$(cd "${KUBE_OLDEST:?set it to the folder with the scripts of a Kubernetes 1.20}" && pwd) || exit 2
"$kube/build.sh" || exit
. "$(dirname "$0")/run.sh"

# up.sh takes no API server flags, so it gets a cache in which kube-apiserver is a wrapper.
mkdir -p "$work/cache/bin" "$KUBE_CACHE/containerd" "$KUBE_CACHE/rootfs"
ln -s "$KUBE_CACHE/containerd" "$KUBE_CACHE/rootfs" "$work/cache/"
ln -s "$KUBE_BIN"/* "$work/cache/bin/"
rm "$work/cache/bin/kube-apiserver"
printf '#!/bin/sh\nexec "%s/kube-apiserver" "$@" %s\n' "$KUBE_BIN" "$audit_flags" >"$work/cache/bin/kube-apiserver"
chmod +x "$work/cache/bin/kube-apiserver"
KUBE_CACHE=$work/cache "$kube/up.sh"
node test/kubernetes/dead-sandboxes.ts "$KUBE_RUN/containerd.sock" &
helpers+=($!)
# Its hostPath volumes ignore fsGroup, and the smoke test runs no container as root. local-path-provisioner uses this mode too.
while sleep 0.2; do find /tmp/hostpath_pv -mindepth 1 -maxdepth 1 -user root -perm 750 -exec chmod 777 {} + 2>/dev/null || true; done &
helpers+=($!)
took 'start'

nodes=("ctr -a '$KUBE_RUN/containerd.sock'")
run_tests "$@"
