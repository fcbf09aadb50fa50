#!/bin/bash
# Runs one server: by itself, or under Patroni when there are several.
set -euo pipefail
umask 077
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh
trap stopping TERM INT
touch /tmp/busy
# These folders outlast the container, and a power cut may have left their files empty. PostgreSQL refuses an empty lock file.
rm -f /tmp/prepared /tmp/silent-until /tmp/folder-* $socket/.s.PGSQL.5432.lock $socket/server.pem.of

name_user

# A password file: nothing secret is an argument or a variable.
escaped() { sed 's/[\\:]/\\&/g' "$1"; }
write_passfile() { echo "*:*:*:replicator:$(escaped /etc/postgresql/auth/replication-password)" >"$PGPASSFILE"; }
write_passfile

# WAL retained for replicas: up to a quarter of the volume for each disconnected one, and a little for one that has no slot yet.
size=$(df -Pm "$VOLUME" | tail -1 | tr -s ' ' | cut -d' ' -f2)
printf "max_slot_wal_keep_size = '%dMB'\nwal_keep_size = '%dMB'\n" $((size / 4)) $((size / 40 < 1024 ? size / 40 : 1024)) >$socket/disk.conf
[ ! -e "/usr/lib/postgresql/$PG_MAJOR_WANTED/lib/pg_stat_statements.so" ] || echo "shared_preload_libraries = pg_stat_statements" >>$socket/disk.conf

certificate=$socket/server.pem
sign() { sh $settings/certificate.sh /etc/postgresql/auth/authority $settings/hosts $certificate; }
if [ -e $settings/hosts ]; then
  sign
  printf "ssl = on\nssl_cert_file = '%s'\nssl_key_file = '%s'\n" $certificate $certificate >>$socket/disk.conf
  touch /tmp/certificate-loaded
  while sleep 10; do
    if sign && [ $certificate -nt /tmp/certificate-loaded ] && own "SELECT pg_reload_conf()" >/dev/null; then touch /tmp/certificate-loaded; fi
  done &
fi

# PgBouncer checks a password only when its client connects. So the clients of a login that was closed or dropped are ended here.
end_closed_clients() {
  local open pooler=(psql -XAtq -F $'\t' -h "$socket" -p 6432 -U pgbouncer pgbouncer)
  open=$(own "SELECT rolname FROM pg_roles WHERE rolcanlogin") || return
  "${pooler[@]}" -P tuples_only=off -P footer=off -c "SHOW CLIENTS" 2>/dev/null | OPEN=$open$'\npgbouncer' perl -F'\t' -lane '
    BEGIN { %open = map { $_ => 1 } split /\n/, $ENV{OPEN} } @at{@F} = 0 .. $#F, next if $. == 1;
    print "KILL_CLIENT $1;" if !$open{$F[$at{user}]} && $F[$at{id}] =~ /^(\d+)$/' | "${pooler[@]}"
}
while [ -e $settings/pgbouncer.ini ] && sleep 10; do end_closed_clients || true; done &

slow bash $settings/major.sh select_data

touch "$VOLUME/fence.conf" || true  # PostgreSQL would log a missing file at each reload
ln -sf "$VOLUME/fence.conf" $socket/fence.conf
[ ! -s "$VOLUME/fence.conf" ] || say "clients are refused, because a standby was promoted. To admit them again: bash $settings/standby.sh unfence"

# A stale lock file from a killed server: its PID belongs to a container that no longer exists.
rm -f "$PGDATA/postmaster.pid"
make_private "$PGDATA"

[ ! -d /exchange ] || bash $settings/backup.sh serve &
while is_standby; do sleep 10; bash $settings/data.sh end_pause || true; done &

if [ -n "${SCOPE:-}" ]; then
  # An interrupted copy of the primary, which charts before 2.3.1 made in place: pg_control comes last.
  if [ -e "$PGDATA/backup_label" ] && [ ! -e "$PGDATA/global/pg_control" ] || [ -e "$VOLUME/copy-anew" ]; then
    rm -rf "$PGDATA" "$VOLUME/copy-anew"
  fi
  # Patroni can hang after it has stopped PostgreSQL, which would hold up a rollout for the whole grace period.
  trap 'stopping; { while [ -e "$PGDATA/postmaster.pid" ]; do sleep 1; done; sleep 15; kill -KILL $child; } &' TERM INT
  # Not as a script: Python would run it again at each start of PostgreSQL, from a folder that a change of the ConfigMap removes.
  slow "$VOLUME/patroni/bin/python" -c "import member; member.main()"
  exit
fi

if [ "$(cat $settings/replicas)" = 1 ]; then
  [ -s "$PGDATA/PG_VERSION" ] || slow bash $settings/data.sh create
  rm -f "$PGDATA/patroni.dynamic.json"
fi

# Of several servers only this one may be left, and as a replica.
prepare() {
  while is_standby && [ -e "$PGDATA/standby.signal" ]; do sleep 1; done
  until [ "$(own "SELECT pg_is_in_recovery()")" = f ]; do
    [ ! -e "$PGDATA/standby.signal" ] || [ "$(cat $settings/replicas)" != 1 ] || own "SELECT pg_promote()" >/dev/null || true
    sleep 0.2
  done
  # The slots of removed servers would keep WAL, and keep VACUUM from removing rows.
  local servers=${HOSTNAME%-*}
  [ "$(cat $settings/replicas)" != 1 ] || own "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots
    WHERE slot_type = 'physical' AND NOT active AND slot_name ~ '^(server|${servers//[.-]/_})_[0-9]+\$'" >/dev/null || true
  local applied='' now
  while true; do
    now=$(cat /etc/postgresql/auth/*password | sha256sum) || true
    if [ "$now" != "$applied" ] && write_passfile && bash $settings/data.sh prepare; then applied=$now; rm -f /tmp/busy; fi
    sleep 5
  done
}
prepare &
signal=INT
if [ -e "$PGDATA/standby.signal" ]; then slow bash $settings/data.sh replica
else slow postgres -D "$PGDATA" -c config_file=$settings/postgresql.conf -c hba_file=$settings/pg_hba.conf -c "cluster_name=$HOSTNAME"; fi
