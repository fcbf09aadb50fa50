{{/* The component of a version, as JSON without the context: component, and the values of its pods. Takes (dict "context" $ "model" …). */}}
{{- define "models.part" -}}
{{- $values := .context.Values -}}
{{- $resources := dict "cpu" (default $values.resources.cpu .model.cpu) "memory" (default $values.resources.memory .model.memory) "cpuLimit" $values.resources.cpuLimit -}}
{{- $replicas := hasKey .model "replicas" | ternary .model.replicas $values.replicas | int -}}
{{- dict "component" (printf "version-%s" .model.version) "values" (dict "replicas" $replicas "resources" $resources "autoscaling" $values.autoscaling) | toJson -}}
{{- end }}

{{/* The path of a version on every server. Takes (dict "context" $ "model" …). */}}
{{- define "models.path" -}}
/v2/models/{{ .context.Values.modelName }}/versions/{{ .model.version }}
{{- end }}

{{/* The model's path in the pod. Takes a version. */}}
{{- define "models.place" -}}
{{- if .uri }}{{ hasSuffix "/" .uri | ternary "/mnt/models" (printf "/mnt/models/%s" (base .uri)) -}}
{{- else if .claim }}{{ printf "/mnt/models/%s" (default "" .path) | trimSuffix "/" -}}
{{- else }}{{ .path }}{{ end -}}
{{- end }}

{{/* model-settings.json of a version. Takes (dict "context" $ "model" …). */}}
{{- define "models.settings" -}}
{{- $parameters := dict "version" .model.version "uri" (include "models.place" .model) -}}
{{- with .model.extra }}{{ $_ := set $parameters "extra" . }}{{ end -}}
{{- dict "name" .context.Values.modelName "implementation" (default "mlserver_sklearn.SKLearnModel" .model.implementation) "parameters" $parameters | toJson -}}
{{- end }}

{{- define "models.apiKey" -}}
{{- include "common.secretValue" (dict "context" . "key" "api-key" "given" .Values.auth.apiKey "length" 40) -}}
{{- end }}

{{/* The weights as JSON: {"1": 90, "2": 10}. */}}
{{- define "models.weights" -}}
{{- $weights := dict -}}
{{- range .Values.models }}{{ $_ := set $weights .version (int .weight) }}{{ end -}}
{{- toJson $weights -}}
{{- end }}

{{- define "models.fail" -}}
{{- fail (printf "\n\n%s\n" .) -}}
{{- end }}

{{- define "models.refuse" -}}
{{- include "common.refuseMove" (dict "context" . "kind" "Deployment") -}}
{{- $values := .Values -}}
{{- $seen := dict -}}
{{- $sum := 0 -}}
{{- range $values.models -}}
{{- include "models.refuseOne" (dict "context" $ "model" .) -}}
{{- if hasKey $seen .version }}{{ include "models.fail" (printf "models names the version %s twice. Version names must be unique." .version) }}{{ end -}}
{{- $_ := set $seen .version true -}}
{{- $sum = add $sum (int .weight) | int -}}
{{- end -}}
{{- $isIdle := and (eq $sum 0) (or (not $values.models) ($values.promotion).model) -}}
{{- if and (ne $sum 100) (not $isIdle) }}{{ include "models.fail" (printf "The weights of models add up to %d. They are percentages of the requests and must add up to 100." $sum) }}{{ end -}}
{{- if and $values.autoscaling.enabled (gt (int $values.autoscaling.minimum) (int $values.autoscaling.maximum)) -}}
{{- include "models.fail" (printf "autoscaling.minimum is %d and autoscaling.maximum is %d. The minimum must not be above the maximum." (int $values.autoscaling.minimum) (int $values.autoscaling.maximum)) -}}
{{- end -}}
{{- if and $values.ingress.enabled (not $values.ingress.host) }}{{ include "models.fail" "ingress.enabled needs ingress.host, the host name that clients send requests to." }}{{ end -}}
{{- if and (dig "promotion" "model" "" $values.AsMap) (not (and $values.bindings.mlflow $values.bindings.objectStore)) }}{{ include "models.fail" "promotion.model needs bindings.mlflow, and in bindings.objectStore the store that this MLflow uses." }}{{ end -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "objectStore" "s3" "mlflow" "mlflow")) -}}
{{- include "models.refuseLive" (dict "context" . "now" $seen) -}}
{{- end }}

