{{- if .Values.persistence.enabled }}
{{- if or .Values.autoscaling.enabled (gt (int .Values.replicas) 1) }}{{ fail "\n\nA volume serves one pod. Set replicas to 1 and turn autoscaling off, or keep the files in an object store.\n" }}{{ end -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "common.fullname" . }}-data
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "common.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  {{- with .Values.persistence.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: {storage: {{ .Values.persistence.size }}}
{{- end }}
