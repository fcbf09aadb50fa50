{{- define "anywhere.eventsProbes" -}}
startupProbe:
  httpGet: {path: /livez, port: http}
  periodSeconds: 2
  failureThreshold: 150
livenessProbe:
  httpGet: {path: /livez, port: http}
  periodSeconds: 15
  timeoutSeconds: 10
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /livez, port: http}
  periodSeconds: 5
  timeoutSeconds: 5
lifecycle:
  preStop: {exec: {command: [sleep, "5"]}}
{{- end }}
{{- include "anywhere.deployment" (dict "root" . "component" "events" "settings" .Values.events "port" true "probes" (include "anywhere.eventsProbes" .)) }}
---
# The address of the portal: event streams end here, everything else goes on to web.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anywhere.fullname" . }}
  labels: {{- include "anywhere.labels" (dict "root" . "component" "events") | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
  selector: {{- include "anywhere.selector" (dict "root" . "component" "events") | nindent 4 }}
