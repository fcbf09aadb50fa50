# shellcheck shell=bash disable=SC2154  # import.sh sources it
# The checks before an import. They change nothing on either side.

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
  ! theirs sql -d replication=database -c IDENTIFY_SYSTEM >/dev/null 2>&1 || replicates=true
  theirs sql -v "tables=$tables" -v "disk=$DISK_BYTES" -v "replicates=$replicates" -v "available=$(available)" \
    -v "own_major=$(admin sql <<<"SELECT current_setting('server_version_num')::int / 10000")" -f "$here/check.sql"
}

# Prints the file as SQL; takes options of pg_restore.
unpacked() {
  if [[ $(head -c 5 "$FILE" | tr -d '\0') = PGDMP || $(head -c 7 "$FILE" | tr -d '\0') = toc.dat ]]; then pg_restore --no-owner --no-acl --no-tablespaces -f - "$@" "$FILE"
  else gzip -dcf "$FILE"; fi
}

check_file() {
  local marks
  marks=$(unpacked --schema-only | grep -aoE '^(-- PostgreSQL database (cluster dump|dump complete|dump)|CREATE TABLE|create table)' | sort -u) || true
  if [[ $marks = *cluster* ]]; then echo "blocker: This is a dump of a whole server. Dump one database with pg_dump."
  elif [[ $marks = *dump* && $marks != *complete* ]]; then echo "blocker: The dump breaks off before its end."
  elif [ -z "$marks" ]; then echo "blocker: This is no dump that this server can read. Make one with pg_dump, in the custom format or as SQL in UTF-8."; fi
}
