#!/bin/sh
# ledger.sh write|read: the client of the conformance suite.
export KAFKA_HEAP_OPTS=-Xmx64m KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1" KAFKA_JMX_OPTS=" " LOG_DIR=/tmp/logs
cd /binding || exit
case $(cat sasl-mechanism) in PLAIN) module=plain.PlainLoginModule ;; *) module=scram.ScramLoginModule ;; esac
cat >"/tmp/$1" <<END
security.protocol=$(cat security-protocol)
sasl.mechanism=$(cat sasl-mechanism)
sasl.jaas.config=org.apache.kafka.common.security.$module required username="$(cat username)" password="$(cat password)";
request.timeout.ms=5000
retries=2147483647
socket.connection.setup.timeout.ms=2000
END
[ ! -e ca.crt ] || printf '%s\n' security.protocol=SASL_SSL ssl.truststore.type=PEM ssl.truststore.location=/binding/ca.crt >>"/tmp/$1"
client="--bootstrap-server $(cat tls-bootstrap-servers 2>/dev/null || cat bootstrap-servers) --command-config /tmp/$1 --topic ledger"
# shellcheck disable=SC2086
case $1 in
write) # The keys spread the records over all partitions. They are printed in order, so a partition that waits is a pause.
  /opt/kafka/bin/kafka-run-class.sh org.apache.kafka.tools.VerifiableProducer $client --throughput 5 --repeating-keys 7 --value-prefix "$FIRST" |
    awk '/producer_send_error/ {print >"/dev/stderr"; exit 1}
      /producer_send_success/ {sub(/.*"value":"[0-9]*\./, ""); sub(/".*/, ""); sent[$0]; while ((n + 0) in sent) print ENVIRON["FIRST"] + n++; fflush()}'
  ;;
read) # It ends after ten seconds without a record. While another client writes, as in a rotation, only the time limit ends it.
  timeout 40 /opt/kafka/bin/kafka-console-consumer.sh $client --from-beginning --timeout-ms 10000 >/tmp/records
  case $? in 0 | 124 | 143) ;; *) exit 1 ;; esac  # at the limit, GNU's timeout returns 124 and that of BusyBox 143
  awk -F. '/^[0-9]+\.[0-9]+$/ {print $1 + $2; found = 1} END {exit !found}' /tmp/records
  ;;
esac
