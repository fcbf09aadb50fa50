#!/bin/bash
# Works on this server's data: data.sh create | copy HOST | clone OPTION… | replica [HOST] | timeline | archive_again | prepare | end_pause
set -euo pipefail
umask 077
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh
trap stopping TERM INT
parent=$(dirname "$PGDATA")

control() { LC_ALL=C pg_controldata -D "${2:-$PGDATA}" | sed -n "s/^$1: *//p"; }
timeline() { { control "Latest checkpoint's TimeLineID"; control "Min recovery ending loc's timeline"; } | sort -n | tail -1; }

# Moves the new directory into place once all of it is on disk; the target must be missing or empty.
put_in_place() {
  sync -f "$parent/partial"
  [ ! -d "$PGDATA" ] || rmdir "$PGDATA"
  mv "$parent/partial" "$PGDATA"
  sync "$parent"
}

make_database() {
  [ -z "${BACKUP_KEY:-}" ] || bash $settings/backup.sh unused
  echo "start: creating a new database in $PGDATA"
  rm -rf "$parent/partial"; mkdir -p "$parent"
  initdb --pgdata "$parent/partial" --username postgres --pwfile /etc/postgresql/auth/admin-password --encoding UTF8 --locale en_US.utf8 \
    --data-checksums --auth-local trust --auth-host scram-sha-256 --no-instructions
  # Patroni promotes only a server whose timeline it can ask for, as this role.
  echo "CREATE ROLE replicator LOGIN REPLICATION" |
    postgres --single -D "$parent/partial" -c config_file=$settings/postgresql.conf -c log_checkpoints=off postgres >/dev/null
  put_in_place
}

unpack_backup() {
  rm -rf "$parent/partial"; mkdir -p "$parent/partial"
  signal=TERM
  slow bash $settings/backup.sh restore "$parent/partial" || exit 1
}

# Replays the WAL until the server accepts writes; takes its further options. Without hot_standby it never pauses for a limit that was
# higher in between, such as max_connections.
recover() {
  touch "$parent/partial/recovery.signal"
  options=()
  room "$parent/partial"
  signal=INT
  postgres -D "$parent/partial" "${options[@]}" "${isolated[@]}" -c hot_standby=off -c wal_keep_size=128MB -c recovery_target_action=promote \
    -c "restore_command=bash $settings/backup.sh fetch %f %p" "$@" 2> >(tee /tmp/recovery.log >&2) & child=$!
  until grep -qs '^ready' "$parent/partial/postmaster.pid"; do
    if ! kill -0 $child 2>/dev/null; then
      [ -z "$ending" ] || exit 0
      stop "the backup could not be recovered to ${RESTORE_TIME:-the end of the WAL}: $(first_error /tmp/recovery.log)${RESTORE_TIME:+. Try another time.}"
    fi
    sleep 0.2
  done
}

end_recovery() {
  pg_ctl stop -D "$parent/partial" -m fast -t 3600 >/dev/null
  wait $child || true
  child=
  [ -z "$ending" ] || exit 0
}

invalid_databases() { statements postgres <<<"SELECT datname FROM pg_database WHERE datconnlimit = -2"; }

# A recovery to a time stops at the first commit after it, but DROP DATABASE marks the database invalid and deletes its files before it
# commits. Prints the LSN of such a mark, if one was replayed after the last commit.
uncommitted_drop() {
  local wal=$parent/partial/pg_wal links timeline end file
  links=$(mktemp -d) timeline=$(own "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)")
  end=$(awk '/^[0-9]/ { end = $2 } END { print end }' "$wal/$timeline.history")
  # pg_waldump reads one timeline, and the replayed segments may be of several.
  for file in "$wal"/????????????????????????; do [[ $file = "$wal/$timeline"* ]] || ln -sf "$file" "$links/00000001${file: -16}"; done
  set -- "$links"/*
  pg_waldump --path "$links" --start "${1: -16:8}/${1: -2}000000" --end "$end" |
    sed -nE 's/^rmgr: Transaction .* desc: COMMIT.*/commit/p; s|^rmgr: Heap .* lsn: ([^,]+), .* desc: INPLACE .* rel 1664/0/.*|\1|p' |
    awk '{ if ($0 == "commit") mark = ""; else if (mark == "") mark = $0 } END { print mark }'
}

