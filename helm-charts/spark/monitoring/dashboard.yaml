panels:
  - title: Workers
    kind: stat
    unit: count
    help: Registered with the master and alive.
    queries: [{label: workers, expression: 'max(metrics_master_aliveWorkers_Value{namespace="$namespace", pod=~"$release-master-.*"})'}]
  - title: Applications
    kind: line
    unit: count
    queries:
      - {label: running, expression: 'max(metrics_master_apps_Value{namespace="$namespace", pod=~"$release-master-.*"})'}
      - {label: waiting, expression: 'max(metrics_master_waitingApps_Value{namespace="$namespace", pod=~"$release-master-.*"})'}
  - title: Cores
    kind: area
    unit: count
    queries:
      - {label: in use, expression: 'sum(metrics_worker_coresUsed_Value{namespace="$namespace", pod=~"$release-worker-.*"})'}
      - {label: free, expression: 'sum(metrics_worker_coresFree_Value{namespace="$namespace", pod=~"$release-worker-.*"})'}
  - title: Executors per worker
    id: executors-of-each-worker
    kind: line
    unit: count
    queries: [{label: "{{pod}}", expression: 'metrics_worker_executors_Value{namespace="$namespace", pod=~"$release-worker-.*"}'}]
  - title: Spark Connect jobs
    id: jobs-of-spark-connect
    kind: line
    unit: count
    queries: [{label: running, expression: 'max(metrics_connect_driver_DAGScheduler_job_activeJobs_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}]
  - title: Spark Connect stages
    id: stages-of-spark-connect
    kind: line
    unit: count
    queries:
      - {label: running, expression: 'max(metrics_connect_driver_DAGScheduler_stage_runningStages_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}
      - {label: waiting, expression: 'max(metrics_connect_driver_DAGScheduler_stage_waitingStages_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}
      - {label: failed, expression: 'max(metrics_connect_driver_DAGScheduler_stage_failedStages_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}
  - title: Spark Connect heap
    id: heap-of-spark-connect
    kind: line
    unit: bytes
    queries:
      - {label: used, expression: 'max(metrics_connect_driver_jvm_heap_used_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}
      - {label: maximum, expression: 'max(metrics_connect_driver_jvm_heap_max_Value{namespace="$namespace", pod=~"$release-connect-.*"})'}
