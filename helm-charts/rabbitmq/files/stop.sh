#!/bin/bash
# Before a server stops: waits until every queue has a majority without it, and hands over the queues that it leads.
# The limits let all servers stop at once.
[ "$(</settings/replicas)" -gt 2 ] || exit 0
timeout 45 rabbitmq-upgrade await_online_quorum_plus_one
timeout 20 rabbitmq-upgrade drain
exit 0
