# shellcheck shell=sh
# For start.sh. A role has one password, so in a rotation the members' password changes at one moment, on the primary. The pod has both,
# and keeps in its password file the one that works where it must log in: a replica that has missed the change still has the old one.

# A replica logs in to its primary, a member that clones to the Service, and a primary to itself.
login_target() {
  if [ -e resync-source ]; then
    cat resync-source
  elif [ ! -e db/postmaster.pid ]; then
    echo "host=$PRIMARY"
  elif [ -e db/standby.signal ]; then
    sed -n "s/^primary_conninfo = '\(host=[^ ]*\( port=[0-9]*\)\{0,1\}\) .*/\1/p" db/postgresql.auto.conf | tail -n 1
  fi
}

logs_in() { PGPASSWORD=$1 psql --no-psqlrc --dbname="$target connect_timeout=2" --command= >/dev/null 2>&1; }

spare=${NEXT_MEMBERS_PASSWORD-}${PREVIOUS_MEMBERS_PASSWORD-}
[ -z "$spare" ] || (
  set +e
  present=$MEMBERS_PASSWORD
  while sleep 1 && kill -0 ${$}; do
    target=$(login_target)
    if logs_in "$present" || ! logs_in "$spare"; then continue; fi
    set -- "$spare" "$present"
    present=$1 spare=$2
    echo "*:*:*:*:$present" >passwords.new && mv passwords.new passwords
  done
) &
