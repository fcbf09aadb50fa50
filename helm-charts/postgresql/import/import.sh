#!/bin/bash
# shellcheck disable=SC2154  # sessions.sh sets the variables
# Imports a database: import.sh check | copy | finish | reopen | cancel | discard | file. Each may be killed and run again.
# The copy is a dump from the snapshot of a replication slot, so a subscription goes on where it ends.
set -euo pipefail
shopt -s inherit_errexit
here=$(dirname "$0") work=$(mktemp -d)
# shellcheck source=sessions.sh
. "$here/sessions.sh"
# shellcheck source=check.sh
. "$here/check.sh"
dump=(theirs pg_dump --no-owner --no-acl --no-tablespaces --encoding=UTF8) begin="BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;"
undo=:
trap 'code=$?; rm -rf "$work"; [ $code = 0 ] || { $undo; exit 1; }' EXIT

portable() { LC_ALL=C awk -f "$here/portable.awk"; }
schema_digest() { "${dump[@]}" --schema-only "$@" | portable | grep -avE '^(--|$)' | md5sum; }
# Runs SQL as the application's user. It may not use the commands of psql, which could read the superuser's password.
restore() { { echo "\\restrict $(od -An -N16 -tx1 /dev/urandom | tr -d ' ')"; portable; } | owner psql -Xqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse >/dev/null; }
# From the moment of this mark the service may have newer data than the source, and nothing is copied any more.
is_cut_over() {
  local marks
  marks=$(admin sql -d postgres <<<"SELECT count(*) FROM pg_shdescription WHERE description = :'name'") || exit 1
  [ "$marks" != 0 ]
}

unsubscribe() {
  admin sql <<<"SELECT format(statement, subname) FROM pg_subscription, unnest(ARRAY['ALTER SUBSCRIPTION %I DISABLE',
    'ALTER SUBSCRIPTION %I SET (slot_name = NONE)', 'DROP SUBSCRIPTION %I']) statement WHERE subname = :'name' \\gexec"
}
take_rights_back() { admin sql -d postgres <<<"ALTER ROLE :\"app\" NOBYPASSRLS; REVOKE SET ON PARAMETER session_replication_role FROM :\"app\""; }

clean_source() {
  [ -n "${SOURCE_HOST:-}" ] || return 0
  for _ in $(seq 10); do
    if theirs sql >/dev/null 2>"$work/clean" <<<"SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE starts_with(slot_name, :'name');
      SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = :'name';
      SELECT format('DROP PUBLICATION %I', pubname) FROM pg_publication WHERE pubname = :'name' \\gexec"; then return; fi
    ! grep -q '^psql: error' "$work/clean" || break
    sleep 1
  done
  stop "The source may still have the replication slot and the publication $name, and a slot fills its disk. $(<"$work/clean")"
}

empty() {
  admin sql -d postgres <<<"DROP DATABASE IF EXISTS :\"db\" WITH (FORCE); CREATE DATABASE :\"db\" OWNER :\"app\";
    ALTER ROLE :\"app\" BYPASSRLS; GRANT SET ON PARAMETER session_replication_role TO :\"app\""
}

