up: gnatsd_healthz_status_value
connections: gnatsd_varz_connections
maxConnections: gnatsd_varz_max_connections
rates: {Messages: {in: gnatsd_varz_in_client_msgs, out: gnatsd_varz_out_client_msgs}}
traffic: {Traffic: {in: gnatsd_varz_in_client_bytes, out: gnatsd_varz_out_client_bytes}}
counts: {Stored messages: jetstream_server_total_messages}
sizes: {Stored data: jetstream_server_total_message_bytes}
alerts:
  - name: NatsSlowConsumers
    expression: sum(increase(gnatsd_varz_slow_consumers{$pods}[5m])) > 0
    for: 1m
    severity: warning
    summary: A client reads too slowly, so it loses messages and is disconnected.
    help: The server's log names it. Let it read from a stream with a pull consumer, or share the work in a queue group.
panels:
  - title: Consumer lag
    kind: line
    unit: count
    queries:
      - {label: "{{stream_name}} {{consumer_name}}", expression: "topk(5, max by (stream_name, consumer_name) (jetstream_consumer_num_pending{$pods}))"}
