#!/bin/sh
# `kubectl drain` evicts a pod right after the cordon. A primary keeps serving until the switchover has detached its replicas,
# for at most $1 seconds. The archiver and pg_basebackup have no sync_priority.

PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
PGCONNECT_TIMEOUT=2 PGOPTIONS="-c search_path=pg_catalog -c statement_timeout=$1s" psql --username=quorate-admin --dbname=postgres --no-psqlrc --quiet \
  --command "DO 'BEGIN WHILE EXISTS (SELECT FROM pg_stat_replication WHERE sync_priority > 0) LOOP
    PERFORM pg_sleep(0.1), pg_stat_clear_snapshot(); END LOOP; END'" || true
