alerts:
  - name: RegistryDown
    expression: max(up{namespace="$namespace", pod=~"$release-[0-9]+"}) == 0
    for: 5m
    severity: critical
    summary: The registry has not responded for five minutes.
    help: Builds fail, and pods cannot start on nodes that lack their image. Check the pod and its log.
  - name: RegistryDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"data-$release-[0-9]+"}) > 0.85
    for: 10m
    severity: warning
    summary: The registry's volume is more than 85 % full.
    help: When it is full, builds fail. Expand the volume, or delete images and run Collect garbage.
