#!/bin/bash
# Operations on a running server: node.sh role | lag | promote [anyway]
set -uo pipefail
. /etc/postgresql/conf/servers.sh

refuse() { echo "$*" >&2; exit 1; }

case ${1:-} in
  role) facts "$HOSTNAME" | cut -d'|' -f1 ;;

  # Bytes of the primary's WAL that this server has not replayed yet; without a primary, bytes of the WAL it has received.
  lag)
    survey
    place=$(own "SELECT pg_current_wal_flush_lsn() WHERE NOT pg_is_in_recovery()")
    [ -n "$place" ] || [ -z "$leader" ] || place=$(ask "$leader" "SELECT pg_current_wal_flush_lsn()")
    [ -n "$place" ] || place=$(own "SELECT pg_last_wal_receive_lsn()")
    own "SELECT greatest(0, pg_wal_lsn_diff('${place:-0/0}', CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE '${place:-0/0}' END))::bigint"
    ;;

  # Promotes the designated server although the last primary does not respond. Transactions that only the last primary had are lost.
  promote)
    chosen=$(declared)
    # From the chosen server's point of view: the others are all but that one.
    survey
    mine=$(facts "$HOSTNAME") || refuse "This server does not respond to local queries. Try again in a moment, or in another pod."
    answered+=("$HOSTNAME|$mine")
    [ "${mine%%|*}" != primary ] || leader=$HOSTNAME
    [ "$leader" != "$chosen" ] || { echo "$chosen is the primary."; exit 0; }
    [ -z "$leader" ] || refuse "$leader still answers as the primary. With primary: ${chosen##*-} it switches over automatically as soon as $chosen has caught up, without data loss."
    its=$(facts "$chosen") || its=
    [ -n "$its" ] || refuse "$chosen is the designated primary but does not respond. Set primary to a server that does."
    IFS='|' read -r _ timeline place <<<"$its"
    ahead=$(ahead_of "$timeline" "$place")
    [ -z "$ahead" ] || refuse "$ahead is ahead of $chosen. Set primary: ${ahead##*-}, then promote that one."
    # If only one server is down, it may be the last primary and there is nothing else to check. A second one may be ahead.
    [ ${#silent[@]} -le 1 ] || [ "${2:-}" = anyway ] ||
      refuse "${silent[*]} do not respond, and a replica among them may be ahead of $chosen. Start it, or run: bash $settings/node.sh promote anyway"
    sql="SELECT pg_promote(true, 60)"
    if [ "$chosen" = "$HOSTNAME" ]; then promoted=$(own "$sql"); else promoted=$(timeout 90 psql -XAtq "$(at "$chosen")" -c "$sql"); fi
    [ "$promoted" = t ] || refuse "$chosen did not become the primary. Its log says why."
    echo "$chosen is the primary now. It has the WAL of the previous primary up to $place."
    ;;

  *) refuse "node.sh role | lag | promote [anyway]" ;;
esac
