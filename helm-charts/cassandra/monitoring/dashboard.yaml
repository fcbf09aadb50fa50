panels:
  - title: Requests
    kind: line
    unit: perSecond
    queries:
      - {label: "{{request}}", expression: 'sum by (request) (rate(cassandra_requests_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - title: Latency, 99th percentile
    id: answers-99-of-100-within
    kind: line
    unit: seconds
    help: From request to response, measured on the coordinator.
    queries:
      - {label: "{{request}}", expression: 'max by (request) (cassandra_request_p99_microseconds{namespace="$namespace", pod=~"$release-[0-9]+"}) / 1000000'}
  - title: Servers down
    id: servers-that-are-down
    kind: stat
    unit: count
    queries:
      - {label: down, expression: 'max(cassandra_nodes_down{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Unavailable or timed out
    id: refused-or-too-late
    kind: line
    unit: perSecond
    queries:
      - {label: unavailable, expression: 'sum(rate(cassandra_requests_unavailables_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
      - {label: timed out, expression: 'sum(rate(cassandra_requests_timeouts_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - title: Data
    kind: area
    unit: bytes
    queries:
      - {label: "{{pod}}", expression: 'cassandra_load_bytes{namespace="$namespace", pod=~"$release-[0-9]+"}'}
  - title: Pending compactions
    id: compactions-to-do
    kind: line
    unit: count
    queries:
      - {label: "{{pod}}", expression: 'cassandra_compactions_pending{namespace="$namespace", pod=~"$release-[0-9]+"}'}
  - title: Client connections
    id: connections-of-clients
    kind: line
    unit: count
    queries:
      - {label: "{{pod}}", expression: 'cassandra_clients{namespace="$namespace", pod=~"$release-[0-9]+"}'}
  - title: Heap in use
    kind: line
    unit: bytes
    queries:
      - {label: "{{pod}}", expression: 'jvm_heap_used_bytes{namespace="$namespace", pod=~"$release-[0-9]+"}'}
