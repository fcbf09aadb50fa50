{{- include "anywhere.deployment" (dict "root" . "component" "gate" "settings" .Values.gate "port" true "tunnels" true "probes" (include "anywhere.eventsProbes" .)) }}
---
# Agents of clusters dial in here, and the web pages of services are served here.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anywhere.fullname" . }}-gate
  labels: {{- include "anywhere.labels" (dict "root" . "component" "gate") | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
  selector: {{- include "anywhere.selector" (dict "root" . "component" "gate") | nindent 4 }}
---
# The way of the other processes to clusters that have an agent; never open to the outside.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "anywhere.fullname" . }}-tunnels
  labels: {{- include "anywhere.labels" (dict "root" . "component" "gate") | nindent 4 }}
spec:
  type: ClusterIP
  ports:
    - {name: tunnels, port: 8004, targetPort: tunnels}
  selector: {{- include "anywhere.selector" (dict "root" . "component" "gate") | nindent 4 }}
