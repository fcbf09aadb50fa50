{{- $part := dict "context" . "component" "release" -}}
{{- $files := dict "context" . "component" "release-files" -}}
{{- $process := dict "context" . "name" "release" "command" .Values.release.command "secret" (include "common.componentName" $part) "files" (include "common.componentName" $files) -}}
{{- $isDue := include "webapp.command" $process -}}
{{- /* ReplicaSets keep the annotations of their Deployment. A version that has one was released before: this is scaling or a rollback. */ -}}
{{- if and $isDue .Release.IsUpgrade -}}
{{- $released := include "webapp.released" . -}}
{{- range dig "items" list (lookup "apps/v1" "ReplicaSet" .Release.Namespace "") -}}
{{- if and (eq (dig "labels" "app.kubernetes.io/instance" "" .metadata) $.Release.Name) (eq (dig "annotations" "anywhere/released" "" .metadata) $released) }}{{ $isDue = "" }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if $isDue -}}
{{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
{{- $early := merge (dict "helm.sh/hook-weight" "-1") $hook -}}
{{ include "common.environmentSecret" (dict "context" . "name" $process.secret "annotations" $early) }}
{{- if include "webapp.files" . | fromJson }}
---
{{ include "webapp.filesSecret" (set $files "annotations" $early) }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
  annotations:
    {{- toYaml $hook | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ .Values.release.timeoutSeconds }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "webapp.pod" $process | nindent 6 }}
{{- end }}
