{{/* The objects around a driver that creates its own executors. All take the root context. */}}
{{- define "common.sparkAccess" -}}
# The driver creates and deletes its executors: pods, in this namespace, and nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "common.metadata" . | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "common.metadata" . | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [create, get, list, watch, patch, delete, deletecollection]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "common.metadata" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "common.fullname" . }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "common.fullname" . }}, namespace: {{ .Release.Namespace | quote }}}
{{- if .Values.networkPolicy.enabled }}
---
# Executors reach the driver and one another on the block transfer ports; nobody else does.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "common.selectorLabels" . | nindent 14 }}
    {{- if .Values.metrics.enabled }}
    - ports:
        - port: metrics
      from:
        - namespaceSelector: {}
    {{- end }}
{{- end }}
{{- end }}

{{- define "common.sparkConfigMap" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- include "common.sparkDriverSettings" . | nindent 2 }}
  # On one line: a program may start with whitespace and contain any character.
  main.py: {{ .Values.main.text | toJson }}
  check.py: |
    {{- include "common.file" (dict "context" . "name" "spark/check.py") | nindent 4 }}
  {{- include "common.sparkFiles" . | nindent 2 }}
{{- end }}

{{- define "common.sparkTest" -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "common.fullname" . }}-test
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "common.labels" . | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 300
  {{- include "common.pod" (dict "context" . "uid" 185) | nindent 2 }}
  {{- include "common.sparkDriver" (dict "context" . "command" (list "--master" "local[1]" "/etc/spark/settings/check.py")) | nindent 2 }}
{{- end }}
