{{- define "cassandra.server" -}}
{{- $server := dict "context" . -}}
uid: 999
data: /var/lib/cassandra
jmx: true
tls: {{ include "common.hasTls" . }}
metadata: {{ include "common.metadata" . | nindent 2 }}
# One node joins at a time. Nothing in the pod depends on the number of nodes, so scaling restarts no pod.
# The other nodes notice that a node is back slightly later than Kubernetes does.
set: {podManagementPolicy: OrderedReady, minReadySeconds: 10}
restartsOn:
  configuration: {{ cat (include "cassandra.configuration" .) (.Files.Get "files/logback.xml") (.Files.Get "files/start.sh") (.Files.Get "files/snapshot_server.py") | toJson }}
{{- if gt (int .Values.racks) 1 }}
{{- $own := dict "matchLabels" (include "common.selector" $server | fromYaml) | toJson }}
pod:
  topologySpreadConstraints:
    # Zones are racks: no zone has two nodes more than another.
    - {maxSkew: 1, minDomains: {{ .Values.racks }}, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {{ $own }}}
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {{ $own }}}
{{- end }}
mounts: [{name: binding, mountPath: /binding, readOnly: true}]
volumes: [{name: binding, secret: {secretName: {{ include "common.bindingName" . }}, defaultMode: 0440}}]
alivePort: internode
probe: {}
container:
  command: [bash, /settings/start.sh]
  env:
    - {name: DOMAIN, value: {{ include "common.podDomain" $server }}}
    - {name: DATACENTER, value: {{ .Values.datacenter | quote }}}
    - {name: RACKS, value: {{ .Values.racks | quote }}}
    - {name: KEYSPACE, value: {{ .Values.keyspace | quote }}}
    - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
    {{- if gt (int .Values.racks) 1 }}
    - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
    {{- end }}
    - {name: MAX_HEAP_SIZE, value: {{ include "cassandra.heap" . }}}
    - {name: CPUS, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}
    - {name: MEBIBYTES, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
    - {name: JVM_EXTRA_OPTS, value: {{ join " " .Values.settings.jvmOptions | quote }}}
    - {name: CASSANDRA_CONF, value: /tmp/conf}
    - {name: CASSANDRA_LOG_DIR, value: /tmp/logs}
    - {name: LOCAL_JMX, value: "yes"}
    - {name: HOME, value: /tmp}
  ports: [{name: cql, containerPort: 9042}, {name: internode, containerPort: 7000}, {name: snapshots, containerPort: 7080}]
  # A node accepts clients only after it has joined, which can take hours if it streams a lot of data.
  startupProbe:
    exec: {command: [bash, -c, ">/dev/tcp/127.0.0.1/9042 && touch /var/lib/cassandra/joined"]}
    periodSeconds: 5
    timeoutSeconds: 5
    failureThreshold: 34560
  lifecycle: {preStop: {exec: {command: [nodetool, drain]}}}
{{- end }}
{{ include "kit.statefulSet" (dict "context" . "server" (include "cassandra.server" .)) }}
