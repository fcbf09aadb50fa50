panels:
  - title: Kernels
    kind: line
    unit: count
    help: Running kernels, busy or idle.
    queries: [{label: kernels, expression: 'sum(kernel_currently_running_total{namespace="$namespace", pod=~"$release-[0-9]+"}) or 0 * max(up{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
  - title: Terminals
    kind: stat
    unit: count
    queries: [{label: terminals, expression: 'sum(terminal_currently_running_total{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
  - title: Time since last activity
    id: since-something-was-done
    kind: stat
    unit: seconds
    queries: [{label: idle, expression: 'time() - max(jupyter_server_last_activity_timestamp_seconds{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
  - title: Requests
    kind: line
    unit: perSecond
    queries: [{label: "{{status_code}}", expression: 'sum by (status_code) (rate(http_request_duration_seconds_count{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}]
  - title: Server memory
    id: memory-of-the-server
    kind: line
    unit: bytes
    help: Without its kernels.
    queries: [{label: server, expression: 'max(process_resident_memory_bytes{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
