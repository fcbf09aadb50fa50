# Generated from metrics.yaml.
panels:
- title: Available servers
  kind: stat
  unit: count
  queries:
  - {label: servers, expression: 'sum(gnatsd_healthz_status_value{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Messages
  kind: line
  unit: perSecond
  queries:
  - {label: in, expression: 'sum(rate(gnatsd_varz_in_client_msgs{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: out, expression: 'sum(rate(gnatsd_varz_out_client_msgs{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Traffic
  kind: area
  unit: bytesPerSecond
  queries:
  - {label: in, expression: 'sum(rate(gnatsd_varz_in_client_bytes{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
  - {label: out, expression: 'sum(rate(gnatsd_varz_out_client_bytes{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}
- title: Connections
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (gnatsd_varz_connections{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Stored messages
  kind: line
  unit: count
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (jetstream_server_total_messages{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Stored data
  kind: area
  unit: bytes
  queries:
  - {label: '{{pod}}', expression: 'sum by (pod) (jetstream_server_total_message_bytes{namespace="$namespace", pod=~"$release-[0-9]+"})'}
- title: Consumer lag
  kind: line
  unit: count
  queries:
  - {label: '{{stream_name}} {{consumer_name}}', expression: 'topk(5, max by (stream_name, consumer_name) (jetstream_consumer_num_pending{namespace="$namespace", pod=~"$release-[0-9]+"}))'}
