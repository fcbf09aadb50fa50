{{- $part := dict "context" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  {{- include "common.claims" $part | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/settings: {{ include "common.checksum" (include (print .Template.BasePath "/configuration.yaml") . | fromYaml | dig "data" dict | toJson) }}
        checksum/login: {{ include "common.checksum" (print .Values.auth.username (include "registry.password" .)) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 5001) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      initContainers:
        - name: login
          {{- include "common.containerImage" (dict "context" . "image" .Values.pythonImage) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" $part | nindent 10 }}
          command: [python, /etc/anywhere/htpasswd.py]
          volumeMounts:
            - {name: binding, mountPath: /binding, readOnly: true}
            - {name: files, mountPath: /etc/anywhere, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: registry
          {{- include "common.containerImage" $part | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          {{- include "common.resources" $part | nindent 10 }}
          command: [sh, /etc/anywhere/start.sh]
          env:
            - {name: COLLECT_HOUR, value: {{ ternary (printf "%02d" (int .Values.garbageCollection.hour)) "never" .Values.garbageCollection.enabled | quote }}}
          ports:
            - {name: http, containerPort: 5000}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 5001}
            {{- end }}
          startupProbe: {httpGet: {path: /, port: http}, periodSeconds: 1, failureThreshold: 120}
          readinessProbe: {httpGet: {path: /, port: http}, periodSeconds: 10, timeoutSeconds: 5}
          livenessProbe: {tcpSocket: {port: http}, periodSeconds: 15, timeoutSeconds: 10, failureThreshold: 6}
          volumeMounts:
            - {name: data, mountPath: /var/lib/registry}
            - {name: files, mountPath: /etc/anywhere, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: binding, secret: {secretName: {{ include "common.bindingName" . }}, defaultMode: 0440}}
        - {name: files, configMap: {name: {{ include "common.fullname" . }}}}
        - {name: tmp, emptyDir: {sizeLimit: 256Mi}}
