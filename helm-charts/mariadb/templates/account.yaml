{{- /* The servers look up each other's addresses, and label the one that takes the writes. */ -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "common.metadata" . | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "common.metadata" . | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, patch]
    resourceNames:
      {{- range until 5 }}
      - {{ include "common.fullname" $ }}-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "common.metadata" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "common.fullname" . }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "common.fullname" . }}, namespace: {{ .Release.Namespace | quote }}}
