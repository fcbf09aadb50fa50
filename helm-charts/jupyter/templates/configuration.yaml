apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  settings.json: {{ merge (dict "source" (include "jupyter.source" . | fromJson) "backup" (include "jupyter.backup" . | fromJson)) (include "jupyter.settings" . | fromJson) | toJson | quote }}
  # Disables JupyterLab's news feed.
  page_config.json: '{"disabledExtensions": {"@jupyterlab/apputils-extension:announcements": true}}'
  {{- range $path, $_ := .Files.Glob "files/*.py" }}
  {{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
  {{- end }}
  s3.py: |
    {{- include "common.file" (dict "context" . "name" "s3.py") | nindent 4 }}
