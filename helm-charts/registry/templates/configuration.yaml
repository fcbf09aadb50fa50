apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  writable.yml: {{ include "registry.settings" (dict "context" . "readOnly" false) | quote }}
  read-only.yml: {{ include "registry.settings" (dict "context" . "readOnly" true) | quote }}
  {{- (.Files.Glob "files/*.{sh,py}").AsConfig | nindent 2 }}
