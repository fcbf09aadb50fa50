panels:
  - title: Lag
    kind: line
    unit: seconds
    queries:
      - {label: "{{query}}", expression: 'max by (query) (spark_stream_lag_seconds{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Records behind
    kind: line
    unit: count
    queries:
      - {label: "{{query}}", expression: 'max by (query) (spark_stream_lag_records{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Input rows
    kind: line
    unit: perSecond
    queries:
      - {label: "{{query}}", expression: 'sum by (query) (rate(spark_stream_rows_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
