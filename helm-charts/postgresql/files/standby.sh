#!/bin/bash
# Hands the writes over from a source to its standby. Each verb runs on every server.
#   on the source:  standby.sh position | flush | fence | unfence
#   on the standby: standby.sh replayed POSITION | promote
set -euo pipefail
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh

sql() { PGOPTIONS="-c synchronous_commit=local -c statement_timeout=0" psql -XAtq -F, -v ON_ERROR_STOP=1 -h $socket -U postgres -d postgres -c "$1"; }

disconnect_clients() {
  until [ "${open:-}" = 0 ]; do
    open=$(sql "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE backend_type = 'client backend'
      AND usename <> 'replicator' AND (usename <> 'postgres' OR client_addr IS NOT NULL)")
  done
}

case ${1:-} in
  # A position is NEXT_TRANSACTION,LSN,TIME. This one has no LSN: an idle primary never archives its last few records.
  position) sql "SELECT pg_snapshot_xmax(pg_current_snapshot()), '0/0', 0 WHERE NOT pg_is_in_recovery()" ;;

  # Commits a transaction after all others, and has it archived now. Its time tells it from the same LSN on an abandoned timeline.
  flush)
    [ ! -s "$VOLUME/fence.conf" ] || disconnect_clients
    sql "SELECT pg_current_xact_id(), pg_current_wal_insert_lsn(), extract(epoch FROM now()) WHERE NOT pg_is_in_recovery()"
    sql "SELECT pg_switch_wal() WHERE NOT pg_is_in_recovery()" >/dev/null
    ;;

  # pg_hba.conf includes this file. It is on the volume, so that it holds however the server is started again.
  fence)
    enabled=$(sql "SELECT string_agg(subname, ', ') FROM pg_subscription WHERE subenabled AND NOT pg_is_in_recovery()")
    [ -z "$enabled" ] || { echo "Subscriptions would go on writing: $enabled. Disable them, and enable them on the new primary." >&2; exit 1; }
    printf '%s\n' "local all postgres,replicator trust" "host all replicator all scram-sha-256" \
      "local all all reject" "host all all all reject" >"$VOLUME/fence.new"
    sync "$VOLUME/fence.new"
    mv "$VOLUME/fence.new" "$VOLUME/fence.conf"
    sync "$VOLUME"
    sql "SELECT pg_reload_conf()" >/dev/null
    sleep 1  # for logins that began under the previous rules
    disconnect_clients
    ;;

  unfence)
    : >"$VOLUME/fence.conf"
    sync "$VOLUME/fence.conf"
    pg_ctl reload --silent -D "$PGDATA" || [ ! -e "$PGDATA/postmaster.pid" ]
    ;;

  # Exits with 3, and prints the time of the last commit that it has, unless it has replayed up to the position. A primary exits with 4.
  replayed)
    reached=false
    if [[ ${2:-} =~ ^([0-9]+),([0-9A-F]+/[0-9A-F]+),([0-9.]+)$ ]]; then
      reached="pg_snapshot_xmax(pg_current_snapshot()) >= '${BASH_REMATCH[1]}' AND pg_last_wal_replay_lsn() >= '${BASH_REMATCH[2]}'
        AND coalesce(last, 0) >= ${BASH_REMATCH[3]}"
    fi
    answer=$(sql "SELECT $reached, last FROM extract(epoch FROM pg_last_xact_replay_timestamp()) AS last WHERE pg_is_in_recovery()")
    [ -n "$answer" ] || { echo "this server is a primary" >&2; exit 4; }
    [ "${answer%,*}" = t ] || { echo "${answer#*,}"; exit 3; }
    ;;

  # For after restore.follow was turned off: Patroni sees that at once, one server only when its ConfigMap is mounted anew.
  promote)
    [ -n "${SCOPE:-}" ] || sql "SELECT pg_promote(false) WHERE pg_is_in_recovery()" >/dev/null
    host=127.0.0.1
    [ -z "${SCOPE:-}" ] || host=$SERVICE
    until timeout 10 psql -XAtq "$(at "$host")" -c "CREATE TEMPORARY TABLE promotion_test () ON COMMIT DROP" 2>/dev/null; do
      [ $SECONDS -lt 50 ] || { echo "no server accepts writes yet" >&2; exit 1; }
      sleep 0.5
    done
    ;;

  *) echo "standby.sh position | flush | fence | unfence | replayed POSITION | promote" >&2; exit 1 ;;
esac
