/**
 * How a server gets the data of one of another major version, which still takes writes: first the definitions, then all rows and each
 * change of them (PostgreSQL, "Logical Replication"), and at last what that leaves out. Texts for shells and servers. Pure.
 */

/** Publications, subscriptions and slots are called so, or begin so. */
export const upgradeName = 'quorate_upgrade';

/**
 * In the settings of members whose data is to be brought to another major version: they look what is in the way. How much of their log
 * they may have to keep meanwhile follows.
 */
export const upgradeLine = '# another major version is to come';

/** A server that has this writes its log also for those who cannot read its files. */
export const logicalLine = `wal_level = 'logical'`;

/** So many databases can be followed at once: each takes a worker, and one more copies tables. */
export const mostDatabases = 6;

const isOwn = `nspname !~ '^pg_' AND nspname <> 'information_schema'
  AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e')`;
const tables = 'pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace';
const isTable = `relkind = 'r' AND relpersistence = 'p' AND ${isOwn}`;
const tableName = `format('%I.%I', nspname, relname)`;

/** What a database has that is not brought along, with what to do about it; and whether it has tables. */
export const obstaclesIn = `SELECT EXISTS (SELECT FROM ${tables} WHERE ${isTable}) AS "hasTables", ARRAY(
  SELECT format('%s has no key: ALTER TABLE %1$s REPLICA IDENTITY FULL', ${tableName}) FROM ${tables}
    WHERE ${isTable} AND (relreplident = 'n' OR relreplident = 'd'
      AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary))
  UNION ALL SELECT format('%s is unlogged: truncate it, or ALTER TABLE %1$s SET LOGGED', ${tableName}) FROM ${tables}
    WHERE relkind = 'r' AND relpersistence = 'u' AND ${isOwn} AND pg_relation_size(pg_class.oid) > 0
  UNION ALL SELECT format('%s is a materialized view: drop it, and make it again afterwards', ${tableName}) FROM ${tables}
    WHERE relkind = 'm' AND ${isOwn}
  UNION ALL SELECT format('the extension %s has data of its own: drop it, and make it again afterwards', extname)
    FROM pg_extension WHERE extconfig IS NOT NULL
  UNION ALL SELECT 'it has large objects: keep them as bytea' WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
) AS obstacles`;

/** How many tables a database has yet to copy. */
export const uncopiedIn = `SELECT count(*)::int AS left FROM pg_subscription_rel JOIN pg_subscription ON pg_subscription.oid = srsubid
  WHERE starts_with(subname, '${upgradeName}') AND srsubstate <> 'r'`;

/** For shells in the folder of the data: all that is defined on the server at $primary, and how to reach one of its databases. */
const reading = String.raw`
dump() { pg_dumpall --dbname="$primary" --schema-only --file="$1"; }
# Without what each dump has of its own, and what an upgrade adds.
definitions() { sed -E -e '/^(--)?$/d' -e '/^\\(un)?restrict /d' -e '/${upgradeName}/d' "$1"; }
at_database() { printf "%s dbname='%s'" "$primary" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }
ask() { psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 "$@"; }
`;

/** The shell of a server that begins so, with an empty database in the folder `new`. It goes on by itself whenever it runs. */
export const subscribe = String.raw`
  ${reading}
  printf %s "$primary" >source
  ask "$primary" --command "SELECT datname FROM pg_database WHERE datallowconn AND datname <> 'template1' ORDER BY oid" >databases
  while IFS= read -r database; do
    ask "$(at_database "$database")" --command "DROP PUBLICATION IF EXISTS ${upgradeName}" </dev/null
  done <databases
  ask "$primary" --command "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
    WHERE starts_with(slot_name, '${upgradeName}')"
  dump schema.sql
  # Passwords are in it, and a log is read by others.
  pg_ctl start --wait --timeout=600 --pgdata=new --options="-c config_file=$PWD/postgresql.conf -c hba_file=$PWD/pg_hba.conf \
    -c listen_addresses= -c unix_socket_directories=$PWD/new -c log_statement=none -c log_min_duration_statement=-1 \
    -c log_min_error_statement=panic"
  grep -vx 'CREATE ROLE postgres;' schema.sql >load.sql
  ask --host="$PWD/new" --username=postgres --dbname=postgres --file=load.sql >/dev/null
  rm load.sql
  cat >obstacles.sql <<'SQL'
SELECT unnest(obstacles) FROM (${obstaclesIn}) AS found;
SQL
  count=0
  last=$(tail -n 1 databases)
  while IFS= read -r database; do
    # With a table that has no key, clients could change nothing in it any more.
    found=$(ask "$(at_database "$database")" --file=obstacles.sql </dev/null)
    [ -z "$found" ] || { echo "$found"; exit 1; }
    # Where no database has any, one is followed all the same: by that it is known whether the rest has come.
    [ "$(ask "$(at_database "$database")" --command "SELECT EXISTS (SELECT FROM ${tables} WHERE ${isTable})" </dev/null)" = t ] ||
      { [ $count = 0 ] && [ "$database" = "$last" ]; } || continue
    ask "$(at_database "$database")" <<SQL
CREATE PUBLICATION ${upgradeName};
SELECT 'ALTER PUBLICATION ${upgradeName} ADD TABLE ONLY ' || ${tableName} FROM ${tables} WHERE ${isTable} \gexec
SQL
    count=$((count + 1))
    ask --host="$PWD/new" --dbname="$(printf "dbname='%s'" "$(printf %s "$database" | sed "s/['\\\\]/\\\\&/g")")" \
      --set=source="$(at_database "$database") passfile=$PGPASSFILE" <<SQL
CREATE SUBSCRIPTION ${upgradeName}_$count CONNECTION :'source' PUBLICATION ${upgradeName};
SQL
  done <databases
  pg_ctl stop --wait --timeout=600 --pgdata=new --mode=fast
`;

/** It ends with this where something was defined anew since then. */
export const changedCode = 3;

/**
 * The same shell when nobody writes there any more. Of a worker that was asleep, it changes nothing on a server that leads already: from
 * then on there is no file `source`. It may run twice at a time.
 */
export const bringRest = (folder: string, againFile: string): string => String.raw`
set -e
cd ${folder}
primary=$(cat source)
trap 'rm -f now.$$.sql sequences.$$.sql' EXIT
${reading}
dump now.$$.sql
[ "$(definitions now.$$.sql)" = "$(definitions schema.sql)" ] || {
  # Its next start begins with what is defined by now.
  mv source outdated
  touch ${againFile}
  kill -INT "$(head -n 1 db/postmaster.pid)"
  exit ${changedCode}
}
# Numbers that a sequence may have given without a word in the log are passed over.
while IFS= read -r database; do
  ask "$(at_database "$database")" >sequences.$$.sql <<'SQL'
SELECT format('SELECT format(%L, %L, LEAST(GREATEST(last_value::numeric + log_cnt * %s, %s), %s), is_called) FROM %I.%I',
  'SELECT setval(%L, %s, %L) WHERE EXISTS (SELECT FROM pg_subscription WHERE starts_with(subname, ''${upgradeName}''));',
  format('%I.%I', schemaname, sequencename), increment_by, min_value, max_value, schemaname, sequencename) FROM pg_sequences \gexec
SQL
  ask --dbname="$(printf "dbname='%s'" "$(printf %s "$database" | sed "s/['\\\\]/\\\\&/g")")" --file=sequences.$$.sql >/dev/null
done <databases`;
