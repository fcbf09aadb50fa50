{{- define "jupyter.token" -}}
{{- include "common.secretValue" (dict "context" . "key" "token" "given" .Values.auth.token "length" 40) -}}
{{- end }}

{{/* The base path of the server, with a leading and a trailing slash. */}}
{{- define "jupyter.base" -}}
{{- if .Values.ingress.enabled }}{{ printf "%s/" (trimSuffix "/" .Values.ingress.path) }}{{ else }}/{{ end -}}
{{- end }}

{{- define "jupyter.image" -}}
image: {{ .Values.built.image | default (include "common.image" (dict "context" .)) }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{- define "jupyter.hasSource" -}}
{{- if or .Values.source.git.url .Values.source.archive.url }}true{{ end -}}
{{- end }}

{{- define "jupyter.settings" -}}
{{- dict
  "baseUrl" (include "jupyter.base" .)
  "terminals" .Values.terminals
  "kernelSeconds" (int .Values.idle.kernelSeconds)
  "terminalSeconds" (int .Values.idle.terminalSeconds)
  "checkSeconds" (int .Values.idle.checkSeconds)
  "connected" .Values.idle.connected
  "metrics" .Values.metrics.enabled
  | toJson -}}
{{- end }}

{{/* Settings for the init container. They matter only at the first start, so a change restarts nothing. */}}
{{- define "jupyter.source" -}}
{{- $ref := .Values.source.git.ref -}}
{{- /* An abbreviated commit cannot be fetched. */ -}}
{{- if and (ge (len $ref) 7) (hasPrefix $ref (default "" .Values.built.commit)) }}{{ $ref = .Values.built.commit }}{{ end -}}
{{- dict "directory" .Values.source.directory
  "git" (dict "url" .Values.source.git.url "ref" $ref "depth" (int .Values.source.git.depth))
  "archive" (dict "url" .Values.source.archive.url "maxMegabytes" (int .Values.source.archive.maxMegabytes)) | toJson -}}
{{- end }}

{{/* Settings read when a backup is requested. */}}
{{- define "jupyter.backup" -}}
{{- $folder := default (printf "%s/%s" .Release.Namespace (include "common.fullname" .)) .Values.backup.folder -}}
{{- dict "folder" $folder "from" (default $folder .Values.backup.from) "keep" (int .Values.backup.keep) | toJson -}}
{{- end }}

{{- define "jupyter.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- $before := include "common.dataVersion" (dict "context" . "volume" "home") -}}
{{- if lt .Values.serverVersion $before -}}
{{- fail (printf "\n\nserverVersion is %s and cannot be downgraded to %s: settings, packages and notebooks that the later image has written into the home folder may not work with an earlier one. Stay with this image, or install the earlier one under another name and copy the files.\n" $before .Values.serverVersion) -}}
{{- end -}}
{{- if and .Values.backup.enabled (not .Values.bindings.objectStore) -}}
{{- fail "\n\nbackup.enabled needs bindings.objectStore, the store that receives the backups.\n" -}}
{{- end -}}
{{- if and .Values.source.git.url .Values.source.archive.url -}}
{{- fail "\n\nsource.git.url and source.archive.url are both set. Set only one of them.\n" -}}
{{- end -}}
{{- if and .Values.source.git.secret (not .Values.source.git.url) -}}
{{- fail "\n\nsource.git.secret is set but source.git.url is not. Set the URL of the repository that the credentials are for.\n" -}}
{{- end -}}
{{- include "common.refuseMissing" (dict "context" . "value" "source.git.secret" "secret" .Values.source.git.secret "keys" (list "username" "password")) -}}
{{- if and .Values.ingress.enabled (not .Values.ingress.host) -}}
{{- fail "\n\ningress.enabled needs ingress.host, the host name of the notebook.\n" -}}
{{- end -}}
{{- if lt (include "common.mebibytes" .Values.resources.memory | int64) 320 -}}
{{- fail (printf "\n\nresources.memory is %s, too little for the server and one kernel. Give it 320Mi or more.\n" .Values.resources.memory) -}}
{{- end -}}
{{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" "100Mi") -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "spark" "spark" "objectStore" "s3")) -}}
{{- include "common.refuseResize" (dict "context" . "volume" "home") -}}
{{- end }}
