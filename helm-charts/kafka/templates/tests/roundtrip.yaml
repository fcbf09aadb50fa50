{{- $script := `
export KAFKA_HEAP_OPTS=-Xmx96m LOG_DIR=/tmp KAFKA_JVM_PERFORMANCE_OPTS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
umask 077
mechanism=$(cat /binding/sasl-mechanism)
case $mechanism in PLAIN) module=plain.PlainLoginModule ;; *) module=scram.ScramLoginModule ;; esac
cat >/tmp/client.properties <<END
security.protocol=$(cat /binding/security-protocol)
sasl.mechanism=$mechanism
sasl.jaas.config=org.apache.kafka.common.security.$module required username="$(cat /binding/username)" password="$(cat /binding/password)";
END
if [ -e /binding/certificates ]; then
  printf '%s\n' ssl.truststore.type=PEM ssl.truststore.location=/binding/certificates >>/tmp/client.properties
fi
at="--bootstrap-server $(cat /binding/bootstrap-servers)"
bin=/opt/kafka/bin
$bin/kafka-topics.sh $at --command-config /tmp/client.properties --create --if-not-exists --topic anywhere-test --partitions 1
echo "written and read" | $bin/kafka-console-producer.sh $at --command-config /tmp/client.properties --command-property acks=all --topic anywhere-test
$bin/kafka-console-consumer.sh $at --command-config /tmp/client.properties --topic anywhere-test --from-beginning --max-messages 1 --timeout-ms 60000 >/tmp/read
grep -qx "written and read" /tmp/read
$bin/kafka-topics.sh $at --command-config /tmp/client.properties --delete --topic anywhere-test
echo "Kafka passed the write and read test."
` -}}
{{ include "common.testPod" (dict "context" . "uid" 1000 "memory" "384Mi" "script" (trim $script)) }}
