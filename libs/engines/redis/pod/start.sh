#!/bin/sh
# Writes redis.conf: settings, ACL users and replication credentials. A password may contain any byte, so it is hex-escaped.
# The arguments go to redis-server, and override the file.

umask 077
case "$SETTINGS" in *'# password '*)
  if ! printenv REDISCLI_AUTH >/dev/null; then
    echo 'the password Secret is missing, and Redis does not start without a password: see the conditions of the resource' >&2
    exit 1
  fi ;;
# A Secret of that name may not belong to this cluster.
*) unset REDISCLI_AUTH NEXT_PASSWORD PREVIOUS_PASSWORD ;;
esac
# A node that announces TLS to clients also uses it for replication and the cluster bus.
secure=no
# Certificates do not cover pod IPs, so clients are redirected to hostnames once all nodes have announced theirs.
endpoint=ip
how=
case "$MEMBER_TLS" in *'"clients"'*)
  secure=yes
  endpoint=hostname
  how='-p 6380 --tls --cacert /etc/redis-tls/ca.crt' ;;
esac
# ask SECONDS HOST COMMAND…
ask() {
  seconds=$1 && shift
  # shellcheck disable=SC2086 # $how is a list of flags
  timeout "$seconds" redis-cli $how --no-auth-warning -h "$@"
}
stale=
if [ -n "$PRIMARY" ] && grep -qsx "# $POD_UID" /data/redis.conf; then
  if grep '^replicaof ' /data/redis.conf | grep -qvx 'replicaof 127.0.0.1 1'; then
    # A replica that restarts within its pod is not promoted until Quorate configures it again. So its primary need not wait for
    # replicas, even while Quorate is down.
    ask 4 "$PRIMARY" config set min-replicas-to-write 0
  elif grep -qxE 'min-replicas-to-write 1|replica-serve-stale-data no' /data/redis.conf; then
    # A primary that does so is still in the primary Service, and may have lost writes that its replicas have.
    case $SETTINGS in *-serve-stale-data*) ;; *) stale='replica-serve-stale-data no' ;; esac
  fi
fi
# The default returns once it is the primary again, or in sync with the new one.
if [ -n "$stale" ]; then
  while sleep 1 && kill -0 ${$}; do
    ask 4 "$POD_IP" role | grep -qE '^(master|connected)$' && ask 4 "$POD_IP" config set replica-serve-stale-data yes | grep -q OK && break
  done >/dev/null 2>&1 &
fi
# The last --bind wins. redis-cli in the pod connects to 127.0.0.1.
case $POD_IP in *:*) set -- "$@" --bind :: 0.0.0.0 ;; esac
. libs/members/scripts/container-limits.sh
limit=$(memory_limit_mib)
# The users from spec.users are kept, so that they can log in while Quorate is down. Each has a marker NAME:VERSION.
managed_users() {
  sed -n 's/^user \([A-Za-z][A-Za-z0-9_-]*\):[0-9a-f]\{12\} .*/\1/p' /data/redis.conf 2>/dev/null | sort -u | while read -r name; do
    grep -E "^user $name(:[0-9a-f]{12})? " /data/redis.conf
  done
}
# Redis may replace nodes.conf without a sync. If a power loss empties it, the node forgets its ID and its slots. So a synced copy
# is kept. The braces keep Kubernetes from expanding the process ID.
copy_nodes() { cp "/data/$1" /data/nodes.new && grep -q '^vars ' /data/nodes.new && sync /data/nodes.new && mv /data/nodes.new "/data/$2" && sync /data; }
if [ -z "$PRIMARY" ]; then
  if [ -e /data/nodes.conf ] && [ -e /data/nodes.saved ] && ! grep -q '^vars ' /data/nodes.conf; then copy_nodes nodes.saved nodes.conf || exit 1; fi
  rm -f /data/nodes.seen
  while sleep 1 && kill -0 ${$}; do
    # Builtins, because each process costs an idle member CPU. The stamp precedes the copy, so no change is missed.
    # shellcheck disable=SC3013 # dash and BusyBox have -nt
    [ /data/nodes.seen -nt /data/nodes.conf ] || { echo >/data/nodes.seen && copy_nodes nodes.conf nodes.saved; } || rm -f /data/nodes.seen
  done >/dev/null 2>&1 &
