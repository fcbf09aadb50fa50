{{- $part := dict "context" . "component" "worker" "values" .Values.workers -}}
{{- $grace := int .Values.terminationGracePeriodSeconds -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  {{- if not .Values.workers.autoscaling.enabled }}
  replicas: {{ .Values.workers.replicas }}
  {{- end }}
  # One at a time. With several workers the old one stops first, so no spare capacity is needed; a single one waits for its replacement.
  strategy:
    rollingUpdate: {{ ternary "{maxSurge: 1, maxUnavailable: 0}" "{maxSurge: 0, maxUnavailable: 1}" (and (eq (int .Values.workers.replicas) 1) (not .Values.workers.autoscaling.enabled)) }}
  minReadySeconds: 3
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        {{- include "spark.annotations" (dict "context" . "part" "worker" "port" 8081) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" (int .Values.image.user)) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ $grace }}
      containers:
        - name: spark
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/spark/settings/start.sh, worker]
          workingDir: /tmp
          env:
            {{- include "spark.environment" . | nindent 12 }}
            - {name: CORES, value: {{ .Values.workers.cores | quote }}}
            - {name: MEMORY, value: {{ include "spark.executorMemory" . }}m}
            - {name: SPARK_LOCAL_DIRS, value: /scratch}
            - {name: SPARK_DAEMON_MEMORY, value: 160m}
            - {name: SPARK_DAEMON_JAVA_OPTS, value: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 {{ include "spark.javaOptions" . }}"}
            {{- include "common.bindingEnv" (dict "context" . "only" (list "kafka")) | nindent 12 }}
          ports:
            - {name: worker, containerPort: 7078}
            - {name: metrics, containerPort: 8081}
          startupProbe:
            httpGet: {path: /json/, port: metrics}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 600
          readinessProbe:
            tcpSocket: {port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /json/, port: metrics}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          lifecycle:
            preStop:
              exec: {command: [bash, /etc/spark/settings/leave.sh, {{ max 1 (sub $grace 15) | quote }}]}
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            {{- include "spark.mounts" . | nindent 12 }}
            - {name: scratch, mountPath: /scratch}
            {{- include "common.bindingMounts" (dict "context" . "only" (list "kafka")) | nindent 12 }}
      volumes:
        {{- include "spark.volumes" . | nindent 8 }}
        - name: scratch
          emptyDir: {sizeLimit: {{ .Values.workers.scratch }}}
        {{- include "common.bindingVolumes" (dict "context" . "only" (list "kafka")) | nindent 8 }}
---
{{ include "common.disruptionBudget" $part }}
{{- if .Values.workers.autoscaling.enabled }}
---
{{ include "common.autoscaler" $part }}
{{- end }}
