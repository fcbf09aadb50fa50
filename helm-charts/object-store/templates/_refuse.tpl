{{/* Refuses what cannot work or would lose objects, before anything is touched. */}}
{{- define "objectStore.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- $single := include "objectStore.single" . -}}
{{- $volumes := int .Values.volume.replicas -}}
{{- $copies := int .Values.copies -}}
{{- if and $single (or (gt (int .Values.filer.replicas) 0) (gt (int .Values.master.replicas) 0)) -}}
{{- fail "\n\nvolume.replicas is 0, so one server runs all components, and filer.replicas and master.replicas must be 0 too. For several servers, use plans/standard.yaml.\n" -}}
{{- end -}}
{{- if and (not $single) (or (lt (int .Values.filer.replicas) 1) (lt (int .Values.master.replicas) 1)) -}}
{{- fail "\n\nVolume servers need masters and a filer: set master.replicas and filer.replicas to 3, as plans/standard.yaml does.\n" -}}
{{- end -}}
{{- if and $single (gt (int .Values.replicas) 1) -}}
{{- fail "\n\nreplicas must be 1 when there are no volume servers: one server runs all components. For several servers, use plans/standard.yaml.\n" -}}
{{- end -}}
{{- if and $single (gt $copies 1) -}}
{{- fail "\n\ncopies must be 1 when there are no volume servers: there is only one disk. For more copies, use plans/standard.yaml.\n" -}}
{{- end -}}
{{- if and (not $single) (lt $volumes $copies) -}}
{{- fail (printf "\n\nEvery object is kept on %d volume servers, so volume.replicas cannot be %d. Use %d or more; with %d, the store keeps working when one is lost.\n" $copies $volumes $copies (add1 $copies)) -}}
{{- end -}}
{{- if and (eq .Values.apart "zones") (semverCompare "< 1.35.0-0" .Capabilities.KubeVersion.Version) -}}
{{- fail (printf "\n\napart: zones needs Kubernetes 1.35 or later, which labels pods with their zone; this cluster has %s. Set apart to servers.\n" .Capabilities.KubeVersion.Version) -}}
{{- end -}}
{{- if and .Values.ingress.enabled (not .Values.ingress.host) -}}
{{- fail "\n\ningress.enabled needs ingress.host, the host name that clients use for the object store.\n" -}}
{{- end -}}
{{- $buckets := dict -}}
{{- range .Values.buckets -}}
{{- if hasKey $buckets .name }}{{ fail (printf "\n\nbuckets has %s twice. Name each bucket once.\n" .name) }}{{ end -}}
{{- $_ := set $buckets .name true -}}
{{- end -}}
{{- if not (first .Values.users).buckets -}}
{{- fail "\n\nThe first entry of users needs buckets: users that name none get those.\n" -}}
{{- end -}}
{{- $users := dict -}}
{{- range $name, $login := .Values.logins }}{{ if ($login).app }}{{ $_ := set $users $name true }}{{ end }}{{ end -}}
{{- $keys := dict -}}
{{- range $user := .Values.users -}}
{{- if has $user.name (list "admin" "server" "master" "volume" "filer" "buckets") }}{{ fail (printf "\n\nThe user name %s is reserved by the object store. Choose another name.\n" $user.name) }}{{ end -}}
{{- if hasKey $users $user.name }}{{ fail (printf "\n\nusers has %s twice. Name each user once.\n" $user.name) }}{{ end -}}
{{- $_ := set $users $user.name true -}}
{{- with $user.accessKeyId -}}
{{- if hasKey $keys . }}{{ fail (printf "\n\nThe users %s and %s have the same accessKeyId. Each needs its own.\n" (get $keys .) $user.name) }}{{ end -}}
{{- $_ := set $keys . $user.name -}}
{{- end -}}
{{- range $user.buckets -}}
{{- if not (hasKey $buckets .) }}{{ fail (printf "\n\nThe user %s names the bucket %s, which is not in buckets. Add it there, or remove it from the user.\n" $user.name .) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $minimum := dict "resources" .Values.resources -}}
{{- if not $single }}{{ $minimum = dict "resources" .Values.resources "volume.resources" .Values.volume.resources "filer.resources" .Values.filer.resources }}{{ end -}}
{{- if and (gt (int .Values.filer.replicas) 1) (lt (include "common.mebibytes" .Values.etcd.resources.memory | int64) 128) -}}
{{- fail (printf "\n\netcd.resources.memory is %s, too little for etcd. Give it 128Mi or more.\n" .Values.etcd.resources.memory) -}}
{{- end -}}
{{- range $path, $resources := $minimum -}}
{{- if lt (include "common.mebibytes" $resources.memory | int64) 192 }}{{ fail (printf "\n\n%s.memory is %s, too little for SeaweedFS to start. Give it 192Mi or more.\n" $path $resources.memory) }}{{ end -}}
{{- end -}}
{{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" "1Gi") -}}
{{- if not $single }}{{ include "common.refuseSmall" (dict "size" .Values.volume.persistence.size "path" "volume.persistence.size" "least" "1Gi") }}{{ end -}}
{{- if include "objectStore.growing" . -}}
{{- if ne (int .Values.filer.replicas) 3 }}{{ fail "\n\nOne server can become several only with filer.replicas: 3, as plans/standard.yaml has it.\n" }}{{ end -}}
{{- $had := (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" (include "common.fullname" .))).spec.resources.requests.storage -}}
{{- if lt (mul $volumes (include "objectStore.disk" . | int64)) (mul $copies (include "common.mebibytes" $had | int64)) -}}
{{- fail (printf "\n\n%d volume servers with %s each may have no room for %d copies of the single server's %s. Raise volume.persistence.size or volume.replicas.\n" $volumes .Values.volume.persistence.size $copies $had) -}}
{{- end -}}
{{- end -}}
{{- if has (include "common.remembered" (dict "context" . "key" "layout")) (list "growing" "replicated") -}}
{{- if $single -}}
{{- fail "\n\nThis object store has several servers and cannot be changed to one server: the objects would not be found. Install under another name and copy the objects, for example with `rclone sync`.\n" -}}
{{- end -}}
{{- include "common.refuseChange" (dict "context" . "key" "copies" "value" .Values.copies "path" "copies" "why" "the stored objects have that many copies. Install under another name and copy the objects.") -}}
{{- include "common.refuseChange" (dict "context" . "key" "apart" "value" .Values.apart "path" "apart" "why" "the stored objects are placed according to it. Install under another name and copy the objects.") -}}
{{- end -}}
{{- if $single -}}
{{- include "common.refuseDowngrade" (dict "context" . "title" "SeaweedFS") -}}
{{- include "common.refuseSkip" (dict "context" . "title" "SeaweedFS") -}}
{{- include "common.refuseResize" . -}}
{{- else -}}
{{- include "common.refuseDowngrade" (dict "context" . "component" "filer" "volume" "names" "title" "SeaweedFS") -}}
{{- include "common.refuseSkip" (dict "context" . "component" "filer" "volume" "names" "title" "SeaweedFS") -}}
{{- include "common.refuseResize" (dict "context" . "component" "filer" "values" (dict "persistence" .Values.persistence) "volume" "names") -}}
{{- include "common.refuseResize" (dict "context" . "component" "volume" "values" .Values.volume "path" "volume" "volume" "objects") -}}
{{- include "common.refuseResize" (dict "context" . "component" "master" "values" .Values.master "path" "master" "volume" "master") -}}
{{- include "common.refuseShrink" (dict "context" . "component" "volume" "volume" "objects" "replicas" $volumes "most" 50 "title" "The object store" "why" "the data on the removed volume servers would be lost." "way" (printf "The portal moves it off first. By hand: run `sh /etc/anywhere/leave.sh` in each pod to be removed, the last one first, then set scaleIn.confirmed for the change that lowers volume.replicas to %d." $volumes)) -}}
{{- include "common.refuseShrink" (dict "context" . "component" "filer" "volume" "names" "replicas" .Values.filer.replicas "most" 3 "title" "The filers' etcd" "why" "a single filer cannot read it." "way" "Keep filer.replicas at 3, or install under another name and copy the objects.") -}}
{{- $masters := include "common.nodesWithData" (dict "context" . "component" "master" "volume" "master" "most" 3) | int -}}
{{- if and $masters (ne $masters (int .Values.master.replicas)) -}}
{{- fail (printf "\n\nmaster.replicas was %d when the masters elected their first leader and cannot be changed to %d. Keep the value, or install under another name and copy the objects.\n" $masters (int .Values.master.replicas)) -}}
{{- end -}}
{{- end -}}
{{- end }}
