alerts:
  - name: ObjectStoreServerDown
    expression: up{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"} == 0
    for: 5m
    severity: critical
    summary: A server of the object store does not respond.
    help: Check the pod's state and its log. With one server, nothing can be read or written; with copies, one volume server may be unavailable.
  - name: ObjectStoreDiskAlmostFull
    expression: SeaweedFS_volumeServer_resource{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", type="avail"} / ignoring(type) SeaweedFS_volumeServer_resource{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", type="all"} < 0.1
    for: 10m
    severity: critical
    summary: Less than a tenth of a volume is free.
    help: At 1 % the server accepts no more objects. Expand the volumes, add a volume server, or delete objects.
  - name: ObjectStoreReadOnly
    expression: sum(SeaweedFS_volumeServer_read_only_volumes{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", type="IsReadOnly"}) > 0
    for: 15m
    severity: warning
    summary: Some SeaweedFS volume files are read-only.
    help: Disk space is low, or a copy is missing. Check the free space, then run the procedure Repair.
  - name: ObjectStoreFails
    expression: sum(rate(SeaweedFS_s3_request_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", code=~"5.."}[5m])) > 0.02 * sum(rate(SeaweedFS_s3_request_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m]))
    for: 10m
    severity: warning
    summary: More than 2 % of the requests fail in the object store.
    help: Check the logs of the S3 servers and of the filer. A filer that restarts or a missing volume server are the usual reasons.
  - name: ObjectStoreWithoutLeader
    expression: max(SeaweedFS_master_is_leader{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}) < 1
    for: 2m
    severity: critical
    summary: The masters have no leader, so nothing can be written.
    help: A majority of the masters must be running and able to reach each other. Check their pods and logs.
