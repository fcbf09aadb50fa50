alerts:
  - name: JobStandsStill
    expression: max(rate(container_cpu_usage_seconds_total{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*", container="worker"}[5m])) < 0.001
    for: 30m
    severity: warning
    summary: All workers of the run have been idle for half an hour.
    help: It may be waiting for another worker or for a server, and keeps its memory and GPUs meanwhile. Read its log on the Runs tab, or stop it there.
