# shellcheck shell=sh
# Runs pg_upgrade from "db" into "new". If it fails, the file upgrade-error has its words.

pg_upgrade_with() {
  rm -rf upgrade-error new/pg_upgrade_output.d ./*.txt
  options='-c config_file=/data/postgresql.conf -c log_statement=none -c log_min_duration_statement=-1 -c default_transaction_read_only=off -c max_worker_processes=0'
  "$NEW_PROGRAMS/pg_upgrade" --old-bindir=/data/old/programs --new-bindir="$NEW_PROGRAMS" --old-datadir=/data/db --new-datadir=/data/new \
    --username=postgres --socketdir=/data --link --old-options="$options" --new-options="$options" "$@" >upgrade.log 2>&1 && return
  {
    grep -E 'fatal$|\*failure\*' upgrade.log || tail -n 3 upgrade.log
    cat ./*.txt new/pg_upgrade_output.d/*/*.txt
    grep -hE 'ERROR|FATAL' pg_upgrade_*.log new/pg_upgrade_output.d/*/log/*
  } 2>/dev/null | tr -s ' \n' ' ' >upgrade-error
  return 1
}
