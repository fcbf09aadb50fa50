{{/* The spec of a run's Job. Takes a component with "pod", the driver's, and "what", all that makes it another program. */}}
{{- define "job.run" -}}
{{- with .context -}}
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
      {{- include "common.selector" $ | nindent 6 }}
    annotations:
      checksum/program: {{ include "common.checksum" $.what }}
      {{- include "common.metricsAnnotations" (dict "context" . "port" 4040 "path" "/metrics/prometheus/") | nindent 6 }}
  spec:
    restartPolicy: Never
    serviceAccountName: {{ include "common.fullname" . }}
    {{- include "common.pod" (dict "context" . "uid" 185 "stays" true) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" | nindent 4 }}
    {{- $.pod | nindent 4 }}
{{- end }}
{{- end }}
