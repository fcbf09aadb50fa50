#!/bin/bash
# The lag of the consumer groups, which brokers do not export.
#   lag.sh report   prints GROUP TOPIC LAG PARTITIONS PARTITIONS-WITH-A-CONSUMER with tabs, for the 200 that are furthest behind
#   lag.sh serve    offers those to Prometheus, and renews them every minute
set -uo pipefail
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh

report() {
  kafka consumer-groups --describe --all-groups --timeout 20000 | group_offsets |
    awk -F '\t' '{key = $1 "\t" $2; lag[key] += $5; all[key]++; read[key] += $6 != "-"}
      END {for (key in all) printf "%s\t%.0f\t%d\t%d\n", key, lag[key], all[key], read[key]}' | sort -t $'\t' -k 3nr | sed -n 1,200p
}

metrics() {
  echo '# TYPE kafka_consumer_lag_records gauge'
  report 2>/tmp/run/lag.log | sed 's/["\\]/\\&/g' | awk -F '\t' '{printf "kafka_consumer_lag_records{group=\"%s\",topic=\"%s\"} %s\n", $1, $2, $3}'
}

# The last figures outlast failures for five minutes, so that the restart of a broker does not end an alert.
renew() {
  if metrics >/tmp/run/metrics; then mv /tmp/run/metrics "$page"; return; fi
  say "The lag could not be read: $(grep -m 1 -E 'Exception|Error' /tmp/run/lag.log)"
  [ -z "$(find "$page" -mmin +5)" ] || : >"$page"
}

if [ "$1" = report ]; then
  exec 9>/tmp/run/probe.lock
  flock 9  # the broker's memory has room for one command
  report
  exit
fi

trap 'exit 0' TERM
umask 077
write_login
# The image has no other web server than Java's. That takes the type from a file's extension, and serves /metrics from an index page.
page=/tmp/served/metrics/index.html
mkdir -p "${page%/*}"
: >$page
echo 'text/plain: file_extensions=.html' >/tmp/run/types
"${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx16m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dcontent.types.user.table=/tmp/run/types \
  -m jdk.httpserver -b 0.0.0.0 -p 9404 -d /tmp/served -o none >/dev/null &
while true; do
  { renew; sleep 60; } &
  wait $!
done
