#!/bin/bash
# shellcheck disable=SC2016  # backticks quote names in SQL
# Imports one database of MySQL or MariaDB by dump: import.sh check | copy | finish | reopen | cancel | discard | file.
# The source is only read. The dump is loaded as the service's user, so it can touch nothing but that user's database.
set -euo pipefail
shopt -s inherit_errexit
here=$(dirname "$0") work=$(mktemp -d) database=$(</binding/database)
trap '[ $? = 0 ] || exit 1' EXIT  # after any other code the verb would run again
batch=(-NB --raw --binary-mode --local-infile=0 --connect-timeout=10 --skip-reconnect --skip-print-query-on-error --default-character-set=utf8mb4 --max-allowed-packet=1G)
tables="information_schema.tables WHERE table_schema = DATABASE() AND table_type <> 'VIEW'"

stop() { echo "blocker: $*"; exit 1; }
own() { bash /settings/verbs.sh client mariadb "${batch[@]}" "$@"; }
at_source() {
  MYSQL_PWD=$SOURCE_PASSWORD "$1" --no-defaults --protocol=tcp --host="$SOURCE_HOST" --port="${SOURCE_PORT:-3306}" --user="$SOURCE_USER" \
    --skip-ssl-verify-server-cert "${@:2}" -- "$SOURCE_DATABASE"
}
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
  read -r version count bytes others <<<"$found"
  [[ "$count $bytes $others" =~ ^[0-9]+\ [0-9]+\ [0-9]+$ ]] || stop "The source does not answer like MySQL or MariaDB."
  [[ ${SOURCE_SSLMODE:-} != require* || $(theirs -e "SHOW STATUS LIKE 'Ssl_cipher'" | cut -f2) ]] || stop "The source does not offer TLS."
  echo "note: The source is $version, with $count tables and $((bytes / 1048576)) MiB."
  [ $((bytes + bytes / 4 + 536870912)) -le "$DISK_BYTES" ] || stop "That does not fit into the volume. Raise persistence.size."
  [ "$others" = 0 ] || echo "warning: $others tables are not InnoDB, so a copy of them is not of one moment while clients write."
  theirs -e "SELECT DISTINCT collation_name FROM information_schema.columns WHERE table_schema = DATABASE() AND collation_name IS NOT NULL" | sort >"$work/used"
  found=$(own -e "SELECT full_collation_name FROM information_schema.collation_character_set_applicability" | sort | comm -13 - "$work/used" |
    sed '/^utf8_/d' | paste -sd' ')
  [ -z "$found" ] || stop "MariaDB does not have these collations: $found. Convert the columns at the source, to utf8mb4_unicode_ci for example."
  echo "note: Users and privileges are not imported, nor are routines, triggers and events that $SOURCE_USER may not see."
  echo "warning: The source is not followed or changed. Stop its writers before you finish, which copies everything again."
}

empty() {
  own -e "DROP DATABASE \`$database\`; CREATE DATABASE \`$database\`" 2>/dev/null || bash /settings/verbs.sh declare
  [ "$(own -e "SELECT COUNT(*) FROM $tables")" = 0 ] || stop "The database $database could not be emptied."
}

# Replaces the database with the output of a command. A character set without a collation gets the one that MySQL means by it.
load() {
  local codes error hint=''
  empty
  set +e
  "$@" 2>"$work/source" | perl "$here/portable.pl" 2>"$work/notes" |
    own --init-command="SET character_set_collations = ''" >/dev/null 2>"$work/log"
  codes=${PIPESTATUS[*]}
  set -e
  error=$(grep -a -m 1 '^ERROR' "$work/log" | cut -c-400) || true
  [ -n "$error" ] || [[ $codes = 0\ * ]] || grep -q '^blocker: .*several' "$work/notes" || stop "The dump cannot be read: $(tail -n 1 "$work/source")"
  cat "$work/notes"
  [ "$codes" != "0 0 0" ] || return 0
  ! grep -q '^blocker: ' "$work/notes" || exit 1
  case $error in
    '') cat "$work/log"; exit 1 ;;
    'ERROR 1273'*) hint="MariaDB does not have this collation. Replace it, with utf8mb4_unicode_ci for example." ;;
    'ERROR 1044'* | 'ERROR 1142'* | 'ERROR 1227'*) hint="A dump may touch only its own database, which is named $database here, and no users or global settings." ;;
    'ERROR 4165'*) hint="Only InnoDB tables are replicated. Change the table's engine." ;;
    'ERROR 1064'*) hint="This is not SQL that MariaDB knows. Of MySQL it lacks functional indexes and the operators -> and ->>, among others." ;;
  esac
  stop "The dump does not load: $error. $hint"
}

dump() {
  theirs -e "SELECT CONCAT('ALTER DATABASE COLLATE ', @@collation_database, ';')" &&
    at_source mariadb-dump --single-transaction --routines --events --hex-blob --no-tablespaces --max-allowed-packet=1G
}

# The same query runs on both sides: for each table the number of rows, and a checksum that does not depend on their order.
compare() {
  local different
  echo "step: Comparing all rows by checksum"
  echo "SET time_zone = '+00:00';" >"$work/query"
  own >>"$work/query" <<SQL
SET group_concat_max_len = 1048576;
SELECT CONCAT('SELECT ', QUOTE(table_name), ', COUNT(*), SUM(CRC32(CONCAT_WS(0x2c, ',
    GROUP_CONCAT('IFNULL(MD5(CAST(\`', REPLACE(column_name, '\`', '\`\`'), '\` AS BINARY)), 0)' ORDER BY column_name),
    '))) FROM \`', REPLACE(table_name, '\`', '\`\`'), '\`;')
  FROM information_schema.columns WHERE table_schema = DATABASE() AND is_generated = 'NEVER'
    AND table_name IN (SELECT table_name FROM $tables AND table_type <> 'SEQUENCE') GROUP BY BINARY table_name
SQL
  theirs <"$work/query" | sort >"$work/theirs"
  own <"$work/query" | sort >"$work/own"
  different=$(comm -23 "$work/theirs" "$work/own" | cut -f1 | paste -sd' ' | cut -c-300)
  [ -z "$different" ] || stop "This service differs from the source in $different. Stop all clients that write to either, and finish again."
  awk -F'\t' '{rows += $2} END {printf "note: %d tables with %.0f rows are equal by checksum.\n", NR, rows}' "$work/own"
}

case $1 in
  check) check ;;
  copy)
    echo "step: Copying the schema and the rows"
    load dump
    echo "pause: $((SECONDS * 3 / 2 + 1))" ;;
  finish)
    echo "step: Copying the schema and the rows again"
    theirs -e "DO 1" 2>"$work/log" || stop "The source cannot be read: $(tail -n 1 "$work/log")"
    load dump
    compare
    echo "cut-over: $SECONDS"
    echo "finished: yes" ;;
  file)
    echo "step: Loading the file"
    if ! gzip -dcf "$FILE" 2>"$work/source" | perl "$here/portable.pl" 2>"$work/notes" >/dev/null; then  # before anything is deleted
      grep '^blocker: ' "$work/notes" || stop "The dump cannot be read: $(tail -n 1 "$work/source")"
      exit 1
    fi
    load gzip -dcf "$FILE"
    [ "$(own -e "SELECT COUNT(*) FROM $tables")" != 0 ] || stop "The file has created no table. It must be SQL, as mysqldump or mariadb-dump writes it."
    echo "finished: yes" ;;
  discard) empty ;;
  reopen | cancel) ;;
esac
