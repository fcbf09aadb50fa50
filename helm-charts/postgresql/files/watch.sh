#!/bin/bash
# Runs next to the server and reconciles its role: switches over, promotes when no data can be lost, follows, or steps down.
set -uo pipefail
umask 077
. /etc/postgresql/conf/servers.sh

# Stops the server; start.sh then determines its role again.
go_round() {
  echo "${1:-}" >$socket/again
  pg_ctl stop -D "$PGDATA" -m fast -t 3600 >/dev/null
  exit 0
}

last_message=
tell() { [ "$last_message" = "$*" ] || say "$*"; last_message=$*; }

# As primary: drops the slots of servers that were removed, which would retain WAL.
tidy() {
  own "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active AND slot_name ~ '^server_[0-9]+\$'
    AND (substr(slot_name, 8)::int >= $(cat $settings/replicas) OR slot_name = '$slot') AND inactive_since < now() - interval '10 minutes'" >/dev/null
}

# As primary: steps down for a newer primary, and switches over to the designated one once it has caught up.
lead() {
  local wanted=$1 mine
  if [ $((round % 4)) = 0 ] || [ "$wanted" != "$HOSTNAME" ]; then
    survey
    mine=$(facts "$HOSTNAME" | cut -d'|' -f2)
    if [ -n "$leader" ] && [ -n "$mine" ] && { [ "$leader_timeline" -gt "$mine" ] || { [ "$leader_timeline" = "$mine" ] && [ "$wanted" = "$leader" ]; }; }; then
      say "$leader was promoted after this server: stepping down"
      go_round rejoin
    fi
  fi
  [ "$wanted" != "$HOSTNAME" ] || return
  if [ "$(own "SELECT 1 FROM pg_stat_replication WHERE application_name = '$wanted' AND state = 'streaming' AND pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn) < 67108864")" = 1 ]; then
    say "switching over to $wanted"
    own CHECKPOINT
    go_round
  fi
  tell "$wanted is the designated primary but has not caught up. This server stays the primary until it has"
}

# As replica: follows the current primary. Without one, the designated server is promoted once it has all WAL of the last primary.
stuck=0 applied=
streams() { [ "$(own "SELECT status FROM pg_stat_wal_receiver")" = streaming ]; }
attend() {
  local wanted=$1 mine timeline place ahead last oldest
  # After stepping down, record the new primary at once. Until then its restart would let this server promote itself, since the
  # mounted configuration may still designate it.
  if [ "$wanted" = "$HOSTNAME" ] || [ "$(cat "$last_primary" 2>/dev/null)" = "$HOSTNAME" ]; then pause=1
  elif [ $((round % 20)) != 0 ] && streams; then return; fi
  survey
  if [ -n "$leader" ]; then
    follow "$leader" primary
    if streams; then
      stuck=0
      # Slots left from when this server was the primary would retain its WAL.
      own "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active AND slot_name ~ '^server_[0-9]+\$'" >/dev/null
      return
    fi
    # Replay the local WAL first.
    place=$(own "SELECT pg_last_wal_replay_lsn()")
    if [ -z "$place" ] || [ "$place" != "$applied" ]; then applied=$place stuck=0; return; fi
    stuck=$((stuck + 1))
    [ $stuck -ge 20 ] || return
    # No progress for a minute: it has diverged, or the primary no longer has the WAL that it needs.
    oldest=$(ask "$leader" "SELECT min(substr(name, 9)) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}\$'")
    say "this server is not replicating from $leader"
    [[ ! $(segment "$place") < $oldest ]] || touch "$VOLUME/copy-anew"
    go_round rejoin
  fi
  if [ "$wanted" != "$HOSTNAME" ]; then
    # Wait for a primary that is briefly unavailable.
    [ "$wanted" = "$(cat "$last_primary" 2>/dev/null)" ] || follow "$wanted" replica
    return
  fi
  IFS='|' read -r mine timeline place <<<"$(facts "$HOSTNAME")"
  [ "$mine" = replica ] || return
  ahead=$(ahead_of "$timeline" "$place")
  if [ -n "$ahead" ]; then tell "$ahead is ahead of this server: following it"; follow "$ahead" replica; return; fi
  last=$(cat "$last_primary" 2>/dev/null)
  if [ "$last" != "$HOSTNAME" ] && ! [[ " ${answered[*]} " == *" $last|"* ]]; then
    tell "this server is the designated primary, but ${last:-the last primary} does not respond and may be ahead. Start it; or, if it will not come back, run: bash $settings/node.sh promote"
    return
  fi
  say "this server has caught up with all others: promoting it to primary"
  own "SELECT pg_promote(true, 60)" >/dev/null
}

# After promotion: the previous primary may have left WAL that is not archived yet. A segment archived twice is identical.
took_over() {
  local file
  own CHECKPOINT
  [ "$(own "SHOW archive_mode")" = on ] || return
  for file in "$PGDATA"/pg_wal/archive_status/????????????????????????.done; do
    [ -e "$file" ] && mv "$file" "${file%.done}.ready"
  done
}

# The checkpointer looks at archive_timeout only when it wakes up. It goes to sleep while the server still starts, for as long as
# checkpoint_timeout, and would archive the first WAL segment that late.
woken=
wake_checkpointer() {
  [ "$(own "SELECT pg_is_in_recovery()")" = f ] || return
  own CHECKPOINT >/dev/null
  woken=yes
}

round=0 pause=1 before=
while sleep $pause; do
  round=$((round + 1)) pause=3
  [ -n "$woken" ] || wake_checkpointer
  if [ -z "$(others)" ]; then
    [ $((round % 20)) != 0 ] || tidy
    continue
  fi
  role=$(own "SELECT pg_is_in_recovery()")
  [ "$before$role" != tf ] || took_over
  before=${role:-$before}
  wanted=$(declared)
  case $role in
    f) lead "$wanted"; [ $((round % 20)) != 0 ] || tidy ;;
    t) attend "$wanted" ;;
  esac
done
