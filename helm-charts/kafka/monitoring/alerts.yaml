alerts:
  - name: KafkaPartitionsWithoutLeader
    expression: sum(kafka_controller_offlinepartitionscount{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}) > 0
    for: 1m
    severity: critical
    summary: Some partitions have no leader, so they can be neither written nor read.
    help: The brokers that hold them are down. Check the pods that are not ready and recover at least one of them.
  - name: KafkaPartitionsBelowMinimum
    expression: sum(kafka_replica_manager_underminisrpartitioncount{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}) > 0
    for: 2m
    severity: critical
    summary: Some partitions have too few replicas in sync and refuse writes with acks=all.
    help: A broker is down or far behind. Look at the brokers' roles and lag, then at the log of the one that is behind.
  - name: KafkaPartitionsBehind
    expression: sum(kafka_replica_manager_underreplicatedpartitions{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}) > 0
    for: 15m
    severity: warning
    summary: Some partitions have had a replica out of sync for 15 minutes.
    help: One more loss may stop writes. Look for a broker that is down, a full disk or a slow network.
  - name: KafkaRequestHandlersBusy
    expression: min(kafka_request_handlers_idle_ratio{namespace="$namespace", pod=~"$release-(controller-)?[0-9]+"}) < 0.2
    for: 15m
    severity: warning
    summary: A broker is busy more than 80 % of the time.
    help: Give the brokers more CPU, or add brokers and rebalance the partitions.
  - name: KafkaConsumerLagGrows
    expression: max by (group, topic) (kafka_consumer_lag_records{namespace="$namespace", pod=~"$release-lag-[a-z0-9]+-[a-z0-9]+"} > 1000 and deriv(kafka_consumer_lag_records{namespace="$namespace", pod=~"$release-lag-[a-z0-9]+-[a-z0-9]+"}[10m]) > 0)
    for: 30m
    severity: warning
    summary: A consumer group is more than 1000 records behind, and has fallen further behind for 30 minutes.
    help: The Consumer lag report shows which one. Start its consumers, or add some. Delete a group that is no longer used.
  - name: KafkaDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-(controller-)?[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-(controller-)?[0-9]+"}) > 0.85
    for: 10m
    severity: warning
    summary: A volume is more than 85 % full.
    help: Expand the volumes or shorten the retention.
