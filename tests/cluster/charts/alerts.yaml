# The numbers with which each alert fires, and those with which it just does not, as its exporter labels them.
#
#   after    minutes of being ill with which it fires; with one less it does not
#   labels   of each alert that fires, where they are not those of the release alone
#   series   name: [well, ill], each a value or a list of cases; a single value holds for both
#
# Values are a minute apart in promtool's notation: 0+6 is a counter with six more each minute, _ is a series that is not
# there. Rates over five minutes that are compared with a number take about so long to be whole. The namespace is added.

cassandra:
  CassandraNodeDown:
    after: 5
    series:
      up{pod="$release-0"}: 1
      up{pod="$release-1"}: 1
      cassandra_nodes_up{pod="$release-0"}: [2, 1]
      cassandra_nodes_down{pod="$release-0"}: 1  # it has left the ring
  CassandraUnavailable:
    after: 3
    series:
      cassandra_requests_unavailables_total{pod="$release-0", request="Read"}: 7
      cassandra_requests_unavailables_total{pod="$release-1", request="Write"}: [7, 7+1]
  CassandraTimeouts:
    after: 14
    series:
      cassandra_requests_timeouts_total{pod="$release-0", request="Read"}: 90+2
      cassandra_requests_timeouts_total{pod="$release-1", request="Write"}: [90+3, 90+5]
  CassandraCompactionsBehind:
    after: 30
    series:
      cassandra_compactions_pending{pod="$release-0"}: [99, 101]
      cassandra_compactions_pending{pod="$release-1"}: 0
  CassandraDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: [31, 29]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: 100
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-1", node="node2"}: 190
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-1", node="node2"}: 200

rabbitmq:
  RabbitMQDown:
    after: 2
    series:
      up{pod="$release-0"}: 1
      up{pod="$release-1"}: [1, 0]
  RabbitMQDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0"}: [16, 14]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0"}: 100
  RabbitMQServerMissing:
    after: 10
    series:
      rabbitmq_unreachable_cluster_peers_count{pod="$release-0"}: [0, 1]
  RabbitMQMemoryAlarm:
    after: 1
    series:
      rabbitmq_alarms_memory_used_watermark{pod="$release-0"}: 0
      rabbitmq_alarms_memory_used_watermark{pod="$release-1"}: [0, 1]
  RabbitMQDiskAlarm:
    after: 1
    series:
      rabbitmq_alarms_free_disk_space_watermark{pod="$release-0"}: 0
      rabbitmq_alarms_free_disk_space_watermark{pod="$release-1"}: [0, 1]
  RabbitMQMessagesDropped:
    after: 11
    series:
      rabbitmq_global_messages_unroutable_dropped_total{pod="$release-0", protocol="amqp091"}: [7, 7+1]
  RabbitMQDeliveryLimitReached:
    after: 2
    series:
      rabbitmq_global_messages_dead_lettered_delivery_limit_total{pod="$release-0", dead_letter_strategy="disabled"}: [7, 7+1]
      rabbitmq_global_messages_dead_lettered_delivery_limit_total{pod="$release-0", dead_letter_strategy="at_most_once"}: 7+1

jupyter:
  JupyterDown:
    after: 5
    series:
      up{pod="$release-0"}: [1, 0]
  JupyterDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="home-$release-0"}: [11, 9]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="home-$release-0"}: 100
  JupyterMemoryIsShort:  # well: less is taken, or more is there; ill: also while the container before a restart counts
    after: 10
    series:
      container_memory_working_set_bytes{pod="$release-0", container="jupyter", id="/kubepods/one"}: [[94, 96], 96]
      container_memory_working_set_bytes{pod="$release-0", container="jupyter", id="/kubepods/before"}: [_, [_, 7]]
      container_memory_working_set_bytes{pod="$release-0", container="", id="/kubepods"}: 190
      kube_pod_container_resource_limits{pod="$release-0", container="jupyter", resource="memory", unit="byte"}: [[100, 200], 100]
      kube_pod_container_resource_limits{pod="$release-0", container="istio-proxy", resource="memory", unit="byte"}: 300
      kube_pod_container_resource_limits{pod="$release-0", container="jupyter", resource="cpu", unit="core"}: 1

