{{- $part := dict "context" . "component" "master" "values" .Values.master -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" $part }}
  replicas: 1
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  {{- include "common.claims" $part | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        {{- include "spark.annotations" (dict "context" . "part" "master" "port" 8080) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" (int .Values.image.user)) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: 30
      # The master listens on all addresses under its Service name, which is stable, so nobody tries to reach the previous pod.
      hostAliases:
        - {ip: 0.0.0.0, hostnames: [{{ include "spark.masterHost" . }}]}
      containers:
        - name: spark
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/spark/settings/start.sh, master]
          workingDir: /tmp
          env:
            {{- include "spark.environment" . | nindent 12 }}
            - {name: SPARK_DAEMON_MEMORY, value: {{ include "spark.daemonHeap" .Values.master.resources.memory }}}
            - {name: SPARK_DAEMON_JAVA_OPTS, value: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 {{ include "spark.javaOptions" . }}"}
          ports:
            - {name: spark, containerPort: 7077}
            - {name: metrics, containerPort: 8080}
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
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            {{- include "spark.mounts" . | nindent 12 }}
            - {name: data, mountPath: /data}
      volumes:
        {{- include "spark.volumes" . | nindent 8 }}
---
{{ include "common.headlessService" (merge (dict "ports" (dict "spark" 7077)) $part) }}
---
# Also while the master is not ready: during recovery it contacts the workers it knew, and they reply here.
apiVersion: v1
kind: Service
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "common.selector" $part | nindent 4 }}
  ports:
    - {name: spark, port: 7077, targetPort: spark}
    - {name: http, port: 8080, targetPort: metrics}
---
{{ include "common.disruptionBudget" $part }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (merge (dict "port" "http" "number" 8080 "timeout" "60s") $part) }}
{{- end }}
