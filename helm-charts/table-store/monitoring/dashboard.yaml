panels:
  - title: Available
    id: available
    kind: stat
    unit: count
    queries: [{label: servers, expression: 'sum(extenddb_up{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}]
  - title: Requests
    id: requests
    kind: area
    unit: perSecond
    help: Averaged over five minutes.
    queries: [{label: requests, expression: 'sum(extenddb_requests_per_second{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}]
  - title: Failed requests
    id: failed-requests
    kind: line
    unit: perSecond
    queries:
      - {label: server errors, expression: 'sum(extenddb_system_errors_per_second{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}
      - {label: client errors, expression: 'sum(extenddb_user_errors_per_second{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}
  - title: Request latency
    id: request-latency
    kind: line
    unit: seconds
    queries: [{label: mean, expression: 'max(extenddb_mean_latency_seconds{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"})'}]
