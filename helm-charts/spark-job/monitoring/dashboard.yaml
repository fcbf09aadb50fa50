panels:
  - title: Jobs
    kind: line
    unit: count
    queries:
      - {label: running, expression: 'max(metrics_job_driver_DAGScheduler_job_activeJobs_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
      - {label: total, expression: 'max(metrics_job_driver_DAGScheduler_job_allJobs_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
  - title: Stages
    kind: line
    unit: count
    queries:
      - {label: running, expression: 'max(metrics_job_driver_DAGScheduler_stage_runningStages_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
      - {label: waiting, expression: 'max(metrics_job_driver_DAGScheduler_stage_waitingStages_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
      - {label: total failed, expression: 'max(metrics_job_driver_appStatus_stages_failedStages_Count{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
  - title: Finished tasks
    id: tasks-that-ended
    kind: line
    unit: perSecond
    queries:
      - {label: done, expression: 'sum(rate(metrics_job_driver_appStatus_tasks_completedTasks_Count{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}[5m]))'}
      - {label: failed, expression: 'sum(rate(metrics_job_driver_appStatus_tasks_failedTasks_Count{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"}[5m]))'}
  - title: Driver heap
    id: heap-of-the-driver
    kind: line
    unit: bytes
    queries:
      - {label: used, expression: 'max(metrics_job_driver_jvm_heap_used_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
      - {label: maximum, expression: 'max(metrics_job_driver_jvm_heap_max_Value{namespace="$namespace", pod=~"$release-[0-9a-f]{8,10}-.*"})'}
