{{- define "cassandra.rolesEnv" -}}
- {name: NAME, value: {{ include "common.fullname" . }}}
- {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" .) }}}
- {name: DATACENTER, value: {{ .Values.datacenter | quote }}}
- {name: KEYSPACE, value: {{ .Values.keyspace | quote }}}
- {name: APP_USER, value: {{ .Values.auth.username | quote }}}
- {name: COPIES, value: {{ include "cassandra.copies" . | quote }}}
# Changing the scripts or a password creates a new Job.
- {name: CHECKSUM, value: {{ include "common.checksum" (cat (.Files.Get "files/roles.sh") (.Files.Get "files/ask.sh") (include "cassandra.password" .) (include "cassandra.adminPassword" .)) }}}
- {name: HOME, value: /tmp}
{{- end }}
{{ include "common.clientService" (dict "context" . "name" "cql" "port" 9042 "service" dict) }}
---
{{ include "kit.network" (dict "context" . "named" (dict "cql" 9042 "internode" 7000) "ports" (list "cql") "inner" (list "internode" "cql")) }}
---
{{ include "kit.configMap" (dict "context" . "tls" (include "common.hasTls" .) "texts" (dict "nodes" (toString .Values.replicas) "cassandra.yaml" (print (include "cassandra.configuration" .) "\n"))) }}
---
{{ include "kit.job" (dict "context" . "component" "roles" "uid" 999 "memory" "192Mi" "command" "[bash, /settings/roles.sh]" "env" (include "cassandra.rolesEnv" .) "seconds" 7200) }}
{{- include "common.monitoring" (dict "context" .) }}
