# The server metrics exported to Prometheus, and their names.
hostPort: 127.0.0.1:7199
lowercaseOutputName: true
whitelistObjectNames:
  - org.apache.cassandra.metrics:type=ClientRequest,scope=Read,*
  - org.apache.cassandra.metrics:type=ClientRequest,scope=Write,*
  - org.apache.cassandra.metrics:type=ClientRequest,scope=RangeSlice,*
  - org.apache.cassandra.metrics:type=ClientRequest,scope=CASRead,*
  - org.apache.cassandra.metrics:type=ClientRequest,scope=CASWrite,*
  - org.apache.cassandra.metrics:type=Client,name=connectedNativeClients
  - org.apache.cassandra.metrics:type=Compaction,name=PendingTasks
  - org.apache.cassandra.metrics:type=Storage,*
  - org.apache.cassandra.metrics:type=DroppedMessage,scope=MUTATION_REQ,name=Dropped
  - org.apache.cassandra.metrics:type=DroppedMessage,scope=READ_REQ,name=Dropped
  - org.apache.cassandra.net:type=FailureDetector
  - java.lang:type=Memory
# Reads of more than one partition are RangeSlice, requests with IF in them CASRead and CASWrite.
rules:
  - pattern: org.apache.cassandra.metrics<type=ClientRequest, scope=(Read|Write|RangeSlice|CASRead|CASWrite), name=Latency><>Count
    name: cassandra_requests_total
    labels: {request: "$1"}
    type: COUNTER
  - pattern: org.apache.cassandra.metrics<type=ClientRequest, scope=(Read|Write|RangeSlice|CASRead|CASWrite), name=Latency><>99thPercentile
    name: cassandra_request_p99_microseconds
    labels: {request: "$1"}
    type: GAUGE
  - pattern: org.apache.cassandra.metrics<type=ClientRequest, scope=(Read|Write|RangeSlice|CASRead|CASWrite), name=(Timeouts|Unavailables|Failures)><>Count
    name: cassandra_requests_$2_total
    labels: {request: "$1"}
    type: COUNTER
  - pattern: org.apache.cassandra.metrics<type=Client, name=connectedNativeClients><>Value
    name: cassandra_clients
    type: GAUGE
  - pattern: org.apache.cassandra.metrics<type=Compaction, name=PendingTasks><>Value
    name: cassandra_compactions_pending
    type: GAUGE
  - pattern: org.apache.cassandra.metrics<type=Storage, name=Load><>Count
    name: cassandra_load_bytes
    type: GAUGE
  - pattern: org.apache.cassandra.metrics<type=Storage, name=TotalHints><>Count
    name: cassandra_hints_total
    type: COUNTER
  - pattern: org.apache.cassandra.metrics<type=Storage, name=Exceptions><>Count
    name: cassandra_exceptions_total
    type: COUNTER
  - pattern: org.apache.cassandra.metrics<type=DroppedMessage, scope=(MUTATION|READ)_REQ, name=Dropped><>Count
    name: cassandra_dropped_total
    labels: {message: "$1"}
    type: COUNTER
  - pattern: org.apache.cassandra.net<type=FailureDetector><>(Up|Down)EndpointCount
    name: cassandra_nodes_$1
    type: GAUGE
  - pattern: java.lang<type=Memory><HeapMemoryUsage>(used|max)
    name: jvm_heap_$1_bytes
    type: GAUGE
