# shellcheck shell=bash
# Runs Kafka's command-line tools as the internal user, with minimal memory. Sourced by other scripts.
export KAFKA_HEAP_OPTS=-Xmx64m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MaxMetaspaceSize=96m"
export KAFKA_LOG4J_OPTS='' KAFKA_JMX_OPTS=" " LOG_DIR=/tmp/logs EXTRA_ARGS=
servers=${SERVERS:-$HOSTNAME.$DOMAIN:9094}
login=/tmp/run/admin.properties

# Runs one of Kafka's commands: kafka topics --list
kafka() {
  local command=$1; shift
  "/opt/kafka/bin/kafka-$command.sh" --bootstrap-server "$servers" --command-config $login "$@"
}

say() { echo "$*" >&2; }

# Writes the file of the internal user, in a pod that runs no server.
write_login() {
  mkdir -p /tmp/run /tmp/logs
  printf '%s\n' security.protocol=SASL_PLAINTEXT sasl.mechanism=PLAIN \
    "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"node\" password=\"$(cat /etc/kafka/auth/internal-password)\";" >$login
}

# Reads `consumer-groups --describe`, and prints GROUP TOPIC PARTITION OFFSET LAG CONSUMER with tabs.
# A group's name may have spaces, so the columns are found by the header.
group_offsets() {
  awk -v OFS='\t' '/^GROUP +TOPIC/ {at = index($0, "TOPIC"); next} at && NF > 5 {
    group = substr($0, 1, at - 1); sub(/ +$/, "", group); gsub(/\t/, " ", group); split(substr($0, at), cell, " ")
    if (cell[2] ~ /^[0-9]+$/) print group, cell[1], cell[2], cell[3], cell[5], cell[6]}'
}

# Whether `reassign-partitions --list` has printed a partition that goes from one replica to more.
is_first_copy() {
  awk '/ adding: / && !/removing/ && split($3, all, ",") - split($5, added, ",") == 1 {found = 1} END {exit !found}' <<<"$1"
}
