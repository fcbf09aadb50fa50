{{/*
The JMX exporter of Prometheus, for servers in Java. Its project publishes a jar and no image: an init container downloads the jar,
and a sidecar runs it with the Java of the server's image. With metrics.image.repository, the sidecar is that image instead.
A download that fails costs the metrics, never the server. The pod needs the volumes "settings", with jmx.yaml, and "tmp".
*/}}

{{/* The initContainers of the pod. Takes the root context. */}}
{{- define "common.jmxDownload" -}}
{{- if and .Values.metrics.enabled (not .Values.metrics.image.repository) }}
initContainers:
  - name: download-exporter
    {{- include "common.containerImage" (dict "context" . "image" .Values.metrics.download.image) | nindent 4 }}
    {{- include "common.containerSecurity" . | nindent 4 }}
    command:
      - sh
      - -c
      - |
        cd /tmp
        curl -fsSL --max-time 20 --retry 3 --retry-max-time 20 --retry-all-errors -o download "$URL" 2>failure || exit 0
        if echo "$SHA256  download" | sha256sum -c >/dev/null 2>&1; then mv download exporter.jar
        else echo "Its SHA-256 is not $SHA256." >failure; fi
    {{- $jar := include "common.file" (dict "context" . "name" "jmx-exporter.txt") | trim | splitList "\n" | last | splitList " " }}
    env:
      - {name: URL, value: "{{ trimSuffix "/" .Values.metrics.download.repository }}/{{ index $jar 2 }}"}
      - {name: SHA256, value: {{ index $jar 1 }}}
    resources:
      requests: {cpu: 20m, memory: 32Mi}
      limits: {memory: 32Mi}
    volumeMounts:
      - {name: tmp, mountPath: /tmp, subPath: metrics}
{{- end }}
{{- end }}

{{/* The sidecar, an item of the pod's containers. Takes the root context. */}}
{{- define "common.jmxExporter" -}}
{{- if .Values.metrics.enabled }}
- name: metrics
  {{- if .Values.metrics.image.repository }}
  {{- include "common.containerImage" (dict "context" . "image" .Values.metrics.image) | nindent 2 }}
  {{- else }}
  {{- include "common.containerImage" (dict "context" .) | nindent 2 }}
  command:
    - bash
    - -c
    - |
      [ ! -e /tmp/exporter.jar ] || exec java -jar /tmp/exporter.jar "$@"
      echo "ERROR There are no metrics: the exporter was not downloaded from $REPOSITORY. $(tail -1 /tmp/failure)"
      echo "Set metrics.download.repository to a Maven repository that pods can reach, or restart the service to try again."
      trap 'exit 0' TERM
      sleep infinity &
      wait
    - exporter
  {{- end }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  args: ["9404", /settings/jmx.yaml]
  env:
    - {name: JAVA_TOOL_OPTIONS, value: "-Xmx48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=/tmp"}
    - {name: REPOSITORY, value: {{ .Values.metrics.download.repository | quote }}}
  ports:
    - {name: metrics, containerPort: 9404}
  {{- include "common.resources" (dict "context" . "values" .Values.metrics) | nindent 2 }}
  volumeMounts:
    - {name: settings, mountPath: /settings, readOnly: true}
    - {name: tmp, mountPath: /tmp, subPath: metrics}
{{- end }}
{{- end }}
