{{/* What the container of a stream has beyond that of a job. */}}
{{- define "stream.container" -}}
env:
  - {name: CHECKPOINTS, value: {{ default (printf "checkpoints/%s/%s" .Release.Namespace (include "common.fullname" .)) .Values.checkpoints.folder | quote }}}
  - {name: MAX_LAG_SECONDS, value: {{ int .Values.maxLagSeconds | quote }}}
  - {name: EXECUTORS, value: "app.kubernetes.io/instance={{ .Release.Name }},app.kubernetes.io/component=executor"}
ports:
  - {name: driver, containerPort: 7078}
  - {name: blocks, containerPort: 7079}
  - {name: metrics, containerPort: 9090}
startupProbe:
  httpGet: {port: metrics, path: /metrics}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 150
# A command, so that the event of a failure says which query is behind.
readinessProbe:
  exec: {command: [python3, /etc/spark/settings/stream.py, ready]}
  periodSeconds: 10
  timeoutSeconds: 10
  failureThreshold: 2
livenessProbe:
  httpGet: {port: metrics, path: /alive}
  periodSeconds: 10
  timeoutSeconds: 10
  failureThreshold: 4
{{- end }}

{{- define "stream.pod" -}}
{{- $arguments := concat (list "--driver-class-path" "/tmp/listener") (include "common.sparkProgram" . | fromJsonArray) -}}
{{- $pod := include "common.sparkDriver" (dict "context" . "command" $arguments) | fromYaml -}}
{{- $driver := first $pod.containers -}}
{{- $own := include "stream.container" . | fromYaml -}}
{{- $_ := set $own "env" (concat $driver.env $own.env) -}}
{{- $_ := set $own "command" (concat (list "python3" "/etc/spark/settings/stream.py" "run") $driver.command) -}}
{{- $_ := mergeOverwrite $driver $own -}}
{{- toYaml $pod -}}
{{- end }}

{{- define "stream.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- if not .Values.bindings.objectStore -}}
{{- fail "\n\nA stream keeps its checkpoints in an object store: name its binding Secret in bindings.objectStore.\n" -}}
{{- end -}}
{{- if hasKey .Values.settings.extra "spark.sql.streaming.checkpointLocation" -}}
{{- fail "\n\nsettings.extra must not contain spark.sql.streaming.checkpointLocation: set checkpoints.folder.\n" -}}
{{- end -}}
{{- include "common.sparkRefuseProgram" . -}}
{{- end }}
