{{/*
The probes of a server; takes what objectStore.pod takes. A filer that waits for the first one refuses connections but counts as ready,
since the rollout from one filer to three replaces the first only then. That one has a day to copy its metadata, and new S3 servers wait for it.
*/}}
{{- define "objectStore.probes" -}}
{{- $alive := printf "tcpSocket: {port: %s}" .probe -}}
{{- $ready := $alive -}}
{{- if .etcd -}}
{{- $ask := `exec: {command: [sh, -c, "[ -e /tmp/waiting ] || curl -s -o /dev/null %s"]}` -}}
{{- $alive = printf $ask "--max-time 9 -X OPTIONS http://127.0.0.1:8888/" -}}
{{- $ready = printf $ask (printf "--max-time 4 -f http://127.0.0.1:8888%s" .health) -}}
{{- else if .health -}}
{{- $ready = printf "httpGet: {path: %s, port: %s}" .health .probe -}}
{{- end -}}
startupProbe:
  {{ $alive }}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: {{ if and .starter (ne .starter "single.sh") }}43200{{ else }}900{{ end }}
readinessProbe:
  {{ $ready }}
  periodSeconds: 5
  timeoutSeconds: 5
livenessProbe:
  {{ $alive }}
  periodSeconds: 15
  timeoutSeconds: 10
  failureThreshold: 8
{{- end }}

{{/* The sidecar of an S3 server that repeats the probe as a client. */}}
{{- define "objectStore.probeSidecar" -}}
{{- if (.Values.clientProbe).enabled -}}
- {{ include "common.probeSidecar" (dict "context" .) | indent 2 | trim }}
  {{- include "common.containerImage" (dict "context" .) | nindent 2 }}
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: identities, mountPath: /etc/seaweedfs, readOnly: true}
{{- end }}
{{- end }}
