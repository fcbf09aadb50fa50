alerts:
  - name: SparkJobStageFailed
    expression: sum(increase(metrics_job_driver_appStatus_stages_failedStages_Count{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}[5m])) > 0
    for: 1m
    severity: warning
    summary: A stage of the job has failed.
    help: Spark retries it. The driver's log shows the cause, usually OOM-killed executors.
  - name: SparkJobStandsStill
    expression: max(metrics_job_driver_DAGScheduler_stage_waitingStages_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}) + max(metrics_job_driver_DAGScheduler_stage_runningStages_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}) > 0 and sum(increase(metrics_job_driver_appStatus_tasks_completedTasks_Count{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}[5m])) == 0
    for: 20m
    severity: warning
    summary: The job has pending work, but no task has finished for twenty minutes.
    help: Check the executor pods. They may be waiting for capacity on the nodes, or be blocked by a namespace quota. If they are running, one task is very large.
  - name: SparkJobHeapIsFull
    expression: max(metrics_job_driver_jvm_heap_usage_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}) > 0.95
    for: 10m
    severity: warning
    summary: The driver is almost out of memory.
    help: The program collects more data than fits. Increase driver.resources.memory, or write results instead of collecting them.