kafka:
  KafkaPartitionsWithoutLeader:
    after: 1
    series:
      kafka_controller_offlinepartitionscount{pod="$release-0"}: [0, [1, 0]]
      kafka_controller_offlinepartitionscount{pod="$release-controller-0"}: [0, [0, 1]]
  KafkaPartitionsBelowMinimum:
    after: 2
    series:
      kafka_replica_manager_underminisrpartitioncount{pod="$release-0"}: 0
      kafka_replica_manager_underminisrpartitioncount{pod="$release-1"}: [0, 1]
  KafkaPartitionsBehind:
    after: 15
    series:
      kafka_replica_manager_underreplicatedpartitions{pod="$release-0"}: 0
      kafka_replica_manager_underreplicatedpartitions{pod="$release-1"}: [0, 1]
  KafkaRequestHandlersBusy:
    after: 15
    series:
      kafka_request_handlers_idle_ratio{pod="$release-0"}: [0.21, 0.19]
      kafka_request_handlers_idle_ratio{pod="$release-1"}: 0.9
  KafkaConsumerLagGrows:
    after: 31
    labels: [{group: shop, topic: orders}]
    series:
      kafka_consumer_lag_records{pod="$release-lag-6d4cf56db6-x7k2p", group="shop", topic="orders"}: [[5000, 0+1], 5000+1]
  KafkaDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0"}: [16, [14, 16]]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0"}: 100
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-controller-0"}: [32, [32, 28]]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-controller-0"}: 200

mariadb:
  MariaDBDown:
    after: 2
    series:
      mysql_up{pod="$release-0"}: 1
      mysql_up{pod="$release-1"}: [1, 0]
  MariaDBConnectionsNearLimit:
    after: 5
    series:
      mysql_global_status_threads_connected{pod="$release-0"}: [119, 121]
      mysql_global_variables_max_connections{pod="$release-0"}: 150
  MariaDBDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0"}: [16, 14]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0"}: 100
  MariaDBWritesHeldBack:
    after: 12
    series:
      mysql_global_status_wsrep_flow_control_paused_ns{pod="$release-0"}: [0+14000000000, 0+50000000000]

mlflow:
  MlflowDown:
    after: 5
    series:
      up{pod="$release-6d4cf56db6-x7k2p"}: [1, 0]
  MlflowRequestsFail:
    after: 6
    series:
      mlflow_request_duration_seconds_count{pod="$release-6d4cf56db6-x7k2p", status="2xx"}: 0+100
      mlflow_request_duration_seconds_count{pod="$release-6d4cf56db6-x7k2p", status="5xx"}: [0+5, 0+6]

llm-server:
  LanguageModelDown:
    after: 5
    series:
      up{pod="$release-0"}: [1, [0, _]]
  LanguageModelRequestsWait:
    after: 10
    series:
      llamacpp:requests_deferred{pod="$release-0"}: [0, [1, _]]
      vllm:num_requests_waiting{pod="$release-1"}: [0, [_, 1]]

