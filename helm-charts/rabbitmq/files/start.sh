#!/bin/bash
# Starts a server. One without data joins any that runs, and the first one founds the cluster if all have no data.
# With data, a server waits for a majority of those that it knows, so they can start in any order.
set -eu

listens() { timeout 2 bash -c ": </dev/tcp/$NAME-$1.$DOMAIN/$2" 2>/dev/null; }

# Returns once it is known whom to join. A server that waits without data says so by listening on port 4370.
find_seed() {
  local unknown
  while :; do
    unknown=
    for ((seed = $(</settings/replicas) - 1; seed >= 0; seed--)); do
      [ "$NAME-$seed" != "$POD_NAME" ] || continue
      ! listens "$seed" 5672 || return 0
      listens "$seed" 4370 || unknown=yes
    done
    seed=0
    [[ $unknown || $POD_NAME != "$NAME-0" ]] || return 0
    sleep 0.5
  done
}

seed=0
if [ ! -d "/var/lib/rabbitmq/mnesia/$RABBITMQ_NODENAME/msg_stores" ]; then
  trap exit TERM
  echo "This server has no data. It waits until another one runs, or all say that they have none."
  epmd -port 4370 &
  find_seed
  kill $!
fi

# A power cut leaves a new table empty, and RabbitMQ does not start with one. It makes a missing one anew.
[ ! -d /var/lib/rabbitmq/mnesia ] || find /var/lib/rabbitmq/mnesia -name '*.dets' -empty -delete

# It can leave the list of feature flags empty, too. Without a list RabbitMQ would migrate its metadata from Mnesia
# again, so it gets the required flags. The others can be enabled once all servers run.
flags=/var/lib/rabbitmq/mnesia/$RABBITMQ_NODENAME-feature_flags
incomplete=/var/lib/rabbitmq/feature-flags-incomplete
if [[ -e $flags && ! -s $flags ]]; then
  touch "$incomplete"
  sync "$incomplete"
  cat /settings/required_flags >"$flags"
  sync "$flags"
fi
if [ -e "$incomplete" ]; then
  echo "The list of feature flags was lost. They are enabled again once all servers run."
  {
    until listens "${POD_NAME##*-}" 5672 && rabbitmqctl enable_feature_flag all; do sleep 10; done
    sync "$flags"
    rm "$incomplete"
  } &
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
