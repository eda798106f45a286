# shellcheck shell=sh
# Sets $sasl_lines for zoo.cfg. With spec.password, a session must log in by SASL DIGEST-MD5: the scheme "digest" accepts any login.

# JAAS replaces ${name} in a value with the system property, once.
jaas_text() { printf %s "$1" | sed -z -e 's/[\\"]/\\&/g' -e 's/\n/\\n/g' -e 's/\r/\\r/g' -e 's/[$]/&{quorate.dollar}/g'; }

sasl_lines=
rm -f jaas.conf
if [ -n "${REQUIRES_PASSWORD-}" ]; then
  cat >jaas.conf <<JAAS
Server {
  org.apache.zookeeper.server.auth.DigestLoginModule required
  user_app="$(jaas_text "$QUORATE_PASSWORD")"
  user_quorate="$(jaas_text "$MEMBERS_PASSWORD")";
};
JAAS
  # FIPS mode, the default of newer versions, forbids DIGEST-MD5.
  sasl_lines='authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
sessionRequireClientSASLAuth=true
fips-mode=false'
  # These versions send a snapshot to anybody who has any permission on / (CVE-2025-58457).
  case $(echo /apache-zookeeper-*) in *-3.9.[0-3]-*) sasl_lines="$sasl_lines
admin.snapshot.enabled=false" ;; esac
fi
