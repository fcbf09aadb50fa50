panels:
  - title: Running workers
    kind: line
    unit: count
    queries:
      - {label: workers, expression: 'count(max by (pod) (container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*", container="worker"}) > 0)'}
  - title: CPU per worker
    kind: line
    unit: count
    queries:
      - {label: highest, expression: 'max(rate(container_cpu_usage_seconds_total{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*", container="worker"}[5m]))'}
      - {label: lowest, expression: 'min(rate(container_cpu_usage_seconds_total{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*", container="worker"}[5m]))'}
  - title: Memory per worker
    kind: line
    unit: bytes
    queries:
      - {label: highest, expression: 'max(container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*", container="worker"})'}
