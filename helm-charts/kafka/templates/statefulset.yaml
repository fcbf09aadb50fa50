{{- include "kafka.defaults" . -}}
{{/* A broker, a controller, or a node that is both. Takes a component with "role". */}}
{{- define "kafka.server" -}}
{{- $root := .context -}}
{{- $values := $root.Values -}}
{{- $isController := eq .role "controller" -}}
{{- $signs := and (not $isController) (include "kafka.signs" $root) -}}
{{- $trusts := and (not $isController) (eq (include "kafka.protocol" $root) "SASL_SSL") -}}
{{- $externalHost := empty $values.external.host | ternary (dict "valueFrom" (dict "fieldRef" (dict "fieldPath" "status.hostIP"))) (dict "value" $values.external.host) -}}
uid: 1000
data: /var/lib/kafka/data
folder: /etc/kafka
jmx: true
{{- if $isController }}
replicas: {{ $values.controllers }}
{{- end }}
# All nodes start together: a controller waits for the others. Updates still go one by one.
set: {minReadySeconds: {{ ternary 10 0 (gt (int $values.replicas) 1) }}}
restartsOn:
  configuration: {{ cat (include "kafka.configuration" .) ($root.Files.Get "files/log4j2.yaml") ($root.Files.Get "files/java.security") ($root.Files.Get "files/start.sh") ($root.Files.Get "files/before-stop.sh") ($root.Files.Get "files/certificate-reload.sh") | toJson }}
  {{- /* Kafka reads PLAIN passwords only when it starts. */}}
  {{- $plain := and (not $isController) (eq $values.auth.mechanism "PLAIN") (include "kafka.users" $root | fromJsonArray | first).logins }}
  passwords: {{ cat (toJson $plain) (include "kafka.internalPassword" $root) | toJson }}
mounts:
  {{- if $trusts }}
  - {name: trusted, mountPath: /etc/kafka/tls, readOnly: true}
  {{- end }}
  {{- if $signs }}
  - {name: tls, mountPath: /tls, readOnly: true}
  {{- end }}
volumes:
  {{- if $trusts }}
  - {{ include "kafka.trustedVolume" $root }}
  {{- end }}
{{- if $signs }}
  {{- include "common.certificateVolumes" $root | nindent 2 }}
{{- $sidecar := merge (omit (include "common.certificateSidecar" $root | fromYamlArray | first) "image" "resources") (pick $values.tls "image" "resources") }}
{{- /* The sidecar adds this variable to the certificate's names. */}}
{{- if $values.external.enabled }}{{ $_ := set $sidecar "env" (list (merge (dict "name" "POD_IP") $externalHost)) }}{{ end }}
initContainers: [{{ toJson $sidecar }}]
{{- end }}
{{- if not $isController }}
probe: {runs: [bash, /etc/kafka/settings/canary.sh], command: [bash, /etc/kafka/settings/canary.sh, check], seconds: 20}
{{- end }}
alivePort: {{ ternary "controller" "internal" $isController }}
container:
  command: [bash, /etc/kafka/settings/start.sh]
  env:
    - {name: ROLE, value: {{ .role }}}
    - {name: FIRST_ID, value: {{ eq .role "broker" | ternary "100" "0" | quote }}}
    - {name: DOMAIN, value: {{ include "common.podDomain" . }}}
    {{- if ne .role "broker" }}
    - {name: REPLICAS, value: {{ ternary $values.controllers (min 3 $values.replicas) $isController | quote }}}
    {{- end }}
{{- if $isController }}
    {{- include "kafka.javaEnv" (dict "context" $root "resources" $values.controller.resources "role" .role) | nindent 4 }}
  ports: [{name: controller, containerPort: 9093}]
  # Nodes need a controller for a controlled shutdown, so controllers stop last when the release is removed.
  lifecycle: {preStop: {exec: {command: [sleep, "20"]}}}
{{- else }}
    - {name: APP_USER, value: {{ $values.auth.username | quote }}}
    # The node's zone: Kubernetes 1.35 and later set it as a pod label; otherwise it is empty and rack awareness is off.
    - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
    {{- if $values.external.enabled }}
    - {name: EXTERNAL_PORT, value: {{ $values.external.firstNodePort | int64 | quote }}}
    - {{ merge (dict "name" "EXTERNAL_HOST") $externalHost | toJson }}
    {{- end }}
    {{- with include "kafka.publicHosts" $root | fromJsonArray }}
    - {name: PUBLIC_HOSTS, value: {{ join " " . | quote }}}
    {{- end }}
    {{- $encrypted := list }}
    {{- range include "kafka.clientListeners" $root | fromJsonArray }}{{ if eq .protocol "SASL_SSL" }}{{ $encrypted = append $encrypted .name }}{{ end }}{{ end }}
    {{- with $encrypted }}
    - {name: TLS_LISTENERS, value: {{ join " " . }}}
    {{- end }}
    {{- include "kafka.javaEnv" (dict "context" $root "resources" $values.resources "heap" $values.settings.heap) | nindent 4 }}
  ports:
    # The first is probed. It opens only after a controller has admitted the broker.
    - {name: client, containerPort: 9092}
    {{- if eq .role "node" }}
    - {name: controller, containerPort: 9093}
    {{- end }}
    - {name: internal, containerPort: 9094}
    {{- if $values.external.enabled }}
    - {name: external, containerPort: 9095}
    {{- end }}
    {{- if $signs }}
    - {name: tls, containerPort: 9097}
    {{- end }}
  {{- if gt (int $values.replicas) 1 }}
  lifecycle: {preStop: {exec: {command: [bash, /etc/kafka/settings/before-stop.sh]}}}
  {{- end }}
{{- end }}
{{- end }}
{{- $parts := list (dict "context" . "role" (empty .Values.controllers | ternary "node" "broker")) }}
{{- if .Values.controllers }}{{ $parts = append $parts (dict "context" . "role" "controller" "component" "controller" "values" .Values.controller) }}{{ end }}
{{- $texts := dict "backup.json" (dict "topics" .Values.backup.topics "brokers" .Values.replicas "index" .Values.backup.index "mechanism" .Values.auth.mechanism | toJson) }}
{{- $declared := list }}
{{- range .Values.topics.declared }}{{ if .replicas }}{{ $declared = append $declared (printf "%s=%d" .name (int .replicas)) }}{{ end }}{{ end }}
{{- $_ := set $texts "declared-replicas" (join " " $declared) }}
{{- $_ := set $texts "throttle" (int64 .Values.reassignment.bytesPerSecond | toString) }}
{{- $_ := set $texts "series" (regexFind "^[0-9]+[.][0-9]+" .Values.serverVersion) }}
{{- /* Without dedicated controllers, this is for the fourth broker and later ones. */}}
{{- $_ := set $texts "broker.properties" (print (include "kafka.configuration" (dict "context" . "role" "broker")) "\n") }}
{{- if .Values.standby.follow }}{{ $_ := set $texts "follows" "" }}{{ end }}
{{- range $parts }}
{{- $_ := set $texts (print .role ".properties") (print (include "kafka.configuration" .) "\n") }}
{{ include "kit.statefulSet" (merge (dict "server" (include "kafka.server" .)) .) }}
---
{{- end }}
{{ include "kit.configMap" (dict "context" . "texts" $texts "tls" (include "kafka.signs" .)) }}
