{{- if include "valkey.replicated" . }}
{{- $proxy := dict "context" . "component" "proxy" "values" .Values.proxy -}}
{{- $named := printf "name: %s\n" (include "common.componentName" $proxy) -}}
{{/* The Service with the release's own name routes to the proxy, NAME-read to its port for reads, NAME-sentinel to the sentinels. */}}
{{ include "valkey.clientServices" $proxy }}
---
{{ include "common.clientService" (merge (dict "ports" (list (dict "name" "read" "port" 6379)) "service" dict) $proxy) | replace $named (printf "name: %s\n" (include "common.componentName" (dict "context" . "component" "read"))) }}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "common.componentMetadata" (dict "context" . "component" "sentinel") | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "common.selector" (dict "context" .) | nindent 4 }}
  ports:
    - {name: sentinel, port: 26379, targetPort: sentinel}
---
{{ include "common.disruptionBudget" $proxy }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (merge (dict "ports" (compact (list "valkey" "read" (and (include "common.hasTls" .) "tls")))) $proxy) }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $proxy | nindent 2 }}
spec:
  replicas: {{ .Values.proxy.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels:
      {{- include "common.selector" $proxy | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $proxy | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (.Files.Get "files/haproxy.cfg") (include "valkey.ownPassword" (dict "context" . "of" "watch"))) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 8404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 99) | nindent 6 }}
      {{- include "common.spread" $proxy | nindent 6 }}
      terminationGracePeriodSeconds: 40
      containers:
        - name: haproxy
          {{- include "common.containerImage" (dict "context" . "image" .Values.proxy.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [sh, -c, "WATCH_PASSWORD=$(cat /auth/watch-password) exec haproxy -W -db -f /settings/haproxy.cfg"]
          env:
            - {name: SERVERS, value: {{ include "common.podDomain" (dict "context" .) }}}
            - {name: CONNECTIONS, value: {{ mul (include "common.mebibytes" .Values.proxy.resources.memory) 10 | quote }}}
            - name: WRITABLE
              value: {{ gt (int .Values.settings.replicasToWrite) 0 | ternary "role:master[\\s\\S]*min_slaves_good_slaves:[1-9]" "role:master" | squote }}
          ports:
            - {name: valkey, containerPort: 6379}
            - {name: read, containerPort: 6380}
            - {name: tls, containerPort: 6381}
            - {name: {{ ternary "metrics" "health" .Values.metrics.enabled }}, containerPort: 8404}
          startupProbe:
            httpGet: {path: /healthz, port: 8404}
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /healthz, port: 8404}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: 8404}
            periodSeconds: 15
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # Wait until no new clients are routed here.
                command: [sleep, "5"]
          {{- include "common.resources" $proxy | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: auth, mountPath: /auth, readOnly: true}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
            items:
              - {key: haproxy.cfg, path: haproxy.cfg}
        {{- include "valkey.auth" (dict "context" . "keys" (list "watch-password")) | nindent 8 }}
{{- end }}
