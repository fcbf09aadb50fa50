{{- define "tables.secretKey" -}}
{{- include "common.secretValue" (dict "context" . "key" "secret-access-key" "given" .Values.auth.secretAccessKey "length" 40) -}}
{{- end }}

{{- define "tables.adminPassword" -}}
{{- include "common.secretValue" (dict "context" . "key" "admin-password" "given" .Values.auth.adminPassword) -}}
{{- end }}

{{/* An init container. Takes (dict "context" $ "name" "database" "script" "bash database.sh" "image" …). */}}
{{- define "tables.step" -}}
{{- $values := .context.Values -}}
{{- $short := printf "%s.%s" (include "common.fullname" .context) .context.Release.Namespace -}}
- name: {{ .name }}
  {{- include "common.containerImage" . | nindent 2 }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  {{- include "common.resources" . | nindent 2 }}
  terminationMessagePolicy: FallbackToLogsOnError
  workingDir: /scripts
  command: [sh, -c, {{ quote .script }}]
  env:
    - {name: HOME, value: /tmp}
    - {name: OWNER, value: {{ printf "%s/%s" .context.Release.Namespace .context.Release.Name | quote }}}
    - {name: HOSTS, value: {{ concat (list "localhost" (include "common.fullname" .context) $short (print $short ".svc") (include "common.host" .context)) $values.tls.hosts | join " " | quote }}}
    - {name: DATABASE, value: {{ quote $values.database }}}
    - {name: REGION, value: {{ quote $values.region }}}
    - {name: POOL_SIZE, value: {{ quote $values.poolSize }}}
    {{- range $name, $key := dict "PGHOST" "host" "PGPORT" "port" "PGUSER" "username" }}
    - {name: {{ $name }}, valueFrom: {secretKeyRef: {name: {{ quote $values.bindings.postgresql }}, key: {{ $key }}}}}
    {{- end }}
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: scripts, mountPath: /scripts, readOnly: true}
    - {name: authority, mountPath: /authority, readOnly: true}
    - {name: auth, mountPath: /auth, readOnly: true}
    {{- include "common.bindingMounts" . | nindent 4 }}
{{- end }}
