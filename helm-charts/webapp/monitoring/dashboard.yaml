panels:
  - title: Requests
    kind: line
    unit: perSecond
    help: By the status of the response.
    queries: [{label: "{{code}}", expression: 'sum by (code) (rate(haproxy_frontend_http_responses_total{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="http", code=~"[2-5]xx"}[5m]))'}]
  - title: Response time
    kind: line
    unit: seconds
    help: Until the app sends its headers, averaged over the last 1024 requests.
    queries: [{label: "average", expression: 'avg(haproxy_backend_response_time_average_seconds{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="app"})'}]
  - title: Requests in progress
    kind: line
    unit: count
    help: With open WebSockets and requests that wait for a pod.
    queries: [{label: "requests", expression: 'sum(haproxy_backend_current_sessions{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="app"})'}]
  - title: Ready pods
    kind: line
    unit: count
    help: None while the app sleeps.
    queries: [{label: "pods", expression: 'max(haproxy_backend_active_servers{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="app"})'}]
