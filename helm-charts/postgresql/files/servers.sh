# The state of this server and of the others in the release. Sourced by the other scripts.
#
# The value "primary" designates the primary. Its only effect is that the designated server replicates from the others until it has
# caught up and none of them is a primary, and is then promoted (watch.sh). There is no automatic failover.
export PGPASSFILE=/dev/shm/pgpass
settings=/etc/postgresql/conf socket=/var/run/postgresql
name=${HOSTNAME%-*} ordinal=${HOSTNAME##*-} slot=server_${HOSTNAME##*-}
follows=$socket/follows.conf
# The last primary known to this server: its WAL position must be checked before another server is promoted.
last_primary=$VOLUME/last-primary

say() { echo "servers: $*" >&2; }

# Queries this server through its socket, or another one (POD) as the replication user.
own() { timeout 30 psql -XAtq -h $socket -U postgres -d postgres -c "$1" 2>/dev/null; }
at() { echo "host=$1.$DOMAIN port=5432 user=replicator dbname=postgres connect_timeout=3 tcp_user_timeout=5000"; }
ask() { timeout 8 psql -XAtq "$(at "$1")" -c "$2" 2>/dev/null; }

# The designated primary: the server that the Service routes to, which is updated immediately; while none responds there,
# the one in the mounted configuration, which may lag by a minute.
declared() {
  local primary_name=
  [ -z "$(others)" ] || primary_name=$(timeout 5 psql -XAtq "host=$SERVICE port=5432 user=replicator dbname=postgres connect_timeout=3 tcp_user_timeout=5000" -c 'SHOW cluster_name' 2>/dev/null) || primary_name=
  case $primary_name in "$name"-[0-9]*) echo "$primary_name" ;; *) echo "$name-$(cat $settings/primary)" ;; esac
}

# The other servers that may exist.
others() {
  local number last=$(($(cat $settings/replicas) - 1))
  for number in $(seq 0 $((last > ordinal ? last : ordinal))); do
    [ "$number" = "$ordinal" ] || echo "$name-$number"
  done
}

# "primary|3|0/5000060", "replica|…": a server's role, timeline and WAL position.
facts_query="SELECT CASE WHEN pg_is_in_recovery() THEN 'replica' ELSE 'primary' END,
  CASE WHEN pg_is_in_recovery() THEN greatest((SELECT timeline_id FROM pg_control_checkpoint()),
      (SELECT min_recovery_end_timeline FROM pg_control_recovery()), (SELECT received_tli FROM pg_stat_wal_receiver))
    ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
  CASE WHEN pg_is_in_recovery() THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_flush_lsn() END"
facts() { if [ "$1" = "$HOSTNAME" ]; then own "$facts_query"; else ask "$1" "$facts_query"; fi; }

# An LSN as a number, for comparisons.
position() { local high=${1%/*} low=${1#*/}; echo $(((16#$high << 32) + 16#$low)); }

# The WAL segment name of an LSN, without the timeline.
segment() { local low=${1#*/}; printf '%08X%08X' "$((16#${1%/*}))" "$((16#$low >> 24))"; }

# Queries all other servers. Sets leader (the primary; of two, the one on the later timeline), leader_timeline, answered (a list of
# POD|role|timeline|position) and silent (those that do not respond).
survey() {
  local pod pod_facts role timeline place
  leader= leader_timeline=0 answered=() silent=()
  for pod in $(others); do
    if ! pod_facts=$(facts "$pod") || [ -z "$pod_facts" ]; then silent+=("$pod"); continue; fi
    IFS='|' read -r role timeline place <<<"$pod_facts"
    answered+=("$pod|$pod_facts")
    if [ "$role" = primary ] && [ "$timeline" -gt "$leader_timeline" ]; then leader=$pod leader_timeline=$timeline; fi
  done
}

# Prints the responding server that is ahead of TIMELINE and PLACE, or nothing.
ahead_of() {
  local best= best_timeline=$1 best_place each pod role timeline place
  best_place=$(position "$2")
  for each in "${answered[@]}"; do
    IFS='|' read -r pod role timeline place <<<"$each"
    place=$(position "$place")
    if [ "$timeline" -gt "$best_timeline" ] || { [ "$timeline" = "$best_timeline" ] && [ "$place" -gt "$best_place" ]; }; then
      best=$pod best_timeline=$timeline best_place=$place
    fi
  done
  echo "$best"
}

# Makes this server replicate from POD. A primary retains WAL for it in a slot; a replica that is followed temporarily has no slot.
follow() {
  local pod=$1 with=
  if [ "$2" = primary ]; then
    ask "$pod" "SELECT pg_create_physical_replication_slot('$slot', true) WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = '$slot')" >/dev/null || true
    with=$slot
    [ "$(cat "$last_primary" 2>/dev/null)" = "$pod" ] || echo "$pod" >"$last_primary"
  fi
  cat >$follows.new <<END
primary_conninfo = 'host=$pod.$DOMAIN port=5432 user=replicator passfile=$PGPASSFILE application_name=$HOSTNAME connect_timeout=5 tcp_user_timeout=5000 keepalives_idle=5 keepalives_interval=2 keepalives_count=3'
primary_slot_name = '$with'
END
  if ! cmp -s $follows.new $follows; then
    say "following $pod"
    mv $follows.new $follows
    own "SELECT pg_reload_conf()" >/dev/null || true
  fi
}
