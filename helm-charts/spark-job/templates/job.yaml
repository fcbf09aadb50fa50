{{- include "job.refuse" . -}}
{{- $part := dict "context" . "component" "driver" -}}
{{- $command := concat (ternary (list "--class" .Values.main.class) list (not (empty .Values.main.class))) (list (include "job.main" .)) .Values.arguments -}}
{{- $pod := include "job.driver" (dict "context" . "command" $command) -}}
{{- /* Even a changed comment in these parts renames the Job, and an upgrade then runs the user's program again. */ -}}
{{- $what := cat $pod (include "job.configuration" .) .Values.main.text (.Files.Get "files/start.sh") .Values.run -}}
# Its name contains a hash of what runs, so only a change creates a new Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "common.fullname" . }}-{{ sha256sum $what | trunc 10 }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "common.labels" . | nindent 4 }}
    app.kubernetes.io/component: driver
spec:
  backoffLimit: {{ .Values.retries }}
  {{- with .Values.timeoutSeconds }}
  activeDeadlineSeconds: {{ int . }}
  {{- end }}
  {{- with .Values.keepSeconds }}
  ttlSecondsAfterFinished: {{ int . }}
  {{- end }}
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget, status: "True"}]
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/program: {{ include "common.checksum" $what }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 4040 "path" "/metrics/prometheus/") | nindent 8 }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ include "common.fullname" . }}
      {{- include "common.pod" (dict "context" . "uid" 185 "stays" true) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" | nindent 6 }}
      {{- $pod | nindent 6 }}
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
