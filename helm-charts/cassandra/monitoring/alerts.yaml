alerts:
  - name: CassandraNodeDown
    expression: max(cassandra_nodes_down{namespace="$namespace", pod=~"$release-[0-9]+"}) > 0
    for: 5m
    severity: critical
    summary: A server of the ring has been down for five minutes.
    help: With three copies the others answer, and one more loss stops quorum reads and writes. Look at the pods that are not ready. After three hours, run a repair once it is back.
  - name: CassandraUnavailable
    expression: sum(rate(cassandra_requests_unavailables_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) > 0
    for: 2m
    severity: critical
    summary: Some reads or writes find too few copies and are refused.
    help: Too many servers are down for the consistency that the clients ask for. Look at the servers' roles, and bring back those that are DN.
  - name: CassandraTimeouts
    expression: sum(rate(cassandra_requests_timeouts_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) > 0.1
    for: 10m
    severity: warning
    summary: Reads or writes take longer than the servers wait.
    help: Look at the use of CPU, at pending compactions and at very large partitions. More servers or more CPU help.
  - name: CassandraCompactionsBehind
    expression: max(cassandra_compactions_pending{namespace="$namespace", pod=~"$release-[0-9]+"}) > 100
    for: 30m
    severity: warning
    summary: A server has more than 100 compactions to do, so reads become slow.
    help: Raise compaction_throughput in settings.extra, or give the servers more CPU or faster disks.
  - name: CassandraDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.7
    for: 10m
    severity: warning
    summary: A volume is more than 70 % full.
    help: Compaction needs room to rewrite tables. Let the volumes grow, or add servers.
