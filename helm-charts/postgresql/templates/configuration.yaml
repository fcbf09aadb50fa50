apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  postgresql.conf: |
    {{- include "postgresql.configuration" . | nindent 4 }}
  pg_hba.conf: |
    {{- .Files.Get "files/pg_hba.conf" | nindent 4 }}
  replicas: {{ .Values.replicas | quote }}
  primary: {{ .Values.primary | quote }}
  {{- if .Values.restore.follow }}
  standby: "true"
  {{- end }}
  {{- (.Files.Glob "files/*.{sh,pl}").AsConfig | nindent 2 }}
  {{- if include "postgresql.hasPatroni" . }}
  {{- (.Files.Glob "files/*.{py,txt}").AsConfig | nindent 2 }}
  {{- end }}