# Restores a base backup and recovers to RESTORE_TIME, or to the end of the WAL, before anybody can connect. A standby recovers as it runs.
restore_database() {
  local invalid='' drop=''
  echo "start: restoring from $RESTORE_PREFIX${RESTORE_TIME:+ as of $RESTORE_TIME}"
  unpack_backup
  if is_standby; then
    rm -f "$parent/partial/patroni.dynamic.json"
    touch "$parent/partial/standby.signal"
    put_in_place
    return
  fi
  recover -c "recovery_target_time=$RESTORE_TIME"
  [ -z "$RESTORE_TIME" ] || invalid=$(invalid_databases)
  [ -z "$invalid" ] || drop=$(uncommitted_drop)
  if [ -n "$drop" ]; then
    say "a DROP DATABASE follows that moment: restoring again, up to its start at $drop"
    end_recovery
    unpack_backup
    recover -c "recovery_target_lsn=$drop" -c recovery_target_inclusive=off
    invalid=$(invalid_databases)
  fi
  # Another one may be left from a drop that was interrupted long ago.
  ! grep -qxF "$APP_DATABASE" <<<"$invalid" || stop "the database $APP_DATABASE was being dropped at $RESTORE_TIME. Restore to an earlier time."
  [ -z "$invalid" ] || say "these databases were being dropped at that time, and cannot be opened: $invalid"
  detach_from_original
  end_recovery
  # The timeline history file must be archived, or a later restore would stop here.
  mkdir -p "$parent/partial/pg_wal/archive_status"
  for file in "$parent"/partial/pg_wal/*.history; do [ ! -e "$file" ] || touch "$parent/partial/pg_wal/archive_status/${file##*/}.ready"; done
  put_in_place
  echo "start: the data is restored"
}

# A copy must not act as its original. A subscription also loses the name of its slot, which DROP SUBSCRIPTION would drop at the publisher.
# The catalog is shared, so one statement also reaches the databases that accept no connections.
detach_from_original() {
  local database
  statements postgres <<'SQL' || stop "the subscriptions could not be disabled"
SELECT format('start: disabling the subscription %I, and detaching it from the slot %I', subname, subslotname)
  FROM pg_subscription WHERE subslotname IS NOT NULL;
UPDATE pg_subscription SET subenabled = false, subslotname = NULL;
SQL
  statements postgres <<<"SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2" | while IFS= read -r database; do
    statements "$database" <<<"SELECT 'UPDATE cron.job SET active = false' FROM pg_extension WHERE extname = 'pg_cron' \\gexec" ||
      stop "the jobs of pg_cron in $database could not be turned off"
  done
}

create() { if [ -n "$RESTORE_PREFIX" ]; then restore_database; else make_database; fi; }

copy() {
  echo "start: copying the data of $1"
  rm -rf "$parent/partial"; mkdir -p "$parent"
  slow pg_basebackup -D "$parent/partial" -d "$(at "$1") application_name=copy" -X stream -c fast
  touch "$parent/partial/standby.signal"
  put_in_place
}

# Patroni's way to create a replica. Its own one writes into the data directory, which after a power cut would look whole and lack data.
clone() {
  [[ $* =~ --connstring=.*host=([^ ]+) ]] || stop "Patroni has named no server to copy from"
  trap '[ -s "$PGDATA/PG_VERSION" ] || exit 1' EXIT  # a copy that was stopped is no success
  copy "${BASH_REMATCH[1]}"
}

# Prints the name and value of each limit that the primary had. Takes the data directory.
limits() {
  local setting
  for setting in max_connections max_worker_processes max_wal_senders max_prepared_xacts max_locks_per_xact; do
    echo "${setting/_xact/_transaction} $(control "$setting setting" "$1")"
  done
}

# A replica or a restored backup does not start with lower limits than its primary had. Takes the data directory.
room() {
  local setting least
  while read -r setting least; do
    if [ "$least" -gt "$(postgres -D "$1" -c config_file=$settings/postgresql.conf -C "$setting")" ]; then options+=(-c "$setting=$least"); fi
  done < <(limits "$1")
}

# A standby pauses for good at WAL with a higher limit. Resuming ends the server, which is then started with that limit.
end_pause() {
  local setting least
  [ "$(own "SELECT pg_get_wal_replay_pause_state()")" = paused ] || return 0
  while read -r setting least; do
    [ "$least" -gt "$(own "SHOW $setting")" ] || continue
    say "the source had $setting = $least: restarting with that"
    own "SELECT pg_wal_replay_resume()" >/dev/null
    return
  done < <(limits "$PGDATA")
}

