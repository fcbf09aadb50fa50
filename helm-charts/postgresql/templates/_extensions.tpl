{{/* "true" when the servers run the image with pgvector and PostGIS. An image that the values name is taken to have them. */}}
{{- define "postgresql.usesExtensionImage" -}}
{{- $isOfficial := and (regexMatch "(^|/)postgres$" .Values.image.repository) (not .Values.image.tag) (not .Values.image.digest) -}}
{{- if and $isOfficial (regexMatch " (vector |pgaudit |postgis|address_standardizer)" (printf " %s " (join " " .Values.extensions))) }}true{{ end -}}
{{- end }}

{{/* Image and pull policy of the server. Takes (dict "context" $), with "version" for another one than serverVersion. */}}
{{- define "postgresql.serverImage" -}}
{{- $values := .context.Values -}}
{{- $image := $values.image -}}
{{- with .version }}{{ $image = merge (dict "tag" .) (omit $image "tag" "digest") }}{{ end -}}
{{- if include "postgresql.usesExtensionImage" .context -}}
{{- $version := default $values.serverVersion .version -}}
{{- $postgis := get $values.extensionImage (printf "postgis%s" (regexFind "^[0-9]+" $version)) -}}
{{- $image = merge (dict "tag" (printf "%s-%s-standard-trixie" $version $postgis)) $values.extensionImage -}}
{{- end -}}
{{- include "common.containerImage" (dict "context" .context "image" $image) -}}
{{- end }}

{{/* That image has no name for our user ID and no nss_wrapper, and initdb needs one of them. OpenShift adds the name itself. */}}
{{- define "postgresql.passwdMount" -}}
{{- if and (include "postgresql.usesExtensionImage" .) (not .Values.global.openshift) }}
- {name: configuration, mountPath: /etc/passwd, subPath: passwd, readOnly: true}
{{- end }}
{{- end }}
