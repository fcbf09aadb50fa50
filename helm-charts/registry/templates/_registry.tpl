{{/* The binding must name the port before the Service exists. Kubernetes assigns the first 86 ports last. */}}
{{- define "registry.nodePort" -}}
{{- .Values.service.nodePort | default (add 30000 (mod (printf "%s/%s" .Release.Namespace (include "common.fullname" .) | adler32sum) 86)) -}}
{{- end }}

{{/*
The kubelet uses neither the cluster's DNS nor a chart's CA, and plain HTTP only with the loopback address.
A domain has its certificate in a Secret, on a Gateway, or at a cloud's load balancer, which an annotation names or AWS finds itself.
*/}}
{{- define "registry.pullHost" -}}
{{- $isInternal := eq .Values.service.type "ClusterIP" -}}
{{- $ingress := .Values.ingress -}}
{{- $hasCertificate := or $ingress.tls $ingress.gateway (eq $ingress.className "alb") (contains "cert" (keys $ingress.annotations | join " ")) -}}
{{- if and $ingress.enabled (get (dict "auto" (or $hasCertificate $isInternal) "domain" true) .Values.pullFrom) -}}
{{- $ingress.host -}}
{{- else if eq .Values.pullFrom "domain" -}}
{{- fail "\n\npullFrom is domain, but the registry has none. Set ingress.enabled and ingress.host, with a certificate that the nodes trust.\n" -}}
{{- else if $isInternal -}}
{{- fail "\n\nNodes could not pull from this registry. Set service.type to NodePort, or give it a domain with a certificate.\n" -}}
{{- else -}}
127.0.0.1:{{ include "registry.nodePort" . }}
{{- end -}}
{{- end }}

{{- define "registry.password" -}}
{{- include "common.secretValue" (dict "context" . "key" "password" "given" .Values.auth.password) -}}
{{- end }}

{{/* Takes (dict "context" $ "readOnly" false). There is no cache of descriptors: it would still name collected layers. */}}
{{- define "registry.settings" -}}
version: 0.1
log: {level: warn, accesslog: {disabled: true}}
storage:
  filesystem: {rootdirectory: /var/lib/registry}
  delete: {enabled: true}
  maintenance:
    uploadpurging: {enabled: true, age: 24h, interval: 6h, dryrun: false}
    readonly: {enabled: {{ .readOnly }}}
auth:
  htpasswd: {realm: registry, path: /tmp/htpasswd}
http:
  addr: ":5000"
  relativeurls: true
  draintimeout: 20s
  {{- if .context.Values.metrics.enabled }}
  debug: {addr: ":5001", prometheus: {enabled: true, path: /metrics}}
  {{- end }}
{{- end }}

{{- define "registry.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- include "common.refuseDowngrade" (dict "context" . "title" "Distribution") -}}
{{- include "common.refuseSkip" (dict "context" . "title" "Distribution") -}}
{{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" "500Mi") -}}
{{- include "common.refuseSmall" (dict "size" .Values.resources.memory "path" "resources.memory" "least" "64Mi") -}}
{{- include "common.refuseResize" . -}}
{{- end }}
