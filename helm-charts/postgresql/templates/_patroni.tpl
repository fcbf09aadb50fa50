{{/* "true" when Patroni runs the servers. One server runs by itself. */}}
{{- define "postgresql.hasPatroni" -}}
{{- if gt (int .Values.replicas) 1 }}true{{ end -}}
{{- end }}

{{/* Patroni's name for the servers, with which the names of its ConfigMaps begin. */}}
{{- define "postgresql.scope" -}}
{{- include "common.componentName" (dict "context" . "component" "patroni") -}}
{{- end }}

{{- define "postgresql.patroniEnv" -}}
- {name: SCOPE, value: {{ include "postgresql.scope" . }}}
- {name: RELEASE, value: {{ .Release.Name | quote }}}
{{- end }}

{{/* Patroni's settings for all servers, as JSON. It takes the parameters that must be equal on all of them only from here. */}}
{{- define "postgresql.patroniConfiguration" -}}
{{- $parameters := pick .Values.settings.extra "wal_level" "wal_keep_size" "max_wal_senders" "max_replication_slots" "max_prepared_transactions" "max_locks_per_transaction" "max_worker_processes" "track_commit_timestamp" -}}
{{- $parameters = merge $parameters (dict "max_connections" (max 25 (int .Values.settings.maxConnections)) "max_wal_senders" 20 "max_replication_slots" 20) -}}
{{- $synchronous := int .Values.synchronous.replicas -}}
{{- $standby := dict "standby_cluster" (dict "restore_command" "bash /etc/postgresql/conf/backup.sh follow %f %p") -}}
{{- dict
  "ttl" 20 "loop_wait" 2 "retry_timeout" 7 "primary_start_timeout" 30
  "failsafe_mode" true "check_timeline" true "maximum_lag_on_failover" 16777216
  "synchronous_mode" (ternary "quorum" "off" (gt $synchronous 0))
  "synchronous_mode_strict" (gt $synchronous 0)
  "synchronous_node_count" (max 1 $synchronous)
  "member_slots_ttl" "10min" "ignore_slots" (list (dict "type" "logical"))
  "postgresql" (dict "use_pg_rewind" true "remove_data_directory_on_rewind_failure" true "parameters" $parameters)
| merge (ternary $standby dict (not (empty .Values.restore.follow))) | toJson -}}
{{- end }}

{{/* The init container that puts Patroni on the volume "data". */}}
{{- define "postgresql.installPatroni" -}}
- name: patroni
  {{- include "common.containerImage" (dict "context" . "image" .Values.patroni.image) | nindent 2 }}
  terminationMessagePolicy: FallbackToLogsOnError
  {{- include "common.containerSecurity" . | nindent 2 }}
  command: [python3, /etc/postgresql/conf/install.py, {{ include "postgresql.volume" . }}/patroni, {{ .Values.patroni.index | quote }}]
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 192Mi}
  volumeMounts:
    - {name: data, mountPath: {{ include "postgresql.volume" . }}}
    - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
    - {name: tmp, mountPath: /tmp}
{{- end }}

{{/* An account with what Patroni needs. Takes a component with "annotations". */}}
{{- define "postgresql.account" -}}
{{- $scope := include "postgresql.scope" .context -}}
{{- $name := include "common.componentName" . -}}
{{- $metadata := include "common.componentMetadata" . -}}
{{- with .annotations }}{{ $metadata = printf "%s\nannotations: %s" $metadata (toJson .) }}{{ end -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- $metadata | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- $metadata | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [configmaps, pods], verbs: [list, watch]}
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, patch]
    resourceNames: [{{ $scope }}-config, {{ $scope }}-leader, {{ $scope }}-sync, {{ $scope }}-failover]
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
    resourceNames:
      {{- range until 10 }}
      - {{ include "common.fullname" $.context }}-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .context.Release.Namespace | quote }}}
{{- end }}

{{/* common.pod with the token of a component's account. Takes a component. */}}
{{- define "postgresql.podWithAccount" -}}
serviceAccountName: {{ include "common.componentName" . }}
{{- /* Kubernetes copies the name here and back. Unless Helm owns both fields, the name stays when the account is removed. */}}
serviceAccount: {{ include "common.componentName" . }}
{{ include "common.pod" (dict "context" .context "uid" 999) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" }}
{{- end }}

{{/* The pod that the live Service selects by name: a primary that runs without Patroni. */}}
{{- define "postgresql.plainPrimary" -}}
{{- $service := lookup "v1" "Service" .Release.Namespace (include "common.fullname" .) | default dict -}}
{{- dig "spec" "selector" "statefulset.kubernetes.io/pod-name" "" $service -}}
{{- end }}
