{{- define "anywhere.webProbes" -}}
startupProbe:
  httpGet: {path: /healthz, port: http, httpHeaders: [{name: Host, value: localhost}]}
  periodSeconds: 2
  failureThreshold: 150
livenessProbe:
  httpGet: {path: /healthz, port: http, httpHeaders: [{name: Host, value: localhost}]}
  periodSeconds: 15
  timeoutSeconds: 10
  failureThreshold: 6
readinessProbe:
  httpGet: {path: "/readyz?only=database,migrations", port: http, httpHeaders: [{name: Host, value: localhost}]}
  periodSeconds: 5
  timeoutSeconds: 5
lifecycle:
  preStop: {exec: {command: [sleep, "5"]}}
{{- end }}
{{- include "anywhere.deployment" (dict "root" . "component" "web" "settings" .Values.web "port" true "charts" true "grace" 40 "probes" (include "anywhere.webProbes" .)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anywhere.fullname" . }}-web
  labels: {{- include "anywhere.labels" (dict "root" . "component" "web") | nindent 4 }}
spec:
  ports:
    - {name: http, port: 8000, targetPort: http}
  selector: {{- include "anywhere.selector" (dict "root" . "component" "web") | nindent 4 }}
