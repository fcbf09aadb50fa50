{{- define "kafka.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- include "common.refuseDowngrade" (dict "context" . "title" "Kafka") -}}
{{- include "common.refuseSkip" (dict "context" . "title" "Kafka") -}}
{{- $wanted := int .Values.replicas -}}
{{- $controllers := int .Values.controllers -}}
{{- if and (eq $controllers 0) (eq $wanted 2) -}}
{{- fail "\n\nreplicas must be 1, or at least 3: two controllers would have no majority once one is lost.\n" -}}
{{- end -}}
{{- if and $controllers (lt $wanted 3) -}}
{{- fail (printf "\n\nWith %d dedicated controllers, replicas is %d but must be at least 3: each record has three replicas. Set controllers to 0 for one broker.\n" $controllers $wanted) -}}
{{- end -}}
{{- $part := dict "context" . "replicas" $wanted "most" 30 -}}
{{- $now := include "common.nodesWithData" $part | int -}}
{{- if and (gt $now $wanted) (lt $wanted 3) -}}
{{- fail (printf "\n\nKafka keeps replicas of its data on %d brokers and cannot scale down to %d: the data on the removed brokers would be lost, and the controllers would have no majority. Keep %d brokers, or install under another name and copy the topics.\n" $now $wanted $now) -}}
{{- end -}}
{{- include "common.refuseShrink" (merge (dict "title" "Kafka" "why" "the data on the removed brokers would be lost." "way" "Move it off first: the portal does so when you scale, and README.md describes the manual steps.") $part) -}}
{{- $before := include "common.remembered" (dict "context" . "key" "controllers") -}}
{{- if and $before (ne $before (toString $controllers)) (or (eq $controllers 0) (eq $before "0") (lt $controllers (int $before))) -}}
{{- fail (printf "\n\ncontrollers was %s when the data was created and cannot be changed to %d: the quorum that holds the topic metadata would be lost. The only supported change is from 3 to 5. Set controllers to %s, or install under another name and copy the topics.\n" $before $controllers $before) -}}
{{- end -}}
{{- range $name, $_ := .Values.settings.extra -}}
{{- if or (has $name (list "process.roles" "node.id" "broker.id" "broker.rack" "listeners" "advertised.listeners" "log.dir" "log.dirs" "super.users" "authorizer.class.name" "inter.broker.listener.name" "listener.security.protocol.map")) (hasPrefix "controller." $name) (hasPrefix "sasl." $name) (hasPrefix "ssl." $name) (hasPrefix "listener.name." $name) -}}
{{- fail (printf "\n\nsettings.extra must not contain %s: the chart manages it.\n" $name) -}}
{{- end -}}
{{- end -}}
{{- range .Values.settings.jvmOptions -}}
{{- if regexMatch "^-XX:.Use(Serial|Parallel|G1|Z|Shenandoah)GC$" . }}{{ fail (printf "\n\nsettings.jvmOptions has %s, but the chart chooses the garbage collector.\n" .) }}{{ end -}}
{{- if regexMatch "^-Xm[sx]" . }}{{ fail (printf "\n\nsettings.jvmOptions has %s. Set the heap size in settings.heap instead.\n" .) }}{{ end -}}
{{- end -}}
{{- $seen := dict .Values.auth.username true "node" true -}}
{{- range include "kafka.users" . | fromJsonArray | rest -}}
{{- if or (hasKey $seen .name) (hasKey $seen .suffix) }}{{ fail (printf "\n\nusers names %s, which already exists. User names must be unique, and %s and node are taken.\n" .name $.Values.auth.username) }}{{ end -}}
{{- if and .may (or .access (not .topics)) }}{{ fail (printf "\n\nThe user %s has may, which needs topics and replaces access.\n" .name) }}{{ end -}}
{{- $_ := set $seen .suffix true -}}
{{- end -}}
{{- $seen = dict -}}
{{- range .Values.topics.declared -}}
{{- if hasKey $seen .name }}{{ fail (printf "\n\ntopics.declared names %s twice.\n" .name) }}{{ end -}}
{{- if gt (int (default 1 .replicas)) $wanted }}{{ fail (printf "\n\nThe topic %s asks for %d replicas, but the number of brokers is %d. Use fewer replicas or more brokers.\n" .name (int .replicas) $wanted) }}{{ end -}}
{{- $_ := set $seen .name true -}}
{{- end -}}
{{- if not .Values.tls.required -}}
{{- if .Values.tls.requiredInside }}{{ fail "\n\ntls.requiredInside needs tls.required.\n" }}{{ end -}}
{{- if eq .Values.service.type "LoadBalancer" }}{{ fail "\n\nLoad balancers need tls.required.\n" }}{{ end -}}
{{- end -}}
{{- with include "kafka.publicHosts" . | fromJsonArray }}{{ if lt (len .) $wanted -}}
{{- fail (printf "\n\nOnly %d of %d brokers would have a public address. First set service.loadBalancers to %d, and make the service public again.\n" (len .) $wanted $wanted) -}}
{{- end }}{{ end -}}
{{- if .Values.tls.enabled }}{{ include "common.refuseMissing" (dict "context" . "value" "tls.secret" "secret" .Values.tls.secret "keys" (list "tls.crt" "tls.key")) }}{{ end -}}
{{- if and .Values.external.enabled (gt (add (int .Values.external.firstNodePort) $wanted -1) 65535) -}}
{{- fail (printf "\n\nexternal.firstNodePort is %d: with %d brokers the last port would be above 65535.\n" (int .Values.external.firstNodePort) $wanted) -}}
{{- end -}}
{{- if and .Values.standby.follow (not (and .Values.standby.allowed .Values.standby.source.host)) -}}
{{- fail "\n\nstandby.follow needs standby.allowed, and the external.host of the source as standby.source.host.\n" -}}
{{- end -}}
{{- include "common.refuseResize" . -}}
{{- if $controllers -}}
{{- include "common.refuseResize" (dict "context" . "component" "controller" "values" .Values.controller "path" "controller") -}}
{{- end -}}
{{- end }}
