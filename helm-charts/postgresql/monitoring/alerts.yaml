alerts:
  - name: PostgreSQLDown
    expression: min(pg_up{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1
    for: 2m
    severity: critical
    summary: A server does not respond.
    help: Check the log of its pod. With several servers, a failed primary is replaced by a replica automatically.
  - name: PostgreSQLNoPrimary
    expression: sum(1 - pg_replication_is_replica{namespace="$namespace", pod=~"$release-[0-9]+"}) != 1
    for: 1m
    severity: critical
    summary: There is not exactly one primary.
    help: Without a primary, writes are rejected; the servers' logs say why no replica is promoted. If the missing servers will not come back, run the procedure Promote.
  - name: PostgreSQLReplicaBehind
    expression: max(pg_replication_lag_seconds{namespace="$namespace", pod=~"$release-[0-9]+"}) > 300
    for: 5m
    severity: warning
    summary: A replica is more than five minutes behind the primary.
    help: Check whether it is replicating at all (see its log), the network, and long queries on the replica, which delay replay.
  - name: PostgreSQLReplicaAway
    expression: min(pg_replication_slot_slot_is_active{namespace="$namespace", pod=~"$release-[0-9]+"}) < 1
    for: 15m
    severity: warning
    summary: A replica has not replicated from the primary for 15 minutes.
    help: Check the log of its pod. The primary retains WAL for it, up to a quarter of the volume; after that the replica copies all data again.
  - name: PostgreSQLConnections
    expression: max(sum by (pod) (pg_stat_activity_count{namespace="$namespace", pod=~"$release-[0-9]+"}) / on (pod) max by (pod) (pg_settings_max_connections{namespace="$namespace", pod=~"$release-[0-9]+"})) > 0.85
    for: 5m
    severity: warning
    summary: More than 85 % of the connections are in use.
    help: Look for clients that keep connections they do not use, or raise settings.maxConnections.
  - name: PostgreSQLNoArchive
    expression: increase(pg_stat_archiver_failed_count{namespace="$namespace", pod=~"$release-[0-9]+"}[10m]) > 0 and on (pod) increase(pg_stat_archiver_archived_count{namespace="$namespace", pod=~"$release-[0-9]+"}[10m]) == 0
    for: 5m
    severity: critical
    summary: WAL is not being archived to the object store.
    help: WAL stays on the volume, which fills up. Check the log of the container store, the object store, its bucket and its keys.
  - name: PostgreSQLDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.8
    for: 10m
    severity: warning
    summary: A volume is more than 80 % full.
    help: A full volume stops the server. Expand the volume or remove data. WAL that is not archived, or is retained for an unavailable replica, also takes space.
