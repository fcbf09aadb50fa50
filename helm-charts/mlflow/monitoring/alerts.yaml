alerts:
  - name: MlflowDown
    expression: max(up{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}) == 0
    for: 5m
    severity: critical
    summary: MLflow has not responded for five minutes.
    help: Check its log, and that its database is running. Models that are being served are not affected.
  - name: MlflowRequestsFail
    expression: sum(rate(mlflow_request_duration_seconds_count{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+", status="5xx"}[5m])) / sum(rate(mlflow_request_duration_seconds_count{namespace="$namespace", pod=~"$release-[a-z0-9]+-[a-z0-9]+"}[5m])) > 0.05
    for: 5m
    severity: warning
    summary: More than 5 % of the requests to MLflow fail.
    help: Check that its database and its object store are running and have free space.
