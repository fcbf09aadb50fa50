panels:
  - title: Requests
    kind: line
    unit: perSecond
    queries: [{label: "{{status}}", expression: 'sum by (status) (rate(mlflow_request_duration_seconds_count{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}[5m]))'}]
  - title: Response time
    kind: line
    unit: seconds
    queries: [{label: 95th percentile, expression: 'histogram_quantile(0.95, sum by (le) (rate(mlflow_request_duration_seconds_bucket{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}[5m])))'}]
  - title: Requests in progress
    kind: line
    unit: count
    queries: [{label: requests, expression: 'sum(mlflow_requests_in_progress{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}]
