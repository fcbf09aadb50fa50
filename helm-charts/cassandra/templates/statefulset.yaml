{{- $server := dict "context" . -}}
{{- $hasTls := include "common.hasTls" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .Values.replicas }}
  # One node joins at a time. Nothing in the pod depends on the number of nodes, so scaling restarts no pod.
  podManagementPolicy: OrderedReady
  # The other nodes notice that a node is back slightly later than Kubernetes does.
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "common.selector" $server | nindent 6 }}
  {{- include "common.claims" $server | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $server | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (include "cassandra.configuration" .) (.Files.Get "files/logback.xml") (.Files.Get "files/start.sh")) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 999) | nindent 6 }}
      {{- if gt (int .Values.racks) 1 }}
      topologySpreadConstraints:
        # Zones are racks: no zone has two nodes more than another.
        - maxSkew: 1
          minDomains: {{ .Values.racks }}
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              {{- include "common.selector" $server | nindent 14 }}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "common.selector" $server | nindent 14 }}
      {{- else }}
      {{- include "common.spread" $server | nindent 6 }}
      {{- end }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- if $hasTls }}
      {{- include "common.jmxDownload" . | default "initContainers:" | nindent 6 }}
        {{- include "common.certificateSidecar" . | nindent 8 }}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      {{- else }}
      {{- include "common.jmxDownload" . | nindent 6 }}
      {{- end }}
      containers:
        - name: cassandra
          {{- include "common.containerImage" $server | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /settings/start.sh]
          env:
            - {name: DOMAIN, value: {{ include "common.podDomain" $server }}}
            - {name: DATACENTER, value: {{ .Values.datacenter | quote }}}
            - {name: RACKS, value: {{ .Values.racks | quote }}}
            - {name: KEYSPACE, value: {{ .Values.keyspace | quote }}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            {{- if gt (int .Values.racks) 1 }}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            {{- end }}
            - {name: MAX_HEAP_SIZE, value: {{ include "cassandra.heap" . }}}
            - {name: CPUS, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}
            - {name: MEBIBYTES, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
            - {name: JVM_EXTRA_OPTS, value: {{ join " " .Values.settings.jvmOptions | quote }}}
            - {name: CASSANDRA_CONF, value: /tmp/conf}
            - {name: CASSANDRA_LOG_DIR, value: /tmp/logs}
            - {name: LOCAL_JMX, value: "yes"}
            - {name: HOME, value: /tmp}
          ports:
            - {name: cql, containerPort: 9042}
            - {name: internode, containerPort: 7000}
          # A node accepts clients only after it has joined, which can take hours if it streams a lot of data.
          startupProbe:
            exec:
              command: [bash, -c, ">/dev/tcp/127.0.0.1/9042 && touch /var/lib/cassandra/joined"]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 34560
          readinessProbe:
            tcpSocket: {port: cql}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: internode}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          lifecycle:
            preStop:
              exec:
                command: [nodetool, drain]
          {{- include "common.resources" $server | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cassandra}
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: auth, mountPath: /auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if $hasTls }}
            - {name: tls, mountPath: /tls, readOnly: true}
            {{- end }}
        {{- include "common.jmxExporter" . | nindent 8 }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
        - name: auth
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
        - name: tmp
          emptyDir: {sizeLimit: 512Mi}
        {{- if $hasTls }}
        {{- include "common.certificateVolumes" . | nindent 8 }}
        {{- end }}
