#!/bin/bash
# Operations on a running server: node.sh role | lag | started | test-failover | promote
set -uo pipefail
# shellcheck source=servers.sh
. /etc/postgresql/conf/servers.sh

case ${1:-} in
  role) own "SELECT CASE WHEN pg_is_in_recovery() THEN 'replica' ELSE 'primary' END" ;;

  # Bytes of the primary's WAL that this server has not replayed yet; without a primary, bytes of the WAL it has received.
  lag)
    place=$(own "SELECT pg_current_wal_flush_lsn() WHERE NOT pg_is_in_recovery()")
    [ -n "$place" ] || place=$(timeout 3 psql -XAtq "$(at "$SERVICE")" -c "SELECT pg_current_wal_flush_lsn()" 2>/dev/null)
    [ -n "$place" ] || place=$(own "SELECT pg_last_wal_receive_lsn()")
    own "SELECT greatest(0, pg_wal_lsn_diff('${place:-0/0}', CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE '${place:-0/0}' END))::bigint"
    ;;

  # A primary has started once it has its passwords, a replica once it streams, a standby once it answers: a rollout waits for that.
  started)
    [ -s "$PGDATA/PG_VERSION" ] || exit 1  # a psql each second would slow a restore down
    [ -e /tmp/prepared ] || [ -n "$(own "SELECT latest_end_lsn FROM pg_stat_wal_receiver")" ] || { is_standby && own SELECT; } ;;

  test-failover | promote)
    ! is_standby || { echo "Nothing was changed: a standby has no primary. Promote the standby as a whole." >&2; exit 1; }
    exec "$VOLUME/patroni/bin/python" $settings/procedures.py "$1"
    ;;

  *) echo "node.sh role | lag | started | test-failover | promote" >&2; exit 1 ;;
esac
