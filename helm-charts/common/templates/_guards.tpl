{{/*
The live object of a component, or an empty dict: without a cluster connection nothing is refused here. Takes the context for the
server, or a component with "kind" (default: StatefulSet).
*/}}
{{- define "common.live" -}}
{{- if hasKey . "context" -}}
{{- lookup "apps/v1" (default "StatefulSet" .kind) .context.Release.Namespace (include "common.componentName" .) | default dict | toJson -}}
{{- else -}}
{{- lookup "apps/v1" "StatefulSet" .Release.Namespace (include "common.fullname" .) | default dict | toJson -}}
{{- end -}}
{{- end }}

{{/*
"true" when the rollout of a Deployment is complete: its generation is observed, the desired number of updated pods are ready, and no
old pod remains. Takes the live object; one that does not exist has nothing to replace.
*/}}
{{- define "common.rolledOut" -}}
{{- $wanted := dig "spec" "replicas" 0 . | int -}}
{{- $status := dig "status" dict . -}}
{{- $seen := eq (dig "metadata" "generation" 0 . | int) (dig "observedGeneration" 0 $status | int) -}}
{{- if and $seen (eq $wanted (dig "updatedReplicas" 0 $status | int)) (eq $wanted (dig "readyReplicas" 0 $status | int)) (eq $wanted (dig "replicas" 0 $status | int)) -}}
true
{{- end -}}
{{- end }}

{{/* "true" when the claim of the pod with this ordinal exists. Takes a component with "ordinal", and "volume" (default: data). */}}
{{- define "common.hasClaim" -}}
{{- $name := printf "%s-%s-%d" (default "data" .volume) (include "common.componentName" .) (int .ordinal) -}}
{{- if lookup "v1" "PersistentVolumeClaim" .context.Release.Namespace $name }}true{{ end -}}
{{- end }}

{{/* Refuses a CPU request of zero, and a limit below the request. Takes resources {cpu, cpuLimit}. */}}
{{- define "common.refuseCpu" -}}
{{- if lt (include "common.millicores" .cpu | int64) 1 -}}
{{- fail (printf "\n\nresources.cpu is %s, so a busy neighbouring pod could starve the server. Request 10m or more.\n" .cpu) -}}
{{- end -}}
{{- if and .cpuLimit (lt (include "common.millicores" .cpuLimit | int64) (include "common.millicores" .cpu | int64)) -}}
{{- fail (printf "\n\nresources.cpu requests %s, but the CPU limit is %s. Set cpuLimit to %s or more, or leave it empty.\n" .cpu .cpuLimit .cpu) -}}
{{- end -}}
{{- end }}

{{/* Refuses a volume too small for the server to start. Takes (dict "size" "10Gi" "path" "persistence.size" "least" "1Gi"). */}}
{{- define "common.refuseSmall" -}}
{{- if lt (include "common.mebibytes" .size | int64) (include "common.mebibytes" .least | int64) -}}
{{- fail (printf "\n\n%s is %s, too little for the server to start. Give it %s or more.\n" .path .size .least) -}}
{{- end -}}
{{- end }}

{{/*
The number of nodes of a component that have data: the running ones or, if none runs (after an uninstall, or while scaled to zero),
those whose claims exist. Takes a component with "most", its maximum number of nodes.
*/}}
{{- define "common.nodesWithData" -}}
{{- $live := include "common.live" . | fromJson -}}
{{- $now := dig "spec" "replicas" 0 $live | int -}}
{{- if eq $now 0 -}}
{{- range $ordinal := until (int .most) -}}
{{- if include "common.hasClaim" (merge (dict "ordinal" $ordinal) $) }}{{ $now = add1 $ordinal }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $now -}}
{{- end }}

{{/*
Refuses to scale a component below the number of nodes with data, unless scaleIn.confirmed says that the data has been moved off.
Takes a component with "replicas", "most", "title" ("Cassandra"), "why", a sentence, and "way", a sentence that says what to do.
*/}}
{{- define "common.refuseShrink" -}}
{{- $now := include "common.nodesWithData" . | int -}}
{{- if and (lt (int .replicas) $now) (not (dig "confirmed" false (.context.Values.scaleIn | default dict))) -}}
{{- fail (printf "\n\n%s has data on %d pods and cannot scale down to %d directly: %s %s\n" .title $now (int .replicas) .why .way) -}}
{{- end -}}
{{- end }}

{{/*
The server version that last wrote the data, or nothing if there is no data. Also nothing during an unfinished rollout: the new
version may never have run, and a rollback must remain possible. The server itself checks the data on its volume.
Takes the context, or a component whose claims hold the data.
*/}}
{{- define "common.dataVersion" -}}
{{- $part := hasKey . "context" | ternary . (dict "context" .) -}}
{{- $live := include "common.live" $part | fromJson -}}
{{- $status := dig "status" dict $live -}}
{{- $settled := and (gt (dig "readyReplicas" 0 $status | int) 0) (eq (dig "currentRevision" "" $status) (dig "updateRevision" "" $status)) -}}
{{- if and (or (not $live) $settled) (include "common.hasClaim" (merge (dict "ordinal" 0) $part)) -}}
{{- include "common.remembered" (dict "context" $part.context "key" "server-version") -}}
{{- end -}}
{{- end }}

