{{- if .Values.podDisruptionBudget.enabled }}
{{- range $component := list "web" "events" "gate" "worker" "watcher" "beat" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "anywhere.fullname" $ }}-{{ $component }}
  labels: {{- include "anywhere.labels" (dict "root" $ "component" $component) | nindent 4 }}
spec:
  # One at a time; with a single replica a drain may take it.
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "anywhere.selector" (dict "root" $ "component" $component) | nindent 6 }}
{{- end }}
{{- end }}
