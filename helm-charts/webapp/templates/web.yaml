{{- include "webapp.refuse" . -}}
{{- $part := dict "context" . -}}
{{- $check := dict "tcpSocket" (dict "port" "http") -}}
{{- $started := $check -}}
{{- if .Values.health.path -}}
{{- /* Frameworks refuse the pod's address as a host name. */ -}}
{{- $host := dict "name" "Host" "value" (default "localhost" .Values.ingress.host) -}}
{{- $check = dict "httpGet" (dict "port" "http" "path" .Values.health.path "httpHeaders" (list $host)) -}}
{{- $started = $check -}}
{{- else if eq (default "" .Values.built.builder) "python" -}}
{{- /* Gunicorn opens its port before it imports the app: wait for a response, of any status. */ -}}
{{- $ask := `(exec 3<>/dev/tcp/$HOSTNAME/$PORT && printf 'HEAD /favicon.ico HTTP/1.0\r\nHost: localhost\r\n\r\n' >&3 && read -rt 4 <&3) 2>&- || { echo "The app does not answer on 0.0.0.0:$PORT."; exit 1; }` -}}
{{- $started = dict "exec" (dict "command" (list "bash" "-c" $ask)) -}}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
  annotations:
    anywhere/released: {{ include "webapp.released" . | quote }}
    {{- if .Values.sleep.enabled }}
    anywhere/sleep: {{ dict "idleSeconds" .Values.sleep.idleSeconds "replicas" (ternary .Values.autoscaling.minimum .Values.replicas .Values.autoscaling.enabled) "autoscaled" .Values.autoscaling.enabled | toJson | quote }}
    {{- end }}
spec:
  {{- if not (or .Values.sleep.enabled .Values.autoscaling.enabled) }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  {{- if $started.tcpSocket }}
  # An open port proves little: the old pod stays until the new one has lasted a moment.
  minReadySeconds: 3
  {{- end }}
  strategy:
    {{- if .Values.persistence.enabled }}
    type: Recreate
    {{- else }}
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
    {{- end }}
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
        {{- if not (include "webapp.hasRouter" .) }}
        anywhere/entry: "true"
        {{- end }}
      annotations:
        {{- include "webapp.checksums" . | nindent 8 }}
    spec:
      {{- include "common.spread" $part | nindent 6 }}
      {{- include "webapp.pod" (dict "context" . "name" "web" "command" .Values.command "volume" (and .Values.persistence.enabled .Values.persistence.path)) | nindent 6 }}
          ports:
            - {name: http, containerPort: {{ include "webapp.port" . }}}
          startupProbe: {{ merge (dict "periodSeconds" 1 "timeoutSeconds" 5 "failureThreshold" .Values.health.startSeconds) $started | toJson }}
          {{- /* A started pod may wait a whole period to be ready. A port is cheap to ask, and a path fills the log. */}}
          {{- $pace := ternary (dict "periodSeconds" 1 "failureThreshold" 15) (dict "periodSeconds" 5) (empty .Values.health.path) }}
          readinessProbe: {{ merge (dict "timeoutSeconds" 5) $pace $check | toJson }}
          livenessProbe: {tcpSocket: {port: http}, periodSeconds: 10, timeoutSeconds: 10}
          # Requests arrive until every proxy has seen that the pod is stopping.
          lifecycle:
            {{- if semverCompare ">=1.30.0-0" .Capabilities.KubeVersion.Version }}
            preStop: {sleep: {seconds: 5}}
            {{- else }}
            preStop: {exec: {command: [sleep, "5"]}}
            {{- end }}
