{{/* Adds the values that --reuse-values lacks after an earlier chart. Each file that needs them begins with it. */}}
{{- define "kafka.defaults" -}}
{{- $_ := set .Values "logins" (default dict .Values.logins) -}}
{{- $_ := set .Values "service" (default (dict "type" "ClusterIP" "addresses" list) .Values.service) -}}
{{- $_ := set .Values "reassignment" (default (dict "bytesPerSecond" 52428800) .Values.reassignment) -}}
{{- $_ := set .Values "lagExporter" (default (dict "resources" (dict "cpu" "50m" "cpuLimit" "" "memory" "256Mi")) .Values.lagExporter) -}}
{{- if and (include "kafka.signs" .) (not (and .Values.tls.image .Values.tls.resources (hasKey .Values.tls "hosts"))) -}}
{{- fail "\n\nA generated certificate needs tls.hosts, tls.image and tls.resources. Upgrade with --reset-then-reuse-values.\n" -}}
{{- end -}}
{{- end }}

{{- define "kafka.password" -}}
{{- include "common.secretValue" (dict "context" . "key" "password" "given" .Values.auth.password) -}}
{{- end }}
{{- define "kafka.internalPassword" -}}
{{- include "common.secretValue" (dict "context" . "key" "internal-password" "given" .Values.auth.internalPassword "fixed" "auth.internalPassword") -}}
{{- end }}

{{/* 22 characters that encode 16 bytes. */}}
{{- define "kafka.clusterId" -}}
{{- $new := include "common.made" (dict "context" . "key" "cluster-id" "length" 21) | printf "%sQ" -}}
{{- include "common.secretValue" (dict "context" . "key" "cluster-id" "given" .Values.clusterId "new" $new "fixed" "clusterId") -}}
{{- end }}

{{/* host:port of every broker. Takes (dict "context" $ "port" 9092). */}}
{{- define "kafka.nodes" -}}
{{- include "common.podAddresses" (merge (dict "replicas" .context.Values.replicas) .) -}}
{{- end }}

{{/* host:port of every controller. */}}
{{- define "kafka.controllers" -}}
{{- if .Values.controllers -}}
{{- include "common.podAddresses" (dict "context" . "component" "controller" "replicas" .Values.controllers "port" 9093) -}}
{{- else -}}
{{- include "common.podAddresses" (dict "context" . "replicas" (min 3 .Values.replicas) "port" 9093) -}}
{{- end -}}
{{- end }}

{{/* "true" when the brokers sign their own certificates. */}}
{{- define "kafka.signs" -}}
{{- if and (include "common.hasTls" .) (not .Values.tls.secret) }}true{{ end -}}
{{- end }}

{{/* The security protocol at the port 9092, and that at the node ports. */}}
{{- define "kafka.protocol" -}}
{{- if and .Values.tls.enabled (or .Values.tls.secret .Values.tls.requiredInside) }}SASL_SSL{{ else }}SASL_PLAINTEXT{{ end -}}
{{- end }}
{{- define "kafka.externalProtocol" -}}
{{- if .Values.tls.required }}SASL_SSL{{ else }}{{ include "kafka.protocol" . }}{{ end -}}
{{- end }}

{{/* The volume for /etc/kafka/tls. A script that finds a certificate there connects with TLS. */}}
{{- define "kafka.trustedVolume" -}}
{{- if .Values.tls.secret -}}
{name: trusted, secret: {secretName: {{ quote .Values.tls.secret }}, defaultMode: 0440}}
{{- else -}}
{name: trusted, secret: {secretName: {{ include "common.keptName" . }}, defaultMode: 0440, items: [{key: ca.crt, path: ca.crt}]}}
{{- end -}}
{{- end }}

