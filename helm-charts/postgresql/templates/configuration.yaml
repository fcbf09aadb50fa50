apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  postgresql.conf: |
    {{- include "postgresql.configuration" . | nindent 4 }}
  pg_hba.conf: |
    {{- include "postgresql.hba" . | nindent 4 }}
  {{- if include "common.hasTls" . }}
  {{- include "common.certificateFiles" . | nindent 2 }}
  {{- end }}
  {{- if .Values.pooler.enabled }}
  pgbouncer.ini: |
    {{- include "postgresql.poolerConfiguration" . | nindent 4 }}
  {{- end }}
  passwd: "postgres:x:999:999::/tmp:/bin/bash\n"
  replicas: {{ .Values.replicas | quote }}
  primary: {{ .Values.primary | quote }}
  {{- if .Values.restore.follow }}
  standby: "true"
  {{- end }}
  {{- (.Files.Glob "files/*.{sh,pl}").AsConfig | nindent 2 }}
  {{- if include "postgresql.hasPatroni" . }}
  {{- (.Files.Glob "files/*.{py,txt}").AsConfig | nindent 2 }}
  {{- end }}
