{{/*
TLS with an authority of the service's own, from .Values.tls {enabled, authority, hosts}. Each pod signs its own certificate.
All templates take the root context.
*/}}

{{/* "true" when the servers offer TLS. */}}
{{- define "common.hasTls" -}}
{{- if .Values.tls.enabled }}true{{ else if .Values.tls.required }}{{ fail "\n\ntls.required needs tls.enabled.\n" }}{{ end -}}
{{- end }}

{{/* The key and the certificate of the authority, each in Base64, joined by a dot. The kept Secret has it as "authority". */}}
{{- define "common.authority" -}}
{{- $new := "" -}}
{{- if not (or .Values.tls.authority (dig "made" "authority" "" .Values.AsMap)) -}}
{{- with genCAWithKey "Anywhere service CA" 3650 (genPrivateKey "ecdsa") }}{{ $new = printf "%s.%s" (b64enc .Key) (b64enc .Cert) }}{{ end -}}
{{- end -}}
{{- include "common.secretValue" (dict "context" . "key" "authority" "given" .Values.tls.authority "new" $new) -}}
{{- end }}

{{- define "common.authorityCertificate" -}}
{{- include "common.authority" . | splitList "." | last | b64dec -}}
{{- end }}

{{/* The entries of the ConfigMap that a pod signs with. The names are those of NAME, NAME-read and the pods. */}}
{{- define "common.certificateFiles" -}}
{{- $hosts := list (printf "*.%s" (include "common.podDomain" (dict "context" .))) -}}
{{- range list (include "common.fullname" .) (printf "%s-read" (include "common.fullname" .)) -}}
{{- $short := printf "%s.%s" . $.Release.Namespace -}}
{{- $hosts = concat $hosts (list . $short (printf "%s.svc" $short) (printf "%s.svc.%s" $short $.Values.clusterDomain)) -}}
{{- end -}}
hosts: {{ concat $hosts .Values.tls.hosts | join " " | quote }}
certificate.sh: |
  {{- include "common.file" (dict "context" . "name" "certificate.sh") | nindent 2 }}
{{- end }}

{{/* The init container that keeps /tls/server.pem signed, for an image without openssl. The pod needs "settings" and these volumes. */}}
{{- define "common.certificateSidecar" -}}
- name: certificate
  restartPolicy: Always
  {{- include "common.containerImage" (dict "context" . "image" .Values.tls.image) | nindent 2 }}
  terminationMessagePolicy: FallbackToLogsOnError
  {{- include "common.containerSecurity" . | nindent 2 }}
  command:
    - sh
    - -c
    - trap exit TERM; while :; do sh /settings/certificate.sh /authority/authority /settings/hosts /tls/server.pem; sleep 10 & wait; done
  startupProbe:
    exec:
      command: [test, -s, /tls/server.pem]
    periodSeconds: 1
    timeoutSeconds: 5
    failureThreshold: 60
  {{- include "common.resources" (dict "context" . "values" .Values.tls) | nindent 2 }}
  volumeMounts:
    - {name: settings, mountPath: /settings, readOnly: true}
    - {name: authority, mountPath: /authority, readOnly: true}
    - {name: tls, mountPath: /tls}
{{- end }}

{{- define "common.certificateVolumes" -}}
- name: authority
  secret: {secretName: {{ include "common.keptName" . }}, defaultMode: 0440, items: [{key: authority, path: authority}]}
- name: tls
  emptyDir: {sizeLimit: 1Mi}
{{- end }}