model-server:
  ModelDoesNotAnswer:
    after: 3
    series:
      up{pod="$release-version-1-6d4cf56db6-x7k2p"}: [[1, _], [0, 0 stale _]]
      up{pod="$release-version-2-5b8d9f7c4d-q9w8e"}: [[0, _], [0, _]]
  ModelCopyIsGone:
    after: 10
    labels: [{pod: $release-version-1-6d4cf56db6-x7k2p}]
    series:
      up{pod="$release-version-1-6d4cf56db6-x7k2p"}: [1, 0]
      up{pod="$release-version-1-6d4cf56db6-q9w8e"}: 1
  ModelRequestsFail:
    after: 6
    series:
      rest_server_requests_total{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", status_code="200"}: 0+50
      rest_server_requests_total{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", status_code="500"}: [0+2, 0+3]
      rest_server_requests_total{pod="$release-version-2-5b8d9f7c4d-q9w8e", method="POST", status_code="200"}: 0+50
      rest_server_requests_total{pod="$release-version-2-5b8d9f7c4d-q9w8e", method="POST", status_code="500"}: 0+3
      rest_server_requests_total{pod="$release-version-1-6d4cf56db6-x7k2p", method="GET", status_code="200"}: 0+500
  ModelIsSlow:
    after: 11
    series:
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", le="2.5"}: 0+7
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", le="5.0"}: [0+10, 0+8]
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", le="7.5"}: 0+10
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="POST", le="+Inf"}: 0+10
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="GET", le="5.0"}: 0+500
      rest_server_request_duration_seconds_bucket{pod="$release-version-1-6d4cf56db6-x7k2p", method="GET", le="+Inf"}: 0+500
  ModelMemoryIsShort:
    after: 10
    labels: [{pod: $release-version-1-6d4cf56db6-x7k2p}]
    series:
      container_memory_working_set_bytes{pod="$release-version-1-6d4cf56db6-x7k2p", container="mlserver", id="/one"}: [[94, 96], 96]
      container_memory_working_set_bytes{pod="$release-version-1-6d4cf56db6-x7k2p", container="mlserver", id="/before"}: [_, [_, 7]]
      container_memory_working_set_bytes{pod="$release-version-1-6d4cf56db6-x7k2p", container="", id="/"}: 190
      container_memory_working_set_bytes{pod="$release-version-2-5b8d9f7c4d-q9w8e", container="mlserver", id="/two"}: 190
      kube_pod_container_resource_limits{pod="$release-version-1-6d4cf56db6-x7k2p", container="mlserver", resource="memory"}: [[100, 200], 100]
      kube_pod_container_resource_limits{pod="$release-version-1-6d4cf56db6-x7k2p", container="istio-proxy", resource="memory"}: 300
      kube_pod_container_resource_limits{pod="$release-version-1-6d4cf56db6-x7k2p", container="mlserver", resource="cpu"}: 1
      kube_pod_container_resource_limits{pod="$release-version-2-5b8d9f7c4d-q9w8e", container="mlserver", resource="memory"}: 300
  ModelInputsDrift:
    after: 2
    labels: [{version: "1", feature: age}]
    series:
      model_drift_windows{pod="$release-version-1-6d4cf56db6-x7k2p", version="1", kind="input", feature="age"}: [[1, 2], 2]
      model_rows_total{pod="$release-version-1-6d4cf56db6-x7k2p", version="1"}: [[0+500, 1000], 0+500]
  ModelPredictionsDrift:
    after: 2
    labels: [{version: "1", feature: age}]
    series:
      model_drift_windows{pod="$release-version-1-6d4cf56db6-x7k2p", version="1", kind="prediction", feature="age"}: [[1, 2], 2]
      model_rows_total{pod="$release-version-1-6d4cf56db6-x7k2p", version="1"}: [[0+500, 1000], 0+500]

nats:
  NatsDown:
    after: 2
    series:
      gnatsd_healthz_status_value{pod="$release-0", value="ok"}: 1
      gnatsd_healthz_status_value{pod="$release-1", value="ok"}: [1, _]
      gnatsd_healthz_status_value{pod="$release-1", value="unreachable"}: [_, 0]
  NatsConnectionsNearLimit:
    after: 5
    series:
      gnatsd_varz_connections{pod="$release-0"}: [79, 81]
      gnatsd_varz_max_connections{pod="$release-0"}: 100
  NatsDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: [16, 14]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: 100
  NatsSlowConsumers:
    after: 2
    series:
      gnatsd_varz_slow_consumers{pod="$release-0"}: [7, 7+1]

