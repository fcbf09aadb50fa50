{{- $part := dict "context" . -}}
{{- $service := include "common.clientService" (dict "context" . "name" "http" "port" 80) | fromYaml -}}
{{- /* Routers have the entry label, and so have web pods from before the routers, which serve while these start. */ -}}
{{- if include "webapp.hasRouter" . }}{{ $_ := set (unset $service.spec.selector "app.kubernetes.io/component") "anywhere/entry" "true" }}{{ end -}}
{{ toYaml $service }}
---
{{- /* The routers find the pods by it, also while they are being removed. */}}
{{ include "common.headlessService" (dict "context" . "ports" (dict "http" 80) "ready" true) }}
---
{{ include "common.environmentSecret" $part }}
{{- if include "webapp.files" . | fromJson }}
---
{{ include "webapp.filesSecret" (dict "context" . "component" "files") }}
{{- end }}
---
{{- $entries := dict "host" (include "common.host" .) "port" "80" "uri" (printf "http://%s" (include "common.host" .)) }}
{{- $type := "http" }}
{{- /* That of an application has its administrator's login, so it is not for the apps that only call it. */}}
{{- if index .Chart.Annotations "anywhere/needs" }}{{ $type = "login" }}{{ $_ := merge $entries (dict "username" .Values.env.ADMIN_USERNAME "password" .Values.secrets.ADMIN_PASSWORD) }}{{ end }}
{{ include "common.binding" (dict "context" . "type" $type "entries" $entries) }}
---
{{ include "common.disruptionBudget" $part }}
{{- if .Values.autoscaling.enabled }}
---
{{ include "common.autoscaler" $part }}
{{- end }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (dict "context" . "port" "http" "number" 80) }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "http")) }}
{{- end }}
{{- include "common.monitoring" $part }}
