{{/* The text of a file that several charts use. Takes (dict "context" $ "name" "s3.py"). */}}
{{- define "common.file" -}}
{{- .context.Subcharts.common.Files.Get (printf "files/%s" .name) | required (printf "The library has no file %s." .name) -}}
{{- end }}
