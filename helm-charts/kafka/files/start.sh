#!/bin/bash
# shellcheck disable=SC2153  # the pod sets the variables in capitals
# Writes this node's configuration, formats its storage at the first start, then runs the server until it exits.
#
# The controller quorum is dynamic. Controller 0 of a new cluster bootstraps it alone; every other controller, and any that lost its
# disk, starts as an observer and joins automatically. A node with an empty disk thus never bootstraps a quorum that already exists.
set -euo pipefail
umask 077
trap 'exit 143' TERM  # until the server runs

say() { echo "start: $*" >&2; }
secret() { cat "/etc/kafka/auth/$1"; }
user() { printf ' user_%s="%s"' "$1" "$2"; }

ordinal=${HOSTNAME##*-}
self=$HOSTNAME.$DOMAIN
if [ "$ROLE" = node ] && [ "$ordinal" -ge 3 ]; then ROLE=broker; fi  # three controllers are enough
login="org.apache.kafka.common.security.plain.PlainLoginModule required"
inner="$login username=\"node\" password=\"$(secret internal-password)\""

mkdir -p /tmp/run /tmp/logs /tmp/metrics
config=/tmp/run/server.properties
{
  cat "/etc/kafka/settings/$ROLE.properties"
  echo "node.id=$((FIRST_ID + ordinal))"
  echo "listener.name.controller.plain.sasl.jaas.config=$inner$(user node "$(secret internal-password)");"
} >$config

advertised=CONTROLLER://$self:9093 certificate=()
if [ "$ROLE" != controller ]; then
  # With port forwarding all nodes are on the client's own machine, so each needs a different port.
  clients=CLIENT://$self:9092,INTERNAL://$self:9094,FORWARDED://127.0.0.1:$((19092 + ordinal))
  if [ -n "${EXTERNAL_PORT:-}" ]; then clients+=,EXTERNAL://$EXTERNAL_HOST:$((EXTERNAL_PORT + ordinal)); fi
  if [ -e /tls/server.pem ]; then clients+=,TLS://$self:9097 certificate=(/tls/server.pem); fi
  if [ -n "${PUBLIC_HOSTS:-}" ]; then clients+=,PUBLIC://$(cut -d ' ' -f $((ordinal + 1)) <<<"$PUBLIC_HOSTS"):$((9098 + ordinal)); fi
  if [ "$ROLE" = node ]; then advertised=$clients,$advertised; else advertised=$clients; fi
  outer=$login
  while read -r name password; do
    if [ "${name%.b}" = "$APP_USER" ]; then outer+=$(user "$name" "$password"); fi
  done </etc/kafka/auth/logins
  {
    if [ -n "${ZONE:-}" ]; then echo "broker.rack=$ZONE"; fi
    echo "listener.name.internal.plain.sasl.jaas.config=$inner$(user node "$(secret internal-password)");"
    for listener in client external forwarded tls public; do
      if grep -q "^listener.name.$listener.sasl.enabled.mechanisms=PLAIN" $config; then echo "listener.name.$listener.plain.sasl.jaas.config=$outer;"; fi
      echo "listener.name.$listener.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;"
    done
  } >>$config.more
  cat $config.more >>$config && rm $config.more
  if [ -e /etc/kafka/tls/tls.key ]; then
    if ! grep -q -e "BEGIN PRIVATE KEY" /etc/kafka/tls/tls.key; then
      say "tls.key is not a PKCS#8 key (BEGIN PRIVATE KEY): convert it with openssl pkcs8 -topk8 -nocrypt, or ask cert-manager for encoding PKCS8"
      exit 1
    fi
    certificate=(/etc/kafka/tls/tls.key /etc/kafka/tls/tls.crt)
  fi
  if [ ${#certificate[@]} != 0 ]; then
    awk 1 "${certificate[@]}" >/tmp/run/keystore.pem
    printf '%s\n' ssl.keystore.type=PEM ssl.keystore.location=/tmp/run/keystore.pem ssl.allow.dn.changes=true ssl.allow.san.changes=true >>$config
  fi
fi
# For the commands that run in this pod.
printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN "sasl.jaas.config=$inner;" >/tmp/run/admin.properties
echo "advertised.listeners=$advertised" >>$config

# A controller without data listens on this port until it has found the others.
no_data_port=9096
say_no_data() {
  mkdir -p /tmp/run/nothing
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -m jdk.httpserver -b 0.0.0.0 -p $no_data_port -d /tmp/run/nothing -o none >/dev/null 2>&1 & telling=$!
}

# Prints the state of each other controller: "refused", "empty" if it reports having no data, "nowhere" if its name does not resolve,
# or "silent". Stops at the first one that listens, printing "there".
answers() {
  local other answer
  for other in $(sed -n 's/^controller.quorum.bootstrap.servers=//p' $config | tr , ' '); do
    [ "${other%:*}" != "$self" ] || continue
    if answer=$(timeout 2 bash -c ">/dev/tcp/${other%:*}/${other#*:}" 2>&1); then echo there; return; fi
    case $answer in *refused*) if timeout 2 bash -c ">/dev/tcp/${other%:*}/$no_data_port" 2>/dev/null; then echo empty; else echo refused; fi ;; *"not known"* | *"does not resolve"*) echo nowhere ;; *) echo silent ;; esac
  done
}

