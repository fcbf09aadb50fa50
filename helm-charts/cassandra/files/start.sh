#!/bin/bash
# Writes this node's configuration, decides how it joins the ring, then execs the server.
#
# A node that has been ready before (marked by the file "joined") restarts as it was. A node without data queries the others and starts
# a new ring, joins the existing one, or replaces the only ring member that has no pod: itself, before its disk was lost.
# The first three nodes are seeds. A node that has not joined yet is never its own seed: a seed would join without bootstrapping.
set -euo pipefail
# Keep files accessible to the volume's group: a platform that assigns user IDs may assign a different one later.
umask 007

say() { echo "start: $*" >&2; }
data=/var/lib/cassandra
ordinal=${HOSTNAME##*-}
name=${HOSTNAME%-*}
replace='' founds=''

if [ -e $data/left ]; then
  say "this node has left the ring. To rejoin as a new node, delete its claim data-$HOSTNAME and its pod."
  trap 'exit 0' TERM
  sleep infinity &
  wait
fi

address_of() { getent ahostsv4 "$name-$1.$DOMAIN" 2>/dev/null | awk 'NR == 1 {print $1}' || true; }
listens() { timeout 3 bash -c ">/dev/tcp/$1/9042" 2>/dev/null; }
has() { local each; for each in "${@:2}"; do [ "$each" != "$1" ] || return 0; done; return 1; }

# Prints the addresses in the ring as seen by the node at $1, including nodes that are down.
ring_at() {
  local role
  for role in admin cassandra; do
    bash /settings/ask.sh $role "$1" <<<"SELECT broadcast_address FROM system.local; SELECT peer FROM system.peers;" 2>/dev/null |
      grep -oE '\b[0-9]+(\.[0-9]+){3}\b' && return 0
  done
  return 1
}

# Returns once it is known how this node joins the ring: sets "replace", or for the first node "founds" and the file "joined".
enter() {
  local number address others ring gone each last
  while true; do
    others=() gone=() last=$(($(cat /settings/nodes) - 1))
    for number in $(seq 0 $((last > ordinal ? last : ordinal))); do
      [ "$number" != "$ordinal" ] || continue
      address=$(address_of "$number")
      if [ -n "$address" ] && listens "$address"; then others+=("$address")
      elif [ -n "$address" ] || [ "$number" -lt "$ordinal" ]; then others+=(none); fi
    done
    if [ ${#others[@]} = 0 ]; then
      say "there is no other node: starting a new ring"
      touch $data/joined
      founds=yes
      return
    fi
    if has none "${others[@]}"; then say "waiting for the other nodes to respond"; sleep 5; continue; fi
    if ! ring=$(ring_at "${others[0]}"); then say "waiting for ${others[0]} to list the members of the ring"; sleep 5; continue; fi
    # shellcheck disable=SC2086  # each address is a word
    for each in "${others[@]}"; do has "$each" $ring || gone+=(none); done
    if has none "${gone[@]}"; then say "waiting until all nodes are in the ring"; sleep 5; continue; fi
    for each in $ring; do has "$each" "${others[@]}" || gone+=("$each"); done
    case ${#gone[@]} in
      0) say "joining the ring"; return ;;
      1) replace=${gone[0]}; say "replacing the node that was at $replace, whose disk was lost"; return ;;
    esac
    say "the nodes at ${gone[*]} are in the ring but have no pod, and this one has no data. It cannot tell which of them it was." \
      "Remove those that will not come back, from another pod: nodetool status, then nodetool removenode HOST-ID."
    sleep 30
  done
}

[ -e $data/joined ] || enter

# A power cut leaves only zeros in a commit log segment that was never synced, and Cassandra does not start with one.
for segment in "$data"/commitlog/CommitLog-*.log; do
  if [ -e "$segment" ] && cmp -sn "$(stat -c %s "$segment")" "$segment" /dev/zero; then rm "$segment"; fi
done

# Cassandra syncs the transaction log of a flush or compaction before it writes a record, so a power cut can take the last record.
mend_transaction() {
  local log=$1 file sstable
  # Without its ADD, an unfinished SSTable stops the start. Its statistics and its table of contents are written last, and its
  # rows are still in the commit log or in the compaction's inputs.
  for file in "${log%/*}"/*-Data.db; do
    sstable=${file%Data.db}
    if [[ -e $file && ! -s ${sstable}Statistics.db && ! -s ${sstable}TOC.txt ]] && ! grep -qF "REMOVE:[$sstable," "${log%/*}"/*_txn_*.log; then
      say "removing the unfinished $file"
      rm "$sstable"*
    fi
  done
  # Without its COMMIT, Cassandra would remove the output of a compaction whose inputs it has begun to remove.
  ! grep -qE '^(COMMIT|ABORT):.*\]\[[0-9]+\]$' "$log" || return 0
  while read -r sstable; do
    if [ ! -e "${sstable}Data.db" ]; then
      say "adding the lost COMMIT to $log"
      { grep -E '^(ADD|REMOVE):' "$log" && echo 'COMMIT:[,0,0][2613697770]'; } >$data/transaction # the number is the record's CRC
      sync $data/transaction
      mv $data/transaction "$log"
      return
    fi
  done < <(sed -n 's/^REMOVE:\[\([^,]*\),.*/\1/p' "$log")
}
if [ -d $data/data ]; then
  while read -r log; do mend_transaction "$log"; done < <(find $data/data -name '*_txn_*.log')
fi

rack=rack1
if [ "$RACKS" != 1 ]; then
  [ -s $data/rack ] || { [ -z "${ZONE:-}" ] || echo "$ZONE" >$data/rack; }
  rack=$(cat $data/rack 2>/dev/null) || {
    say "the pod has no label topology.kubernetes.io/zone, so its rack is unknown. Kubernetes 1.35 and later set it from the label of the node. Alternatively, install with racks: 1."
    exit 1
  }
fi

seeds=
for number in 0 1 2; do
  if [ "$number" != "$ordinal" ] || [ -e $data/joined ]; then seeds+=${seeds:+,}$name-$number.$DOMAIN; fi
done

rm -rf "$CASSANDRA_CONF"
mkdir -p "$CASSANDRA_CONF" "$CASSANDRA_LOG_DIR"
cp -r /etc/cassandra/. "$CASSANDRA_CONF"
rm -f "$CASSANDRA_CONF/cassandra-topology.properties"
cp /settings/logback.xml "$CASSANDRA_CONF/logback.xml"
printf 'dc=%s\nrack=%s\n' "$DATACENTER" "$rack" >"$CASSANDRA_CONF/cassandra-rackdc.properties"
{
  cat /settings/cassandra.yaml
  echo "listen_address: $POD_IP"
  echo "broadcast_rpc_address: $POD_IP"
  echo "seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: \"$seeds\"}]}]"
} >"$CASSANDRA_CONF/cassandra.yaml"
if [ -n "$founds" ]; then
  # Cassandra would wait a minute for gossip from other nodes before it picks the first node's tokens, which are random in any case.
  count=$(sed -n 's/^num_tokens: //p' /settings/cassandra.yaml)
  echo "initial_token: \"$(od -An -td8 -w8 -N$((count * 8)) /dev/urandom | tr -d ' ' | paste -sd,)\"" >>"$CASSANDRA_CONF/cassandra.yaml"
  JVM_EXTRA_OPTS="${JVM_EXTRA_OPTS:-} -Dcassandra.skip_wait_for_gossip_to_settle=0 -Dcassandra.superuser_setup_delay_ms=0"
fi
# cassandra-env.sh sizes these by the machine's memory and cores, not the container's. Of two equal options the later one counts.
threads=$((CPUS > 2 ? CPUS : 2))
sizes="-XX:MaxDirectMemorySize=$((MEBIBYTES / 4))M -XX:ParallelGCThreads=$threads -XX:ConcGCThreads=$threads"
export JVM_EXTRA_OPTS="$sizes ${JVM_EXTRA_OPTS:-} -Djna.tmpdir=/tmp${replace:+ -Dcassandra.replace_address_first_boot=$replace}"
while [ -e /settings/snapshot_server.py ]; do python3 /settings/snapshot_server.py || sleep 5; done &
exec cassandra -f