# Creates what takes a superuser before anything of the source exists. Reads the schema.
create_extensions_and_roles() {
  local word='("([^"]|"")+"|[^ ",;]+)'
  LC_ALL=C grep -aE '^CREATE (EXTENSION|POLICY) ' >"$work/needs" || [ $? = 1 ]
  sed -nE "s/^CREATE EXTENSION (IF NOT EXISTS )?$word( WITH SCHEMA $word)?;\r?$/\2\t\5/p" "$work/needs" | while IFS=$'\t' read -r extension schema; do
    admin sql -v "extension=$extension" -v "schema=${schema:-public}" <<'SQL'
SELECT (parse_ident(:'extension'))[1] AS extension, (parse_ident(:'schema'))[1] AS schema, to_regnamespace(:'schema') IS NULL AS is_new \gset
SELECT EXISTS (SELECT FROM pg_available_extensions WHERE name = :'extension') AS is_available \gset
\if :is_available
  SELECT format('CREATE SCHEMA %I AUTHORIZATION %I', :'schema', :'app') WHERE :'is_new' \gexec
  CREATE EXTENSION IF NOT EXISTS :"extension" SCHEMA :"schema" CASCADE;
  SELECT format('GRANT ALL ON %s TO %I', unnest(extconfig)::regclass, :'app') FROM pg_extension WHERE extname = :'extension' \gexec
\else
  SELECT format('warning: The extension %s is left out, because this service lacks it.', :'extension');
\endif
SQL
  done
  sed -nE 's/ (USING|WITH CHECK) \(.*//; s/;\r?$//; s/^CREATE POLICY .* TO //p' "$work/needs" | { grep -oE "$word" || true; } | sort -u | while IFS= read -r role; do
    admin sql -v "role=$role" <<<"SELECT to_regrole(:'role') IS NULL AND lower(:'role') NOT IN ('public', 'current_user') AS is_new \\gset
      \\if :is_new
        SELECT format('CREATE ROLE %I', (parse_ident(:'role'))[1]) \\gexec
        SELECT format('warning: Policies name the role %s. It was created without a login.', :'role');
      \\endif"
  done
}

