{{/* The Secret that is kept with the data when the release is uninstalled. */}}
{{- define "common.keptName" -}}
{{- printf "%s-auth" (include "common.fullname" .) -}}
{{- end }}

{{- define "common.kept" -}}
{{- lookup "v1" "Secret" .Release.Namespace (include "common.keptName" .) | default dict | toJson -}}
{{- end }}

{{/*
A new alphanumeric secret value: derived from auth.seed if set, and then the same in every render, otherwise random.
Takes (dict "context" $ "key" "token" "length" 40); "length" defaults to 24 and is at most 64.
*/}}
{{- define "common.made" -}}
{{- $length := default 24 .length | int -}}
{{- with .context.Values.auth.seed -}}
{{- printf "%s/%s/%s/%s" $.context.Release.Namespace (include "common.fullname" $.context) $.key . | sha256sum | trunc $length -}}
{{- else -}}
{{- randAlphaNum $length -}}
{{- end -}}
{{- end }}

{{/*
A secret value: the one given, or else the one kept with the data, or else a new one.
Takes (dict "context" $ "key" "password" "given" .Values.auth.password), "length" of a new one, or "new", the new value itself.
With "fixed", the path of the value, a value that differs from the kept one is refused: the data depends on it.
Repeated calls in the same render return the same value.
*/}}
{{- define "common.secretValue" -}}
{{- if not (hasKey .context.Values "made") }}{{ $_ := set .context.Values "made" dict }}{{ end -}}
{{- if not (hasKey .context.Values.made .key) -}}
{{- $kept := get (include "common.kept" .context | fromJson) "data" | default dict -}}
{{- $new := default (include "common.made" .) .new -}}
{{- $before := get $kept .key | b64dec -}}
{{- if and .fixed .given $before (ne .given $before) -}}
{{- fail (printf "\n\n%s cannot differ from the value that the data was created with. Leave it empty to use the stored value. If the data has been deleted, delete the Secret %s.\n" .fixed (include "common.keptName" .context)) -}}
{{- end -}}
{{- $_ := set .context.Values.made .key (default (default $new $before) .given) -}}
{{- end -}}
{{- get .context.Values.made .key -}}
{{- end }}

{{/*
Metadata of the kept Secret. It records the version of the server that wrote the data last, and the cluster domain. Takes the context, or
(dict "context" $ "remember" (dict "nodes" 3)) to record more; common.remembered returns it.
*/}}
{{- define "common.keptMetadata" -}}
{{- $root := default . .context -}}
name: {{ include "common.keptName" $root }}
namespace: {{ $root.Release.Namespace | quote }}
labels:
  {{- include "common.labels" $root | nindent 2 }}
annotations:
  helm.sh/resource-policy: keep
  anywhere/server-version: {{ $root.Values.serverVersion | quote }}
  anywhere/cluster-domain: {{ $root.Values.clusterDomain | quote }}
  {{- range $key, $value := .remember }}
  anywhere/{{ $key }}: {{ $value | toString | quote }}
  {{- end }}
{{- end }}

{{/* What the kept Secret records under this key, or nothing. Takes (dict "context" $ "key" "nodes"). */}}
{{- define "common.remembered" -}}
{{- dig "metadata" "annotations" (printf "anywhere/%s" .key) "" (include "common.kept" .context | fromJson) -}}
{{- end }}

{{/* The value of this key in the live binding Secret, or nothing. Takes (dict "context" $ "key" "host"). */}}
{{- define "common.bound" -}}
{{- $live := lookup "v1" "Secret" .context.Release.Namespace (include "common.bindingName" .context) | default dict -}}
{{- dig "data" .key "" $live | b64dec -}}
{{- end }}

{{- define "common.bindingName" -}}
{{ include "common.fullname" . }}-binding
{{- end }}

{{/* A servicebinding.io Secret. Takes (dict "context" $ "type" "postgresql" "entries" (dict ...)); "suffix" is appended to the name, for additional users. */}}
{{- define "common.binding" -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "common.bindingName" .context }}{{ with .suffix }}-{{ . }}{{ end }}
  namespace: {{ .context.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" .context | nindent 4 }}
    anywhere/binding-type: {{ .type }}
type: servicebinding.io/{{ .type }}
data:
  {{- range $key, $value := merge (dict "type" .type "provider" "anywhere") .entries }}
  {{ $key }}: {{ $value | b64enc | quote }}
  {{- end }}
{{- end }}
