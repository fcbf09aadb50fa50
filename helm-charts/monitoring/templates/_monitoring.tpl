{{/* The account that the portal granted permissions to when the cluster was connected. */}}
{{- define "monitoring.account" -}}anywhere-metrics{{- end }}

{{/* Three quarters of the volume in MB, which Prometheus takes as MiB: its WAL and new blocks need the rest. */}}
{{- define "monitoring.retentionSize" -}}
{{- div (mul (include "common.mebibytes" .Values.persistence.size | int64) 3) 4 -}}MB
{{- end }}

{{- define "monitoring.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- include "common.refuseDowngrade" (dict "context" . "title" "Prometheus" "why" "an earlier version may not read the history that a later one has written." "way" "Stay with this version, or install the earlier one under another name and start a new history.") -}}
{{- include "common.refuseSkip" (dict "context" . "title" "Prometheus") -}}
{{- if lt (include "common.mebibytes" .Values.resources.memory | int64) 256 -}}
{{- fail (printf "\n\nresources.memory is %s, too little for Prometheus. Give it 256Mi or more.\n" .Values.resources.memory) -}}
{{- end -}}
{{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" "1Gi") -}}
{{- include "common.refuseResize" (dict "context" . "volume" "data") -}}
{{- end }}

{{- define "monitoring.settings" -}}
{{- $account := "/var/run/secrets/kubernetes.io/serviceaccount" -}}
global:
  scrape_interval: {{ .Values.scrape.seconds }}s
  scrape_timeout: 10s
scrape_configs:
  # Pods that opt in through annotations. Their own metric labels never override namespace and pod.
  - job_name: pods
    kubernetes_sd_configs: [{role: pod}]
    sample_limit: {{ int .Values.scrape.samples }}
    body_size_limit: 20MB
    honor_labels: false
    relabel_configs:
      - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], regex: "true", action: keep}
      - {source_labels: [__meta_kubernetes_pod_phase], regex: Succeeded|Failed, action: drop}
      - {source_labels: [__meta_kubernetes_pod_container_init], regex: "true", action: drop}
      - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_path], regex: (.+), target_label: __metrics_path__}
      - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_port, __meta_kubernetes_pod_ip]
        regex: ([0-9]+);([0-9.]+)
        replacement: $2:$1
        target_label: __address__
      - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_port, __meta_kubernetes_pod_ip]
        regex: ([0-9]+);([0-9a-fA-F:]+)
        replacement: "[$2]:$1"
        target_label: __address__
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
  {{- range $job, $path := dict "usage" "/metrics/resource" "volumes" "/metrics" }}
  - job_name: {{ $job }}
    scheme: https
    metrics_path: {{ $path }}
    kubernetes_sd_configs: [{role: node}]
    authorization: {credentials_file: {{ $account }}/token}
    tls_config: {ca_file: {{ $account }}/ca.crt, insecure_skip_verify: {{ not $.Values.scrape.verifyKubelets }}}
    {{- if eq $job "volumes" }}
    metric_relabel_configs:
      - {source_labels: [__name__], regex: kubelet_volume_stats_.+, action: keep}
    {{- end }}
  {{- end }}
  - job_name: prometheus
    static_configs:
      - targets: ["localhost:9090"]
        labels: {namespace: {{ .Release.Namespace | quote }}, pod: {{ include "common.fullname" . }}-0}
{{- end }}
