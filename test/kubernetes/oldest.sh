#!/usr/bin/env bash
# Runs end-to-end tests on Kubernetes 1.20, the oldest that Quorate supports, and stops it again:
#   oldest.sh FOLDER [options of npm run e2e]
# FOLDER has the cluster's scripts: build.sh, up.sh, down.sh and env.sh. It needs root. The first run compiles Kubernetes.
kube=$(cd "$1" && pwd) || exit 2
shift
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
helper=$!
took 'start'

nodes=("ctr -a '$KUBE_RUN/containerd.sock'")
run_tests "$@"
