#!/bin/sh
# The client of `quorate shell`. It runs the class of zkCli.sh.

. libs/members/scripts/shell-login.sh
sasl=-Dzookeeper.sasl.client=false
if [ -n "$DB_PASSWORD" ]; then
  # JAAS replaces ${name} in a value with the system property, once.
  quoted=$(printf %s "$DB_PASSWORD" | sed -z -e 's/[\\"]/\\&/g' -e 's/\n/\\n/g' -e 's/\r/\\r/g' -e 's/[$]/&{quorate.dollar}/g')
  printf 'Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="%s" password="%s"; };\n' \
    "$DB_USER" "$quoted" >"$DB_DIR/jaas.conf"
  sasl=-Djava.security.auth.login.config=$DB_DIR/jaas.conf
fi
echo '<configuration><root level="OFF"/></configuration>' >"$DB_DIR/logback.xml"
# FIPS mode forbids DIGEST-MD5.
java -Xmx128m "$sasl" -Dquorate.dollar=\$ -Dzookeeper.fips-mode=false -Dlogback.configurationFile="$DB_DIR/logback.xml" \
  ${DB_CA:+-Dzookeeper.client.secure=true -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty} \
  ${DB_CA:+-Dzookeeper.ssl.trustStore.location="$DB_CA" -Dzookeeper.ssl.trustStore.type=PEM} \
  -cp "$(echo /apache-zookeeper-*/lib)/*" org.apache.zookeeper.ZooKeeperMain -server "$DB_HOST:$DB_PORT" "$@"
