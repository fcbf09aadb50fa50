name: MariaDB
up: mysql_up
connections: mysql_global_status_threads_connected
maxConnections: mysql_global_variables_max_connections
rates:
  Statements: {all: mysql_global_status_questions, slow: mysql_global_status_slow_queries}
  Pages read: {requested: mysql_global_status_innodb_buffer_pool_read_requests, from disk: mysql_global_status_innodb_buffer_pool_reads}
  Lock waits: {rows: mysql_global_status_innodb_row_lock_waits}
traffic:
  Traffic: {in: mysql_global_status_bytes_received, out: mysql_global_status_bytes_sent}
counts:
  Transactions to apply: mysql_global_status_wsrep_local_recv_queue
alerts:
  - name: MariaDBWritesHeldBack
    expression: max(rate(mysql_global_status_wsrep_flow_control_paused_ns{$pods}[5m])) / 1e9 > 0.25
    for: 10m
    severity: warning
    summary: Writes wait for a slow server more than a quarter of the time.
    help: See which server has transactions to apply. Give it more CPU or a faster disk, and give every table a primary key.
