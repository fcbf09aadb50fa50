alerts:
  # Silent for a service that has no version yet.
  - name: ModelDoesNotAnswer
    expression: absent(up{namespace="$namespace", pod=~"$release-version-.*"} == 1) and on () count(last_over_time(up{namespace="$namespace", pod=~"$release-version-.*"}[1d]))
    for: 3m
    severity: critical
    summary: No replica of any version of the model responds.
    help: Check the pods of the versions and their logs, which name any model that cannot be fetched or loaded. Set that version's weight to 0, or correct its location.
  - name: ModelCopyIsGone
    expression: min by (pod) (up{namespace="$namespace", pod=~"$release-version-.*"}) == 0
    for: 10m
    severity: warning
    summary: A replica of the model has not responded for ten minutes.
    help: The other replicas serve its requests. Check its log; a model that computes for minutes in the server process (parallelWorkers is 0) blocks it.
  - name: ModelRequestsFail
    expression: sum(rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", status_code=~"5.."}[5m])) > 0.05 * sum(rate(rest_server_requests_total{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[5m]))
    for: 5m
    severity: critical
    summary: More than 5 % of the requests fail in the model.
    help: The failures panel shows which version. If it is a new one, restore the previous weights; its log shows the cause.
  - name: ModelIsSlow
    expression: histogram_quantile(0.95, sum by (le) (rate(rest_server_request_duration_seconds_bucket{namespace="$namespace", pod=~"$release-version-.*", method="POST"}[5m]))) > 5
    for: 10m
    severity: warning
    summary: 5 % of the requests take longer than five seconds.
    help: Add replicas, enable autoscaling, or give them more worker processes and cores.
  - name: ModelMemoryIsShort
    expression: max by (pod) (container_memory_working_set_bytes{namespace="$namespace", pod=~"$release-version-.*", container=~"mlserver|kserve"}) / max by (pod) (kube_pod_container_resource_limits{namespace="$namespace", pod=~"$release-version-.*", container=~"mlserver|kserve", resource="memory"}) > 0.95
    for: 10m
    severity: warning
    summary: A replica of the model is almost out of memory.
    help: At the limit it is OOM-killed. Increase resources.memory, or use fewer worker processes; each loads its own copy of the model.
  - name: ModelInputsDrift
    expression: max by (version, feature) (model_drift_windows{namespace="$namespace", pod=~"$release-version-.*", kind="input"}) >= 2 and on (version) sum by (version) (rate(model_rows_total{namespace="$namespace", pod=~"$release-version-.*"}[15m])) > 0
    for: 30s
    severity: warning
    summary: The model's inputs have drifted from its training data.
    help: The drift panels show the version and the feature. Check whether a client sends the feature in another unit or leaves it out. If the data itself has changed, train on recent data; an earlier version does not help.
  - name: ModelPredictionsDrift
    expression: max by (version, feature) (model_drift_windows{namespace="$namespace", pod=~"$release-version-.*", kind="prediction"}) >= 2 and on (version) sum by (version) (rate(model_rows_total{namespace="$namespace", pod=~"$release-version-.*"}[15m])) > 0
    for: 30s
    severity: info
    summary: The model's predictions have drifted from those at training time.
    help: The drift panels show the version and the feature. If no input has drifted, their combination has, or one that is not watched. Compare some predictions with the real outcomes.
