#!/bin/bash
# Reassigns as few replicas as possible between the nodes, and waits until that is done. Idempotent.
#   move.sh off N        off all nodes but the first N
#   move.sh spread N     evenly over the first N nodes
#   move.sh replicate N  gives each topic three replicas, or as many as it declares, on the first N nodes
#   move.sh grown N      replicates unless the controllers are dedicated, which they never are after a start with one node
#   move.sh forget A,B   unregisters these deleted pods
#   move.sh check N      moves nothing; fails when a partition has no running leader
set -euo pipefail
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh
verb=$1 number=$2
if [ "$verb" = grown ]; then
  [ "$ROLE" = node ] || exit 0
  verb=replicate
fi
plan=/tmp/run/plan-$$.json  # a run that lost its caller may still be running
trap 'rm -f $plan $plan.alone' EXIT
lowered=/var/lib/kafka/data/replicating  # tells the probe to look at min.insync.replicas

# The broker's memory has room for one command.
kafka() { flock /tmp/run/probe.lock "/opt/kafka/bin/kafka-$1.sh" --bootstrap-server "$servers" --command-config $login "${@:2}"; }

# Prints ID=RACK for each running node.
running() { kafka broker-api-versions | sed -n 's/.*(id: \([0-9]*\) rack: \([^ )]*\).*/\1=\2/p'; }
make_plan() {
  rm -f $plan.alone
  described=$(kafka topics --describe)
  awk -v first="$FIRST_ID" -v number="$number" -v verb="$1" -v racks="$racks" -v declared="$(cat /etc/kafka/settings/declared-replicas)" \
    -v alone=$plan.alone -f /etc/kafka/settings/plan.awk <<<"$described" >$plan
}

# Kafka sets and removes a throttle only while all nodes that hold replicas respond.
all_respond() {
  [ -z "$(comm -23 <(sed -nE 's/.*\tReplicas: ([0-9,]+).*/\1/p' <<<"$described" | tr , '\n' | sort -u) <(cut -d = -f 1 <<<"$nodes" | sort))" ]
}

# Also true when the nodes do not respond.
moving() {
  local now
  now=$(kafka reassign-partitions --list) || return 0
  case $now in *adding:* | *removing:*) ;; *) return 1 ;; esac
}

configure() { kafka configs --alter "$@" >/dev/null; }

# The throttle follows the values meanwhile: a reassignment that is slower than the producers never ends.
throttle=
wait_for_moves() {
  local id
  while moving; do
    if [ "$throttle" != "$(cat /etc/kafka/settings/throttle)" ]; then
      throttle=$(cat /etc/kafka/settings/throttle)
      for id in $(running | cut -d = -f 1); do
        configure --entity-type brokers --entity-name "$id" \
          --add-config "leader.replication.throttled.rate=$throttle,follower.replication.throttled.rate=$throttle"
      done
    fi
    say "partition reassignment is in progress"
    sleep 2
  done
}

# Requires two replicas and removes the throttles, also after a run that was interrupted.
finish() {
  local topic
  make_plan all
  if [ "$number" -ge 3 ]; then
    configure --entity-type brokers --entity-default --add-config min.insync.replicas=2
    rm -f $lowered
    for topic in __transaction_state __share_group_state; do  # these keep the setting of the time at which they were created
      if grep -q "^Topic: ${topic}[[:space:]].*min.insync.replicas=1" <<<"$described"; then
        configure --entity-type topics --entity-name $topic --add-config min.insync.replicas=2
      fi
    done
  fi
  if grep -q '"topic"' $plan && all_respond; then kafka reassign-partitions --reassignment-json-file $plan --verify >/dev/null; fi
}

if [ "$verb" = forget ]; then
  for pod in ${number//,/ }; do
    id=$((FIRST_ID + ${pod##*-}))
    output=$(/opt/kafka/bin/kafka-cluster.sh unregister --bootstrap-server "$servers" --config $login --id "$id" 2>&1) ||
      { echo "$output"; case $output in *"not found"* | *BrokerIdNotRegistered*) ;; *) exit 1 ;; esac; }
    say "unregistered node $id"
  done
  exit 0
fi
lost=$(kafka topics --describe --unavailable-partitions)
if [ -n "$lost" ]; then
  say "no running node has these partitions: $(echo "$lost" | sed -n 's/.*Topic: \([^[:space:]]*\).*Partition: \([0-9]*\).*/\1-\2/p' | tr '\n' ' ')." \
    "Restart the node that has them (if it was removed, scale up by one node), or delete the topic"
  exit 1
fi
[ "$verb" != check ] || exit 0
wait_for_moves
nodes=$(running)
racks=$(sed '/=null$/d' <<<"$nodes" | tr '\n' ' ')
for round in 1 2 3 last; do
  make_plan "$verb"
  if grep -q '"partitions":\[\]' $plan; then say "no partitions to move"; break; fi
  [ $round != last ] || break
  # Kafka counts a replica from the moment it is assigned, so a partition with one would refuse writes until its copy has caught up.
  if [ -e $plan.alone ]; then
    touch $lowered
    configure --entity-type brokers --entity-default --add-config min.insync.replicas=1
  fi
  say "moving $(grep -o '"topic"' $plan | wc -l) partitions"
  throttle=$(cat /etc/kafka/settings/throttle)
  options=()
  if all_respond; then options=(--throttle "$throttle"); fi
  kafka reassign-partitions --reassignment-json-file $plan --execute --additional "${options[@]}" >/dev/null
  sleep 1
  wait_for_moves
done
left=$(grep -c '"topic"' $plan) || true
finish
[ "$left" = 0 ] || [ "$verb" = spread ] || { say "partitions were added meanwhile, and remain to be moved"; exit 1; }
