{{- if .Values.networkPolicy.enabled }}
# Only events and gate are reached from outside of the release; web answers events alone. Where the portal may connect to is open:
# it talks to the API servers of the connected clusters.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "anywhere.fullname" . }}-events
  labels: {{- include "anywhere.labels" (dict "root" . "component" "events") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "anywhere.selector" (dict "root" . "component" "events") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "anywhere.fullname" . }}-gate
  labels: {{- include "anywhere.labels" (dict "root" . "component" "gate") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "anywhere.selector" (dict "root" . "component" "gate") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ .Chart.Name }}
              app.kubernetes.io/instance: {{ .Release.Name }}
      ports: [{port: tunnels}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "anywhere.fullname" . }}-inside
  labels: {{- include "anywhere.labels" (dict "root" . "component" "web") | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ .Chart.Name }}
      app.kubernetes.io/instance: {{ .Release.Name }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: NotIn, values: [events, gate]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: {{ .Chart.Name }}
              app.kubernetes.io/instance: {{ .Release.Name }}
      ports: [{port: http}]
{{- end }}
