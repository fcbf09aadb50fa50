#!/bin/sh
# Before a server stops: a primary first fails over to a replica, within the given number of seconds.
. /settings/lib.sh
[ "$TOPOLOGY" != cluster ] || exec sh /settings/cluster.sh stop "$1"
[ "$TOPOLOGY" = replication ] || exit 0
hand_over 127.0.0.1 "$1" || exit 0
# The proxies check the role every second. If the pod went away first, they would send writes to an address that does not answer.
sleep 2
