# shellcheck shell=bash disable=SC2034  # the scripts that source it use its variables
# What the other scripts share.
export PGPASSFILE=/dev/shm/pgpass
settings=/etc/postgresql/conf socket=/var/run/postgresql
# The options of a server on restored data. Without workers, its subscriptions and extensions reach no other server.
isolated=(-c "config_file=$settings/postgresql.conf" -c "hba_file=$settings/pg_hba.conf" -c listen_addresses= -c archive_mode=off
  -c max_worker_processes=0 -c max_logical_replication_workers=0 -c logging_collector=off)

say() { echo "start: $*" >&2; }
stop() { say "$*"; exit 1; }

# Prints why a server has ended, from its log. Refusals of clients, such as a probe, are fatal errors too.
first_error() { grep -m 1 -oP '(^backup|FATAL|PANIC): +\K(?! |the database system is).*' "$1" || true; }

# initdb needs a passwd entry for its UID, and the platform may have assigned a UID without one.
name_user() {
  ! getent passwd "$(id -u)" >/dev/null || return 0
  echo "postgres:x:$(id -u):$(id -g)::/tmp:/bin/false" >$socket/passwd
  echo "postgres:x:$(id -g):" >$socket/group
  export NSS_WRAPPER_PASSWD=$socket/passwd NSS_WRAPPER_GROUP=$socket/group LD_PRELOAD=libnss_wrapper.so
}

# PostgreSQL refuses a data directory that its group may write to, and the kubelet makes it so for fsGroup on some storage.
make_private() { [ ! -d "$1" ] || chmod 00700 "$1" || true; }

# Queries this server through its socket; `at HOST` is the login of the replication user elsewhere.
own() { timeout 30 psql -XAtq -h $socket -U postgres -d postgres -c "$1" 2>/dev/null; }
at() { echo "host=$1 port=5432 user=replicator dbname=postgres connect_timeout=3 tcp_user_timeout=5000"; }

# Whether the servers are a standby. A file, not a variable: a promotion must not restart them.
is_standby() { [ -e $settings/standby ]; }

# Runs a command so that a signal to this script stops it, with $signal.
child='' signal=TERM ending=''
stopping() { ending=yes; [ -n "$child" ] || exit 0; kill -"$signal" "$child" 2>/dev/null || true; }
slow() {
  local code=0
  "$@" & child=$!
  while wait $child && code=0 || code=$?; kill -0 $child 2>/dev/null; do :; done
  child=
  [ -z "$ending" ] || exit 0
  return $code
}
