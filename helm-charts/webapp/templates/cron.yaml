{{- range .Values.cron }}
{{- $part := dict "context" $ "component" (printf "cron-%s" .name) }}
{{- $labels := dict "anywhere/run-of" $.Release.Name "anywhere/run-command" .name | toYaml }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
    {{- $labels | nindent 4 }}
spec:
  schedule: {{ quote .schedule }}
  timeZone: {{ default "UTC" .timeZone | quote }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 600
  successfulJobsHistoryLimit: 2
  failedJobsHistoryLimit: 2
  jobTemplate:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
        {{- $labels | nindent 8 }}
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: {{ default 3600 .timeoutSeconds }}
      template:
        metadata:
          labels:
            {{- include "common.selector" $part | nindent 12 }}
        spec:
          restartPolicy: Never
          {{- include "webapp.pod" (merge (dict "context" $) .) | nindent 10 }}
{{- end }}
