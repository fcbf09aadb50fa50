{{- if .Values.backup.enabled -}}
{{- $backup := dict "context" . "component" "backup" -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "common.componentMetadata" $backup | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  {{- if .Values.restore.follow }}
  suspend: true
  {{- end }}
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 2
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 86400
      template:
        metadata:
          labels:
            {{- include "common.selector" $backup | nindent 12 }}
        spec:
          restartPolicy: Never
          {{- include "common.pod" (dict "context" . "uid" 999) | nindent 10 }}
          containers:
            - name: backup
              {{- include "common.containerImage" (dict "context" .) | nindent 14 }}
              terminationMessagePolicy: FallbackToLogsOnError
              {{- include "common.containerSecurity" . | nindent 14 }}
              command: [bash, /etc/postgresql/conf/backup.sh, run]
              env:
                - {name: SERVICE, value: {{ include "common.host" . }}}
                {{- include "postgresql.storeEnv" . | nindent 16 }}
              {{- include "common.resources" (dict "context" . "values" .Values.backup) | nindent 14 }}
              volumeMounts:
                - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
                - {name: auth, mountPath: /etc/postgresql/auth, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: configuration
              configMap:
                name: {{ include "common.fullname" . }}
            - name: auth
              secret:
                secretName: {{ include "common.keptName" . }}
                defaultMode: 0440
            - name: tmp
              emptyDir: {sizeLimit: 64Mi}
{{- end }}
