{{/* A broker, a controller, or a node that is both. Takes a component with "role". */}}
{{- define "kafka.server" -}}
{{- $root := .context -}}
{{- $values := $root.Values -}}
{{- $isController := eq .role "controller" -}}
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
  configuration: {{ cat (include "kafka.configuration" .) ($root.Files.Get "files/log4j2.yaml") ($root.Files.Get "files/java.security") ($root.Files.Get "files/start.sh") ($root.Files.Get "files/before-stop.sh") | toJson }}
  passwords: {{ cat (ternary "" (include "kafka.password" $root) $isController) (include "kafka.internalPassword" $root) | trim | toJson }}
{{- if and $values.tls.enabled (not $isController) }}
mounts: [{name: tls, mountPath: /etc/kafka/tls, readOnly: true}]
volumes: [{name: tls, secret: {secretName: {{ $values.tls.secret | quote }}, defaultMode: 0440}}]
{{- end }}
alivePort: {{ eq .role "broker" | ternary "internal" "controller" }}
container:
  command: [bash, /etc/kafka/settings/start.sh]
  env:
    - {name: ROLE, value: {{ .role }}}
    - {name: FIRST_ID, value: {{ eq .role "broker" | ternary "100" "0" | quote }}}
    - {name: DOMAIN, value: {{ include "common.podDomain" . }}}
    {{- if ne .role "broker" }}
    - {name: REPLICAS, value: {{ ternary $values.controllers $values.replicas $isController | quote }}}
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
    - {name: EXTERNAL_HOST, {{ with $values.external.host }}value: {{ quote . }}{{ else }}valueFrom: {fieldRef: {fieldPath: status.hostIP}}{{ end }}}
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
  {{- if gt (int $values.replicas) 1 }}
  lifecycle: {preStop: {exec: {command: [bash, /etc/kafka/settings/before-stop.sh]}}}
  {{- end }}
{{- end }}
{{- end }}
{{- $parts := list (dict "context" . "role" (empty .Values.controllers | ternary "node" "broker")) }}
{{- if .Values.controllers }}{{ $parts = append $parts (dict "context" . "role" "controller" "component" "controller" "values" .Values.controller) }}{{ end }}
{{- $texts := dict "backup.json" (dict "topics" .Values.backup.topics "index" .Values.backup.index "mechanism" .Values.auth.mechanism | toJson) }}
{{- if .Values.standby.follow }}{{ $_ := set $texts "follows" "" }}{{ end }}
{{- range $parts }}
{{- $_ := set $texts (print .role ".properties") (print (include "kafka.configuration" .) "\n") }}
{{ include "kit.statefulSet" (merge (dict "server" (include "kafka.server" .)) .) }}
---
{{- end }}
{{ include "kit.configMap" (dict "context" . "texts" $texts) }}
