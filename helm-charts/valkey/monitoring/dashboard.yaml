panels:
  - title: Primary
    kind: stat
    unit: count
    help: One, or one per shard in a cluster, except for a few seconds during a failover.
    queries:
      - {label: primaries, expression: 'sum(redis_instance_info{namespace="$namespace", pod=~"$release-[0-9]+", role="master"})'}
  - title: Commands
    kind: line
    unit: perSecond
    queries:
      - {label: "{{pod}}", expression: 'rate(redis_commands_processed_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])'}
  - title: Data memory
    id: memory-for-data
    kind: area
    unit: bytes
    queries:
      - {label: "{{pod}}", expression: 'redis_memory_used_bytes{namespace="$namespace", pod=~"$release-[0-9]+"}'}
      - {label: maximum, expression: 'max(redis_memory_max_bytes{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Clients
    kind: line
    unit: count
    queries:
      - {label: "{{pod}}", expression: 'redis_connected_clients{namespace="$namespace", pod=~"$release-[0-9]+"}'}
  - title: Cache hit ratio
    id: reads-that-found-a-key
    kind: line
    unit: percent
    queries:
      - {label: hits, expression: '100 * sum(rate(redis_keyspace_hits_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) / (sum(rate(redis_keyspace_hits_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) + sum(rate(redis_keyspace_misses_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])))'}
  - title: Keys removed
    kind: line
    unit: perSecond
    help: Expired, or evicted because the memory is full.
    queries:
      - {label: expired, expression: 'max(rate(redis_expired_keys_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
      - {label: evicted, expression: 'max(rate(redis_evicted_keys_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - title: Replication lag
    id: replicas-behind
    kind: line
    unit: bytes
    queries:
      - {label: maximum, expression: 'max(redis_master_repl_offset{namespace="$namespace", pod=~"$release-[0-9]+"}) - min(redis_master_repl_offset{namespace="$namespace", pod=~"$release-[0-9]+"})'}
