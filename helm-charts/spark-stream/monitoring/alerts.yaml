alerts:
  - name: SparkStreamIsBehind
    expression: max by (query) (spark_stream_lag_seconds{namespace="$namespace", pod=~"$release-[0-9]+"}) > on () group_left () max(spark_stream_max_lag_seconds{namespace="$namespace", pod=~"$release-[0-9]+"})
    for: 5m
    severity: warning
    summary: A streaming query is lagging behind its input.
    help: The Streaming queries report shows which one. If it processes rows, add executors or raise its maxOffsetsPerTrigger. If not, the driver's log shows what it waits for.
