{{- include "monitoring.refuse" . -}}
{{ include "common.clientService" (dict "context" . "name" "http" "port" 9090) }}
---
{{ include "common.headlessService" (dict "context" . "ports" (dict "http" 9090)) }}
---
{{ include "common.disruptionBudget" (dict "context" .) }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (dict "context" . "port" "http" "number" 9090 "timeout" "150s") }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "http")) }}
{{- with .Values.networkPolicy.addresses }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.componentMetadata" (dict "context" $ "suffix" "api") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" (dict "context" $) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
      from:
        {{- range . }}
        - ipBlock: {cidr: {{ . | quote }}}
        {{- end }}
{{- end }}
{{- if .Values.ingress.enabled }}
---
# The ingress controller or gateway may run in any namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.componentMetadata" (dict "context" . "suffix" "domain") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" (dict "context" .) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
      from: [{namespaceSelector: {}}]
{{- end }}
{{- end }}
