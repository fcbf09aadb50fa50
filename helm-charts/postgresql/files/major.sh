#!/bin/bash
# Changes the major version of the data on this volume: major.sh copy_programs | convert | select_data
#
# Server 0 converts a copy, which gets its name in one step when it is whole. The data of 17 stays beside it as the way back.
# The other servers copy from server 0. UPGRADE_FROM is the major version that ran before.
set -euo pipefail
umask 077
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh
trap stopping TERM INT
old=$VOLUME/pgdata new=$VOLUME/18 partial=$VOLUME/converting programs=/previous
old_bin=$programs/usr/lib/postgresql/17/bin new_bin=/usr/lib/postgresql/18/bin
# A server that nobody reaches, and that takes nothing from a publisher.
private="-c config_file=$settings/postgresql.conf -c hba_file=$settings/pg_hba.conf -c listen_addresses= -c synchronous_standby_names="
private+=" -c max_logical_replication_workers=0"
# 17 keeps the WAL that is not archived yet, so that its archive has no gap after the way back.
old_options="$private -c archive_mode=on -c archive_command= -c primary_conninfo= -c hot_standby=off"
new_options="$private -c archive_mode=off"

is_first() { [ "${HOSTNAME##*-}" = 0 ]; }
is_due() { is_first && [ -s "$old/PG_VERSION" ] && [ ! -e "$new/converted" ]; }
control() { LC_ALL=C "$old_bin/pg_controldata" -D "$old" | sed -n "s/^$1: *//p"; }
# In one step: half a data directory must never look like data.
discard() { rm -rf "$VOLUME/discarded"; mv "$1" "$VOLUME/discarded"; sync "$VOLUME"; rm -rf "$VOLUME/discarded"; }

