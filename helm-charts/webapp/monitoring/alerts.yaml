alerts:
  - name: WebAppErrors
    expression: sum(rate(haproxy_frontend_http_responses_total{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="http", code="5xx"}[5m])) / sum(rate(haproxy_frontend_http_responses_total{namespace="$namespace", pod=~"$release-router-[a-z0-9]+-[a-z0-9]+", proxy="http"}[5m])) > 0.05
    for: 5m
    severity: critical
    summary: More than 5 % of the requests end with a server error.
    help: Read the app's log. If this began with a deployment, roll it back.
  - name: WebAppMemoryIsShort
    expression: max(container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+", container="web"}) / max(kube_pod_container_resource_limits{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+", container="web", resource="memory"}) > 0.95
    for: 10m
    severity: warning
    summary: A pod of the app is almost out of memory.
    help: At the limit it is OOM-killed. Increase resources.memory, or start fewer processes in each pod.
