#!/bin/bash
# Writes a record every ten seconds, and leaves the reason in a file when one is refused. The producer stays, because each start of
# Kafka's tools takes seconds of processor time. It is the internal user, whom no rotation and no ACL stops.
. /etc/kafka/settings/admin.sh
topic=__anywhere_canary said=/tmp/canary.log failure=/tmp/canary.failure
export KAFKA_HEAP_OPTS=-Xmx24m

write() {
  kafka topics --create --if-not-exists --topic $topic --partitions 1 --config cleanup.policy=delete --config retention.ms=86400000 \
    --config segment.ms=86400000 --config segment.index.bytes=65536 &&
    while echo written; do sleep 10; done | kafka console-producer --topic $topic --sync --max-memory-bytes 1048576 --max-block-ms 8000 \
      --command-property acks=all --command-property delivery.timeout.ms=8000 --request-timeout-ms 5000 --timeout 0
}

watch() {
  while sleep 30; do
    (: <>/dev/tcp/127.0.0.1/9092) 2>/dev/null || continue  # the broker has not started, which its own probes report
    write >$said 2>&1
    tail -n 20 $said >$failure
  done
}

case ${1:-} in
  check) [ ! -e $failure ] || { cat $failure; rm $failure; exit 1; } ;;
  *)
    trap exit TERM
    if [ "${HOSTNAME##*-}" = 0 ]; then watch & fi
    while :; do sleep 3600 & wait $!; done ;;
esac