# "there" when one listens, "empty" when all say that they have no data, "none" when all refuse, else "unknown": a pod that has no address
# yet, or that is silent, may have data.
others() {
  case $(answers) in *there*) echo there ;; *nowhere* | *silent*) echo unknown ;; *refused*) echo none ;; *) echo empty ;; esac
}

# Whether all have stopped: they refuse connections, or their names no longer resolve. A silent one may still be running.
# shellcheck disable=SC2317  # only leave calls it
ended() {
  case $(answers) in '' | *there* | *silent*) return 1 ;; esac
}

# In a new cluster, no other controller listens before controller 0 does. So if another one listens, the cluster exists; if none of the
# others has data, it does not; and one that has data but cannot report it listens within a minute, even on a busy machine.
found_or_join() {
  local refused=0 told=
  [ "$REPLICAS" = 1 ] || sleep 2  # pods that start together get their names meanwhile; DNS caches a failed lookup for 5 to 30 s
  until [ "$REPLICAS" = 1 ] || [ $refused = 60 ]; do
    case $(others) in
      there) how=--no-initial-controllers; return ;;
      empty) break ;;
      none) refused=$((refused + 1)) ;;
      *) refused=0; [ -n "$told" ] || say "this node has no data: waiting for all other controllers to respond, since they may have data"; told=yes ;;
    esac
    sleep 1
  done
  how=--standalone
}

data=/var/lib/kafka/data/log
if [ ! -s "$data/meta.properties" ]; then
  if [ -n "$(find "$data" -name '*.log' -size +0 2>/dev/null)" ]; then
    say "the volume has records but no meta.properties, so their owner is unknown. Nothing was deleted." \
      "Restore the file or, if other nodes have the records too, delete the claim data-$HOSTNAME and this pod."
    exit 1
  fi
  how=--no-initial-controllers
  telling=
  if [ "$ROLE" != broker ]; then
    if [ "$ordinal" = 0 ]; then found_or_join; else say_no_data; fi
  fi
  if [ "$ROLE" = broker ]; then how=; fi
  say "formatting the storage of node $((FIRST_ID + ordinal)) ${how:+($how)}"
  # Kafka syncs only some of the files that it formats. The folder gets its name once all are on disk.
  rm -rf "$data" "$data.new"
  { cat $config; echo "log.dirs=$data.new"; } >$config.format
  # The server's compiler, heap and logging would double the time of this short program.
  KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1" KAFKA_JMX_OPTS=" " \
    KAFKA_LOG4J_OPTS=-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory \
    /opt/kafka/bin/kafka-storage.sh format --cluster-id="$(secret cluster-id)" --config "$config.format" $how
  find "$data.new" -exec sync {} +
  mv "$data.new" "$data"
  sync "$data/.."
  # A broker that starts earlier only retries, which takes CPU from a controller on the same machine.
  if [ "$how" != --standalone ]; then
    say "waiting for the controller of another node"
    until [ "$(others)" = there ]; do sleep 1; done
  fi
  [ -z "$telling" ] || kill "$telling" 2>/dev/null || true
fi

# A controlled shutdown transfers partition leadership, which needs the controllers; afterwards the internal port closes. If all
# controllers have stopped, as in an uninstall, the node would wait for them until the termination grace period ends.
# shellcheck disable=SC2317  # a trap calls it
leave() {
  local since=$SECONDS
  left=yes
  kill -TERM "$server" 2>/dev/null || true
  while kill -0 "$server" 2>/dev/null; do
    if [ "$ROLE" = controller ] || ! (true >/dev/tcp/localhost/9094) 2>/dev/null || ! ended; then since=$SECONDS; fi
    if [ $((SECONDS - since)) -ge 30 ]; then
      say "all controllers have stopped: stopping the server without a controlled shutdown; it runs log recovery at the next start"
      kill -KILL "$server" 2>/dev/null || true
    fi
    sleep 1
  done
}

if [ ${#certificate[@]} != 0 ]; then bash /etc/kafka/settings/certificate-reload.sh "${certificate[@]}" & fi
/opt/kafka/bin/kafka-server-start.sh "$config" &
server=$! left=
trap leave TERM
code=0; wait "$server" || code=$?
if [ -n "$left" ]; then code=0; wait "$server" || code=$?; fi  # the first wait was interrupted
exit $code
