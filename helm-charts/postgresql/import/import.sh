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
# shellcheck source=load.sh
. "$here/load.sh"
# shellcheck source=source.sh
. "$here/source.sh"
begin="BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;"
undo=:
trap 'code=$?; rm -rf "$work"; [ $code = 0 ] || { $undo; exit 1; }' EXIT

unsubscribe() {
  admin sql <<<"SELECT format(statement, subname) FROM pg_subscription, unnest(ARRAY['ALTER SUBSCRIPTION %I DISABLE',
    'ALTER SUBSCRIPTION %I SET (slot_name = NONE)', 'DROP SUBSCRIPTION %I']) statement WHERE subname = :'name' \\gexec"
}
rights_taken="SELECT format('ALTER ROLE %I NOBYPASSRLS', rolname) FROM pg_roles WHERE rolbypassrls AND NOT rolsuper AND pg_has_role(:'app', oid, 'USAGE') \\gexec
  REVOKE SET ON PARAMETER session_replication_role FROM :\"app\"; DROP ROLE IF EXISTS :name;"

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

drop_copy() {
  require check_target
  admin sql -d postgres <<<"$(marking copy partial) $(marking operation "${OPERATION_ID:-}") GRANT SET ON PARAMETER session_replication_role TO :\"app\""
  drop_database "$APP_DATABASE"
}

# The declared extensions and rights went with the former database.
declare_again() { [ ! -e /etc/postgresql/conf/declare.sh ] || PGHOST=$HOST bash /etc/postgresql/conf/declare.sh inside "$APP_DATABASE"; }

# Prints options of pg_dump that leave out the rows of the tables with these IDs. Each option costs it requests, so one has many names.
without_rows() {
  theirs sql -0 <<<"SELECT format('--exclude-table-data=\"%s\".(%s)', replace(nspname, '\"', '\"\"'), string_agg('\"' || replace(relname, '\"', '\"\"') || '\"', '|'))
    FROM (SELECT relname, relnamespace, row_number() OVER () / 200 AS batch FROM pg_class WHERE oid IN ($1)) c
    JOIN pg_namespace n ON n.oid = relnamespace GROUP BY nspname, batch"
}

# Replaces the database with the source as of a snapshot.
load_source() {
  local left_out
  without_rows "SELECT unnest(extconfig) FROM pg_extension WHERE extname <> ALL ('$(available)')" >"$work/left-out"
  mapfile -d '' left_out <"$work/left-out"
  survey_source "--snapshot=$1"
  drop_copy
  load dump "--snapshot=$1" "${left_out[@]}"
  mark owner "$source_owner"
  compare_catalogs
  declare_again
}

# Prints a line for each table and for the large objects, with a checksum that does not depend on the order of the rows.
checksums() {
  local sum="count(*), sum((''x'' || left(md5(%s), 16))::bit(64)::bigint)" as_of="SET TRANSACTION SNAPSHOT '$2';"
  "$1" sql <<<"$begin ${2:+$as_of}
    $tables SELECT format('SELECT $sum, %L FROM ONLY %s', format('convert_to(ROW(%s)::text, ''UTF8'')', (
      SELECT string_agg(quote_ident(attname), ',' ORDER BY attname) FROM pg_attribute WHERE attrelid = tables.oid AND attnum > 0 AND NOT attisdropped
    )), to_json(title), title) FROM tables \\gexec
    SELECT format('SELECT $sum, ''\"large objects\"'' FROM pg_largeobject_metadata', 'oid || md5(lo_get(oid))') \\gexec" | LC_ALL=C sort
}

# Takes the moment in words, and the snapshots of the source and of this service; an empty one is the present. Reading a table may run
# functions of the source, so it is read by a user who is no superuser, and from whom no policy hides a row.
compare() {
  local different
  echo "step: Comparing all rows by checksum"
  LOGIN=$(<"$auth/password") admin sql <<<"\\getenv password LOGIN
    DROP ROLE IF EXISTS :name; CREATE ROLE :name LOGIN BYPASSRLS PASSWORD :'password' IN ROLE :\"app\""
  checksums theirs "$2" >"$work/theirs" &
  login=$name options="-c search_path=pg_catalog" checksums owner "$3" >"$work/own"
  wait $!
  admin sql <<<"DROP ROLE :name"
  different=$(LC_ALL=C comm -3 "$work/theirs" "$work/own" | cut -d'|' -f3- | sort -u | sed 's/^"//; s/"$//' | paste -sd, | cut -c-300)
  [ -z "$different" ] || stop "blocker: At the $1, this service differs from the source in $different. Has a client written to the wrong one?"
  awk -F'|' -v at="$1" '!/"large objects"$/ {rows += $1}
    END {printf "note: At the %s, %d tables with %.0f rows and the large objects are equal by checksum.\n", at, NR - 1, rows}' "$work/own"
}

