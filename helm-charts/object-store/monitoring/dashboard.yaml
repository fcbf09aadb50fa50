panels:
  - title: Requests
    kind: line
    unit: perSecond
    queries:
      - {label: "{{type}}", expression: 'sum by (type) (rate(SeaweedFS_s3_request_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m]))'}
  - title: Failed requests
    kind: line
    unit: perSecond
    queries:
      - {label: "failed {{code}}", expression: 'sum by (code) (rate(SeaweedFS_s3_request_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", code=~"5.."}[5m])) or on () 0 * sum(rate(SeaweedFS_s3_request_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m]))'}
  - title: Response time
    id: time-to-answer
    kind: line
    unit: seconds
    help: 95th percentile.
    queries:
      - {label: "{{type}}", expression: 'histogram_quantile(0.95, sum by (le, type) (rate(SeaweedFS_s3_request_seconds_bucket{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m])))'}
  - title: Traffic
    kind: area
    unit: bytesPerSecond
    queries:
      - {label: in, expression: 'sum(rate(SeaweedFS_s3_bucket_traffic_received_bytes_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m]))'}
      - {label: out, expression: 'sum(rate(SeaweedFS_s3_bucket_traffic_sent_bytes_total{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})"}[5m]))'}
  - title: Stored
    kind: area
    unit: bytes
    help: With all copies. A bucket is a collection.
    queries:
      - {label: "{{collection}}", expression: 'sum by (collection) (SeaweedFS_volumeServer_total_disk_size{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", type="normal"})'}
  - title: Free volume space
    id: free-on-the-volumes
    kind: line
    unit: bytes
    queries:
      - {label: "{{pod}}", expression: 'SeaweedFS_volumeServer_resource{namespace="$namespace", pod=~"$release-([0-9]+|(master|volume|filer)-[0-9]+|[a-z0-9]+-[a-z0-9]{5})", type="avail"}'}
