#!/bin/bash
# certificate-reload.sh FILE…: has the broker load its key and certificate from these files whenever they change. Connections stay open.
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh
keystore=/tmp/run/keystore.pem failed=/tmp/run/certificate.failed  # the probe warns of the second
loaded=$(<$keystore)
# Kafka reads a listener's keystore again when its location is set, even to the same value.
settings=$(for listener in $TLS_LISTENERS; do printf '%s,' "listener.name.${listener,,}.ssl.keystore.location=$keystore"; done)
exec 9>/tmp/run/probe.lock  # the broker's memory has room for one command

while sleep 5; do
  current=$(awk 1 "$@") || continue
  if [ "$current" = "$loaded" ]; then
    [ ! -e $failed ] || rm $failed
    continue
  fi
  echo "$current" >$keystore.new && mv $keystore.new $keystore
  flock 9
  if kafka configs --alter --entity-type brokers --entity-name $((FIRST_ID + ${HOSTNAME##*-})) --add-config "${settings%,}" >/dev/null; then
    loaded=$current
    flock -u 9
    say "the new certificate is loaded"
  else
    echo "$loaded" >$keystore.new && mv $keystore.new $keystore
    flock -u 9
    say "the new certificate is not loaded; trying again in a minute"
    touch $failed
    sleep 55
  fi
done
