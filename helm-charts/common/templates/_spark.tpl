{{/* major.minor: parts of Spark of different series are incompatible. Takes the root context. */}}
{{- define "common.sparkSeries" -}}
{{- regexFind "^[0-9]+[.][0-9]+" .Values.serverVersion -}}
{{- end }}

{{/* What starts Spark and fetches its connectors, as entries of a ConfigMap. Takes the root context. */}}
{{- define "common.sparkFiles" -}}
{{- $list := printf "connectors-%s.txt" (include "common.sparkSeries" .) -}}
{{- range $key, $name := dict "start.sh" "start.sh" "properties.sh" "properties.sh" "fetch.py" "fetch.py" "connectors.txt" $list }}
{{ $key }}: |
  {{- include "common.file" (dict "context" $ "name" (printf "spark/%s" $name)) | nindent 2 }}
{{- end }}
{{- end }}

{{/* Takes the root context. */}}
{{- define "common.sparkRefuseBindings" -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "kafka" "kafka" "cassandra" "cassandra" "objectStore" "s3" "database" "postgresql")) -}}
{{- if and .Values.bindings.database (not .Values.bindings.objectStore) -}}
{{- fail "\n\nbindings.database has only the catalog of the tables. Their files need an object store: name its binding Secret in bindings.objectStore.\n" -}}
{{- end -}}
{{- end }}

{{/* The initContainers that fetch the connectors of the bindings. Takes (dict "context" $), and optionally "only" (list "kafka"). */}}
{{- define "common.sparkConnectors" -}}
{{- $found := list -}}
{{- range include "common.boundNames" . | fromJsonArray }}{{ $found = append $found (kebabcase .) }}{{ end -}}
{{- if and $found (eq .context.Values.connectors.source "download") }}
initContainers:
  - name: connectors
    {{- include "common.containerImage" (dict "context" .context) | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- include "common.containerSecurity" .context | nindent 4 }}
    command: [python3, /etc/spark/settings/fetch.py, /etc/spark/settings/connectors.txt, {{ .context.Values.connectors.repository | quote }}, /connectors, {{ join ", " $found }}]
    resources:
      requests: {cpu: 50m, memory: 128Mi}
      limits: {memory: 128Mi}
    volumeMounts:
      - {name: settings, mountPath: /etc/spark/settings, readOnly: true}
      - {name: connectors, mountPath: /connectors}
{{- end }}
{{- end }}