analyze() { owner sql <<<"SET client_min_messages = error; ANALYZE"; }

copy() {
  local slot=${name}_$RANDOM began snapshot
  require check_target
  unsubscribe 2>/dev/null || true  # a killed run may have left no database
  reopen
  clean_source
  exclude_source_schemas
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
  load_source "$snapshot"
  echo "note: The copy took $((SECONDS - began)) s."
  [ "$FOLLOWS" = yes ] || echo "pause: $((SECONDS - began + 3))"
  compare copy "$snapshot" ""
  analyze
  [ "$FOLLOWS" != yes ] || subscribe "$slot" "$(schema_digest "--snapshot=$snapshot")"
  mark copy whole
}

# With synchronous replicas the source must keep each change until they have it too.
subscribe() {
  local connection='' setting
  for setting in "host=$SOURCE_HOST" "port=${SOURCE_PORT:-5432}" "user=$SOURCE_USER" "password=$SOURCE_PASSWORD" \
    "dbname=${SOURCE_DATABASE:-$SOURCE_USER}" "sslmode=${SOURCE_SSLMODE:-prefer}" connect_timeout=10; do
    setting=${setting//\\/\\\\} setting=${setting//\'/\\\'} connection+="${setting%%=*}='${setting#*=}' "
  done
  theirs sql >/dev/null <<<"SELECT pg_copy_logical_replication_slot('$1', :'name', false)"
  LOGIN=$connection admin sql -v "digest=$2" <<<"\\getenv login LOGIN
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

# A session keeps the setting that it began with, so after a change all are ended.
set_read_only() {
  theirs sql >/dev/null <<<"SELECT format('ALTER DATABASE %I $1', datname) FROM pg_database WHERE datname = current_database() AND pg_has_role(datdba, 'USAGE') \\gexec
    SELECT pg_sleep(0.2);  -- for sessions that were starting
    $others SELECT coalesce(array_agg(pid), '{}') AS ended, count(pg_terminate_backend(pid)) FROM others WHERE can_end \\gset
    SELECT format('DO \$\$BEGIN WHILE EXISTS (SELECT FROM pg_stat_activity WHERE pid = ANY (%L)) LOOP
      PERFORM pg_sleep(0.02), pg_stat_clear_snapshot(); END LOOP; END\$\$', :'ended') \\gexec"
}

# A source that somebody else has made read-only stays so.
fence() {
  local is_open
  is_open=$(theirs sql <<<"SELECT count(*) = 0 FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) setting
    WHERE datname = current_database() AND setrole = 0 AND setting ~* '^default_transaction_read_only=(on|t|y|1)'")
  [ "$is_open" = f ] || mark fence up
  [ "$(marked fence)" != up ] || undo=unfence
  set_read_only "SET default_transaction_read_only = on"
}
unfence() { set_read_only "RESET default_transaction_read_only"; mark fence down; }

reopen() {
  local fence copy
  fence=$(marked fence)
  copy=$(marked copy)
  [[ $fence != up || $copy = live || -z ${SOURCE_HOST:-} ]] || unfence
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
  local withheld="FROM tables, unnest(ARRAY['INSERT', 'DELETE']) privilege WHERE NOT has_table_privilege(oid, privilege)" revocations
  local options="-c session_replication_role=replica -c synchronous_commit=off"
  without_rows "$published UNION SELECT unnest(extconfig) FROM pg_extension" >"$work/left-out"
  mapfile -d '' left_out <"$work/left-out"
  source_owner=$(marked owner)
  mark copy partial
  # An owner may have revoked its own privileges, as on a table that is only appended to.
  revocations=$(owner sql <<<"$tables SELECT format('REVOKE %s ON %s FROM %s;', privilege, title, relowner::regrole) $withheld")
  [ -z "$revocations" ] || owner sql <<<"$tables SELECT format('GRANT %s ON %s TO %s', privilege, title, relowner::regrole) $withheld \\gexec"
  theirs sql <<<"$tables SELECT format('DELETE FROM ONLY %s;', title) FROM tables WHERE oid NOT IN ($published)" | restore
  owner sql >/dev/null <<<"SELECT format('SELECT pg_catalog.lo_unlink(%s)', oid) FROM pg_catalog.pg_largeobject_metadata \\gexec"
  dump --data-only "${left_out[@]}" 2> >(grep -vE 'circular|^pg_dump: (detail|hint): ' >&2) | restore
  [ -z "$revocations" ] || owner sql <<<"$revocations"
}

cut_over() {
  admin sql -1 -f - <<<"SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname) FROM pg_subscription WHERE subname = :'name' \\gexec
    $rights_taken $(marking copy live)"
}

end_import() {
  unsubscribe
  admin sql <<<"$rights_taken"
  clean_source
  # The load has filled them past all policies.
  options="-c row_security=on" owner sql -v "follows=$FOLLOWS" <<<"SELECT format('REFRESH MATERIALIZED VIEW %s', oid::regclass) FROM pg_class
    WHERE relkind = 'm' AND relispopulated AND pg_has_role(relowner, 'USAGE') AND (:'follows' OR EXISTS (SELECT FROM pg_class WHERE relrowsecurity))
    ORDER BY oid \\gexec" || echo "warning: Not all materialized views could be refreshed."
  [ "$FOLLOWS" = yes ] || analyze
  echo "finished: yes"
}

finish() {
  local began digest
  undo=reopen
  exclude_source_schemas
  refuse_other_writers
  if [ "$FOLLOWS" = yes ]; then
    digest=$(schema_digest)
    [ "$(admin sql <<<"SELECT obj_description(oid, 'pg_subscription') FROM pg_subscription WHERE subname = :'name'")" = "$digest" ] ||
      stop "The schema of the source has changed since the copy. Start the import again."
    echo "step: Catching up"
    for _ in 1 2 3 4 5; do began=$SECONDS; catch_up 120; [ $((SECONDS - began)) -gt 2 ] || break; done
  fi
  echo "step: Writes pause"
  began=${EPOCHREALTIME/[.,]/}
  fence
  refuse_other_writers
  if [ "$FOLLOWS" = yes ]; then catch_up 20; copy_the_rest; else hold "$begin SELECT pg_export_snapshot();" theirs sql; load_source "$held"; fi
  hold "$begin SELECT pg_export_snapshot();" admin sql  # so that clients may write during the comparison
  undo=reopen  # its commit may succeed unheard
  cut_over
  began=$(((${EPOCHREALTIME/[.,]/} - began) / 100000))
  echo "cut-over: $((began / 10)).$((began % 10))"
  end_import
  compare cut-over "" "$held"
}

if [[ $1 = cancel || $1 = discard ]]; then
  unsubscribe 2>/dev/null || true  # the source comes first, also while this service is down
  clean_source
fi
state=$(marked copy)
case $1:$state in
  check:*)
    require check_source
    [ -z "${SOURCE_HOST:-}" ] || rehearse ;;
  copy:live) stop "This import has cut over already. Finish it." ;;
  *:live)
    echo "warning: The import had cut over when it was interrupted. The source stays read-only, and the rows were not compared again."
    end_import ;;
  copy:* | finish:* | reopen:*) "$1" ;;
  cancel:* | discard:*)
    reopen
    left=none
    case $1:$state in
      discard:partial | discard:whole)
        # The whole copy of an earlier operation stays, and the next one may replace it.
        if [[ $state = whole && $(marked operation) != "${OPERATION_ID:-}" ]]; then
          left=whole
        else
          drop_copy
          admin sql -d postgres <<<'CREATE DATABASE :"db" OWNER :"app"'
          declare_again
        fi ;;
      cancel:partial) echo "warning: The copy in this service is incomplete." ;;
    esac
    unsubscribe
    drop_database $scratch
    admin sql <<<"$rights_taken $(marking copy $left)" ;;
  file:*)
    survey unpacked || true  # the check says why
    require check_file
    # shellcheck disable=SC2016  # awk's variables
    exclude_schemas < <(facts '$2 != "" {print "schema " $2} $1 == "extension" {print "extension " $4}' | sort -u)
    echo "step: Loading the file"
    drop_copy
    load unpacked
    declare_again
    cut_over
    FOLLOWS=no end_import ;;
esac
