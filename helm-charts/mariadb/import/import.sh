#!/bin/bash
# shellcheck disable=SC2016  # backticks quote names in SQL
# Imports one database of MySQL or MariaDB by dump: import.sh check | copy | finish | reopen | cancel | discard | file.
# The source is only read. The dump is loaded as the service's user, so it can touch nothing but that user's database.
set -euo pipefail
shopt -s inherit_errexit
here=$(dirname "$0") work=$(mktemp -d) database=$(</binding/database)
trap '[ $? = 0 ] || exit 1' EXIT  # after any other code the verb would run again
batch=(-NB --raw --binary-mode --local-infile=0 --connect-timeout=10 --skip-reconnect --skip-print-query-on-error --default-character-set=utf8mb4 --max-allowed-packet=1G)
batch+=(--init-command="SET sql_mode = ''")
# A character set without a collation gets the one that older servers mean by it, until portable.pl has seen the version.
loading=(--init-command="SET character_set_collations = '', explicit_defaults_for_timestamp = ON, sql_mode = 'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION'")
tables="information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW'"

stop() { echo "blocker: $*"; exit 1; }
verb() { bash /settings/verbs.sh "$@"; }
own() { verb client mariadb "${batch[@]}" "$@"; }
at_source() {
  MYSQL_PWD=$SOURCE_PASSWORD "$1" --no-defaults --protocol=tcp --host="$SOURCE_HOST" --port="${SOURCE_PORT:-3306}" --user="$SOURCE_USER" \
    --skip-ssl-verify-server-cert "${@:2}" -- "$SOURCE_DATABASE"
}
export -f at_source  # for the verb dump
theirs() { at_source mariadb "${batch[@]}" "$@"; }

check() {
  local found version count bytes others
  found=$(own -e "SELECT COUNT(*) FROM $tables")
  [ "$found" = 0 ] || [ "$REPLACE" = yes ] || stop "The database $database of this service has tables. Import into an empty service."
  [ -n "${SOURCE_HOST:-}" ] || return 0
  [ -n "$SOURCE_DATABASE" ] || stop "The URI names no database. It looks like mysql://USER:PASSWORD@HOST:PORT/DATABASE."
  [[ ${SOURCE_SSLMODE:-} != verify* ]] || stop "The source's certificate cannot be verified. Use sslmode=require."
  found=$(theirs -e "SELECT VERSION(), COUNT(*), IFNULL(SUM(data_length + index_length), 0), IFNULL(SUM(engine <> 'InnoDB'), 0) FROM $tables" 2>"$work/log") ||
    stop "The source cannot be read: $(tail -n 1 "$work/log")"
  IFS=$'\t' read -r version count bytes others <<<"$found"
  [[ "$count $bytes $others" =~ ^[0-9]+\ [0-9]+\ [0-9]+$ ]] || stop "The source does not answer like MySQL or MariaDB."
  [[ ${SOURCE_SSLMODE:-} != require* || $(theirs -e "SHOW STATUS LIKE 'Ssl_cipher'" | cut -f2) ]] || stop "The source does not offer TLS."
  echo "note: The source is $version, with $count tables and $((bytes / 1048576)) MiB."
  [ $((bytes + bytes / 4 + 536870912)) -le "$DISK_BYTES" ] || stop "That does not fit into the volume. Raise persistence.size."
  [ "$others" = 0 ] || echo "warning: $others tables are not InnoDB, so a copy of them is not point-in-time consistent while clients write."
  theirs -e "SELECT DISTINCT collation_name FROM information_schema.columns WHERE table_schema = DATABASE() AND collation_name IS NOT NULL" | sort >"$work/used"
  found=$(own -e "SELECT full_collation_name FROM information_schema.collation_character_set_applicability" | sort | comm -13 - "$work/used" |
    sed '/^utf8_/d' | paste -sd' ')
  [ -z "$found" ] || stop "MariaDB does not have these collations: $found. Convert the columns at the source, to utf8mb4_unicode_ci for example."
  try_schema dump --no-data
  choose_settings
  echo "note: Users and privileges are not imported, nor are routines, triggers and events that $SOURCE_USER may not see."
  echo "warning: The source is not followed or changed. Stop its writers before you finish, which copies everything again."
}

empty() {
  own -e "DROP DATABASE \`$database\`; CREATE DATABASE \`$database\`" 2>/dev/null || verb declare
  [ "$(own -e "SELECT COUNT(*) FROM $tables")" = 0 ] || stop "The database $database could not be emptied."
}

