# shellcheck shell=bash disable=SC2154  # start.sh sets settings and part
# Prints a driver's settings for TLS, tables and checkpoints. start.sh includes it, and has its functions.
# New settings belong here: a change of start.sh runs every installed job again.

# What settings.extra has for a name.
given() { awk -v name="$1" '$1 == name {sub(/^[^ ]+ /, ""); print}' "$settings/$part.conf"; }
keytool() { command "${JAVA_HOME:+$JAVA_HOME/bin/}keytool" -importcert -noprompt -storepass changeit "$@" >&2; }
default() { [ -n "$(given "$1")" ] || property "$1" "$2"; }
append() { local before; before=$(given "$1"); property "$1" "${before:+$before,}$2"; }

trust_stores=
if [ -e /bindings/cassandra/ca.crt ] && [ -z "$(given spark.cassandra.connection.ssl.enabled)" ]; then
  # Executors get it into their working directory. It holds no secret, and a JKS file opens without its password.
  rm -f cassandra.jks
  keytool -file /bindings/cassandra/ca.crt -keystore cassandra.jks -storetype JKS
  trust_stores+=,$PWD/cassandra.jks
  property spark.cassandra.connection.ssl.enabled true
  property spark.cassandra.connection.ssl.trustStore.path cassandra.jks
  default spark.cassandra.connection.ssl.enabledAlgorithms TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384
fi

if [ -e /bindings/object-store/tls-endpoint ]; then
  # S3A has only the JVM's trust store, and executors get that as one of several files, in any order.
  if grep -qE 'javax.net.ssl.trustStore|^spark.(files|submit.pyFiles) .*s3a:' "$settings/$part.conf"; then
    say "the object store is reached without TLS: settings.extra has another trust store, or takes files from s3a://."
  else
    cat "${JAVA_HOME:-$(dirname "$(realpath "$(command -v java)")")/..}/lib/security/cacerts" >authorities.jks
    keytool -file /bindings/object-store/ca.crt -keystore authorities.jks -alias object-store
    trust_stores+=,$PWD/authorities.jks
    for options in spark.{driver,executor}.defaultJavaOptions; do
      property "$options" "$(given "$options") -Djavax.net.ssl.trustStore=authorities.jks"
    done
    property spark.hadoop.fs.s3a.endpoint "$(of object-store tls-endpoint)"
    property spark.hadoop.fs.s3a.connection.ssl.enabled true
  fi
fi
[ -z "$trust_stores" ] || append spark.files "${trust_stores#,}"

if bound database; then
  url="jdbc:postgresql://$(of database host):$(of database port)/$(of database database)?socketTimeout=60"
  if [ -e /bindings/database/ca.crt ]; then url+='&sslmode=verify-full&sslrootcert=/bindings/database/ca.crt'; fi
  lake=spark.sql.catalog.lake
  append spark.sql.extensions org.apache.iceberg.spark.extensions.IcebergSparkSessionExtensions
  default spark.sql.defaultCatalog lake
  property $lake org.apache.iceberg.spark.SparkCatalog
  property $lake.type jdbc
  property $lake.uri "$url"
  property $lake.jdbc.user "$(of database username)"
  property $lake.jdbc.password "$(of database password)"
  property $lake.jdbc.schema-version V1
  default $lake.warehouse "s3a://$(of object-store bucket)/tables"
  default $lake.default-namespace default
  # Connect again after a restart of PostgreSQL.
  default $lake.retryable_status_codes 57P01,57P03,08001
  # A cached table would hide what other drivers write.
  default $lake.cache-enabled false
  # Each commit writes the list of all snapshots again; keep the last 100 of these files.
  default $lake.table-default.write.metadata.delete-after-commit.enabled true
  # A stream finds in the snapshots whether it has written a batch already, so a compaction must not be the only one.
  default $lake.table-default.history.expire.min-snapshots-to-keep 10
  # JDBC looks for its drivers only once, which may be before Spark has added spark.jars.
  SPARK_DIST_CLASSPATH=$(compgen -G '/connectors/postgresql-*.jar' || true)
  export SPARK_DIST_CLASSPATH
fi

if [ -n "${CHECKPOINTS:-}" ]; then
  property spark.sql.streaming.checkpointLocation "s3a://$(of object-store bucket)/$CHECKPOINTS"
  append spark.sql.streaming.streamingQueryListeners QueryEvents
  # Each partition writes its state in every batch, and Spark's default is 200.
  default spark.sql.shuffle.partitions "$(($(given spark.executor.instances) * $(given spark.executor.cores) * 4))"
fi
