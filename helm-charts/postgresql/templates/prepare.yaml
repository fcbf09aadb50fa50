{{- /* Only before two upgrades: the first one with Patroni, and one that removes the primary. If it fails, nothing is changed. */ -}}
{{- $name := include "common.fullname" . -}}
{{- $plain := include "postgresql.plainPrimary" . -}}
{{- $lock := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-leader" (include "postgresql.scope" .)) | default dict -}}
{{- $leader := dig "metadata" "annotations" "leader" "" $lock -}}
{{- $arguments := list -}}
{{- if and $plain (include "postgresql.hasPatroni" .) -}}
{{- $arguments = list "label" $plain -}}
{{- else if and $leader (ge (splitList "-" $leader | last | int) (int .Values.replicas)) -}}
{{- $arguments = list "keep" (printf "%s-%d" $name (int .Values.primary)) -}}
{{- range until (int .Values.replicas) }}{{ $arguments = append $arguments (printf "%s-%d" $name .) }}{{ end -}}
{{- end -}}
{{- if $arguments -}}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
{{- $part := dict "context" . "component" "prepare" "annotations" $hook -}}
{{ include "postgresql.account" $part }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
  annotations: {{ toJson $hook }}
data:
  {{- (.Files.Glob "files/{install.py,requirements.txt,cluster.py,prepare.py}").AsConfig | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
  annotations: {{ merge (dict "helm.sh/hook-weight" "1") $hook | toJson }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 280
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "postgresql.podWithAccount" $part | nindent 6 }}
      {{- if $plain }}
      # Proves that Patroni can be fetched before any server depends on it.
      initContainers:
        {{- include "postgresql.installPatroni" . | nindent 8 }}
      {{- end }}
      containers:
        - name: prepare
          {{- include "common.containerImage" (dict "context" . "image" .Values.patroni.image) | nindent 10 }}
          terminationMessagePolicy: FallbackToLogsOnError
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: {{ concat (list "python3" "/etc/postgresql/conf/prepare.py") (uniq $arguments) | toJson }}
          env:
            {{- include "postgresql.patroniEnv" . | nindent 12 }}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 64Mi}
          volumeMounts:
            - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
      volumes:
        - name: configuration
          configMap:
            name: {{ include "common.componentName" $part }}
        - name: data
          emptyDir: {sizeLimit: 256Mi}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
{{- end }}
