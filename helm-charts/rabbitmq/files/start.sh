#!/bin/bash
# Starts a server. One without data joins the first server, and the first one founds the cluster.
# With data, a server waits for a majority of those that it knows, so they can start in any order.
set -eu

# A first server that has lost its volume must not found a second cluster.
seed=0
if [ "$POD_NAME" = "$NAME-0" ] && [ ! -d "/var/lib/rabbitmq/mnesia/$RABBITMQ_NODENAME/msg_stores" ]; then
  for ((other = 1; other < $(</settings/replicas); other++)); do
    if timeout 2 bash -c ": </dev/tcp/$NAME-$other.$DOMAIN/5672" 2>/dev/null; then seed=$other; fi
  done
fi

mkdir -p /tmp/conf.d
(
  umask 077
  rm -f "$HOME/.erlang.cookie"
  cat /auth/cookie >"$HOME/.erlang.cookie"
  cat - /settings/rabbitmq.conf >/tmp/conf.d/rabbitmq.conf <<END
default_user = admin
default_pass = $(</auth/admin-password)
cluster_formation.peer_discovery_backend = k8s
cluster_formation.k8s.seed_node = rabbit@$NAME-$seed.$DOMAIN
END
)
exec rabbitmq-server
