alerts:
  - name: JupyterDown
    expression: max(up{namespace="$namespace", pod=~"$release-[0-9]+"}) == 0
    for: 5m
    severity: critical
    summary: The notebook server has not responded for five minutes.
    help: Check the pod and its log. If it was OOM-killed, a kernel used more than resources.memory; notebook outputs are kept in their files.
  - name: JupyterDiskFull
    expression: max(1 - kubelet_volume_stats_available_bytes{namespace="$namespace", persistentvolumeclaim=~"home-$release-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="$namespace", persistentvolumeclaim=~"home-$release-[0-9]+"}) > 0.9
    for: 10m
    severity: warning
    summary: The home folder is more than 90 % full.
    help: When it is full, notebooks cannot be saved. Delete files, move data to an object store, or expand the volume.
  - name: JupyterMemoryIsShort
    expression: max(container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-[0-9]+", container="jupyter"}) / max(kube_pod_container_resource_limits{namespace="$namespace", pod=~"$release-[0-9]+", container="jupyter", resource="memory"}) > 0.95
    for: 10m
    severity: warning
    summary: The server and its kernels are almost out of memory.
    help: At the limit a kernel is OOM-killed. Shut down unused kernels, or increase resources.memory.
