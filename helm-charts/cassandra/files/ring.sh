#!/bin/bash
# shellcheck disable=SC2153  # the pod sets the variables in capitals
# Operations on a running node: ring.sh role | grow NODES | leave NODES | room POD | covered | repair | snapshot | restore
set -euo pipefail
data=/var/lib/cassandra
say() { echo "$*" >&2; }
ask() { python3 /settings/client.py await-admin && bash /settings/ask.sh admin "$POD_IP" <<<"$1;"; }
mode() { nodetool netstats | sed -n 's/^Mode: //p'; }

# Prints the replication factor of every keyspace that has one: KEYSPACE COPIES.
copies() {
  ask "SELECT keyspace_name, replication FROM system_schema.keyspaces" |
    sed -nE "s/^ *([A-Za-z0-9_]+) \| .*'$DATACENTER': '([0-9]+)'.*/\1 \2/p"
}

case $1 in
  role) nodetool status | awk -v me="$POD_IP" '$2 == me {print $1}' ;;

  # Raises the replication factor of the service's keyspaces one at a time, up to three, and repairs them. A rerun repairs again.
  grow)
    [ "$2" -le 3 ] || exit 0
    roles=$(ask "CONSISTENCY LOCAL_QUORUM; SELECT role FROM system_auth.roles")
    copies | while read -r keyspace now; do
      case $keyspace in
        system_auth | system_distributed | system_traces | "$KEYSPACE") ;;
        *) grep -qwF "anywhere.owner.$keyspace" <<<"$roles" || continue ;; # every keyspace that was declared has this role
      esac
      while true; do
        if [ "$now" -lt "$2" ]; then
          now=$((now + 1))
          ask "ALTER KEYSPACE \"$keyspace\" WITH replication = {'class': 'NetworkTopologyStrategy', '$DATACENTER': $now}"
        fi
        nodetool repair -full "$keyspace" </dev/null >&2
        say "$keyspace has $now replicas"
        [ "$now" -lt "$2" ] || break
      done
    done
    ;;

  # Checks that this node has space for all data of the leaving node: more than it will receive, unless it is the only remaining node.
  room)
    leaving=$(getent ahostsv4 "${2%%,*}.$DOMAIN" | awk 'NR == 1 {print $1}')
    load=$(nodetool status | awk -v it="$leaving" '
      $2 == it {factor["bytes"] = 1; factor["KiB"] = 1024; factor["MiB"] = 1024 ^ 2; factor["GiB"] = 1024 ^ 3; factor["TiB"] = 1024 ^ 4
                printf "%d", $3 * factor[$4]}')
    free=$(df -PB1 $data | awk 'NR == 2 {print $4}')
    if [ -n "$load" ] && [ "$free" -lt "$load" ]; then
      say "$HOSTNAME has $free bytes free, and the leaving node holds $load. Increase persistence.size first."
      exit 1
    fi
    ;;

  # Decommissions this node, streaming its data to the remaining nodes. Resumes an interrupted run.
  leave)
    [ ! -e $data/left ] || exit 0
    if [ "$(mode)" = NORMAL ]; then
      copies | while read -r keyspace number; do
        if [ "$number" -gt "$2" ]; then
          say "The keyspace $keyspace has $number replicas, and $2 nodes cannot hold them. Keep $number nodes, or lower its replication first."
          exit 1
        fi
      done
      nodetool decommission
    fi
    until [ "$(mode)" = DECOMMISSIONED ]; do sleep 5; done
    touch $data/left
    ;;

  # Fails when a keyspace has one replica, so that a lost node had the only copy of some rows.
  covered)
    alone=$(ask "SELECT keyspace_name, replication FROM system_schema.keyspaces" |
      sed -nE "s/^ *([A-Za-z0-9_]+) \| .*'($DATACENTER|replication_factor)': '1'.*/\1/p" | xargs)
    if [ -n "$alone" ]; then say "These keyspaces have one replica: $alone. Bring the node back, or drop them."; exit 1; fi
    ;;

  repair) nodetool repair -full -pr ;;

  # Takes a snapshot, then removes the earlier snapshots taken by this command.
  snapshot)
    tag=anywhere-$(date -u +%Y%m%d-%H%M%S)
    old=$(nodetool listsnapshots | awk '$1 ~ /^anywhere-/ {print $1}' | sort -u)
    nodetool snapshot -t "$tag" >/dev/null
    for each in $old; do nodetool clearsnapshot -t "$each" >/dev/null; done
    say "$HOSTNAME has the snapshot $tag"
    ;;

  # Imports the rows of the latest snapshot in addition to the existing ones. The snapshot files are kept.
  restore)
    tag=$(nodetool listsnapshots | awk '$1 ~ /^anywhere-/ {print $1}' | sort -u | tail -1)
    if [ -z "$tag" ]; then say "$HOSTNAME has no snapshot."; exit 1; fi
    keyspaces=$(python3 /settings/client.py keyspaces | cut -f1)
    for folder in "$data"/data/*/*/snapshots/"$tag"; do
      table=${folder%/snapshots/*} keyspace=${folder#"$data"/data/}
      keyspace=${keyspace%%/*} table=${table##*/}
      grep -qxF "$keyspace" <<<"$keyspaces" || continue # of the system, or deleted since
      compgen -G "$folder/*-Data.db" >/dev/null || continue
      nodetool import --copy-data "$keyspace" "${table%-*}" "$folder"
    done
    say "$HOSTNAME has imported the snapshot $tag"
    ;;

  *) say "ring.sh role | grow NODES | leave NODES | room POD | covered | repair | snapshot | restore"; exit 2 ;;
esac
