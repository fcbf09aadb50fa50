#!/bin/bash
# Applies what is declared: users with their passwords and ACLs, topics with their settings. Idempotent; removes nothing.
# Each line of DECLARATIONS is one of:
#   cluster-wide NAME VALUE | owner USER | user NAME SECRET | allow USER topic|group NAME OPERATIONS | topic NAME PARTITIONS REPLICAS | setting TOPIC NAME=VALUE
# shellcheck disable=SC2086,SC2154  # admin.sh sets login and servers, which are several words
set -euo pipefail
umask 077
mkdir -p /tmp/run /tmp/logs
. /etc/kafka/settings/admin.sh
printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN \
  "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"node\" password=\"$(cat /etc/kafka/auth/internal-password)\";" >$login

# Waits until each address accepts a connection, for 60 attempts in total: retrying a Kafka tool would start a JVM each time.
wait_for() {
  local address tries=60
  for address in "$@"; do
    until [ $tries = 0 ] || timeout 2 bash -c ">/dev/tcp/${address%:*}/${address#*:}" 2>/dev/null; do tries=$((tries - 1)); sleep 1; done
  done
}

# Use the name that all nodes share. A pod name looked up too early is negatively cached by DNS, for the nodes too.
say "waiting for the nodes"
any=${servers%%,*}
wait_for "${any#*.}"

while read -r what name first second; do
  case $what in
    cluster-wide)
      say "every broker: $name=$first"
      # The first command, so it waits for the nodes to respond.
      until kafka configs --alter --entity-type brokers --entity-default --add-config "$name=$first" >/dev/null; do sleep 3; done ;;
    owner)  # in place of a super user, whom the fence of a promotion would not stop
      if [ -e /etc/kafka/settings/follows ]; then  # no declaration, so that a promotion does not repeat this job
        say "a standby admits neither producers nor consumer groups"
        kafka acls --add --deny-principal 'User:*' --topic '*' --operation Write >/dev/null
        kafka acls --add --deny-principal 'User:*' --group '*' --operation Read >/dev/null
      fi
      say "$name may do everything"
      kafka acls --add --allow-principal "User:$name" --operation All --cluster --topic '*' --group '*' --transactional-id '*' >/dev/null ;;
    user)
      say "user $name"
      # Read from a file to keep the password off the command line; it is also redacted from the command's output.
      printf 'SCRAM-SHA-512=iterations=8192,password=%s\n' "$(cat "/etc/kafka/auth/$first")" >/tmp/run/user.properties
      kafka configs --alter --entity-type users --entity-name "$name" --add-config-file /tmp/run/user.properties 2>&1 >/dev/null |
        sed 's/password=.*/password=…/' >&2
      rm /tmp/run/user.properties ;;
    allow)
      say "$name may ${second#* } $first ${second%% *}"
      operations=()
      for operation in $(echo "${second#* }" | tr , ' '); do operations+=(--operation "$operation"); done
      resource=${second%% *} pattern=literal
      case $resource in ?*'*') resource=${resource%'*'} pattern=prefixed ;; esac
      kafka acls --add --allow-principal "User:$name" "${operations[@]}" "--$first" "$resource" --resource-pattern-type $pattern >/dev/null ;;
    topic)
      if [ ! -v topics ]; then
        wait_for ${servers//,/ }  # a new topic needs a node for each replica
        topics=$(kafka topics --list)
      fi
      if ! grep -qxF "$name" <<<"$topics"; then
        say "topic $name"
        kafka topics --create --if-not-exists --topic "$name" --partitions "$first" --replication-factor "$second" >/dev/null
      else
        now=$(kafka topics --describe --topic "$name" | sed -n 's/.*PartitionCount: \([0-9]*\).*/\1/p')
        if [ "$now" -lt "$first" ]; then
          say "topic $name: $now to $first partitions"
          kafka topics --alter --topic "$name" --partitions "$first" >/dev/null
        fi
      fi ;;
    setting)
      say "topic $name: $first"
      kafka configs --alter --entity-type topics --entity-name "$name" --add-config "$first" >/dev/null ;;
  esac
done <<<"$DECLARATIONS"
say "all declarations are applied"
