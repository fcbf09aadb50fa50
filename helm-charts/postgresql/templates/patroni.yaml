{{- if include "postgresql.hasPatroni" . -}}
{{- $scope := include "postgresql.scope" . -}}
{{ include "postgresql.account" (dict "context" . "component" "patroni") }}
{{- /* Patroni writes its state into the annotations of these. They belong to the release, so they go with it. */}}
{{- range $key := list "config" "leader" "sync" "failover" }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $scope }}-{{ $key }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" $ | nindent 4 }}
    app.kubernetes.io/component: server
    anywhere/patroni: {{ $scope }}
  {{- if eq $key "config" }}
  annotations:
    config: {{ include "postgresql.patroniConfiguration" $ | quote }}
data:
  replicas: {{ $.Values.replicas | quote }}
  primary: {{ $.Values.primary | quote }}
  {{- end }}
{{- end }}
{{- end }}
