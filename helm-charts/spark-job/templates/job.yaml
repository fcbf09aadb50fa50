{{- include "job.refuse" . -}}
{{- $command := concat (ternary (list "--class" .Values.main.class) list (not (empty .Values.main.class))) (list (include "job.main" .)) .Values.arguments -}}
{{- $pod := include "job.driver" (dict "context" . "command" $command) -}}
{{- /* Even a changed comment in these parts renames the Job, and an upgrade then runs the user's program again. */ -}}
{{- $what := cat $pod (include "job.configuration" .) .Values.main.text (include "common.file" (dict "context" . "name" "spark/start.sh")) .Values.run -}}
{{- $spec := include "job.run" (dict "context" . "component" "driver" "pod" $pod "what" $what) -}}
{{ include "common.runs" (dict "context" . "component" "driver" "spec" $spec "what" $what) }}
{{- if .Values.networkPolicy.enabled }}
---
# Executors reach the driver and one another on the block transfer ports; nobody else does.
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
    {{- if .Values.metrics.enabled }}
    - ports:
        - port: metrics
      from:
        - namespaceSelector: {}
    {{- end }}
{{- end }}
{{- include "common.monitoring" (dict "context" . "path" "/metrics/prometheus/") }}
