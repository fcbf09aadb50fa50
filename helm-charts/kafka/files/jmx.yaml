# The server metrics exported to Prometheus, and their names.
hostPort: 127.0.0.1:9999
lowercaseOutputName: true
whitelistObjectNames:
  - kafka.server:type=ReplicaManager,*
  - kafka.server:type=BrokerTopicMetrics,*
  - kafka.server:type=KafkaRequestHandlerPool,*
  - kafka.network:type=RequestMetrics,name=TotalTimeMs,*
  - kafka.controller:type=KafkaController,*
  - kafka.log:type=Log,name=Size,*
  - java.lang:type=Memory
rules:
  - pattern: kafka.server<type=ReplicaManager, name=(\w+)><>Value
    name: kafka_replica_manager_$1
    type: GAUGE
  - pattern: kafka.server<type=BrokerTopicMetrics, name=(\w+)PerSec><>Count
    name: kafka_broker_$1_total
    type: COUNTER
  - pattern: kafka.server<type=BrokerTopicMetrics, name=(\w+)PerSec, topic=(.+)><>Count
    name: kafka_topic_$1_total
    labels: {topic: "$2"}
    type: COUNTER
  - pattern: kafka.server<type=KafkaRequestHandlerPool, name=RequestHandlerAvgIdlePercent><>OneMinuteRate
    name: kafka_request_handlers_idle_ratio
    type: GAUGE
  - pattern: kafka.network<type=RequestMetrics, name=TotalTimeMs, request=(Produce|FetchConsumer)><>99thPercentile
    name: kafka_request_p99_milliseconds
    labels: {request: "$1"}
    type: GAUGE
  - pattern: kafka.controller<type=KafkaController, name=(\w+)><>Value
    name: kafka_controller_$1
    type: GAUGE
  - pattern: kafka.log<type=Log, name=Size, topic=(.+), partition=(.+)><>Value
    name: kafka_log_size_bytes
    labels: {topic: "$1", partition: "$2"}
    type: GAUGE
  - pattern: java.lang<type=Memory><HeapMemoryUsage>(used|max)
    name: jvm_heap_$1_bytes
    type: GAUGE