{{/* A JSON list with the public address of each broker, as far as they are known. Those of the service that this is a copy of do not count. */}}
{{- define "kafka.publicHosts" -}}
{{- $hosts := list -}}
{{- range $ordinal := until (eq .Values.service.type "LoadBalancer" | ternary (len .Values.service.addresses) 0) -}}
{{- $service := printf "%s/%s-public-%d" $.Release.Namespace (include "common.fullname" $) $ordinal -}}
{{- range $.Values.service.addresses -}}
{{- if and (eq .service $service) (eq (len $hosts) $ordinal) }}{{ $hosts = append $hosts (contains ":" .host | ternary (printf "[%s]" .host) .host) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- toJson $hosts -}}
{{- end }}

{{/* A JSON list of the listeners for clients. */}}
{{- define "kafka.clientListeners" -}}
{{- $all := list (dict "name" "CLIENT" "address" ":9092" "protocol" (include "kafka.protocol" .)) (dict "name" "FORWARDED" "address" "127.0.0.1:19092" "protocol" "SASL_PLAINTEXT") -}}
{{- if .Values.external.enabled }}{{ $all = append $all (dict "name" "EXTERNAL" "address" ":9095" "protocol" (include "kafka.externalProtocol" .)) }}{{ end -}}
{{- if include "kafka.signs" . }}{{ $all = append $all (dict "name" "TLS" "address" ":9097" "protocol" "SASL_SSL") }}{{ end -}}
{{- if include "kafka.publicHosts" . | fromJsonArray }}{{ $all = append $all (dict "name" "PUBLIC" "address" ":9098" "protocol" "SASL_SSL") }}{{ end -}}
{{- toJson $all -}}
{{- end }}

{{/* Takes (dict "context" $ "resources" …). */}}
{{- define "kafka.heap" -}}
{{- $memory := include "common.mebibytes" .resources.memory | int64 -}}
{{- $heap := max 128 (min (div $memory 2) (sub $memory 448)) -}}
{{- printf "%dm" (min $heap 6144) -}}
{{- end }}

{{/* The environment of a component's Java processes. Takes (dict "context" $ "resources" … "heap" …). */}}
{{- define "kafka.javaEnv" -}}
{{- $heap := default (include "kafka.heap" .) .heap -}}
{{- $small := lt (include "common.mebibytes" .resources.memory | int64) 1536 -}}
{{- /* A small controller does little work and starts sooner without the C2 compiler. */ -}}
{{- $compiler := ternary " -XX:TieredStopAtLevel=1" "" (and $small (eq (default "" .role) "controller")) -}}
- {name: KAFKA_HEAP_OPTS, value: "-Xms{{ $heap }} -Xmx{{ $heap }}"}
- {name: KAFKA_JVM_PERFORMANCE_OPTS, value: "-server {{ ternary "-XX:+UseSerialGC" "-XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35" $small }}{{ $compiler }} -XX:+ExitOnOutOfMemoryError -Djava.awt.headless=true -Djava.security.properties=/etc/kafka/settings/java.security{{ range .context.Values.settings.jvmOptions }} {{ . }}{{ end }}"}
- {name: KAFKA_LOG4J_OPTS, value: "-Dlog4j2.configurationFile=/etc/kafka/settings/log4j2.yaml"}
- {name: LOG_DIR, value: /tmp/logs}
- {name: EXTRA_ARGS, value: "-name kafkaServer"}
{{- if .context.Values.metrics.enabled }}
- {name: KAFKA_JMX_OPTS, value: "-Dcom.sun.management.jmxremote=true -Dcom.sun.management.jmxremote.host=127.0.0.1 -Dcom.sun.management.jmxremote.port=9999 -Dcom.sun.management.jmxremote.rmi.port=9999 -Dcom.sun.management.jmxremote.local.only=true -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false -Djava.rmi.server.hostname=127.0.0.1"}
{{- end }}
{{- end }}

