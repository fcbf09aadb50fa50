alerts:
  - name: ValkeyDown
    expression: min(redis_up{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1
    for: 2m
    severity: critical
    summary: A server does not respond.
    help: With three servers the others continue, and one more loss stops writes. Check the pods that are not ready, and the logs of their servers.
  - name: ValkeyWithoutPrimary
    expression: (sum(redis_instance_info{namespace="$namespace", pod=~"$release-[0-9]+", role="master"}) or vector(0)) < 1
    for: 1m
    severity: critical
    summary: There is no primary, so writes are rejected.
    help: A majority of the sentinels, or in a cluster of the primaries, must be running to elect one. Check the pods that are not ready.
  - name: ValkeyShardAway
    expression: max(redis_cluster_slots_fail{namespace="$namespace", pod=~"$release-[0-9]+"}) > 0
    for: 1m
    severity: critical
    summary: A shard of the cluster has no server, and its keys are refused.
    help: Its primary is unavailable and no replica was promoted. Check the pods that are not ready; one that comes back with its volume serves its keys again.
  - name: ValkeyReplicaWithoutPrimary
    expression: min(redis_master_link_up{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1
    for: 5m
    severity: warning
    summary: A replica is not receiving data from the primary.
    help: It would lack the latest data after a failover. Check its log; a full sync that fails repeatedly needs more memory, or a larger client-output-buffer-limit in settings.extra.
  - name: ValkeyMemoryFull
    expression: max(redis_memory_used_bytes{namespace="$namespace", pod=~"$release-[0-9]+"} / (redis_memory_max_bytes{namespace="$namespace", pod=~"$release-[0-9]+"} > 0)) > 0.9
    for: 10m
    severity: warning
    summary: More than 90 % of the memory for data is in use.
    help: With noeviction, writes are refused when it is full; otherwise keys are removed. Give the servers more memory, or let keys expire.
  - name: ValkeyNotWritten
    expression: min(redis_aof_last_write_status{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1 or min(redis_rdb_last_bgsave_status{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1
    for: 5m
    severity: critical
    summary: A server cannot write its data to the volume.
    help: Check the server's log and the free space on the volume; a snapshot also needs memory for a forked process.
  - name: ValkeyDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.8
    for: 10m
    severity: warning
    summary: A volume is more than 80 % full.
    help: Rewriting the append-only file needs space for a second copy. Expand the volumes.
