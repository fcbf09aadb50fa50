# shellcheck shell=bash disable=SC2034,SC2154  # import.sh sources it
# The checks before an import. They change nothing at the source, and leave nothing here.

# Prints a blocker if the database has anything that this import has not put there.
check_target() {
  local copy
  copy=$(marked copy)
  [[ $copy = partial || $copy = whole ]] || admin sql <<<"SELECT 'blocker: The database of this service is not empty. Import into a new service.'
    WHERE EXISTS (SELECT FROM pg_class WHERE oid >= 16384 AND relpersistence <> 't' AND relkind IN ('r', 'p', 'v', 'm', 'S')
      AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e'))
    OR EXISTS (SELECT FROM pg_largeobject_metadata)"
}

# Runs a check, and ends the script after a blocker.
require() {
  "$1" | tee "$work/check"
  ! grep -q '^blocker' "$work/check" || exit 1
}

available() { admin sql <<<"SELECT array_agg(name) FROM pg_available_extensions"; }

check_source() {
  local answer replicates=false
  check_target
  [ -n "${SOURCE_HOST:-}" ] || return 0
  case ${SOURCE_SSLMODE:-} in
    verify-*) echo "blocker: The servers have no certificate authorities to verify the source with. Use sslmode=require."; return ;;
  esac
  if ! answer=$(theirs sql -c '' 2>&1); then
    [[ $answer != *"startup parameter"* ]] || answer+=". Use its direct address, not that of a connection pool."
    echo "blocker: Logging in at the source failed: $(tr -s '\n\t' ' ' <<<"${answer#psql: error: }")"
    return
  fi
  exclude_source_schemas
  ! theirs sql -d replication=database -c IDENTIFY_SYSTEM >/dev/null 2>&1 || replicates=true
  theirs sql -v "tables=$tables" -v "disk=$DISK_BYTES" -v "replicates=$replicates" -v "available=$(available)" \
    -v "own_major=$(admin sql <<<"SELECT current_setting('server_version_num')::int / 10000")" -f "$here/check.sql"
}

# Loads the source's schema into a scratch database, as the copy will, and compares the two.
rehearse() {
  echo "step: Loading the schema for a trial"
  exclude_source_schemas >/dev/null  # the check has named them
  survey_source
  drop_database "$scratch"
  undo="drop_database $scratch"
  APP_DATABASE=$scratch load dump --schema-only
  APP_DATABASE=$scratch compare_catalogs
  drop_database "$scratch"
}

# Prints the file as SQL; takes options of pg_restore.
unpacked() {
  local start restore=(pg_restore --no-tablespaces -f - "$@")
  start=$(head -c 7 <(gzip -dcf "$FILE") | tr -d '\0')
  if [[ $start != PGDMP* && $start != toc.dat ]]; then gzip -dcf "$FILE"
  elif [ "$(head -c 2 "$FILE")" = $'\037\213' ]; then "${restore[@]}" < <(gzip -dc "$FILE")
  else "${restore[@]}" "$FILE"; fi
}

check_file() {
  local marks
  # shellcheck disable=SC2016  # awk's variables
  marks=$(facts '$1 == "mark" && $4 != "extensions" {print $4} $1 == "entry" && $5 == "TABLE DATA" && !has_rows++ {print "rows"}')
  if [[ $marks = *cluster* ]]; then echo "blocker: This is a dump of a whole server. Dump one database with pg_dump."
  elif [[ $marks = *dump* && $marks != *complete* ]]; then echo "blocker: The dump breaks off before its end."
  elif [[ $marks = *rows* && $marks != *table* ]]; then echo "blocker: The dump has rows but no tables. Make it without --data-only."
  elif [ -z "$marks" ]; then echo "blocker: This is no dump that this server can read. Make one with pg_dump, in the custom format or as SQL in UTF-8."; fi
}
