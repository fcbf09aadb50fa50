name: RabbitMQ
connections: rabbitmq_connections
rates:
  Messages: {published: rabbitmq_global_messages_received_total, delivered: rabbitmq_global_messages_delivered_total}
counts:
  Messages in queues: {ready: rabbitmq_queue_messages_ready, unacknowledged: rabbitmq_queue_messages_unacked}
  Consumers: rabbitmq_consumers
sizes:
  Memory in use: rabbitmq_process_resident_memory_bytes
alerts:
  - name: RabbitMQServerMissing
    expression: max(rabbitmq_unreachable_cluster_peers_count{$pods}) > 0
    for: 10m
    severity: critical
    summary: A server of the cluster has been unreachable for ten minutes.
    help: Queues work while a majority of their servers are up. Check the pods that are not ready.
  - name: RabbitMQMemoryAlarm
    expression: max(rabbitmq_alarms_memory_used_watermark{$pods}) > 0
    for: 1m
    severity: critical
    summary: Publishers are blocked, because a server is short of memory.
    help: Consume or purge the longest queues, or give the servers more memory.
  - name: RabbitMQDiskAlarm
    expression: max(rabbitmq_alarms_free_disk_space_watermark{$pods}) > 0
    for: 1m
    severity: critical
    summary: Publishers are blocked, because a server is short of disk space.
    help: Consume or purge the longest queues, or expand the volumes.
  - name: RabbitMQMessagesDropped
    expression: sum(rate(rabbitmq_global_messages_unroutable_dropped_total{$pods}[5m])) > 0
    for: 10m
    severity: warning
    summary: Messages are dropped, because no queue is bound for them.
    help: Compare the publishers' exchanges and routing keys with the bindings on the management page.
  - name: RabbitMQDeliveryLimitReached
    expression: sum(increase(rabbitmq_global_messages_dead_lettered_delivery_limit_total{$pods, dead_letter_strategy="disabled"}[10m])) > 0
    for: 1m
    severity: warning
    summary: Messages were dropped, because their delivery failed too often.
    help: Find the consumer that rejects them or crashes. To keep such messages, give the queue a dead letter exchange, or a delivery limit of -1.
