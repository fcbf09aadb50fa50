alerts:
  - name: TableStoreIsDown
    expression: absent(extenddb_up{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"} == 1)
    for: 2m
    severity: critical
    summary: The table store does not respond, or cannot reach its database.
    help: Check the bound PostgreSQL first, then the logs of the containers database and extenddb.
  - name: TableStoreRequestsFail
    expression: sum(extenddb_system_errors_per_second{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}) > 0.05 * sum(extenddb_requests_per_second{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})
    for: 5m
    severity: critical
    summary: More than 5 % of the requests fail in the server.
    help: The log of the container extenddb has the cause. Check that PostgreSQL has free disk space and connections.
  - name: TableStoreIsSlow
    expression: max(extenddb_mean_latency_seconds{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}) > 1
    for: 10m
    severity: warning
    summary: Requests take longer than a second on average.
    help: Look for scans of large tables, raise poolSize, or give PostgreSQL a larger plan.
  - name: TableStoreMemoryIsShort
    expression: max by (pod) (container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+", container="extenddb"}) / max by (pod) (kube_pod_container_resource_limits{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+", container="extenddb", resource="memory"}) > 0.8
    for: 5m
    severity: warning
    summary: The table store has used 80 % of its memory.
    help: It keeps statistics of each request for a day, and is killed at the limit. Give resources.memory 21 MiB for each request a second.
