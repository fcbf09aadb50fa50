alerts:
  - name: MonitoringDown
    expression: max(up{namespace="$namespace", pod=~"$release-[0-9]+"}) == 0
    for: 10m
    severity: warning
    summary: Prometheus cannot scrape its own metrics.
    help: Check its log. It may have too little memory.
  - name: MonitoringDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.9
    for: 10m
    severity: critical
    summary: The Prometheus volume is more than 90 % full.
    help: When it is full, no more metrics are collected. Expand the volume, or shorten the retention.
