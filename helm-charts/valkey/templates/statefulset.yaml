{{- $server := dict "context" . -}}
{{- $several := ne (include "valkey.topology" .) "standalone" -}}
{{- $hasTls := include "common.hasTls" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .Values.replicas }}
  # The servers of a new service find each other, and a pod that never became ready is replaced at the next change, too. Nothing in the
  # pod depends on the number of servers, so scaling restarts no pod.
  podManagementPolicy: Parallel
  {{- if $several }}
  # The other servers notice that a server is back slightly later than Kubernetes does.
  minReadySeconds: 5
  {{- end }}
  selector:
    matchLabels:
      {{- include "common.selector" $server | nindent 6 }}
  {{- include "common.claims" $server | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $server | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (include "valkey.configuration" .) (.Files.Get "files/start.sh") (.Files.Get "files/sentinel.sh") (.Files.Get "files/names.sh") (.Values.cluster.enabled | ternary (.Files.Get "files/cluster.sh") "")) }}
        # The passwords of the internal users; with one server also the application password, which a Job applies when there are several.
        checksum/passwords: {{ include "common.checksum" ($several | ternary (include "valkey.ownPasswords" .) (cat (include "valkey.ownPasswords" .) .Values.auth.username (include "valkey.password" .))) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9121) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 999) | nindent 6 }}
      {{- include "common.spread" $server | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- if or $hasTls (include "valkey.replicated" .) }}
      initContainers:
        {{- if $hasTls }}
        {{- include "common.certificateSidecar" . | nindent 8 }}
        {{- end }}
      {{- include "valkey.names" . | nindent 6 }}
      {{- end }}
      containers:
        - name: valkey
          {{- include "common.containerImage" $server | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [sh, /settings/start.sh]
          env:
            {{- include "valkey.env" . | nindent 12 }}
            - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
          ports:
            - {name: valkey, containerPort: 6379}
            {{- if $hasTls }}
            - {name: tls, containerPort: 6380}
            {{- end }}
            {{- if .Values.cluster.enabled }}
            - {name: bus, containerPort: {{ include "valkey.busPort" . }}}
            {{- end }}
          startupProbe:
            exec:
              command: [sh, /settings/alive.sh, PONG]
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 1800
          readinessProbe:
            exec:
              command: [sh, /settings/ready.sh]
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec:
              # A server that is loading its data or running a long script replies and is left alone.
              command: [sh, /settings/alive.sh, "PONG|LOADING|BUSY|MASTERDOWN|NOAUTH|WRONGPASS"]
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          {{- if $several }}
          lifecycle:
            preStop:
              exec:
                command: [sh, /settings/stop.sh, {{ sub (int .Values.terminationGracePeriodSeconds) 15 | max 5 | quote }}]
          {{- end }}
          {{- include "common.resources" $server | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: auth, mountPath: /auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $hasTls }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
            {{- if include "valkey.replicated" . }}
            - {name: names, mountPath: /etc/hosts, subPath: hosts, readOnly: true}
            {{- end }}
        {{- include "valkey.sentinel" . | nindent 8 }}
        {{- include "valkey.watch" . | nindent 8 }}
        {{- include "valkey.exporter" . | nindent 8 }}
        {{- if (.Values.clientProbe).enabled }}
        - {{ include "common.probeSidecar" $server | indent 10 | trim }}
          {{- include "common.containerImage" $server | nindent 10 }}
          volumeMounts:
            - {name: auth, mountPath: /auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
        {{- end }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
        {{- include "valkey.auth" (dict "context" . "keys" (list "users.acl" "password" "node-password" "sentinel-password" "watch.json")) | nindent 8 }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        {{- if $hasTls }}
        {{- include "common.certificateVolumes" . | nindent 8 }}
        {{- end }}
        {{- if include "valkey.replicated" . }}
        - name: names
          emptyDir: {sizeLimit: 1Mi}
        {{- end }}
