# Generated from metrics.yaml.
panels:
- title: Available servers
  kind: stat
  unit: count
  queries:
  - {label: servers, expression: 'sum(mysql_up{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Statements
  kind: line
  unit: perSecond
  queries:
  - {label: all, expression: 'sum(rate(mysql_global_status_questions{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: slow, expression: 'sum(rate(mysql_global_status_slow_queries{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Pages read
  kind: line
  unit: perSecond
  queries:
  - {label: requested, expression: 'sum(rate(mysql_global_status_innodb_buffer_pool_read_requests{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: from disk, expression: 'sum(rate(mysql_global_status_innodb_buffer_pool_reads{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Lock waits
  kind: line
  unit: perSecond
  queries:
  - {label: rows, expression: 'sum(rate(mysql_global_status_innodb_row_lock_waits{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Traffic
  kind: area
  unit: bytesPerSecond
  queries:
  - {label: in, expression: 'sum(rate(mysql_global_status_bytes_received{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: out, expression: 'sum(rate(mysql_global_status_bytes_sent{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Connections
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (mysql_global_status_threads_connected{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Transactions to apply
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (mysql_global_status_wsrep_local_recv_queue{namespace="$namespace", pod=~"$release-[0-9]+"})'}
