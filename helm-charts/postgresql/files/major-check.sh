#!/bin/bash
# Prints a line for each thing on this server that blocks a change of the major version, and then fails: major-check.sh upgrade | back
# It only reads. pg_upgrade --check cannot run here: it needs the programs of both versions.
set -euo pipefail
shopt -s inherit_errexit
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh

ask() {
  PGDATABASE=$1 PGOPTIONS="-c default_transaction_read_only=on -c search_path=pg_catalog -c statement_timeout=0" \
    psql -XAtq -v ON_ERROR_STOP=1 -h $socket -U postgres
}

of_server() {
  ask postgres <<'SQL'
SELECT format('The prepared transaction %L is open in the database %I. Commit it or roll it back.', gid, database) FROM pg_prepared_xacts;
SELECT format('The database %I accepts no connections. Allow them, or drop it.', datname)
  FROM pg_database WHERE datname <> 'template0' AND (NOT datallowconn OR datconnlimit = -2);
SELECT 'The database template0 accepts connections. Forbid them.' FROM pg_database WHERE datname = 'template0' AND datallowconn;
SELECT format('The tablespace %I is not converted. Move its tables to pg_default and drop it.', spcname) FROM pg_tablespace WHERE oid >= 16384;
SQL
}

of_database() {
  # Patroni starts even the primary as a replica first, which empties unlogged tables. So only a single server keeps their rows.
  [ -z "${SCOPE:-}" ] || ask "$1" <<'SQL'
SELECT format('The unlogged table %s in the database %I would be emptied, because the service has several servers. Make it logged, or TRUNCATE it.',
    oid::regclass, current_database())
  FROM pg_class WHERE relpersistence = 'u' AND relkind = 'r' AND pg_relation_size(oid) > 0;
SQL
  ask "$1" <<'SQL'
WITH RECURSIVE made_of(whole, part) AS (
  SELECT oid, typbasetype FROM pg_type WHERE typtype = 'd'
  UNION ALL SELECT oid, typelem FROM pg_type WHERE typelem <> 0
  UNION ALL SELECT rngtypid, rngsubtype FROM pg_range
  UNION ALL SELECT reltype, atttypid FROM pg_class JOIN pg_attribute ON attrelid = oid WHERE reltype <> 0 AND NOT attisdropped
), unstable(type) AS (
  SELECT oid FROM pg_type WHERE oid < 16384 AND (typtype = 'c' OR typname IN
    ('regcollation', 'regconfig', 'regdictionary', 'regnamespace', 'regoper', 'regoperator', 'regproc', 'regprocedure'))
  UNION SELECT whole FROM made_of JOIN unstable ON part = type
)
SELECT format('The column %s.%I in the database %I has the type %s, which pg_upgrade cannot convert. Change it to text, or drop it.',
    oid::regclass, attname, current_database(), atttypid::regtype)
  FROM pg_class JOIN pg_attribute ON attrelid = oid JOIN unstable ON atttypid = type
  WHERE oid >= 16384 AND relkind IN ('r', 'm', 'i') AND relpersistence <> 't' AND NOT attisdropped;

SELECT format('The column %s.%I in the database %I allows NULL, and that of its parent table does not. Set it NOT NULL.',
    inhrelid::regclass, child.attname, current_database())
  FROM pg_inherits JOIN pg_attribute parent ON parent.attrelid = inhparent
  JOIN pg_attribute child ON child.attrelid = inhrelid AND child.attname = parent.attname
  WHERE parent.attnum > 0 AND parent.attnotnull AND NOT child.attnotnull;

SELECT format('The %s in the database %I uses %s.%I, which 18 does not have. Drop it.',
    replace(pg_describe_object(classid, objid, 0), 'rule _RETURN on ', ''), current_database(), attrelid::regclass, attname)
  FROM pg_depend JOIN pg_attribute ON refclassid = 'pg_class'::regclass AND attrelid = refobjid AND attnum = refobjsubid
  WHERE objid >= 16384
    AND attrelid::regclass || '.' || attname ~ '^(pg_stat_wal\.wal_(write|sync)(_time)?|pg_stat_io\.op_bytes|pg_backend_memory_contexts\.parent)$';

SELECT format('A subscription still copies the table %s in the database %I. Wait until it has.', srrelid::regclass, current_database())
  FROM pg_subscription_rel WHERE srsubstate NOT IN ('i', 'r');
SQL
}

# The copy has no WAL of 17, but writes some of its own.
of_volume() {
  local needed free
  needed=$(ask postgres <<<"SELECT ceil(sum(pg_database_size(oid)) * 1.1 / 1048576) + 200 FROM pg_database")
  free=$(df -Pm "$VOLUME" | awk 'END {print $4}')
  [ "$free" -ge "$needed" ] || echo "The converted copy needs $needed MiB, and the volume of $HOSTNAME has $free MiB free. Expand the volume."
}

upgrade() {
  local database
  [ "${HOSTNAME##*-}" != 0 ] || of_volume
  ask postgres <<<"SELECT format('The logical replication slot %I may have changes that were not read. Let its reader catch up, then drop it.', slot_name)
    FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary"
  if [ "$(own "SELECT pg_is_in_recovery()")" = t ]; then
    [ -n "$(own "SELECT latest_end_lsn FROM pg_stat_wal_receiver")" ] ||
      echo "$HOSTNAME is neither the primary nor streaming from it. Wait for a replica to catch up; promote a standby first."
    return
  fi
  of_server
  ask postgres <<<"SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2" |
    while IFS= read -r database; do of_database "$database"; done
}

back() {
  [ "${HOSTNAME##*-}" != 0 ] || [ -s "$VOLUME/pgdata/PG_VERSION" ] ||
    echo "The volume of $HOSTNAME has no data of PostgreSQL 17. Restore a backup from before the upgrade as a new service."
}

case ${1:-} in
  upgrade | back) blockers=$("$1") ;;
  *) stop "major-check.sh upgrade | back" ;;
esac
[ -z "$blockers" ] || { echo "$blockers"; exit 1; }