object-store:
  ObjectStoreServerDown:
    after: 5
    labels:
      - {namespace: $namespace, pod: $release-0}
      - {namespace: $namespace, pod: $release-master-0}
      - {namespace: $namespace, pod: $release-volume-0}
      - {namespace: $namespace, pod: $release-filer-0}
      - {namespace: $namespace, pod: $release-6d4cf56db6-x7k2p}
    series:
      up{pod="$release-0"}: [1, 0]
      up{pod="$release-master-0"}: [1, 0]
      up{pod="$release-master-1"}: 1
      up{pod="$release-volume-0"}: [1, 0]
      up{pod="$release-filer-0"}: [1, 0]
      up{pod="$release-6d4cf56db6-x7k2p"}: [1, 0]
  ObjectStoreDiskAlmostFull:
    after: 10
    labels: [{namespace: $namespace, pod: $release-volume-0, name: /data}]
    series:
      SeaweedFS_volumeServer_resource{pod="$release-volume-0", name="/data", type="avail"}: [11, 9]
      SeaweedFS_volumeServer_resource{pod="$release-volume-0", name="/data", type="free"}: 20
      SeaweedFS_volumeServer_resource{pod="$release-volume-0", name="/data", type="all"}: 100
      SeaweedFS_volumeServer_resource{pod="$release-volume-1", name="/data", type="avail"}: 90
      SeaweedFS_volumeServer_resource{pod="$release-volume-1", name="/data", type="all"}: 100
  ObjectStoreReadOnly:
    after: 15
    series:
      SeaweedFS_volumeServer_read_only_volumes{pod="$release-volume-0", collection="photos", type="IsReadOnly"}: [0, 1]
      SeaweedFS_volumeServer_read_only_volumes{pod="$release-volume-0", collection="photos", type="noWriteCanDelete"}: 1
      SeaweedFS_volumeServer_read_only_volumes{pod="$release-volume-1", collection="photos", type="IsReadOnly"}: 0
  ObjectStoreFails:
    after: 11
    series:
      SeaweedFS_s3_request_total{pod="$release-6d4cf56db6-x7k2p", bucket="photos", type="GET", code="200"}: 0+90
      SeaweedFS_s3_request_total{pod="$release-6d4cf56db6-x7k2p", bucket="photos", type="GET", code="404"}: 0+10
      SeaweedFS_s3_request_total{pod="$release-6d4cf56db6-x7k2p", bucket="photos", type="PUT", code="500"}: [0+1, 0+2]
      SeaweedFS_s3_request_total{pod="$release-6d4cf56db6-q9w8e", bucket="photos", type="PUT", code="503"}: 0+1
  ObjectStoreWithoutLeader:
    after: 2
    series:
      SeaweedFS_master_is_leader{pod="$release-master-0"}: [1, 0]
      SeaweedFS_master_is_leader{pod="$release-master-1"}: 0

postgresql:
  PostgreSQLDown:
    after: 2
    series:
      pg_up{pod="$release-0"}: 1
      pg_up{pod="$release-1"}: [1, 0]
  PostgreSQLNoPrimary:  # none, or two
    after: 1
    series:
      pg_replication_is_replica{pod="$release-0"}: [0, [1, 0]]
      pg_replication_is_replica{pod="$release-1"}: [1, [1, 0]]
  PostgreSQLReplicaBehind:
    after: 5
    series:
      pg_replication_lag_seconds{pod="$release-0"}: 0
      pg_replication_lag_seconds{pod="$release-1"}: [299, 301]
  PostgreSQLReplicaAway:
    after: 15
    series:
      pg_replication_slot_slot_is_active{pod="$release-0", slot_name="node_1", slot_type="physical"}: [1, 0]
      pg_replication_slot_slot_is_active{pod="$release-0", slot_name="node_2", slot_type="physical"}: 1
  PostgreSQLConnections:  # well: fewer are taken, or more are there
    after: 5
    series:
      pg_stat_activity_count{pod="$release-0", datname="shop", usename="shop", state="active"}: 40
      pg_stat_activity_count{pod="$release-0", datname="shop", usename="shop", state="idle"}: [[44, 46], 46]
      pg_stat_activity_count{pod="$release-1", datname="shop", usename="shop", state="idle"}: 20
      pg_settings_max_connections{pod="$release-0", server="localhost:5432"}: [[100, 200], 100]
      pg_settings_max_connections{pod="$release-1", server="localhost:5432"}: 100
  PostgreSQLNoArchive:  # well: it is stored after all, or nothing is refused any more
    after: 6
    labels: [{namespace: $namespace, pod: $release-0, server: "localhost:5432"}]
    series:
      pg_stat_archiver_failed_count{pod="$release-0", server="localhost:5432"}: [[5+1, 5], 5+1]
      pg_stat_archiver_archived_count{pod="$release-0", server="localhost:5432"}: [[9+1, 9], 9]
  PostgreSQLDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0"}: 90
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0"}: 100
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-1"}: [42, 38]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-1"}: 200