{{/* Settings of a role: node (broker and controller), broker or controller. Takes (dict "context" $ "role" "broker"). */}}
{{- define "kafka.configuration" -}}
{{- $root := .context -}}
{{- $values := $root.Values -}}
{{- $three := ge (int $values.replicas) 3 -}}
{{- $mechanism := ternary "PLAIN,SCRAM-SHA-512" "SCRAM-SHA-512" (eq $values.auth.mechanism "PLAIN") -}}
{{- $clients := list "INTERNAL://:9094" -}}
{{- $protocols := list "INTERNAL:SASL_PLAINTEXT" "CONTROLLER:SASL_PLAINTEXT" -}}
{{- $ofListeners := dict -}}
{{- range eq .role "controller" | ternary list (include "kafka.clientListeners" $root | fromJsonArray) -}}
{{- $clients = append $clients (printf "%s://%s" .name .address) -}}
{{- $protocols = append $protocols (printf "%s:%s" .name .protocol) -}}
{{- $_ := set $ofListeners (printf "listener.name.%s.sasl.enabled.mechanisms" (lower .name)) $mechanism -}}
{{- end -}}
{{- $listeners := get (dict "node" (append $clients "CONTROLLER://:9093") "broker" $clients "controller" (list "CONTROLLER://:9093")) .role -}}
{{- $memory := include "common.mebibytes" (ternary $values.controller.resources.memory $values.resources.memory (eq .role "controller")) | int64 -}}
{{- $own := dict
  "process.roles" (get (dict "node" "broker,controller" "broker" "broker" "controller" "controller") .role)
  "controller.quorum.bootstrap.servers" (include "kafka.controllers" $root)
  "controller.listener.names" "CONTROLLER"
  "listeners" (join "," $listeners)
  "listener.security.protocol.map" (join "," $protocols)
  "sasl.enabled.mechanisms" "PLAIN"
  "sasl.mechanism.controller.protocol" "PLAIN"
  "authorizer.class.name" "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
  "super.users" (ternary "User:node" (printf "User:node;User:%[1]s;User:%[1]s.b" $values.auth.username) $values.standby.allowed)
  "log.dirs" "/var/lib/kafka/data/log"
  "socket.connection.setup.timeout.ms" 500
  "socket.connection.setup.timeout.max.ms" 500
-}}
{{- /*
A lost machine may also have run the active controller. The next one, elected after two seconds, restarts the session timeout, and the
nodes must find it before that expires. They try the controllers in random order, and each unreachable one costs a full
connection setup timeout.
*/ -}}
{{- if ne .role "broker" }}{{ $own = merge $own (dict "controller.quorum.auto.join.enable" true "broker.session.timeout.ms" 4500) }}{{ end -}}
{{- if ne .role "controller" -}}
{{- $sync := default "auto" $values.settings.sync -}}
{{- if or (eq $sync "always") (and (eq $sync "auto") (not $three)) }}{{ $_ := set $own "log.flush.interval.messages" 1 }}{{ end -}}
{{- $own = merge $own $ofListeners (dict
  "inter.broker.listener.name" "INTERNAL"
  "sasl.mechanism.inter.broker.protocol" "PLAIN"
  "broker.heartbeat.interval.ms" 1000
  "auto.create.topics.enable" $values.topics.autoCreate
  "initial.broker.registration.timeout.ms" 600000
  "log.cleaner.dedupe.buffer.size" (ternary 16777216 134217728 (lt $memory 3072))
) -}}
{{- end -}}
{{- $own = merge $own (dict
  "num.partitions" (int $values.topics.partitions)
  "log.retention.hours" (int $values.topics.retentionHours)
  "message.max.bytes" (int $values.topics.maxMessageBytes)
  "default.replication.factor" (ternary 3 1 $three)
  "min.insync.replicas" (ternary 2 1 $three)
  "offsets.topic.replication.factor" (ternary 3 1 $three)
  "transaction.state.log.replication.factor" (ternary 3 1 $three)
  "transaction.state.log.min.isr" (ternary 2 1 $three)
  "share.coordinator.state.topic.replication.factor" (ternary 3 1 $three)
  "share.coordinator.state.topic.min.isr" (ternary 2 1 $three)
  "unclean.leader.election.enable" false
) -}}
{{- range $name, $value := merge (dict) (ternary dict $values.settings.extra (eq .role "controller")) $own }}
{{ $name }}={{ if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}
