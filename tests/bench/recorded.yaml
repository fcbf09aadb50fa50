# By benchmark and result: the ratio to the peer, and the share by which noise may make it worse.
backups:
  Backup of 2000 MB: {noise: 0.25, ratio: 0.92}
  Restore of 2000 MB: {noise: 0.25, ratio: 0.89}
cassandra_backups:
  Backup of 2000 MB: {noise: 0.25, ratio: 0.886}
  Stored after 1 % more rows: {noise: 0.25, ratio: 0.0124}
catalogue_search:
  search with a typing error in 10000 packages, p95: {noise: 1.0, ratio: 0.0067}
chart_repository:
  import of 10 000 packages x 3 versions: {noise: 0.5, ratio: 0.81}
  import of the same with new times in every entry: {noise: 0.5, ratio: 0.107}
  memory for the import of 10 000 packages x 3 versions: {noise: 1.0, ratio: 0.018}
click_to_deployed:
  click to deployed, median: {noise: 0.15, ratio: 1.34}
  click to deployed, p95: {noise: 0.5, ratio: 1.3}
command_start:
  anywhere --help: {noise: 0.25, ratio: 0.522}
  anywhere services list: {noise: 0.25, ratio: 0.799}
crash_notice:
  Crash to notice on an open page, p95: {noise: 0.5, ratio: 1.33}
daily_work:
  A changed variable: {noise: 0.25, ratio: 2.24}
  The plan: {noise: 0.5, ratio: 1.5}
exec_memory:
  Memory for a command that prints 20 MB: {noise: 4.0, ratio: 0.018}
first_screen:
  first screen, JS and CSS: {noise: 0.05, ratio: 0.258}
first_use:
  first use of cassandra, plan small, beside the chart cassandra: {noise: 0.5, ratio: 0.24}
  first use of jupyter, plan small, beside plain workloads: {noise: 1.0, ratio: 0.4}
  first use of jupyter, plan small, beside the chart jupyterlab: {noise: 0.5, ratio: 0.2}
  first use of kafka, plan small, beside the chart kafka: {noise: 0.5, ratio: 0.73}
  first use of kafka, plan standard, beside the chart kafka: {noise: 0.5, ratio: 0.66}
  first use of mariadb, plan small, beside the chart mariadb: {noise: 0.5, ratio: 0.959}
  first use of model-server, plan small, beside plain workloads: {noise: 1.0, ratio: 0.76}
  first use of model-server, plan small, beside the chart application: {noise: 0.5, ratio: 0.85}
  first use of monitoring, plan small, beside the chart prometheus: {noise: 0.5, ratio: 0.19}
  first use of nats, plan small, beside the chart nats: {noise: 0.5, ratio: 0.567}
  first use of object-store, plan small, beside the chart seaweedfs: {noise: 0.5, ratio: 0.61}
  first use of postgresql, plan small, beside the chart postgres: {noise: 0.5, ratio: 0.145}
  first use of rabbitmq, plan small, beside the chart rabbitmq: {noise: 0.5, ratio: 0.44}
  first use of spark, plan small, beside plain workloads: {noise: 0.5, ratio: 0.81}
  first use of spark, plan small, beside the chart spark-standalone: {noise: 0.5, ratio: 0.82}
  first use of spark-job, plan small, beside plain workloads: {noise: 0.25, ratio: 1.05}
  first use of valkey, plan small, beside the chart valkey: {noise: 0.5, ratio: 0.73}
git_to_url:
  Git to URL: {noise: 0.25, ratio: 1.19}
import:
  Copy of 500 MB: {noise: 0.25, ratio: 0.97}
import_memory:
  Memory for a custom dump of 500 MB: {noise: 0.1, ratio: 1.0}
  Memory for a plain dump of 500 MB: {noise: 0.1, ratio: 1.01}
install_throughput:
  install throughput: {noise: 0.15, ratio: 0.839}
