{{/* What a version with the format mlflow has of its own. All but the first take (dict "context" $ "model" …). */}}

{{/* The scripts, as entries of a ConfigMap. Takes the context. */}}
{{- define "kserve.scripts" -}}
{{- $scripts := dict "s3.py" (include "common.file" (dict "context" . "name" "s3.py")) -}}
{{- range $path, $_ := .Files.Glob "files/*.{py,sh}" }}{{ $_ := set $scripts (base $path) ($.Files.Get $path) }}{{ end -}}
{{- toYaml $scripts -}}
{{- end }}

{{/* The image of a version that has none of its own: the full variant of pip.image, with the libraries that wheels link to. */}}
{{- define "kserve.image" -}}
{{- $image := .context.Values.pip.image -}}
{{- if .model.python }}{{ $image = merge (dict "tag" .model.python) (omit $image "digest") -}}
{{- else if and (not $image.digest) (hasSuffix "library/python" $image.repository) }}{{ $image = merge (dict "tag" (trimSuffix "-slim" $image.tag)) $image }}{{ end -}}
{{- toJson $image -}}
{{- end }}

{{/* Checks the model's digest and then, unless the version's image has them, installs its requirements. */}}
{{- define "kserve.prepare" -}}
command:
  - sh
  - -euc
  - |
    python /etc/anywhere/verify_model.py "$SOURCE" /mnt/work/model "$SHA256"
    {{- if not .model.image }}
    sh /etc/anywhere/install.sh /mnt/work/venv /mnt/work/model/requirements.txt
    {{- end }}
terminationMessagePolicy: FallbackToLogsOnError
env:
  - {name: SOURCE, value: {{ include "models.place" .model | quote }}}
  - {name: SHA256, value: {{ default "" .model.sha256 | quote }}}
  {{- if not .model.image }}
  {{- $index := .context.Values.pip.index }}
  - {name: TMPDIR, value: /mnt/work}
  - {name: PIP_INDEX_URL, value: {{ $index | quote }}}
  {{- if hasPrefix "http://" $index }}
  - {name: PIP_TRUSTED_HOST, value: {{ (urlParse $index).host | quote }}}
  {{- end }}
  {{- end }}
volumeMounts:
  - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
  - {name: work, mountPath: /mnt/work}
  {{- if or .model.uri .model.claim }}
  - {name: models, mountPath: /mnt/models, readOnly: true}
  {{- end }}
{{- end }}

{{- define "kserve.server" -}}
{{- $values := .context.Values -}}
{{- $settings := dict "name" $values.modelName "version" .model.version "folder" "/mnt/work/model" "threads" $values.parallelWorkers "timeout" $values.router.timeoutSeconds "drift" $values.drift "metricsPort" 8082 "exampleFile" "/tmp/example.json" -}}
command: [{{ if not .model.image }}/mnt/work/venv/bin/{{ end }}python, -u, /etc/anywhere/serve.py, --enable_docs_url=true]
terminationMessagePolicy: FallbackToLogsOnError
env:
  - {name: HOME, value: /tmp}
  - {name: USER, value: model}
  - {name: MLFLOW_DISABLE_TELEMETRY, value: "true"}
  - {name: SETTINGS, value: {{ toJson $settings | quote }}}
volumeMounts:
  - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
  - {name: work, mountPath: /mnt/work, readOnly: true}
  - {name: tmp, mountPath: /tmp}
{{- end }}

{{- define "kserve.volumes" -}}
- name: scripts
  configMap:
    name: {{ include "common.fullname" .context }}
# The model, and 16 GiB for its requirements: PyTorch with its GPU libraries needs most of that while it is installed.
- name: work
  emptyDir: {sizeLimit: {{ add (include "common.mebibytes" .context.Values.download.size) 16384 }}Mi}
{{- end }}