# Runs a replica without Patroni.
replica() {
  options=(-c "primary_conninfo=${1:+$(at "$1") passfile=$PGPASSFILE application_name=$HOSTNAME}")
  ! is_standby || options+=(-c "restore_command=bash $settings/backup.sh follow %f %p")
  room "$PGDATA"
  touch "$PGDATA/standby.signal"
  exec postgres -D "$PGDATA" -c config_file=$settings/postgresql.conf -c hba_file=$settings/pg_hba.conf "${options[@]}"
}

# After a promotion: the previous primary may have left WAL that is not archived yet. A segment archived twice is identical.
archive_again() {
  [ "$(own "SHOW archive_mode")" = on ] || return 0
  for file in "$PGDATA"/pg_wal/archive_status/????????????????????????.done; do
    [ ! -e "$file" ] || mv "$file" "${file%.done}.ready"
  done
}

# Runs the statements of a pipe in a database: nothing secret is an argument, nothing is logged, and no replica is waited for.
statements() {
  PGDATABASE=$1 PGOPTIONS="-c log_statement=none -c log_min_error_statement=panic -c log_min_duration_statement=-1 -c statement_timeout=0 \
    -c pg_stat_statements.track_utility=off -c synchronous_commit=local -c default_transaction_read_only=off -c search_path=pg_catalog" \
    psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse -h $socket -U postgres
}
text() { printf "'%s'" "${1//\'/\'\'}"; }
name() { printf '"%s"' "${1//\"/\"\"}"; }
# Takes a role, its password, and its attributes. Without a password, its login stays as it is.
role() {
  local login=
  [ -z "$2" ] || login="LOGIN PASSWORD $(text "$2")"
  echo "DO \$\$BEGIN IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = $(text "$1")) THEN CREATE ROLE $(name "$1"); END IF; END\$\$;"
  echo "ALTER ROLE $(name "$1") $login ${3:-};"
}

# Gives a running primary the roles and passwords of the Secret, and the database.
prepare() {
  local stale database password='' auth=/etc/postgresql/auth
  # From the first rotation on only declare.sh sets the user's logins, since this pod may be given the Secret late.
  grep -qs "^login ${APP_USER:0:61}_b " $auth/declarations || password=$(<$auth/password)
  stale=$({
    role "$APP_USER" "$password" "${APP_RIGHTS:-}"
    role postgres "$(<$auth/admin-password)"
    role replicator "$(<$auth/replication-password)" REPLICATION
    # The privileges it needs to monitor the others and run pg_rewind.
    echo "SET client_min_messages = warning; GRANT pg_monitor, pg_checkpoint TO replicator;"
    echo "GRANT EXECUTE ON FUNCTION pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text)," \
      "pg_read_binary_file(text, bigint, bigint, boolean) TO replicator;"
    echo "SELECT 'CREATE EXTENSION IF NOT EXISTS pg_stat_statements SCHEMA public' FROM pg_available_extensions" \
      "WHERE name = 'pg_stat_statements' AND to_regnamespace('public') IS NOT NULL \\gexec"
    echo "SELECT format('CREATE DATABASE %I OWNER %I', $(text "$APP_DATABASE"), $(text "$APP_USER"))" \
      "WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = $(text "$APP_DATABASE")) \\gexec"
    echo "SELECT datname FROM pg_database WHERE datallowconn AND datcollversion <> pg_database_collation_actual_version(oid);"
  } | statements postgres) || stop "the passwords could not be set"
  while IFS= read -r database; do [ -z "$database" ] || sort_anew "$database"; done <<<"$stale"
  touch /tmp/prepared
  # The checkpointer looks at archive_timeout only when it wakes up. It goes to sleep while the server still starts, for as long as
  # checkpoint_timeout, and would archive the first WAL segment that late.
  own CHECKPOINT || true
}

# An image based on another Debian release may collate text differently from the one that built the indexes, which would then miss rows.
sort_anew() {
  say "this image has a different collation version than the previous one: rebuilding the text indexes in $1"
  {
    echo "DO \$\$DECLARE one regclass; BEGIN FOR one IN SELECT indexrelid FROM pg_index WHERE EXISTS" \
      "(SELECT FROM unnest(indcollation) AS used WHERE used NOT IN (0, 'pg_catalog.\"C\"'::regcollation, 'pg_catalog.\"POSIX\"'::regcollation))" \
      "LOOP EXECUTE format('REINDEX INDEX %s', one); END LOOP; END\$\$;"
    echo "ALTER DATABASE $(name "$1") REFRESH COLLATION VERSION;"
  } | statements "$1" || stop "the indexes of $1 could not be rebuilt"
}

"$@"