kafka:
  Consuming: {noise: 0.25, ratio: 1.01}
  Producing: {noise: 0.25, ratio: 1.01}
kafka_backups:
  Backup of 2000 MB: {noise: 0.25, ratio: 0.15}
  Peak memory of the reader: {noise: 0.25, ratio: 1.0}
kubernetes_client:
  list of 2 000 pods, CPU, beside the dynamic client: {noise: 0.25, ratio: 0.26}
  list of 2 000 pods, CPU, beside the official client: {noise: 0.25, ratio: 0.96}
  memory, beside the dynamic client: {noise: 0.25, ratio: 0.956}
  memory, beside the official client: {noise: 0.25, ratio: 1.15}
  one GET, CPU, beside the dynamic client: {noise: 0.25, ratio: 0.817}
  one GET, CPU, beside the official client: {noise: 0.25, ratio: 0.85}
logs:
  Frames of the page meanwhile, p95: {noise: 1.0, ratio: 1.0}
  Speed on its page: {noise: 0.1, ratio: 1.0}
metrics:
  Metrics of 24 h in 8 panels, plan small, median: {noise: 0.3, ratio: 0.9}
  Metrics of 24 h in 8 panels, plan standard, median: {noise: 0.3, ratio: 1.17}
model_drift:
  drift counting, 1 rows a request: {noise: 0.15, ratio: 1.0}
  drift counting, 100 rows a request: {noise: 0.15, ratio: 0.93}
  drift counting, 1000 rows a request: {noise: 0.15, ratio: 0.95}
pgbench:
  pgbench through the Service: {noise: 0.5, ratio: 1.25}
pooler:
  pgbench with 1000 clients: {noise: 0.25, ratio: 0.81}
postgresql_backups:
  Backup of 2000 MB: {noise: 0.25, ratio: 0.691}
  Restore of 2000 MB: {noise: 0.25, ratio: 0.865}
  Stored after 1 % of the rows changed: {noise: 0.5, ratio: 0.0204}
  WAL archived: {noise: 0.25, ratio: 1.0}
previews:
  A preview: {noise: 0.25, ratio: 1.66}
probe:
  Probe of Cassandra: {noise: 0.25, ratio: 2.79}
  Probe of Kafka: {noise: 0.25, ratio: 23.0}
  Probe of PostgreSQL: {noise: 0.5, ratio: 0.971}
provider:
  A provider's overview: {noise: 0.25, ratio: 3.21}
  Its customers: {noise: 0.25, ratio: 2.52}
  Its incidents and services: {noise: 0.25, ratio: 0.964}
reverse_proxy:
  reverse proxy and web: {noise: 0.3, ratio: 1.48}
services_list:
  list of services, p95: {noise: 0.5, ratio: 1.13}
sets:
  apply of 50 new services: {noise: 0.2, ratio: 0.682}
  diff of 50 unchanged services, PostgreSQL: {noise: 0.5, ratio: 0.0786}
  diff of 50 unchanged services, one ConfigMap: {noise: 0.5, ratio: 0.13}
start:
  First start beside the second: {noise: 0.25, ratio: 2.77}
tunnel:
  LIST of 20 MB through the tunnel: {noise: 0.25, ratio: 0.8}
  The same beside a stream that nobody reads: {noise: 0.3, ratio: 1.04}
  helm upgrade through the tunnel: {noise: 0.25, ratio: 1.1}
watcher:
  watcher, full resync, API calls, beside helm status of each: {noise: 0.25, ratio: 0.0027}
  watcher, full resync, CPU, beside helm status of each: {noise: 1.0, ratio: 0.0125}
webapp:
  wake from zero: {noise: 0.5, ratio: 1.44}
  warm app behind a router, 1 ms a request: {noise: 0.15, ratio: 0.93}
  warm app behind a router, no work: {noise: 0.25, ratio: 0.8}
  warm app, 1 ms a request: {noise: 0.15, ratio: 0.97}
  warm app, no work: {noise: 0.25, ratio: 0.98}
