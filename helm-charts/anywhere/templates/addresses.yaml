{{- if or (.Values.proxy).url (not (and .Values.database.existingSecret .Values.redis.existingSecret)) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "anywhere.fullname" . }}-addresses
  labels: {{- include "anywhere.labels" (dict "root" . "component" "addresses") | nindent 4 }}
  annotations:
    # The migrations need it before anything else is there.
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-10"
    helm.sh/hook-delete-policy: before-hook-creation
type: Opaque
stringData:
  {{- if not .Values.database.existingSecret }}
  database-url: {{ .Values.database.url | quote }}
  {{- end }}
  {{- if not .Values.redis.existingSecret }}
  redis-url: {{ .Values.redis.url | quote }}
  {{- end }}
  {{- with (.Values.proxy).url }}
  proxy-url: {{ . | quote }}
  {{- end }}
{{- end }}
