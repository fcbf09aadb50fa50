{{- $alone := eq (int .Values.controllers) 0 -}}
{{- $ports := ternary (dict "client" 9092 "internal" 9094 "controller" 9093) (dict "client" 9092 "internal" 9094) $alone -}}
{{ include "common.clientService" (dict "context" . "name" "client" "port" 9092 "service" dict) }}
---
{{- /* Helm deletes Services before pods. Nodes that cannot resolve each other cannot shut down cleanly, so this Service is kept. */}}
{{ include "kit.network" (dict "context" . "named" $ports "keep" true "ports" (list "client") "inner" (ternary (list "controller" "internal" 9096) (list "internal") $alone) "open" (ternary (list "external") list .Values.external.enabled)) }}
{{- if .Values.external.enabled }}
{{- range $ordinal := until (int .Values.replicas) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "common.fullname" $ }}-external-{{ $ordinal }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "common.labels" $ | nindent 4 }}
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector:
    {{- include "common.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ include "common.fullname" $ }}-{{ $ordinal }}
  ports:
    - {name: external, port: 9095, targetPort: external, nodePort: {{ add $.Values.external.firstNodePort $ordinal }}}
{{- end }}
{{- end }}
{{- if not $alone }}
---
{{ include "kit.network" (dict "context" . "component" "controller" "named" (dict "controller" 9093) "keep" true "inner" (list "controller" 9096)) }}
{{- end }}
{{- include "common.monitoring" (dict "context" .) }}
