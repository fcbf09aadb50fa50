panels:
  - title: Series
    kind: line
    unit: count
    help: Each takes about 4 KiB of memory.
    queries:
      - {label: series, expression: 'max(prometheus_tsdb_head_series{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Samples ingested
    id: values-collected
    kind: line
    unit: perSecond
    queries:
      - {label: samples, expression: 'sum(rate(prometheus_tsdb_head_samples_appended_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - title: Storage used
    kind: area
    unit: bytes
    queries:
      - {label: history, expression: 'max(prometheus_tsdb_storage_blocks_bytes{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Query duration
    id: time-of-a-query
    kind: line
    unit: seconds
    queries:
      - {label: 90th percentile, expression: 'max(prometheus_engine_query_duration_seconds{namespace="$namespace", pod=~"$release-[0-9]+", quantile="0.9", slice="inner_eval"})'}
