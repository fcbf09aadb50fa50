{{- range .Values.cron }}
{{- $part := dict "context" $ "component" (printf "cron-%s" .name) }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  schedule: {{ quote .schedule }}
  timeZone: {{ default "UTC" .timeZone | quote }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 600
  successfulJobsHistoryLimit: 1
  jobTemplate:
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
