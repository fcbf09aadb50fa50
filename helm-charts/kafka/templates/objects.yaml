{{- include "kafka.defaults" . -}}
{{- $alone := eq (int .Values.controllers) 0 -}}
{{- $ports := ternary (dict "client" 9092 "internal" 9094 "controller" 9093) (dict "client" 9092 "internal" 9094) $alone -}}
{{- $clients := list "client" -}}
{{- $offered := list (dict "name" "client" "port" 9092) -}}
{{- if include "kafka.signs" . }}{{ $clients = append $clients "tls" }}{{ $offered = append $offered (dict "name" "tls" "port" 9097) }}{{ end -}}
{{- $isPublic := eq .Values.service.type "LoadBalancer" -}}
{{- $open := concat (ternary (list "external") list .Values.external.enabled) (ternary (list 9098) list $isPublic) -}}
{{ include "common.clientService" (dict "context" . "ports" $offered "service" dict) }}
{{- /* Each has another port: the load balancers of k3s share the addresses of the nodes. */}}
{{- range until (ternary (max .Values.replicas .Values.service.loadBalancers | int) 0 $isPublic) }}
{{- $pod := dict "statefulset.kubernetes.io/pod-name" (printf "%s-%d" (include "common.fullname" $) .) }}
---
{{ include "common.clientService" (dict "context" $ "suffix" (printf "public-%d" .) "selector" $pod "ports" (list (dict "name" "public" "port" (add 9098 .) "target" 9098))) }}
  publishNotReadyAddresses: true
{{- end }}
---
{{- /* Helm deletes Services before pods. Nodes that cannot resolve each other cannot shut down cleanly, so this Service is kept. */}}
{{ include "kit.network" (dict "context" . "named" $ports "keep" true "ports" $clients "inner" (ternary (list "controller" "internal" 9096) (list "internal") $alone) "open" $open) }}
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
