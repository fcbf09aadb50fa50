#!/bin/bash
# The launcher of every Kafka command. Each other name in this folder is a link to it; `commands` says the class behind a name.
# Called as kafka-run-class.sh, the first argument is the class.
home=$(cd "$(dirname "$(readlink -f "$0")")/.." && pwd)
name=${0##*/}
if [ "$name" = kafka-run-class.sh ]; then class=$1; shift; else class=$(sed -n "s/^$name //p" "$home/bin/commands"); fi

heap=-Xmx256M kind=tools server=
case $name in
  kafka-server-start.sh) heap='-Xmx1G -Xms1G' server=kafkaServer ;;
  connect-*.sh) heap='-Xms256M -Xmx2G' server=connect ;;
  kafka-console-*.sh | *-perf-test.sh) heap=-Xmx512M ;;
esac
[ -z "$server" ] || kind=server

: "${LOG_DIR:=$home/logs}" "${KAFKA_HEAP_OPTS:=$heap}"
: "${KAFKA_JVM_PERFORMANCE_OPTS:=-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true}"
: "${KAFKA_JMX_OPTS:=-Dcom.sun.management.jmxremote=true -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false}"
config=tools-log4j2.yaml; [ $kind = tools ] || config=log4j2.yaml
: "${KAFKA_LOG4J_OPTS:=-Dlog4j2.configurationFile=$home/config/$config}"
mkdir -p "$LOG_DIR" 2>/dev/null

# A server writes its collector's log, unless EXTRA_ARGS is set without -loggc (as in the official start script).
if [ -n "$server" ] && [[ ${EXTRA_ARGS--loggc} == *-loggc* ]]; then
  : "${KAFKA_GC_LOG_OPTS:=-Xlog:gc*:file=$LOG_DIR/$server-gc.log:time,tags:filecount=10,filesize=100M}"
fi
# Only a server opens the JMX port: a command run in the same container must not try to.
[ -z "$server" ] || [ -z "$JMX_PORT" ] || KAFKA_JMX_OPTS+=" -Dcom.sun.management.jmxremote.port=$JMX_PORT -Dcom.sun.management.jmxremote.rmi.port=$JMX_PORT"

# The jars in one fixed order (a class data archive is only valid for the same class path).
for jar in "$home"/libs/*.jar; do path+=${path:+:}$jar; done
archive=$home/$kind.jsa; [ ! -r "$archive" ] || share=-XX:SharedArchiveFile=$archive
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" $share $KAFKA_HEAP_OPTS $KAFKA_JVM_PERFORMANCE_OPTS $KAFKA_GC_LOG_OPTS $KAFKA_JMX_OPTS \
  -Dkafka.logs.dir="$LOG_DIR" $KAFKA_LOG4J_OPTS -cp "$path${CLASSPATH:+:$CLASSPATH}" $KAFKA_OPTS "$class" "$@"