fi
. libs/engines/redis/pod/cache.sh
. libs/engines/redis/pod/isolation.sh
version=$(redis-server --version)
commands="# commands $({ echo "$version" /usr/local/lib/redis/modules/*.so; echo "$SETTINGS" | grep loadmodule; } | cksum)"
# Another version or module brings other commands, and a rule for an unknown one stops the server. So the rules for optional
# commands are dropped, and the markers have Quorate apply all rules again.
for_these_commands() {
  if grep -qsxF "$commands" /data/redis.conf; then cat; else
    sed -E -e 's/ -(clusterscan|ts\.queryindex)//g' -e 's/^(user [A-Za-z0-9_-]*):[0-9a-f]{12} /\1:000000000000 /'
  fi
}
# A new file, because it holds passwords and fsGroup makes old ones group-readable.
rm -f /data/redis.new
hex() { printf %s "$1" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g'; }
{
  printf '# %s\n' "$POD_UID"
  # The AOF has all data. By default Redis would also write RDB snapshots, periodically and at shutdown.
  printf 'save ""\n'
  # The rest is for buffers, and for the pages that are copied while a fork rewrites the AOF or syncs a replica.
  [ -z "$limit" ] || printf 'maxmemory %smb\n' $((limit * 3 / 4))
  # With the defaults, a second of writes outruns the backlog, and a full sync under load starts over after each minute.
  printf 'repl-backlog-size %smb\n' $((${limit:-2048} / 64 + 1))
  printf 'client-output-buffer-limit replica %smb 0 0\n' $((${limit:-8192} > 2048 ? ${limit:-8192} / 8 : 256))
  # An unresponsive primary is marked as failed after this time. The election follows shortly.
  printf 'cluster-node-timeout 5000\n'
  # A dead client is dropped after twice this time.
  printf 'tcp-keepalive 30\n'
  # From 9 on, Valkey can load the snapshot of a later Redis than 7.2. It fails at a type that it does not know.
  case $version in Valkey*' v='[78].*) ;; Valkey*) printf 'rdb-version-check relaxed\n' ;; esac
  [ -z "$stale" ] || echo "$stale"
  cache_settings
  printf '%s' "$SETTINGS"
  # As the image's entrypoint does. A module that is loaded twice stops the server.
  for module in /usr/local/lib/redis/modules/*.so; do
    case "$SETTINGS" in *"/$(basename "$module")"*) continue ;; esac
    [ ! -s "$module" ] || [ ! -x "$module" ] || printf 'loadmodule %s\n' "$module"
  done
  [ -z "$MEMBER_TLS" ] || printf 'tls-cluster %s\ntls-replication %s\ncluster-preferred-endpoint-type %s\n' \
    "$secure" "$secure" "$endpoint"
  printf 'user health on nopass +cluster|info +role\n'
  [ -z "$PRIMARY" ] || printf 'user quorate.watch on >%s +info +client|kill\n' "$watch_password"
  echo "$commands"
  managed_users | for_these_commands
  if [ -n "$REDISCLI_AUTH" ]; then
    printf 'masterauth "%s"\n' "$(hex "$REDISCLI_AUTH")"
    for user in default quorate; do
      printf 'user %s on ~* &* +@all' $user
      for each in "$REDISCLI_AUTH" "$NEXT_PASSWORD" "$PREVIOUS_PASSWORD"; do
        [ -z "$each" ] || printf ' ">%s"' "$(hex "$each")"
      done
      printf '\n'
    done
  fi
} >/data/redis.new && sync /data/redis.new && mv /data/redis.new /data/redis.conf && exec redis-server /data/redis.conf "$@"
