{{- /* A rolling update keeps the old version only if it runs, and tries the new one only then. So a change wakes the app first. */ -}}
{{- $live := include "common.live" (dict "context" . "kind" "Deployment") | fromJson -}}
{{- if ternary .Values.sleep.enabled (dig "metadata" "annotations" "anywhere/sleep" "" $live) (empty $live) -}}
{{- $part := dict "context" . "component" "wake" -}}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade,pre-rollback
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 1
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "common.pod" (dict "context" . "uid" 99) | nindent 6 }}
      containers:
        - name: wake
          {{- include "common.containerImage" (dict "context" . "image" .Values.activator.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" (dict "context" . "values" .Values.activator) | nindent 10 }}
          command: [python, -c, {{ .Files.Get "files/wake.py" | quote }}, {{ include "common.podDomain" (dict "context" . "component" "router") }}]
{{- end }}
