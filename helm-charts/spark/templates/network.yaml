{{- if .Values.networkPolicy.enabled }}
# Master, workers, executors and drivers use arbitrary ports, so the pods of the release may reach each other on all of them.
# Clients can reach only Spark Connect and the history server.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "common.selectorLabels" . | nindent 14 }}
    - ports:
        - port: connect
        - port: http
      {{- if eq .Values.networkPolicy.clients "namespace" }}
      from:
        - podSelector: {}
        {{- range .Values.networkPolicy.namespaces }}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ . | quote }}}}
        {{- end }}
      {{- else if eq .Values.networkPolicy.clients "cluster" }}
      from:
        - namespaceSelector: {}
      {{- end }}
    {{- if or .Values.metrics.enabled .Values.ingress.enabled }}
    # Metrics share a port with the web UI, which has no authentication. The ingress controller or gateway may run in any namespace.
    - ports:
        - port: metrics
      from:
        - {{ ternary "podSelector" "namespaceSelector" (and (eq .Values.networkPolicy.clients "namespace") (not .Values.ingress.enabled)) }}: {}
    {{- end }}
{{- end }}
{{- include "common.monitoring" (dict "context" . "path" "/metrics/prometheus/") }}