spark:
  SparkHasNoWorkers:
    after: 2
    series:
      metrics_master_aliveWorkers_Value{pod="$release-master-0", type="gauges"}: [1, 0]
  SparkMasterIsGone:
    after: 3
    series:
      up{pod="$release-master-0"}: [1, [0, _]]
      up{pod="$release-worker-6d4cf56db6-x7k2p"}: 1
  SparkApplicationWaits:
    after: 10
    series:
      metrics_master_waitingApps_Value{pod="$release-master-0", type="gauges"}: [0, 1]
  SparkConnectIsGone:
    after: 3
    series:
      up{pod="$release-connect-6d4cf56db6-x7k2p"}: [1, [0, _]]
      up{pod="$release-master-0"}: 1
  SparkConnectHeapIsFull:
    after: 10
    series:
      metrics_connect_driver_jvm_heap_usage_Value{pod="$release-connect-6d4cf56db6-x7k2p", type="gauges"}: [0.94, 0.96]
  SparkWorkersAreBusy:  # well: a core is free, or no stage waits
    after: 30
    series:
      metrics_worker_coresFree_Value{pod="$release-worker-6d4cf56db6-x7k2p", type="gauges"}: 0
      metrics_worker_coresFree_Value{pod="$release-worker-6d4cf56db6-q9w8e", type="gauges"}: [[1, 0], 0]
      metrics_connect_driver_DAGScheduler_stage_waitingStages_Value{pod="$release-connect-6d4cf56db6-x7k2p", type="gauges"}: [[1, 0], 1]

job:
  JobStandsStill:  # well: one worker computes
    after: 31
    series:
      container_cpu_usage_seconds_total{pod="$release-29950000-0-x7k2p", container="worker"}: 7
      container_cpu_usage_seconds_total{pod="$release-29950000-1-x7k2p", container="worker"}: [7+1, 7]

spark-job:
  SparkJobStageFailed:
    after: 2
    series:
      metrics_job_driver_appStatus_stages_failedStages_Count{pod="$release-0a1b2c3d4e-x7k2p", type="counters"}: [7, 7+1]
  SparkJobStandsStill:  # well: there is no work, or tasks end; ill: stages wait, or run
    after: 21
    series:
      metrics_job_driver_DAGScheduler_stage_waitingStages_Value{pod="$release-0a1b2c3d4e-x7k2p", type="gauges"}: [[0, 1], [1, 0]]
      metrics_job_driver_DAGScheduler_stage_runningStages_Value{pod="$release-0a1b2c3d4e-x7k2p", type="gauges"}: [[0, 1], [0, 1]]
      metrics_job_driver_appStatus_tasks_completedTasks_Count{pod="$release-0a1b2c3d4e-x7k2p", type="counters"}: [[7, 7+1], 7]
  SparkJobHeapIsFull:
    after: 10
    series:
      metrics_job_driver_jvm_heap_usage_Value{pod="$release-0a1b2c3d4e-x7k2p", type="gauges"}: [0.94, 0.96]

spark-stream:
  SparkStreamIsBehind:
    after: 5
    labels: [{query: clicks}]
    series:
      spark_stream_max_lag_seconds{pod="$release-0"}: 300
      spark_stream_lag_seconds{pod="$release-0", query="clicks"}: [300, 301]

