#!/bin/bash
# Reassigns as few replicas as possible between the nodes, and waits until that is done. Idempotent.
#   move.sh off N       off all nodes but the first N
#   move.sh spread N    evenly over the first N nodes
#   move.sh forget A,B  unregisters these deleted pods
#   move.sh check N     moves nothing; fails when a partition has no running leader
set -euo pipefail
. /etc/kafka/settings/admin.sh
verb=$1 number=$2
plan=/tmp/run/plan-$$.json  # a run that lost its caller may still be running
trap 'rm -f $plan' EXIT

racks() { kafka broker-api-versions | sed -n '/rack: null/d; s/.*(id: \([0-9]*\) rack: \([^ )]*\).*/\1=\2/p' | tr '\n' ' '; }
make_plan() {
  kafka topics --describe |
    awk -v first="$FIRST_ID" -v number="$number" -v verb="$verb" -v racks="$racks" -f /etc/kafka/settings/plan.awk >$plan
}

# Also true when the nodes do not respond.
moving() {
  local now
  now=$(kafka reassign-partitions --list) || return 0
  case $now in *adding:* | *removing:*) ;; *) return 1 ;; esac
}

wait_for_moves() {
  while moving; do say "partition reassignment is in progress"; sleep 2; done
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
racks=$(racks)
for _ in 1 2 3; do
  make_plan
  if grep -q '"partitions":\[\]' $plan; then say "no partitions to move"; exit 0; fi
  say "moving $(grep -o '"topic"' $plan | wc -l) partitions"
  kafka reassign-partitions --reassignment-json-file $plan --execute --additional >/dev/null
  sleep 1
  wait_for_moves
done
make_plan
grep -q '"partitions":\[\]' $plan || [ "$verb" = spread ] || { say "replicas remain on the nodes being removed"; exit 1; }
