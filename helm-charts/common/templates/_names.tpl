{{/*
Templates for one component of a release take (dict "context" $ "component" "broker" "values" .Values.broker):
`component` is its name (default: "server"); `values` holds its replicas, resources and persistence (default: the values of the
chart). The server's objects are named after the release; those of other components have the component name as a suffix.
*/}}

{{/*
The name of everything a release creates: the release name, so that it is predictable. Helm allows names that are invalid for a Service,
and words that YAML does not parse as strings.
*/}}
{{- define "common.fullname" -}}
{{- $name := default .Release.Name .Values.fullnameOverride | trunc 52 | trimSuffix "-" -}}
{{- if or (not (regexMatch "^[a-z][a-z0-9-]*$" $name)) (has $name (list "y" "n" "yes" "no" "on" "off" "true" "false" "null")) -}}
{{- fail (printf "\n\n%s is not a valid Service name. A name must start with a letter, contain only lowercase letters, digits and -, and not be a YAML keyword such as on, yes or null. Choose another release name, or set fullnameOverride.\n" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "common.component" -}}
{{- default "server" .component -}}
{{- end }}

{{/* The name of a component's objects. */}}
{{- define "common.componentName" -}}
{{- $name := include "common.fullname" .context -}}
{{- $component := include "common.component" . -}}
{{- if eq $component "server" }}{{ $name }}{{ else }}{{ printf "%s-%s" (trunc (sub 51 (len $component) | int) $name | trimSuffix "-") $component }}{{ end -}}
{{- end }}

{{/* The headless Service that gives DNS names to the pods of a component. Takes a component, or the context for the server's. */}}
{{- define "common.headless" -}}
{{- if hasKey . "context" }}{{ include "common.componentName" . }}{{ else }}{{ include "common.fullname" . }}{{ end }}-headless
{{- end }}

{{/* The domain of the pods' DNS names: POD.DOMAIN. Takes a component. */}}
{{- define "common.podDomain" -}}
{{- printf "%s.%s.svc.%s" (include "common.headless" .) .context.Release.Namespace .context.Values.clusterDomain -}}
{{- end }}

{{/* pod.domain:port of every pod of a component, joined by commas. Takes a component with "replicas" and "port" ("": names only). */}}
{{- define "common.podAddresses" -}}
{{- $part := . -}}
{{- $found := list -}}
{{- range $ordinal := until (int .replicas) -}}
{{- $name := printf "%s-%d.%s" (include "common.componentName" $part) $ordinal (include "common.podDomain" $part) -}}
{{- $found = append $found (ternary (printf "%s:%v" $name $part.port) $name (not (empty $part.port))) -}}
{{- end -}}
{{- join "," $found -}}
{{- end }}

{{/* The address of a Service inside the cluster. Takes the context, or a component. */}}
{{- define "common.host" -}}
{{- if hasKey . "context" -}}
{{- printf "%s.%s.svc.%s" (include "common.componentName" .) .context.Release.Namespace .context.Values.clusterDomain -}}
{{- else -}}
{{- printf "%s.%s.svc.%s" (include "common.fullname" .) .Release.Namespace .Values.clusterDomain -}}
{{- end -}}
{{- end }}

{{/* Selector labels for all pods of a release; these two never change. */}}
{{- define "common.selectorLabels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Selector labels for the pods of one component. */}}
{{- define "common.selector" -}}
{{ include "common.selectorLabels" .context }}
app.kubernetes.io/component: {{ include "common.component" . }}
{{- end }}

{{- define "common.labels" -}}
{{ include "common.selectorLabels" . }}
app.kubernetes.io/version: {{ .Values.serverVersion | default .Chart.AppVersion | quote }}
app.kubernetes.io/part-of: {{ include "common.fullname" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Name, namespace and labels of an object that exists once per release. */}}
{{- define "common.metadata" -}}
name: {{ include "common.fullname" . }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "common.labels" . | nindent 2 }}
{{- end }}

{{/* Name, namespace and labels of a component's object. "suffix" is appended to the name. */}}
{{- define "common.componentMetadata" -}}
name: {{ include "common.componentName" . }}{{ with .suffix }}-{{ . }}{{ end }}
namespace: {{ .context.Release.Namespace | quote }}
labels:
  {{- include "common.labels" .context | nindent 2 }}
  app.kubernetes.io/component: {{ include "common.component" . }}
{{- end }}

{{/*
registry/repository:tag, and @digest when one is given. global.imageRegistry overrides the registry.
Takes (dict "context" $ "image" .Values.metrics.image); without an image it is the server's, whose tag is the version.
*/}}
{{- define "common.image" -}}
{{- $image := default .context.Values.image .image -}}
{{- $registry := default $image.registry .context.Values.global.imageRegistry -}}
{{- $tag := default .context.Values.serverVersion $image.tag -}}
{{- if eq $tag "latest" }}{{ fail (printf "\n\nThe tag of the image %s is latest, which changes with every release. Specify a version.\n" $image.repository) }}{{ end -}}
{{- printf "%s/%s:%s" (trimSuffix "/" $registry) $image.repository $tag -}}
{{- with $image.digest }}@{{ . }}{{ end -}}
{{- end }}

{{/* A memory quantity in MiB, as an integer. */}}
{{- define "common.mebibytes" -}}
{{- $text := toString . -}}
{{- $number := regexFind "^[0-9.]+" $text | float64 -}}
{{- $unit := regexFind "[A-Za-z]*$" $text -}}
{{- $factors := dict "" 9.5367431640625e-07 "Ki" 0.0009765625 "Mi" 1.0 "Gi" 1024.0 "Ti" 1048576.0 "k" 0.00095367431640625 "M" 0.95367431640625 "G" 953.67431640625 "T" 953674.31640625 -}}
{{- if not (hasKey $factors $unit) }}{{ fail (printf "%q is not a memory quantity. Write it like 512Mi or 2Gi." $text) }}{{ end -}}
{{- mulf $number (get $factors $unit) | floor | int64 -}}
{{- end }}

{{/* A CPU quantity in millicores. */}}
{{- define "common.millicores" -}}
{{- if hasSuffix "m" . }}{{ trimSuffix "m" . | int64 }}{{ else }}{{ mulf (float64 .) 1000.0 | int64 }}{{ end -}}
{{- end }}

{{/* Formats a value for a configuration file: a string unchanged, an integer without an exponent, null as no text. */}}
{{- define "common.setting" -}}
{{- if kindIs "float64" . -}}
{{- if and (eq (floor .) .) (lt . 9e15) (gt . -9e15) }}{{ int64 . }}{{ else }}{{ toJson . }}{{ end -}}
{{- else if not (kindIs "invalid" .) }}{{ toString . }}{{ end -}}
{{- end }}

{{/* Changes when a restart is needed; truncated, so that it reveals nothing about a secret. Takes any text. */}}
{{- define "common.checksum" -}}
{{- sha256sum . | trunc 10 | quote -}}
{{- end }}
