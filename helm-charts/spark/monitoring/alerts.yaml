alerts:
  - name: SparkHasNoWorkers
    expression: max(metrics_master_aliveWorkers_Value{namespace="$namespace", pod=~"$release-master-.*"}) == 0
    for: 2m
    severity: critical
    summary: No worker is registered with the master, so nothing runs.
    help: Check the workers' pods and their logs. They register by themselves within a minute of the master's start; when they do not, network policies or different versions are the usual cause.
  - name: SparkMasterIsGone
    expression: absent(up{namespace="$namespace", pod=~"$release-master-.*"} == 1)
    for: 3m
    severity: critical
    summary: The master does not respond.
    help: Running jobs continue, but no new executors start. Check the master's pod and volume; it recovers its workers and applications when it is back.
  - name: SparkApplicationWaits
    expression: max(metrics_master_waitingApps_Value{namespace="$namespace", pod=~"$release-master-.*"}) > 0
    for: 10m
    severity: warning
    summary: An application is waiting for workers and cannot be scheduled.
    help: All cores are in use, or no worker has as much memory as the application requests. Add workers, or stop another application.
  - name: SparkConnectIsGone
    expression: absent(up{namespace="$namespace", pod=~"$release-connect-.*"} == 1)
    for: 3m
    severity: critical
    summary: Spark Connect does not respond to its clients.
    help: Check the log of its pod. If it was OOM-killed, clients collect more data than fits; increase connect.resources.memory.
  - name: SparkConnectHeapIsFull
    expression: max(metrics_connect_driver_jvm_heap_usage_Value{namespace="$namespace", pod=~"$release-connect-.*"}) > 0.95
    for: 10m
    severity: warning
    summary: Spark Connect is almost out of memory.
    help: Open sessions and large results hold memory. Increase connect.resources.memory, or write results to a table instead of collecting them.
  - name: SparkWorkersAreBusy
    expression: sum(metrics_worker_coresFree_Value{namespace="$namespace", pod=~"$release-worker-.*"}) == 0 and max(metrics_connect_driver_DAGScheduler_stage_waitingStages_Value{namespace="$namespace", pod=~"$release-connect-.*"}) > 0
    for: 30m
    severity: warning
    summary: All cores have been in use for half an hour while stages are waiting.
    help: Add workers, or enable workers.autoscaling.
