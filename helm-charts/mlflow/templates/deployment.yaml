{{- $part := dict "context" . -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}  # no earlier server may use the database while it is migrated
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (include "mlflow.password" .) (.Files.Glob "files/*.py").AsConfig) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9090) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      containers:
        - name: mlflow
          {{- include "common.containerImage" (dict "context" . "image" (include "mlflow.image" . | fromJson)) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [python, /etc/anywhere/start.py]
          workingDir: /tmp
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: HOME, value: /tmp}
            - {name: USER, value: mlflow}
            - {name: PYTHONUNBUFFERED, value: "1"}
            - {name: MLFLOW_DISABLE_TELEMETRY, value: "true"}
            - {name: MLFLOW_ENABLE_AI_GATEWAY, value: "false"}
            - {name: MLFLOW_SERVER_ENABLE_JOB_EXECUTION, value: "false"}
            # The list guards servers without a login against DNS rebinding. This one has a login, and names that the chart cannot know.
            - {name: MLFLOW_SERVER_ALLOWED_HOSTS, value: "*"}
            {{- if .Values.metrics.enabled }}
            - {name: METRICS_PORT, value: "9090"}
            {{- end }}
          ports:
            - {name: http, containerPort: 5000}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 9090}
            {{- end }}
          startupProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          readinessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
          livenessProbe:
            httpGet: {path: /health, port: http}
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
            - {name: auth, mountPath: /auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- include "common.bindingMounts" $part | nindent 12 }}
      volumes:
        - name: scripts
          configMap:
            name: {{ include "common.fullname" . }}
        - name: auth
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
        - name: tmp
          emptyDir: {sizeLimit: {{ .Values.scratch }}}
        {{- include "common.bindingVolumes" $part | nindent 8 }}
