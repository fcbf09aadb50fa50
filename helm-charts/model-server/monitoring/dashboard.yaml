panels:
  - title: Available replicas
    id: copies-that-answer
    kind: stat
    unit: count
    queries: [{label: replicas, expression: 'sum(up{namespace="$namespace", pod=~"$release-version-.*"})'}]
  - title: Requests per replica
    id: requests-of-each-copy
    kind: area
    unit: perSecond
    help: The name of a pod begins with that of its version.
    queries: [{label: "{{pod}}", expression: 'sum by (pod) (rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[2m]))'}]
  - title: Failures per replica
    id: failures-of-each-copy
    kind: line
    unit: perSecond
    queries: [{label: "{{pod}} {{status_code}}", expression: 'sum by (pod, status_code) (rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", status_code=~"[45].."}[2m])) or on (pod) 0 * sum by (pod) (rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*"}[2m]))'}]
  - title: Request latency
    id: time-of-a-request
    kind: line
    unit: seconds
    queries:
      - {label: median, expression: 'histogram_quantile(0.5, sum by (le) (rate(rest_server_request_duration_seconds_bucket{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[2m])))'}
      - {label: 95th percentile, expression: 'histogram_quantile(0.95, sum by (le) (rate(rest_server_request_duration_seconds_bucket{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[2m])))'}
  - title: Failures per version
    kind: line
    unit: perSecond
    queries: [{label: "version {{version}}", expression: 'sum by (version) (label_replace(rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", method="POST", status_code=~"[45].."}[2m]), "version", "$1", "pod", ".*-version-(.+)-[a-z0-9]+-[a-z0-9]+")) or 0 * sum by (version) (label_replace(rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[2m]), "version", "$1", "pod", ".*-version-(.+)-[a-z0-9]+-[a-z0-9]+"))'}]
  - title: Latency per version
    kind: line
    unit: seconds
    help: The 95th percentile.
    queries: [{label: "version {{version}}", expression: 'histogram_quantile(0.95, sum by (version, le) (label_replace(rate(rest_server_request_duration_seconds_bucket{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[2m]), "version", "$1", "pod", ".*-version-(.+)-[a-z0-9]+-[a-z0-9]+")))'}]
  - title: Input drift
    kind: line
    unit: count
    help: Population stability index against training; above 0.2 is a clear shift. Empty until an MLflow model with an input example of 500 rows has filled a window.
    queries: [{label: "{{feature}}, version {{version}}", expression: 'topk(8, max by (version, feature) (model_drift_psi{namespace="$namespace", pod=~"$release-version-.*", kind="input"}))'}]
  - title: Prediction drift
    kind: line
    unit: count
    help: Population stability index against training; above 0.2 is a clear shift. Empty until an MLflow model with an input example of 500 rows has filled a window.
    queries: [{label: "{{feature}}, version {{version}}", expression: 'topk(8, max by (version, feature) (model_drift_psi{namespace="$namespace", pod=~"$release-version-.*", kind="prediction"}))'}]
  - title: Requests in progress
    id: requests-under-way
    kind: line
    unit: count
    queries: [{label: "{{pod}}", expression: 'sum by (pod) (rest_server_requests_in_progress{namespace="$namespace", pod=~"$release-version-.*", method="POST"})'}]
  - title: Memory per replica
    id: memory-of-each-copy
    kind: line
    unit: bytes
    queries: [{label: "{{pod}}", expression: 'process_resident_memory_bytes{namespace="$namespace", pod=~"$release-version-.*"}'}]
  - title: CPU per replica
    id: cpu-of-each-copy
    kind: line
    unit: count
    help: Cores in use.
    queries: [{label: "{{pod}}", expression: 'rate(process_cpu_seconds_total{namespace="$namespace", pod=~"$release-version-.*"}[2m])'}]
