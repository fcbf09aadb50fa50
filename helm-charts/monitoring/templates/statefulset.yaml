apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  # Two pods never share the database: the new one starts after the old one has terminated.
  replicas: 1
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "common.selector" (dict "context" .) | nindent 6 }}
  {{- include "common.claims" (dict "context" .) | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" (dict "context" .) | nindent 8 }}
      annotations:
        checksum/settings: {{ include "common.checksum" (include "monitoring.settings" .) }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 65534) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" | nindent 6 }}
      {{- include "common.spread" (dict "context" .) | nindent 6 }}
      serviceAccountName: {{ include "monitoring.account" . }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      containers:
        - name: prometheus
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          args:
            - --config.file=/etc/prometheus/prometheus.yml
            - --storage.tsdb.path=/prometheus/data
            - --storage.tsdb.retention.time={{ .Values.retention.days }}d
            - --storage.tsdb.retention.size={{ include "monitoring.retentionSize" . }}
            - --query.timeout=30s
            - --query.max-samples=10000000
          ports:
            - {name: http, containerPort: 9090}
          # After a crash it replays its WAL, which may take minutes.
          startupProbe:
            httpGet: {path: /-/ready, port: http}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 400
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 6
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          {{- include "common.resources" (dict "context" .) | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /prometheus}
            - {name: settings, mountPath: /etc/prometheus, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
