# Generated from metrics.yaml.
panels:
- title: Available servers
  kind: stat
  unit: count
  queries:
  - {label: servers, expression: 'sum(up{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Messages
  kind: line
  unit: perSecond
  queries:
  - {label: published, expression: 'sum(rate(rabbitmq_global_messages_received_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: delivered, expression: 'sum(rate(rabbitmq_global_messages_delivered_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Connections
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (rabbitmq_connections{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Messages in queues
  kind: line
  unit: count
  queries:
  - {label: ready, expression: 'sum(rabbitmq_queue_messages_ready{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - {label: unacknowledged, expression: 'sum(rabbitmq_queue_messages_unacked{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Consumers
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (rabbitmq_consumers{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Memory in use
  kind: area
  unit: bytes
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (rabbitmq_process_resident_memory_bytes{namespace="$namespace", pod=~"$release-[0-9]+"})'}
