panels:
  - title: Requests
    kind: line
    unit: perSecond
    help: By status. Each client gets a 401 before it signs in.
    queries: [{label: "{{code}}", expression: 'sum by (code) (rate(registry_http_requests_total{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}]
  - title: Pulled
    kind: line
    unit: bytesPerSecond
    help: What nodes and builds have downloaded.
    queries: [{label: "pulled", expression: 'sum(rate(registry_http_response_size_bytes_sum{namespace="$namespace", pod=~"$release-[0-9]+"}[5m]))'}]
  - title: Requests in progress
    kind: line
    unit: count
    help: Uploads and downloads.
    queries: [{label: "requests", expression: 'sum(registry_http_in_flight_requests{namespace="$namespace", pod=~"$release-[0-9]+"})'}]
