{{- if include "webapp.hasRouter" . -}}
{{- $part := dict "context" . "component" "router" -}}
{{- $name := include "common.componentName" $part -}}
{{- $app := include "common.fullname" . -}}
{{- $files := dict "haproxy.cfg" (tpl (.Files.Get "files/haproxy.cfg") .) "hold.lua" (.Files.Get "files/hold.lua") "activator.py" (.Files.Get "files/activator.py") -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  replicas: {{ .Values.router.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
        anywhere/entry: "true"
      annotations:
        checksum/files: {{ include "common.checksum" (toJson $files) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 8404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 99) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: {{ add .Values.terminationGracePeriodSeconds .Values.router.waitSeconds }}
      containers:
        - name: haproxy
          {{- include "common.containerImage" (dict "context" . "image" .Values.router.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" (dict "context" . "values" .Values.router) | nindent 10 }}
          command: [haproxy, -db, -f, /etc/anywhere/haproxy.cfg]
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 8404}
          startupProbe: {httpGet: {path: /ready, port: metrics}, periodSeconds: 1, failureThreshold: 120}
          readinessProbe: {httpGet: {path: /ready, port: metrics}, periodSeconds: 5, timeoutSeconds: 5}
          livenessProbe: {tcpSocket: {port: metrics}, periodSeconds: 10, timeoutSeconds: 10}
          # Once HAProxy is stopping it learns of no new pod, so requests that wait for one go first.
          lifecycle:
            preStop: {exec: {command: [sh, -c, "sleep 5; while [ -e /run/router/holding ]; do sleep 1; done"]}}
          volumeMounts:
            - {name: files, mountPath: /etc/anywhere, readOnly: true}
            - {name: run, mountPath: /run/router}
        - name: activator
          {{- include "common.containerImage" (dict "context" . "image" .Values.activator.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" (dict "context" . "values" .Values.activator) | nindent 10 }}
          command: [python, -u, /etc/anywhere/activator.py, {{ $app }}, {{ include "common.headless" . }}, {{ include "common.headless" $part }}]
          ports:
            - {name: activator, containerPort: 8081}
          startupProbe: {httpGet: {path: /idle, port: activator}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 120}
          volumeMounts:
            - {name: files, mountPath: /etc/anywhere, readOnly: true}
            - {name: run, mountPath: /run/router}
      volumes:
        - {name: files, configMap: {name: {{ $name }}}}
        - {name: run, emptyDir: {sizeLimit: 1Mi}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
data:
  {{- toYaml $files | nindent 2 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
rules:
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [apps], resources: [deployments], resourceNames: [{{ $app }}], verbs: [list, watch]}
  {{- if .Values.sleep.enabled }}
  - {apiGroups: [apps], resources: [deployments/scale], resourceNames: [{{ $app }}], verbs: [patch]}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}
---
{{ include "common.headlessService" (merge (dict "ports" (dict "activator" 8081)) $part) }}
---
{{ include "common.disruptionBudget" $part }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (merge (dict "ports" (list "http") "inner" (list "activator")) $part) }}
{{- end }}
{{- end }}