{{- define "models.refuseOne" -}}
{{- $values := .context.Values -}}
{{- $model := .model -}}
{{- $path := default "" $model.path -}}
{{- $name := printf "The version %s of models" $model.version -}}
{{- $isMlflow := eq (default "" $model.format) "mlflow" -}}
{{- if and $model.python (not $isMlflow) }}{{ include "models.fail" (printf "%s names a Python version, which applies only to the format mlflow. Remove it." $name) }}{{ end -}}
{{- if and $model.uri $model.claim }}{{ include "models.fail" (printf "%s has both a uri and a claim. Set only one of them." $name) }}{{ end -}}
{{- if not (or $model.uri $model.claim $model.image) }}{{ include "models.fail" (printf "%s has no location. Give it a uri, a claim with a path, or an image with a path." $name) }}{{ end -}}
{{- if and $model.uri $path }}{{ include "models.fail" (printf "%s has both a uri and a path. The path belongs to a claim or an image: remove it." $name) }}{{ end -}}
{{- if and $model.claim (hasPrefix "/" $path) }}{{ include "models.fail" (printf "%s is in a claim, and its path %s begins with a slash. Write it relative to the root of the claim: %s." $name $path (trimPrefix "/" $path)) }}{{ end -}}
{{- if and (not $model.uri) (not $model.claim) (not (hasPrefix "/" $path)) }}{{ include "models.fail" (printf "%s is inside an image, and needs a path that begins with a slash." $name) }}{{ end -}}
{{- if and (hasPrefix "s3://" (default "" $model.uri)) (not $values.bindings.objectStore) }}{{ include "models.fail" (printf "%s is at %s, but no object store is bound: name its binding Secret in bindings.objectStore." $name $model.uri) }}{{ end -}}
{{- if regexMatch "/[.][.]?(/|$)" (default "" $model.uri) }}{{ include "models.fail" (printf "%s is at %s, which has . or .. as a path segment. Write the address without it." $name $model.uri) }}{{ end -}}
{{- if and $model.sha256 (not $isMlflow) (or (not $model.uri) (hasSuffix "/" $model.uri)) }}{{ include "models.fail" (printf "%s has a sha256, which applies only to the uri of a single file, or to the format mlflow. Remove it." $name) }}{{ end -}}
{{- $part := include "models.part" . | fromJson -}}
{{- if and (gt (int $model.weight) 0) (eq (int $part.values.replicas) 0) }}{{ include "models.fail" (printf "%s gets %d %% of the requests and has no replicas (replicas is 0). Give it a replica, or set its weight to 0." $name (int $model.weight)) }}{{ end -}}
{{- if hasSuffix "-headless" $model.version }}{{ include "models.fail" (printf "%s has a name that ends with -headless, as does a Service of another version. Choose another name." $name) }}{{ end -}}
{{- $least := add 256 (mul 128 (int $values.parallelWorkers)) | int64 -}}
{{- if lt (include "common.mebibytes" $part.values.resources.memory | int64) $least -}}
{{- include "models.fail" (printf "%s has %s of memory, and the server with %d worker processes needs %dMi in addition to the model. Give it more memory, or fewer workers." $name $part.values.resources.memory (int $values.parallelWorkers) $least) -}}
{{- end -}}
{{- end }}

{{/* A version that receives requests must stay until they are routed elsewhere. Takes (dict "context" $ "now" (dict "1" true)). */}}
{{- define "models.refuseLive" -}}
{{- $router := include "common.live" (dict "context" .context "kind" "Deployment") | fromJson -}}
{{- $liveWeights := dig "metadata" "annotations" "anywhere/weights" "" $router -}}
{{- $name := dig "metadata" "annotations" "anywhere/model" "" $router -}}
{{- if and $name (ne $name .context.Values.modelName) -}}
{{- include "models.fail" (printf "modelName is %s and cannot be changed to %s: clients request it by that name. Install the other name as a separate service." $name .context.Values.modelName) -}}
{{- end -}}
{{- $replaced := include "common.rolledOut" $router -}}
{{- include "models.refuseServer" .context -}}
{{- range $version, $weight := default "{}" $liveWeights | fromJson -}}
{{- if and (not $replaced) (not (hasKey $.now $version)) -}}
{{- include "models.fail" (printf "The version %s cannot be removed now: not all routers have been replaced since the last change, and an old one may send requests to it. Wait until they are; when a version does not load, set its weight to 0." $version) -}}
{{- end -}}
{{- if and (gt (int $weight) 0) (not (hasKey $.now $version)) -}}
{{- include "models.fail" (printf "The version %s gets %d %% of the requests now and cannot be removed in one step. Set its weight to 0 first; when the routers have been replaced, remove it from the list." $version (int $weight)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Refuses a server older than the one that all replicas of the listed versions have rolled out. Until then, a rollback is allowed.
*/}}
{{- define "models.refuseServer" -}}
{{- $old := "" -}}
{{- $replaced := "true" -}}
{{- range .Values.models -}}
{{- $live := include "common.live" (merge (dict "context" $ "kind" "Deployment") (include "models.part" (dict "context" $ "model" .) | fromJson)) | fromJson -}}
{{- if $live -}}
{{- $replaced = and $replaced (include "common.rolledOut" $live) -}}
{{- $old = index $live.metadata.labels "app.kubernetes.io/version" -}}
{{- end -}}
{{- end -}}
{{- if and $old $replaced -}}
{{- $before := dict "context" . "old" $old "title" "The model server" -}}
{{- include "common.refuseSkip" $before -}}
{{- include "common.refuseDowngrade" (merge (dict "why" "models that were saved with the libraries of the later server may not load in an earlier one." "way" "Give a version in models its own image with the earlier server, and move its weight there.") $before) -}}
{{- end -}}
{{- end }}

{{/* The only architecture that an image runs on, if that is known. Takes the image's values. */}}
{{- define "models.arch" -}}
{{- if eq .repository "seldonio/mlserver" }}amd64{{ end -}}
{{- end }}