table-store:
  TableStoreIsDown:
    after: 2
    series:
      extenddb_up{pod="$release-6d4cf56db6-x7k2p"}: [1, [0, _]]
  TableStoreRequestsFail:
    after: 5
    series:
      extenddb_requests_per_second{pod="$release-6d4cf56db6-x7k2p"}: 100
      extenddb_system_errors_per_second{pod="$release-6d4cf56db6-x7k2p"}: [4, 6]
  TableStoreIsSlow:
    after: 10
    series:
      extenddb_mean_latency_seconds{pod="$release-6d4cf56db6-x7k2p"}: [0.5, 2]
  TableStoreMemoryIsShort:
    after: 5
    labels: [{pod: $release-6d4cf56db6-x7k2p}]
    series:
      container_memory_working_set_bytes{pod="$release-6d4cf56db6-x7k2p", container="extenddb"}: [79, 81]
      kube_pod_container_resource_limits{pod="$release-6d4cf56db6-x7k2p", container="extenddb", resource="memory"}: 100

valkey:
  ValkeyDown:
    after: 2
    series:
      redis_up{pod="$release-0"}: 1
      redis_up{pod="$release-1"}: [1, 0]
  ValkeyWithoutPrimary:
    after: 1
    series:
      redis_instance_info{pod="$release-0", role="master", redis_mode="standalone"}: [1, _]
      redis_instance_info{pod="$release-0", role="slave", redis_mode="standalone"}: [_, [1, _]]
      redis_instance_info{pod="$release-1", role="slave", redis_mode="standalone"}: [1, [1, _]]
  ValkeyShardAway:
    after: 1
    series:
      redis_cluster_slots_fail{pod="$release-0"}: 0
      redis_cluster_slots_fail{pod="$release-1"}: [0, 1]
  ValkeyReplicaWithoutPrimary:
    after: 5
    series:
      redis_master_link_up{pod="$release-1", master_host="shop-0.shop-pods", master_port="6379"}: [1, 0]
      redis_master_link_up{pod="$release-2", master_host="shop-0.shop-pods", master_port="6379"}: 1
  ValkeyMemoryFull:  # a server without a limit is not counted
    after: 10
    series:
      redis_memory_used_bytes{pod="$release-0"}: [89, 91]
      redis_memory_max_bytes{pod="$release-0"}: 100
      redis_memory_used_bytes{pod="$release-1"}: 500
      redis_memory_max_bytes{pod="$release-1"}: 0
  ValkeyNotWritten:
    after: 5
    series:
      redis_aof_last_write_status{pod="$release-0"}: [1, [0, 1]]
      redis_aof_last_write_status{pod="$release-1"}: 1
      redis_rdb_last_bgsave_status{pod="$release-0"}: 1
      redis_rdb_last_bgsave_status{pod="$release-1"}: [1, [1, 0]]
  ValkeyDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0"}: [21, 19]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0"}: 100
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-1"}: 190
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-1"}: 200

webapp:
  WebAppErrors:
    after: 6
    series:
      haproxy_frontend_http_responses_total{pod="$release-router-6d4cf56db6-x7k2p", proxy="http", code="2xx"}: 900+95
      haproxy_frontend_http_responses_total{pod="$release-router-6d4cf56db6-x7k2p", proxy="http", code="5xx"}: [90+4, 90+6]
  WebAppMemoryIsShort:
    after: 10
    series:
      container_memory_working_set_bytes{pod="$release-6d4cf56db6-x7k2p", container="web"}: [94, 96]
      kube_pod_container_resource_limits{pod="$release-6d4cf56db6-x7k2p", container="web", resource="memory"}: 100

registry:
  RegistryDown:
    after: 5
    series:
      up{pod="$release-0"}: [1, 0]
  RegistryDiskFull:
    after: 10
    series:
      kubelet_volume_stats_available_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: [16, 14]
      kubelet_volume_stats_capacity_bytes{persistentvolumeclaim="data-$release-0", node="node1"}: 100