# load_into CLIENT PART COMMAND...: loads the schema or all of what a command prints.
load_into() {
  local codes error hint='' object=''
  set +e
  "${@:3}" 2>"$work/source" | perl "$here/portable.pl" "$2" 2>"$work/notes" | "$1" "${loading[@]}" >/dev/null 2>"$work/log"
  codes=${PIPESTATUS[*]}
  set -e
  error=$(grep -a -m 1 '^ERROR' "$work/log" | cut -c-400) || true
  [ -n "$error" ] || [[ $codes = 0\ * ]] || grep -q '^blocker: .*several' "$work/notes" || stop "The dump cannot be read: $(tail -n 1 "$work/source")"
  grep -aE '^(blocker|warning): ' "$work/notes" || true
  [ "$codes" != "0 0 0" ] || return 0
  ! grep -q '^blocker: ' "$work/notes" || exit 1
  if [[ $1 = scratch && $error =~ ^ERROR\ (1044|1142|1143|1370)\ .*[\`\']"$database"[\`\'.] ]]; then
    echo "warning: The schema names its database $database, so only the import itself shows whether all of it loads."
    return
  fi
  case $error in
    '') cat "$work/log"; exit 1 ;;
    'ERROR 1273'*) hint="MariaDB does not have this collation. Replace it, with utf8mb4_unicode_ci for example." ;;
    'ERROR 1044'* | 'ERROR 1142'* | 'ERROR 1227'*) hint="A dump may touch only its own database, which is named $database here, and no users or global settings." ;;
    'ERROR 4165'*) hint="Only InnoDB tables are replicated. Change the table's engine." ;;
    'ERROR 1064'*) hint="This is not SQL that MariaDB knows. Of MySQL it lacks functional indexes and the operators -> and ->>, among others." ;;
  esac
  [[ ! $error =~ \ at\ line\ ([0-9]+) ]] ||
    object=$(LC_ALL=C awk -F'\t' -v "line=${BASH_REMATCH[1]}" '$1 == "object" && $2 == line {print " at the " $3}' "$work/notes")
  stop "The dump does not load$object: $error. $hint"
}

scratch() { verb scratch "${batch[@]}" "$@"; }
try_schema() {
  echo "step: Loading the schema into a scratch database"
  load_into scratch schema "$@"
}

# Replaces the database with the output of a command. Events must not change rows before those are compared.
load() {
  verb store-settings </dev/null
  empty
  load_into own all "$@"
  choose_settings
  sed '/^event_scheduler /d' "$work/settings" | verb store-settings
}

dump() {
  theirs -e "SELECT CONCAT('ALTER DATABASE COLLATE ', @@collation_database, ';')" && verb dump at_source "$@"
}

# Decides from the last dump, and from the source's variables if it is running. The session has a sql_mode of ours, hence the global ones.
choose_settings() {
  grep -aE $'^(version|events)\t' "$work/notes" >"$work/variables" || true
  [ -z "${SOURCE_HOST:-}" ] || theirs --skip-raw >>"$work/variables" -e "SHOW GLOBAL VARIABLES;
    SELECT 'utc_offset', CONCAT(IF(NOW() < UTC_TIMESTAMP(), '', '+'), TIME_FORMAT(TIMEDIFF(NOW(), UTC_TIMESTAMP()), '%H:%i'))"
  { perl "$here/settings.pl" <"$work/variables" | verb accepted-settings >"$work/settings"; } 2>&1
  echo "note: All databases of this service get these settings, unless you put others into settings.extra: $(sed 's/ / = /' "$work/settings" | paste -sd';' | sed 's/;/; /g')."
}

# Lets the events run. Each server looks for new settings once a second.
take_over() {
  verb store-settings <"$work/settings"
  sleep 2
}

# Names the objects that this service lacks, and the columns that have another collation, nullability or visibility.
compare_definitions() {
  local different query="SELECT CONCAT('column ', table_name, '.', column_name), is_nullable, extra LIKE '%INVISIBLE%',
      IF(data_type = 'json', 'utf8mb4_bin', REPLACE(collation_name, 'utf8_', 'utf8mb3_'))
    FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name IN (SELECT table_name FROM $tables);
    SELECT CONCAT(IF(table_type = 'VIEW', 'view ', 'table '), table_name), REPLACE(table_collation, 'utf8_', 'utf8mb3_')
      FROM information_schema.tables WHERE table_schema = DATABASE();
    SELECT CONCAT(LOWER(routine_type), ' ', routine_name), security_type FROM information_schema.routines WHERE routine_schema = DATABASE();
    SELECT CONCAT('trigger ', trigger_name), event_object_table, action_order FROM information_schema.triggers WHERE trigger_schema = DATABASE();
    SELECT CONCAT('event ', event_name), status = 'ENABLED' FROM information_schema.events WHERE event_schema = DATABASE()"
  theirs -e "$query" | sort >"$work/theirs"
  own -e "$query" | sort >"$work/own"
  different=$(comm -23 "$work/theirs" "$work/own" | cut -f1 | paste -sd, | sed 's/,/, /g' | cut -c-700)
  [ -z "$different" ] || echo "warning: These are missing here or defined otherwise, as SHOW CREATE at both ends shows: $different."
}

# The same query runs on both sides: for each table the number of rows, and a checksum that does not depend on their order.
# It reads stored bytes where a dump reads text. A point holds the eight bytes of a floating-point number.
compare_rows() {
  local different
  echo "step: Comparing all rows by checksum"
  echo "SET time_zone = '+00:00';" >"$work/query"
  own >>"$work/query" <<SQL
SET group_concat_max_len = 1048576;
SELECT CONCAT('SELECT ', QUOTE(table_name), ', COUNT(*), SUM(CRC32(CONCAT_WS(0x2c, 0',
    IFNULL(GROUP_CONCAT(IF(is_generated = 'NEVER', CONCAT(', IFNULL(SHA2(', REPLACE(CASE
      WHEN data_type IN ('float', 'double') THEN 'ST_AsBinary(POINT(? + 0e0, 0))'
      WHEN data_type IN ('enum', 'set', 'bit') THEN 'CAST(CAST(? AS UNSIGNED) AS BINARY)'
      ELSE 'CAST(? AS BINARY)' END, '?', CONCAT('\`', REPLACE(column_name, '\`', '\`\`'), '\`')), ', 256), 0)'), NULL) ORDER BY column_name SEPARATOR ''), ''),
    '))) FROM \`', REPLACE(table_name, '\`', '\`\`'), '\`',
    IF(MAX(BINARY table_name IN (SELECT table_name FROM $tables AND table_type = 'SYSTEM VERSIONED'))
      AND NOT MAX(generation_expression <=> 'ROW END' AND data_type = 'bigint'), ' FOR SYSTEM_TIME ALL;', ';'))
  FROM information_schema.columns WHERE table_schema = DATABASE()
    AND table_name IN (SELECT table_name FROM $tables AND table_type <> 'SEQUENCE') GROUP BY BINARY table_name
SQL
  theirs <"$work/query" | sort >"$work/theirs"
  own <"$work/query" | sort >"$work/own"
  different=$(comm -23 "$work/theirs" "$work/own" | cut -f1 | paste -sd' ' | cut -c-300)
  [ -z "$different" ] || stop "This service differs from the source in $different. Stop all clients that write to either, and finish again. If none writes, see the warnings about these tables."
  awk -F'\t' '{rows += $2} END {printf "note: %d tables with %.0f rows are equal by checksum.\n", NR, rows}' "$work/own"
}

case $1 in
  check) check ;;
  copy)
    echo "step: Copying the schema and the rows"
    load dump --dump-history
    compare_definitions
    echo "pause: $((SECONDS * 3 / 2 + 1))" ;;
  finish)
    echo "step: Copying the schema and the rows again"
    theirs -e "DO 1" 2>"$work/log" || stop "The source cannot be read: $(tail -n 1 "$work/log")"
    load dump --dump-history
    compare_definitions
    compare_rows
    take_over
    echo "cut-over: $SECONDS"
    echo "finished: yes" ;;
  file)
    try_schema gzip -dcf "$FILE"  # before anything is deleted
    echo "step: Loading the file"
    load gzip -dcf "$FILE"
    [ "$(own -e "SELECT COUNT(*) FROM $tables")" != 0 ] || stop "The file has created no table. It must be SQL, as mysqldump or mariadb-dump writes it."
    take_over
    echo "finished: yes" ;;
  discard) verb store-settings </dev/null; empty ;;
  reopen | cancel) ;;
esac
