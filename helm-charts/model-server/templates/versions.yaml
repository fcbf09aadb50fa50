{{- range $model := .Values.models }}
{{- $here := dict "context" $ "model" $model }}
{{- $part := merge (dict "context" $) (include "models.part" $here | fromJson) }}
{{- $size := include "common.resources" $part | fromYaml }}
{{- with $.Values.resources.disk }}{{ range $size.resources }}{{ $_ := set . "ephemeral-storage" $.Values.resources.disk }}{{ end }}{{ end }}
{{- $isMlflow := eq (default "" $model.format) "mlflow" }}
{{- $server := ternary "kserve" "mlserver" $isMlflow }}
{{- $store := dict "context" $ "only" (list "objectStore") }}
{{- $image := dict "context" $ }}
{{- if $isMlflow }}{{ $image = dict "context" $ "image" (include "kserve.image" $here | fromJson) }}{{ end }}
{{- with $model.image }}{{ $image = dict "context" $ "image" (merge (dict) . (dict "registry" $.Values.image.registry)) }}{{ end }}
{{- /* A built image is only in the registry that it was pushed to, not in a mirror. */}}
{{- if and $isMlflow ($model.image).registry ($model.image).digest }}{{ $_ := set $image "context" (dict "Values" (dict "image" $.Values.image "global" dict)) }}{{ end }}
{{- /* A model's requirements must not run beside the keys of the store, or check its digest. */}}
{{- $plain := and $isMlflow $model.image (or $model.uri $model.claim) | empty | ternary $image (dict "context" $ "image" $.Values.pip.image) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
    anywhere/model-version: {{ $model.version | quote }}
spec:
  {{- if or (not $.Values.autoscaling.enabled) (eq (int $part.values.replicas) 0) }}
  replicas: {{ $part.values.replicas }}
  {{- end }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  minReadySeconds: 3
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/model: {{ include "common.checksum" (cat (include "models.settings" $here) $model.uri $model.sha256 ($.Files.Get "files/fetch.py") (include "common.file" (dict "context" $ "name" "s3.py"))) }}
        {{- if $isMlflow }}
        checksum/scripts: {{ include "common.checksum" (include "kserve.scripts" $) }}
        {{- end }}
        {{- include "common.metricsAnnotations" (dict "context" $ "port" 8082) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" $ "uid" 1000 "pullSecret" $model.pullSecret "arch" (include "models.arch" (default $.Values.image $image.image))) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ $.Values.terminationGracePeriodSeconds }}
      {{- if or $model.uri $isMlflow }}
      initContainers:
      {{- end }}
      {{- if $model.uri }}
        - name: model
          {{- include "common.containerImage" $plain | nindent 10 }}
          {{- include "common.containerSecurity" $ | nindent 10 }}
          command: [python, /etc/anywhere/fetch.py]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: URI, value: {{ $model.uri | quote }}}
            - {name: SHA256, value: {{ default "" $model.sha256 | quote }}}
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 128Mi}
          volumeMounts:
            - {name: models, mountPath: /mnt/models}
            - {name: fetch, mountPath: /etc/anywhere, readOnly: true}
            {{- include "common.bindingMounts" $store | nindent 12 }}
      {{- end }}
      {{- if $isMlflow }}
        - name: prepare
          {{- include "common.containerImage" $plain | nindent 10 }}
          {{- include "common.containerSecurity" $ | nindent 10 }}
          {{- include "kserve.prepare" $here | nindent 10 }}
          {{- toYaml $size | nindent 10 }}
      {{- end }}
      containers:
        - name: {{ $server }}
          {{- include "common.containerImage" $image | nindent 10 }}
          {{- include "common.containerSecurity" $ | nindent 10 }}
          {{- include (print $server ".server") $here | nindent 10 }}
          workingDir: /tmp
          ports:
            - {name: http, containerPort: 8080}
            - {name: metrics, containerPort: 8082}
          startupProbe:
            httpGet: {path: {{ include "models.path" $here }}/ready, port: http}
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 900
          # The model is loaded. The server does not respond during in-process inference, which is not yet a failure.
          readinessProbe:
            httpGet: {path: {{ include "models.path" $here }}/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 6
          livenessProbe:
            httpGet: {path: /v2/health/live, port: http}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          lifecycle:
            preStop:
              exec: {command: [sleep, "10"]}
          {{- toYaml $size | nindent 10 }}
      volumes:
        {{- include (print $server ".volumes") $here | nindent 8 }}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
        {{- if $model.claim }}
        - name: models
          persistentVolumeClaim: {claimName: {{ $model.claim | quote }}, readOnly: true}
        {{- else if $model.uri }}
        - name: models
          emptyDir: {sizeLimit: {{ $.Values.download.size }}}
        - name: fetch
          configMap:
            name: {{ include "common.fullname" $ }}
            items: [{key: fetch.py, path: fetch.py}, {key: s3.py, path: s3.py}]
        {{- include "common.bindingVolumes" $store | nindent 8 }}
        {{- end }}
---
{{ include "common.clientService" (merge (dict "name" "http" "port" 8080 "service" dict) $part) }}
---
{{ include "common.headlessService" (merge (dict "ports" (dict "http" 8080) "ready" true) $part) }}
---
{{ include "common.disruptionBudget" $part }}
{{- if and $.Values.autoscaling.enabled (gt (int $part.values.replicas) 0) }}
---
{{ include "common.autoscaler" $part }}
{{- end }}
{{- if $.Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (merge (dict "inner" (list "http")) $part) }}
{{- end }}
{{- end }}