# Prints options of pg_dump that leave out the rows of the tables with these IDs.
without_rows() { theirs sql -0 <<<"$tables SELECT '--exclude-table-data=' || format('\"%s\".\"%s\"', replace(nspname, '\"', '\"\"'), replace(relname, '\"', '\"\"'))
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid IN ($1)"; }

# Replaces the database with the source as of a snapshot.
load() {
  local left_out
  without_rows "SELECT unnest(extconfig) FROM pg_extension WHERE extname <> ALL ('$(available)')" >"$work/left-out"
  mapfile -d '' left_out <"$work/left-out"
  empty
  "${dump[@]}" --schema-only "--snapshot=$1" | create_extensions_and_roles
  "${dump[@]}" "--snapshot=$1" "${left_out[@]}" | options="-c synchronous_commit=off" restore
}

# Prints a line for each table and for the large objects, with a checksum that does not depend on the order of the rows.
checksums() {
  local sum="count(*), sum((''x'' || left(md5(%s), 16))::bit(64)::bigint)"
  "$1" sql <<<"$begin ${2:+SET TRANSACTION SNAPSHOT '$2';}
    $tables SELECT format('SELECT $sum, %L FROM ONLY %s', format('convert_to(ROW(%s)::text, ''UTF8'')', (
      SELECT string_agg(quote_ident(attname), ',' ORDER BY attname) FROM pg_attribute WHERE attrelid = tables.oid AND attnum > 0 AND NOT attisdropped
    )), to_json(title), title) FROM tables \\gexec
    SELECT format('SELECT $sum, ''\"large objects\"'' FROM pg_largeobject_metadata', 'oid || md5(lo_get(oid))') \\gexec" | LC_ALL=C sort
}

# Takes the snapshots of the source and of this service; an empty one is the present.
compare() {
  local different
  echo "step: Comparing all rows by checksum"
  checksums theirs "$1" >"$work/theirs" &
  checksums admin "$2" >"$work/own"
  wait $!
  different=$(LC_ALL=C comm -3 "$work/theirs" "$work/own" | cut -d'|' -f3- | sort -u | sed 's/^"//; s/"$//' | paste -sd, | cut -c-300)
  [ -z "$different" ] || stop "The copy differs from the source in $different.${3:-}"
  awk -F'|' '!/"large objects"$/ {rows += $1} END {printf "note: %d tables with %.0f rows, and the large objects, are equal by checksum.\n", NR - 1, rows}' "$work/own"
}

analyze() { owner sql <<<"SET client_min_messages = error; ANALYZE"; }

copy() {
  local slot=${name}_$RANDOM began snapshot
  ! is_cut_over || stop "This import was finished already."
  unsubscribe 2>/dev/null || true  # a killed run may have left no database
  clean_source
  if [ "$FOLLOWS" = yes ]; then
    theirs sql <<<"$tables SELECT format('CREATE PUBLICATION %I %s', :'name', 'FOR TABLE ' || string_agg('ONLY ' || title, ', ')) FROM tables WHERE is_followed \\gexec"
    echo "step: Waiting for the transactions that are open at the source"
    # A temporary slot ends with this script, however that ends.
    hold "CREATE_REPLICATION_SLOT $slot TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT;" theirs sql -d replication=database
    snapshot=$(cut -d'|' -f3 <<<"$held")
  else
    hold "$begin SELECT pg_export_snapshot();" theirs sql
    snapshot=$held
  fi
  echo "step: Copying the schema and the rows"
  began=$SECONDS
  load "$snapshot"
  echo "note: The copy took $((SECONDS - began)) s."
  [ "$FOLLOWS" = yes ] || echo "pause: $((SECONDS - began + 3))"
  compare "$snapshot" ""
  analyze
  [ "$FOLLOWS" != yes ] || subscribe "$slot" "$(schema_digest "--snapshot=$snapshot")"
}

# With synchronous replicas the source must keep each change until they have it too.
subscribe() {
  local login='' setting
  for setting in "host=$SOURCE_HOST" "port=${SOURCE_PORT:-5432}" "user=$SOURCE_USER" "password=$SOURCE_PASSWORD" \
    "dbname=${SOURCE_DATABASE:-$SOURCE_USER}" "sslmode=${SOURCE_SSLMODE:-prefer}" connect_timeout=10; do
    setting=${setting//\\/\\\\} setting=${setting//\'/\\\'} login+="${setting%%=*}='${setting#*=}' "
  done
  theirs sql >/dev/null <<<"SELECT pg_copy_logical_replication_slot('$1', :'name', false)"
  LOGIN=$login admin sql -v "digest=$2" <<<"\\getenv login LOGIN
    SELECT CASE current_setting('synchronous_standby_names') WHEN '' THEN 'off' ELSE 'on' END AS durability \\gset
    CREATE SUBSCRIPTION :name CONNECTION :'login' PUBLICATION :name WITH (create_slot = false, copy_data = false, synchronous_commit = :'durability');
    COMMENT ON SUBSCRIPTION :name IS :'digest'"
}

# Returns once this service has applied all that the source has committed. Takes the seconds that this may go on without progress.
catch_up() {
  local mark left least='' since=$SECONDS
  mark=$(theirs sql <<<"SET synchronous_commit = local; SELECT pg_logical_emit_message(true, :'name', '')")
  while left=$(theirs sql <<<"SELECT '$mark' - confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = :'name'"); do
    [ -n "$left" ] || stop "The source has lost the replication slot. Start the import again."
    [ "$left" -gt 0 ] || return 0
    [ "$left" = "$least" ] || least=$left since=$SECONDS
    [ $((SECONDS - since)) -lt "$1" ] || stop "This service has applied nothing for $1 seconds. Its logs say why."
    sleep 0.1
  done
  return 1
}

# The spelling "yes" tells this setting from one that the database had before.
fence() {
  theirs sql >/dev/null <<<"SELECT format('ALTER DATABASE %I SET default_transaction_read_only = yes', datname)
      FROM pg_database WHERE datname = current_database() AND pg_has_role(datdba, 'USAGE') \\gexec
    SELECT pg_sleep(0.2);  -- for sessions that were starting
    $others SELECT coalesce(array_agg(pid), '{}') AS ended, count(pg_terminate_backend(pid)) FROM others WHERE can_end \\gset
    SELECT format('DO \$\$BEGIN WHILE EXISTS (SELECT FROM pg_stat_activity WHERE pid = ANY (%L)) LOOP
      PERFORM pg_sleep(0.02), pg_stat_clear_snapshot(); END LOOP; END\$\$', :'ended') \\gexec"
}

reopen() {
  ! is_cut_over || return 0
  [ -n "${SOURCE_HOST:-}" ] || return 0
  theirs sql <<<"SELECT format('ALTER DATABASE %I RESET default_transaction_read_only', datname) FROM pg_database d JOIN pg_db_role_setting ON setdatabase = d.oid
    WHERE datname = current_database() AND setrole = 0 AND 'default_transaction_read_only=yes' = ANY (setconfig) \\gexec"
}

refuse_other_writers() {
  local users
  users=$(theirs sql <<<"$others SELECT string_agg(DISTINCT rolname, ', ') FROM others WHERE NOT can_end AND NOT rolsuper")
  [ -z "$users" ] || stop "These users have sessions at the source that the import may not end: $users. Stop those clients first."
  [ "$(theirs sql <<<"SELECT count(*) FROM pg_prepared_xacts WHERE database = current_database()")" = 0 ] || stop "The source has prepared transactions."
}

# What replication does not carry: sequences, large objects, and the tables that are not published.
copy_the_rest() {
  local published="SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = :'name'" left_out
  without_rows "$published UNION SELECT unnest(extconfig) FROM pg_extension" >"$work/left-out"
  mapfile -d '' left_out <"$work/left-out"
  {
    theirs sql <<<"$tables SELECT format('DELETE FROM ONLY %s;', title) FROM tables WHERE oid NOT IN ($published)"
    echo "SELECT format('SELECT lo_unlink(%s)', oid) FROM pg_catalog.pg_largeobject_metadata \\gexec"
  } | options="-c session_replication_role=replica -c synchronous_commit=off" owner sql >/dev/null
  "${dump[@]}" --data-only "${left_out[@]}" 2> >(grep -vE 'circular|^pg_dump: (detail|hint): ' >&2) |
    options="-c session_replication_role=replica -c synchronous_commit=off" restore
}

end_import() {
  unsubscribe
  take_rights_back
  clean_source
  [ "$FOLLOWS" != yes ] || owner sql <<<"SELECT format('REFRESH MATERIALIZED VIEW %s', oid::regclass) FROM pg_class
    WHERE relkind = 'm' AND relispopulated AND pg_has_role(relowner, 'USAGE') ORDER BY oid \\gexec"
  [ "$FOLLOWS" = yes ] || analyze
  echo "finished: yes"
}

finish() {
  local began
  if is_cut_over; then
    end_import
    echo "warning: The end was interrupted after the cut-over, so the rows were not compared again."
    return
  fi
  undo=reopen
  refuse_other_writers
  if [ "$FOLLOWS" = yes ]; then
    [ "$(admin sql <<<"SELECT obj_description(oid, 'pg_subscription') FROM pg_subscription WHERE subname = :'name'")" = "$(schema_digest)" ] ||
      stop "The schema of the source has changed since the copy. Start the import again."
    echo "step: Catching up"
    for _ in 1 2 3 4 5; do began=$SECONDS; catch_up 120; [ $((SECONDS - began)) -gt 2 ] || break; done
  fi
  echo "step: Writes pause"
  began=${EPOCHREALTIME/[.,]/}
  fence
  refuse_other_writers
  if [ "$FOLLOWS" = yes ]; then catch_up 20; copy_the_rest; else hold "$begin SELECT pg_export_snapshot();" theirs sql; load "$held"; fi
  # The commit waits for all that was written before it. The snapshot lets clients write during the comparison.
  hold "$begin SELECT pg_export_snapshot();" admin sql
  admin sql <<<"SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname) FROM pg_subscription WHERE subname = :'name' \\gexec
    COMMENT ON DATABASE :\"db\" IS :'name'"
  began=$(((${EPOCHREALTIME/[.,]/} - began) / 100000))
  echo "cut-over: $((began / 10)).$((began % 10))"
  end_import
  compare "" "$held" " A client has written to the source after it became read-only, or to this service before the cut-over."
}

case $1 in
  check) check_source ;;
  copy | finish) "$1" ;;
  reopen) if is_cut_over; then end_import; else reopen; fi ;;
  cancel | discard)
    (unsubscribe) || true  # the source comes first, also while this service is down
    clean_source
    if is_cut_over; then end_import; exit; fi
    reopen
    [ "$1" = cancel ] || empty
    unsubscribe
    take_rights_back ;;
  file)
    check_file | tee "$work/check"
    ! grep -q '^blocker' "$work/check" || exit 1
    echo "step: Loading the file"
    empty
    unpacked --schema-only | create_extensions_and_roles
    unpacked | restore
    FOLLOWS=no end_import ;;
esac