# In the image of 17: leaves its programs where pg_upgrade finds them.
copy_programs() {
  is_due || return 0
  rm -rf "${programs:?}"/*; mkdir $programs/libraries
  tar -c --exclude=bitcode --exclude='llvmjit*' --exclude=man --ignore-failed-read -C / usr/lib/postgresql/17 usr/share/postgresql | tar -x -C $programs
  { ldd "$old_bin"/* "$old_bin"/../lib/*.so 2>/dev/null || true; } | awk '$3 ~ /^\// {print $3}' | sort -u | xargs cp -fL -t $programs/libraries
}

# In the image of 18. A pod does not try again after a failure: 18 must not begin to serve while 17 is being brought back.
convert() {
  is_due || return 0
  if [ ! -e $programs/failure ]; then
    ! slow bash $settings/major.sh convert_copy || return 0
    {
      find "$partial" -path '*/pg_upgrade_output.d/*' -name '*.txt' -exec head -n 5 {} + || true
      grep -rhE --include='*.log' 'ERROR:|FATAL:|error:|from TOC entry|STATEMENT:' "$partial" | tail -n 8 || true
    } >$programs/failure
    rm -rf "$partial"
  fi
  cat $programs/failure >&2
  stop "the data could not be converted to PostgreSQL 18. The data of 17 is unchanged."
}

# pg_upgrade takes only the data of a primary that was shut down cleanly.
recover() {
  [ "$(control "Database cluster state")" != "shut down" ] || [ -e "$old/standby.signal" ] || return 0
  say "PostgreSQL 17 did not shut down as the primary: recovering its data first"
  "$old_bin/pg_ctl" start -D "$old" -t 86400 -l recovery.log -o "$old_options -c autovacuum=off"
  [ ! -e "$old/standby.signal" ] || "$old_bin/pg_ctl" promote -D "$old" -t 86400
  until pg_isready -q -h $socket -U postgres; do "$old_bin/pg_ctl" status -D "$old" >/dev/null; sleep 1; done
  "$old_bin/pg_ctl" stop -D "$old" -m fast -t 86400
}

# 17.12 gives each new column the option pg_attver. 18.6 is older: it dumps the option, and then refuses it. This stands in for
# pg_restore and leaves the option out, so that the columns are like those made before 17.12.
restore_schema() {
  local login=() options=() statement='^ALTER (FOREIGN )?TABLE ONLY ".*" ALTER COLUMN ".*" SET \('
  [ $# -gt 1 ] || exec "$new_bin/pg_restore" "$@"
  while [ $# -gt 0 ]; do
    case $1 in --host | --port | --username | --dbname) login+=("$1" "$2"); shift ;; *) options+=("$1") ;; esac
    shift
  done
  "$new_bin/pg_restore" --file - "${options[@]}" |
    LC_ALL=C sed -E "/${statement}pg_attver=[0-9]+\);\$/d; /$statement/s/pg_attver=[0-9]+, |, pg_attver=[0-9]+//" |
    "$new_bin/psql" -Xq -v ON_ERROR_STOP=1 --echo-errors "${login[@]}" >/dev/null
}

link_new_programs() {
  rm -rf $programs/new; cp -rs $new_bin $programs/new
  ! grep -q pg_attver $new_bin/pg_dump || return 0
  rm $programs/new/pg_restore
  printf '#!/bin/sh\nexec bash %s/major.sh restore_schema "$@"\n' $settings >$programs/new/pg_restore
  chmod +x $programs/new/pg_restore
}

convert_copy() {
  local data=$partial/docker checksums=--data-checksums method=--copy
  trap - TERM INT
  name_user
  # The two images may be of different Debian releases: 17 brings only the libraries that this one lacks.
  /sbin/ldconfig -p | awk -v folder=$programs/libraries '/=>/ {print folder "/" $1}' | xargs rm -f
  export LD_LIBRARY_PATH=$programs/libraries
  rm -rf "$partial" "$old/postmaster.pid" $socket/.s.PGSQL.*; mkdir "$partial"; cd "$partial"
  make_private "$old"
  recover
  link_new_programs
  [ "$(control "Data page checksum version")" != 0 ] || checksums=--no-data-checksums
  ! cp --reflink=always "$old/PG_VERSION" clone 2>/dev/null || method=--clone
  initdb --pgdata "$data" --username postgres --encoding UTF8 --locale en_US.utf8 $checksums --auth trust --no-instructions --no-sync >/dev/null
  cp "$old/postgresql.auto.conf" "$data"
  # The timeouts and defaults of a database or role are meant for its applications.
  export PGOPTIONS="-c statement_timeout=0 -c transaction_timeout=0 -c default_transaction_read_only=off"
  pg_upgrade $method --username postgres --socketdir $socket --old-bindir "$old_bin" --new-bindir $programs/new \
    --old-datadir "$old" --new-datadir "$data" --old-options "$old_options" --new-options "$new_options"
  pg_ctl start -D "$data" -t 3600 -l trial.log -o "$new_options"
  vacuumdb -h $socket -U postgres --all --analyze-only --missing-stats-only || say "some tables have no statistics yet: run ANALYZE"
  pg_ctl stop -D "$data" -m fast -t 3600
  # The archive of 17 accepts the database under its new identifier.
  { cat "$old/upgraded-from" 2>/dev/null || true; control "Database system identifier"; } >"$data/upgraded-from"
  find . -maxdepth 1 -type f -delete
  touch converted
  sync -f .
  mv -T "$partial" "$new"
  sync "$VOLUME"
  say "the data is converted to PostgreSQL 18"
}

primary_runs_wanted() {
  local question="SELECT current_setting('server_version_num')::int / 10000 WHERE NOT pg_is_in_recovery()"
  [ "$(timeout 10 psql -XAtq "$(at "$SERVICE")" -c "$question" 2>/dev/null)" = "$PG_MAJOR_WANTED" ]
}

# Before each start: keeps, discards or refuses the data of the other major version. A new database beside it would look like lost data.
select_data() {
  local other=$old file=$old/PG_VERSION launcher=$VOLUME/patroni/bin/python held
  [ "$PG_MAJOR_WANTED" = 18 ] || other=$new file=$new/docker/PG_VERSION
  rm -rf "$partial" "$VOLUME/discarded"
  # The two versions mount the volume at different paths.
  if [ -e "$launcher" ] && ! grep -q "=$VOLUME/patroni" "$launcher"; then
    sed -E "s#/var/lib/postgresql(/data)?/patroni#$VOLUME/patroni#g" "$launcher" >"$launcher.new"
    chmod +x "$launcher.new"
    sync "$launcher.new"
    mv "$launcher.new" "$launcher"
  fi
  if [ "$PG_MAJOR_WANTED" = 17 ] && [ -e "$new/converted" ]; then held=18
  elif [ -s "$file" ]; then held=$(cat "$file")
  elif [ -n "${UPGRADE_FROM:-}" ] && [ -z "${SCOPE:-}" ] && [ ! -s "$PGDATA/PG_VERSION" ]; then
    stop "upgrade.from is set, but the volume holds no data. For a new database, install without that value."
  else return 0; fi
  if ! is_first; then
    say "the volume holds data of PostgreSQL $held: waiting for a primary of version $PG_MAJOR_WANTED to copy from"
    until primary_runs_wanted; do sleep 1; done
  elif [ "$held" = 17 ] && [ -e "$new/converted" ]; then
    [ -z "${UPGRADE_FROM:-}" ] || return 0
  elif [ "$held" != "${UPGRADE_FROM:-}" ] || [ ! -s "$PGDATA/PG_VERSION" ] || [ ! -e "$new/converted" ]; then
    stop "the volume holds data of PostgreSQL $held, which version $PG_MAJOR_WANTED cannot read." \
      "Go back to $held. The chart's README says under Versions how to change the major version."
  fi
  say "deleting the data of PostgreSQL $held"
  discard "$other"
}

"$@"
