{{- $schedule := dig "tables" "maintenance" "0 2 * * *" .Values.AsMap -}}
{{- if and .Values.bindings.database $schedule -}}
{{- $part := dict "context" . "component" "tables" -}}
{{- $script := include "spark.client" (dict "context" . "class" "MaintainTables") -}}
{{- /* A client like that of the test. */ -}}
{{- $pod := (include "common.testPod" (dict "context" . "uid" (int .Values.image.user) "memory" "512Mi" "script" $script) | fromYaml).spec -}}
{{- $_ := set (first $pod.containers) "name" "maintenance" -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  schedule: {{ $schedule | quote }}
  timeZone: UTC
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 72000
      template:
        metadata:
          labels:
            {{- include "common.selector" $part | nindent 12 }}
        spec:
          {{- omit $pod "activeDeadlineSeconds" | toYaml | nindent 10 }}
{{- end }}
