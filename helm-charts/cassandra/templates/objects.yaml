{{- define "cassandra.rolesEnv" -}}
- {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" .) }}}
- {name: DATACENTER, value: {{ .Values.datacenter | quote }}}
# Changing the scripts, the declarations, a password or the replication factor creates a new Job.
- {name: CHECKSUM, value: {{ include "common.checksum" (cat (.Files.Get "files/declare.py") (.Files.Get "files/cql.py") (include "cassandra.declarations" .) (include "cassandra.adminPassword" .) (include "cassandra.copies" .)) }}}
{{- end }}
{{ include "common.clientService" (dict "context" . "name" "cql" "port" 9042 "service" dict) }}
---
{{ include "kit.network" (dict "context" . "named" (dict "cql" 9042 "internode" 7000) "ports" (list "cql") "inner" (list "internode" "cql" "snapshots")) }}
---
{{- if .Values.networkPolicy.enabled }}
# The portal's backup jobs run in this namespace, and are no part of the release.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.componentMetadata" (dict "context" . "component" "snapshots") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" (dict "context" .) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: snapshots}]
      from: [{podSelector: {matchExpressions: [{key: anywhere/backup-repository, operator: Exists}]}}]
---
{{- end }}
{{ include "kit.configMap" (dict "context" . "tls" (include "common.hasTls" .) "texts" (dict "nodes" (toString .Values.replicas) "cassandra.yaml" (print (include "cassandra.configuration" .) "\n"))) }}
---
{{ include "kit.job" (dict "context" . "component" "roles" "uid" 999 "memory" "64Mi" "command" "[python3, /settings/declare.py]" "env" (include "cassandra.rolesEnv" .) "seconds" 7200) }}
{{- include "common.monitoring" (dict "context" .) }}
