# shellcheck shell=sh
# For start.sh. Where clients must use TLS, cqlsh does so unasked: the container's HOME is /data/conf.

if grep -q '^client_encryption_options: .*"optional":false' conf/cassandra.yaml; then
  mkdir -p conf/.cassandra
  printf '%s\n' '[connection]' 'ssl = true' '[ssl]' 'certfile = /etc/cassandra-tls/ca.crt' >conf/.cassandra/cqlshrc
fi
