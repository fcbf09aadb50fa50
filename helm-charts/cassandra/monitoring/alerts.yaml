alerts:
  - name: CassandraNodeDown
    # Not cassandra_nodes_down, which goes on counting a server that has left the ring.
    expression: count(up{namespace="$namespace", pod=~"$release-[0-9]+"}) - min(cassandra_nodes_up{namespace="$namespace", pod=~"$release-[0-9]+"}) > 0
    for: 5m
    severity: critical
    summary: A server of the ring has been down for five minutes.
    help: With three replicas the others keep serving, but one more failure stops quorum reads and writes. Check the pods that are not ready. After three hours of downtime, run a repair once the server is back.
  - name: CassandraUnavailable
    expression: sum(rate(cassandra_requests_unavailables_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) > 0
    for: 2m
    severity: critical
    summary: Some reads or writes fail because too few replicas are available.
    help: Too many servers are down for the requested consistency level. Check the servers' roles and recover those that are DN.
  - name: CassandraTimeouts
    expression: sum(rate(cassandra_requests_timeouts_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) > 0.1
    for: 10m
    severity: warning
    summary: Reads or writes are timing out.
    help: Check CPU usage, pending compactions and very large partitions. More servers or more CPU help.
  - name: CassandraCompactionsBehind
    expression: max(cassandra_compactions_pending{namespace="$namespace", pod=~"$release-[0-9]+"}) > 100
    for: 30m
    severity: warning
    summary: A server has more than 100 pending compactions, which slows reads.
    help: Raise compaction_throughput in settings.extra, or give the servers more CPU or faster disks.
  - name: CassandraDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.7
    for: 10m
    severity: warning
    summary: A volume is more than 70 % full.
    help: Compaction needs free space to rewrite tables. Expand the volumes or add servers.
