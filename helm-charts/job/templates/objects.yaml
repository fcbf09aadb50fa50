{{- include "job.refuse" . -}}
{{- $part := dict "context" . "component" "worker" -}}
{{- $spec := include "job.run" . -}}
{{- /* These two can change in a running Job. */ -}}
{{- $what := omit (fromYaml $spec) "activeDeadlineSeconds" "backoffLimit" | toJson -}}
{{ include "common.runs" (dict "context" . "component" "worker" "spec" $spec "what" $what) }}
---
{{ include "common.environmentSecret" (dict "context" .) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "common.selector" $part | nindent 4 }}
  ports:
    - {name: workers, port: 29500}
{{- if .Values.networkPolicy.enabled }}
---
# Gloo and NCCL choose their ports at random.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "common.selector" $part | nindent 14 }}
{{- end }}
