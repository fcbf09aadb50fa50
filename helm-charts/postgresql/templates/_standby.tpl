{{/* Refuses a standby that has nothing to follow, and one on data that has been a primary's. */}}
{{- define "postgresql.refuseStandby" -}}
{{- if .Values.restore.follow -}}
{{- if or (not .Values.restore.prefix) .Values.restore.time -}}
{{- fail "\n\nrestore.follow replays the archive at restore.prefix without an end. Set restore.prefix, and leave restore.time empty.\n" -}}
{{- end -}}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" (include "common.fullname" .)) -}}
{{- if ne (include "common.remembered" (dict "context" . "key" "follows")) .Values.restore.prefix -}}
{{- fail "\n\nThe volumes of this name hold other data, which cannot become a standby. Install the standby under another name, or delete that data.\n" -}}
{{- end -}}
{{- if ne (include "common.remembered" (dict "context" . "key" "servers") | int) (int .Values.replicas) -}}
{{- fail "\n\nA standby keeps its number of servers. Scale it after its promotion, or install a new standby.\n" -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}
