panels:
  - title: Records written
    kind: line
    unit: perSecond
    queries:
      - {label: "{{pod}}", expression: 'sum by (pod) (rate(kafka_broker_messagesin_total{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}[5m]))'}
  - title: Traffic
    kind: area
    unit: bytesPerSecond
    queries:
      - {label: in, expression: 'sum(rate(kafka_broker_bytesin_total{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}[5m]))'}
      - {label: out, expression: 'sum(rate(kafka_broker_bytesout_total{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}[5m]))'}
  - title: Consumer lag
    kind: line
    unit: count
    help: The records that a group has yet to read, for the five that are furthest behind.
    queries:
      - {label: "{{group}}: {{topic}}", expression: 'topk(5, max by (group, topic) (kafka_consumer_lag_records{namespace="$namespace", pod=~"$release-lag-[a-z0-9]+-[a-z0-9]+"}))'}
  - title: Under-replicated partitions
    id: partitions-behind
    kind: stat
    unit: count
    queries:
      - {label: behind, expression: 'sum(kafka_replica_manager_underreplicatedpartitions{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"})'}
  - title: Latency, 99th percentile
    id: answers-99-of-100-within
    kind: line
    unit: seconds
    help: From request to response, measured on the broker.
    queries:
      - {label: "{{request}}", expression: 'max by (request) (kafka_request_p99_milliseconds{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}) / 1000'}
  - title: Retained data
    id: kept-records
    kind: area
    unit: bytes
    queries:
      - {label: "{{topic}}", expression: 'topk(5, sum by (topic) (kafka_log_size_bytes{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}))'}
  - title: Heap in use
    kind: line
    unit: bytes
    queries:
      - {label: "{{pod}}", expression: 'jvm_heap_used_bytes{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}'}