{{/*
Refuses an older series (major.minor) of the server than the one that wrote the data. Takes a component with "title". With "why" and "way", two
sentences, these replace the message about unreadable data; "old" overrides the previous version.
*/}}
{{- define "common.refuseDowngrade" -}}
{{- $old := default (include "common.dataVersion" .) .old -}}
{{- $new := .context.Values.serverVersion -}}
{{- if $old -}}
{{- $series := regexFind "^[0-9]+[.][0-9]+" (trimPrefix "v" $old) -}}
{{- if semverCompare (printf "< %s.0-0" $series) $new -}}
{{- if .why }}{{ fail (printf "\n\n%s is %s and cannot be downgraded to %s: %s %s\n" .title $old $new .why .way) }}{{ end -}}
{{- fail (printf "\n\n%s %s cannot read data written by %s %s. Choose %s or newer, or install under another name and copy the data.\n" .title $new .title $old $series) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Refuses to skip a major version. Takes a component with "title"; "old" overrides the previous version. */}}
{{- define "common.refuseSkip" -}}
{{- $old := regexFind "^[0-9]+" (default (include "common.dataVersion" .) .old | trimPrefix "v") -}}
{{- $new := regexFind "^[0-9]+" (trimPrefix "v" .context.Values.serverVersion) -}}
{{- if and $old (gt (int $new) (add1 (int $old) | int)) -}}
{{- fail (printf "\n\n%s must be upgraded from %s to %s one major version at a time. Upgrade to major version %d first, and wait until all pods run it.\n" .title $old $new (add1 (int $old))) -}}
{{- end -}}
{{- end }}

{{/*
Refuses a value that differs from the one the data was created with. Takes (dict "context" $ "key" "racks" "value" 3 "path" "racks" "why" "…" );
the same key and value must be in "remember" of common.keptMetadata. "before" is the previous value if none is recorded yet.
*/}}
{{- define "common.refuseChange" -}}
{{- $old := include "common.remembered" . | default .before -}}
{{- if and $old (ne $old (toString .value)) -}}
{{- fail (printf "\n\n%s was %s when the data was created and cannot be changed to %v: %s\n" .path $old .value .why) -}}
{{- end -}}
{{- end }}

{{/*
Refuses to rename the objects of an existing release, since its servers would start without data. While any of them runs, also refuses
another cluster domain, in which servers and clients would not find each other. It lists what the chart creates in the
namespace: StatefulSets, or Deployments or Jobs. Takes the context, or (dict "context" $ "kind" "Deployment").
*/}}
{{- define "common.refuseMove" -}}
{{- $root := hasKey . "context" | ternary .context . -}}
{{- if $root.Release.IsUpgrade -}}
{{- $name := include "common.fullname" $root -}}
{{- $ready := 0 -}}
{{- $kind := default "StatefulSet" .kind -}}
{{- $why := ternary "it would run again, and the output of its jobs would be lost." "its data would remain under the previous name, and clients would not find it." (eq $kind "Job") -}}
{{- range dig "items" list (lookup (ternary "batch/v1" "apps/v1" (eq $kind "Job")) $kind $root.Release.Namespace "") -}}
{{- $labels := default dict .metadata.labels -}}
{{- $own := eq (get $labels "app.kubernetes.io/instance") $root.Release.Name | and (eq (get $labels "app.kubernetes.io/name") $root.Chart.Name) -}}
{{- $before := get $labels "app.kubernetes.io/part-of" -}}
{{- if and $own $before (ne $before $name) -}}
{{- fail (printf "\n\nThis release created %s and cannot be renamed to %s: %s Keep fullnameOverride as it was, or install again under the other name.\n" $before $name $why) -}}
{{- end -}}
{{- if $own }}{{ $ready = add $ready (dig "status" "readyReplicas" 0 . | int) }}{{ end -}}
{{- end -}}
{{- if gt (int $ready) 0 -}}
{{- $host := regexReplaceAll "^.*[.]svc[.]" (include "common.bound" (dict "context" $root "key" "host")) "" -}}
{{- include "common.refuseChange" (dict "context" $root "key" "cluster-domain" "before" $host "value" $root.Values.clusterDomain "path" "clusterDomain" "why" "servers and clients address each other by names in that domain. Install again with the other domain, and copy the data.") -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Refuses a change to the size or storage class of the claims: Kubernetes cannot change them through a StatefulSet. Takes the context, or a component
with "path", the key of the component's values ("broker").
*/}}
{{- define "common.refuseResize" -}}
{{- $part := hasKey . "context" | ternary . (dict "context" .) -}}
{{- $root := $part.context -}}
{{- $path := ternary (printf "%s.persistence.size" $part.path) "persistence.size" (hasKey $part "path") -}}
{{- $persistence := (default $root.Values $part.values).persistence -}}
{{- $wanted := $persistence.size -}}
{{- $live := include "common.live" $part | fromJson -}}
{{- range dig "spec" "volumeClaimTemplates" list $live -}}
{{- $size := dig "spec" "resources" "requests" "storage" "" . -}}
{{- if and (eq .metadata.name (default "data" $part.volume)) $size (ne $size $wanted) -}}
{{- fail (printf "\n\n%s is %s and cannot be changed to %s by an upgrade alone. Expand the claims first, then run `kubectl delete statefulset %s --cascade=orphan -n %s`, then upgrade.\n" $path $size $wanted (include "common.componentName" $part) $root.Release.Namespace) -}}
{{- end -}}
{{- $class := dig "spec" "storageClassName" "" . -}}
{{- if and (eq .metadata.name (default "data" $part.volume)) (ne $class (default "" $persistence.storageClass)) -}}
{{- fail (printf "\n\n%s was %q when the volumes were created and cannot be changed to %q: a volume cannot move to another storage class. Keep the value, or install under another name and copy the data.\n" (printf "%s.storageClass" (trimSuffix ".size" $path)) $class (default "" $persistence.storageClass)) -}}
{{- end -}}
{{- end -}}
{{- end }}
