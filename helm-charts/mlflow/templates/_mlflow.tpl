{{- define "mlflow.password" -}}
{{- include "common.secretValue" (dict "context" . "key" "password" "given" .Values.auth.password) -}}
{{- end }}

{{/* The image as JSON. Only the full one has the PostgreSQL driver, the S3 client and the login. */}}
{{- define "mlflow.image" -}}
{{- merge (dict) .Values.image (dict "tag" (printf "v%s-full" .Values.serverVersion)) | toJson -}}
{{- end }}

{{- define "mlflow.refuse" -}}
{{- $deployment := dict "context" . "kind" "Deployment" -}}
{{- include "common.refuseMove" $deployment -}}
{{- if not .Values.bindings.database }}{{ fail "\n\nbindings.database is empty. MLflow keeps its runs in PostgreSQL: install one, and name its binding Secret.\n" }}{{ end -}}
{{- if not .Values.bindings.objectStore }}{{ fail "\n\nbindings.objectStore is empty. MLflow keeps its files in an object store: install one, and name its binding Secret.\n" }}{{ end -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "database" "postgresql" "objectStore" "s3")) -}}
{{- if lt (include "common.mebibytes" .Values.resources.memory | int64) 512 }}{{ fail (printf "\n\nresources.memory is %s, and MLflow needs at least 512Mi.\n" .Values.resources.memory) }}{{ end -}}
{{- $old := include "common.remembered" (dict "context" . "key" "server-version") -}}
{{- if and $old (include "common.rolledOut" (include "common.live" $deployment | fromJson)) -}}
{{- $before := dict "context" . "old" $old "title" "MLflow" -}}
{{- include "common.refuseSkip" $before -}}
{{- include "common.refuseDowngrade" $before -}}
{{- end -}}
{{- end }}
