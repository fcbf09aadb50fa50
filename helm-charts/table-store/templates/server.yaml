{{- $part := dict "context" . -}}
{{- $scripts := (.Files.Glob "files/*.{sh,py}").AsConfig -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- $scripts | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  # ExtendDB supports one server per catalog.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/configuration: {{ print $scripts .Values.tls.authority (include "tables.secretKey" .) (include "tables.adminPassword" .) | sha256sum | trunc 10 | quote }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9100) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 10001) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      initContainers:
        {{- include "tables.step" (dict "context" . "name" "database" "script" "bash certificate.sh && bash database.sh" "image" .Values.psql.image) | nindent 8 }}
        {{- include "tables.step" (dict "context" . "name" "migrate" "script" "bash migrate.sh") | nindent 8 }}
        # Again, to mark new databases as this release's.
        {{- include "tables.step" (dict "context" . "name" "claim" "script" "bash database.sh" "image" .Values.psql.image) | nindent 8 }}
      containers:
        - name: extenddb
          {{- include "common.containerImage" $part | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" $part | nindent 10 }}
          args: [serve, --config, /tmp/extenddb.toml, --foreground]
          env:
            - {name: HOME, value: /tmp}
          ports:
            - {name: https, containerPort: 18443}
          startupProbe: {httpGet: {path: /health, port: https, scheme: HTTPS}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 180}
          readinessProbe: {httpGet: {path: /health, port: https, scheme: HTTPS}, periodSeconds: 5, timeoutSeconds: 5}
          livenessProbe: {httpGet: {path: /health, port: https, scheme: HTTPS}, periodSeconds: 15, timeoutSeconds: 10, failureThreshold: 6}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
        - name: sidecar
          {{- include "common.containerImage" (dict "context" . "image" .Values.sidecar.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" (dict "context" . "values" .Values.sidecar) | nindent 10 }}
          command: [python, /scripts/sidecar.py]
          ports:
            - {name: metrics, containerPort: 9100}
          readinessProbe: {httpGet: {path: /ready, port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 30}
          volumeMounts:
            - {name: scripts, mountPath: /scripts, readOnly: true}
            - {name: auth, mountPath: /auth, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        - {name: scripts, configMap: {name: {{ include "common.fullname" . }}}}
        - {name: auth, secret: {secretName: {{ include "common.keptName" . }}, defaultMode: 0440}}
        - {name: authority, secret: {secretName: {{ include "common.fullname" . }}-ca, defaultMode: 0440}}
        {{- include "common.bindingVolumes" $part | nindent 8 }}
---
{{ include "common.clientService" (dict "context" . "name" "https" "port" 18443) }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "https")) }}
{{- end }}
{{- include "common.monitoring" $part }}
