{{- if .Values.backup.existingSecret }}
{{- $labels := include "anywhere.labels" (dict "root" . "component" "backup") }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "anywhere.fullname" . | trunc 45 | trimSuffix "-" }}-backup
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  timeZone: UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 14400
      template:
        metadata:
          labels: {{- $labels | nindent 12 }}
        spec:
          {{- include "anywhere.podSecurity" . | nindent 10 }}
          restartPolicy: Never
          initContainers:
            - name: dump
              image: {{ .Values.backup.postgresImage | quote }}
              command:
                - bash
                - -ec
                - |
                  # The password must not be an argument.
                  if [[ $URL =~ ^([^/]*//[^:/@]*):([^/]*)(@.*)$ ]]; then
                    URL=${BASH_REMATCH[1]}${BASH_REMATCH[3]} password=${BASH_REMATCH[2]//\\/%5C}
                    printf -v PGPASSWORD %b "${password//%/\\x}"
                    export PGPASSWORD
                  fi
                  pg_dump --format=custom --compress=0 --file=/portal/database.dump "$URL"
                  mkdir /portal/keys
                  cp /keys/* /portal/keys
              env:
                - name: URL
                  {{- include "anywhere.addressFrom" (dict "root" . "given" .Values.database "key" "database-url") | nindent 18 }}
              securityContext: &restricted {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              resources: {{- toYaml .Values.backup.resources | nindent 16 }}
              volumeMounts:
                - {name: portal, mountPath: /portal}
                - {name: keys, mountPath: /keys, readOnly: true}
          containers:
            - name: restic
              image: {{ .Values.backup.resticImage | quote }}
              command:
                - sh
                - -ec
                - |
                  restic cat config >/dev/null || { [ $? = 10 ] && restic init; }
                  restic unlock
                  restic backup --host anywhere /portal
                  restic forget --keep-within 2d --keep-daily 7 --keep-weekly 4 --keep-monthly 6 --prune
              env:
                - {name: RESTIC_CACHE_DIR, value: /tmp/cache}
              envFrom:
                - secretRef: {name: {{ .Values.backup.existingSecret | quote }}}
              securityContext: *restricted
              resources: {{- toYaml .Values.backup.resources | nindent 16 }}
              volumeMounts:
                - {name: portal, mountPath: /portal, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - {name: portal, emptyDir: {}}
            - {name: tmp, emptyDir: {}}
            - name: keys
              secret: {secretName: {{ include "anywhere.keysSecret" . }}, defaultMode: 0440}
{{- end }}
