panels:
  - title: Commits
    kind: line
    unit: perSecond
    queries:
      - {label: "{{datname}}", expression: 'sum by (datname) (rate(pg_stat_database_xact_commit{namespace="$namespace", pod=~"$release-[0-9]+", datname!~"template.*"}[5m]))'}
  - title: Rollbacks
    id: rolled-back
    kind: line
    unit: perSecond
    queries:
      - {label: "{{datname}}", expression: 'sum by (datname) (rate(pg_stat_database_xact_rollback{namespace="$namespace", pod=~"$release-[0-9]+", datname!~"template.*"}[5m]))'}
  - title: Connections
    kind: line
    unit: count
    queries:
      - {label: "{{pod}}", expression: 'sum by (pod) (pg_stat_activity_count{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Primaries
    kind: stat
    unit: count
    help: Exactly one, except for a few seconds during a switchover.
    queries:
      - {label: primaries, expression: 'sum(1 - pg_replication_is_replica{namespace="$namespace", pod=~"$release-[0-9]+"})'}
  - title: Replication lag
    id: replicas-behind-the-primary
    kind: line
    unit: seconds
    queries:
      - {label: "{{pod}}", expression: 'pg_replication_lag_seconds{namespace="$namespace", pod=~"$release-[0-9]+"}'}
  - title: Cache hit ratio
    id: pages-found-in-memory
    kind: line
    unit: percent
    queries:
      - {label: "{{pod}}", expression: '100 * sum by (pod) (rate(pg_stat_database_blks_hit{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) / (sum by (pod) (rate(pg_stat_database_blks_hit{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])) + sum by (pod) (rate(pg_stat_database_blks_read{namespace="$namespace", pod=~"$release-[0-9]+"}[5m])))'}
  - title: Data
    kind: area
    unit: bytes
    queries:
      - {label: "{{datname}}", expression: 'max by (datname) (pg_database_size_bytes{namespace="$namespace", pod=~"$release-[0-9]+", datname!~"template.*"})'}
  - title: WAL archived
    id: log-stored-in-the-object-store
    kind: line
    unit: perSecond
    queries:
      - {label: archived, expression: 'sum(rate(pg_stat_archiver_archived_count{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
      - {label: unavailable, expression: 'sum(rate(pg_stat_archiver_failed_count{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
