{{- define "cassandra.adminPassword" -}}
{{- $rotated := include "common.rotated" (dict "context" . "key" "auth.adminPassword" "password" "") -}}
{{- or $rotated (include "common.secretValue" (dict "context" . "key" "admin-password" "given" .Values.auth.adminPassword "fixed" "auth.adminPassword")) -}}
{{- end }}

{{/* Only the superuser can change its password, so the Job needs the one before. Several are kept, since a Job may have failed. */}}
{{- define "cassandra.formerAdminPasswords" -}}
{{- $kept := dig "data" dict (include "common.kept" . | fromJson) -}}
{{- $known := cat (get $kept "admin-password" | b64dec) (get $kept "former-admin-passwords" | default "" | b64dec) | splitList " " -}}
{{- $former := without $known "" (include "cassandra.adminPassword" .) -}}
{{- slice $former 0 (min 5 (len $former)) | join " " -}}
{{- end }}

{{/* kit.users. To the kit, keyspaces are databases, and the main one is auth.database. */}}
{{- define "cassandra.users" -}}
{{- $_ := set .Values.auth "database" .Values.keyspace -}}
{{- include "kit.users" . -}}
{{- end }}

{{/* The lines that files/declare.py reads, in the kit's format. */}}
{{- define "cassandra.declarations" -}}
{{- $users := include "cassandra.users" . | fromJsonArray -}}
{{- range include "kit.databases" . | fromJsonArray }}{{ println "database" . }}{{ end -}}
{{- range $user := $users -}}
{{- range $login, $password := .logins }}{{ println "login" $login $password $user.name $user.access $user.database }}{{ end -}}
{{- end -}}
{{- end }}

{{/* Namespace and name: rings with different cluster names never merge, whatever address a pod gets. */}}
{{- define "cassandra.clusterName" -}}
{{- default (printf "%s/%s" .Release.Namespace (include "common.fullname" .)) .Values.clusterName -}}
{{- end }}

{{/* The replication factor: three, or the number of nodes if there are fewer. */}}
{{- define "cassandra.copies" -}}
{{- min 3 (int .Values.replicas) -}}
{{- end }}

{{- define "cassandra.heap" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int64 -}}
{{- default (printf "%dM" (min (div $memory 2) (sub $memory 384) 31744)) .Values.settings.heap | upper -}}
{{- end }}

{{/* cassandra.yaml without the addresses, which the start script adds. Nothing here may depend on the number of nodes. */}}
{{- define "cassandra.configuration" -}}
{{- $own := dict
  "cluster_name" (include "cassandra.clusterName" .)
  "num_tokens" 16
  "allocate_tokens_for_local_replication_factor" 3
  "partitioner" "org.apache.cassandra.dht.Murmur3Partitioner"
  "endpoint_snitch" "GossipingPropertyFileSnitch"
  "authenticator" "PasswordAuthenticator"
  "authorizer" "CassandraAuthorizer"
  "role_manager" "CassandraRoleManager"
  "data_file_directories" (list "/var/lib/cassandra/data")
  "commitlog_directory" "/var/lib/cassandra/commitlog"
  "hints_directory" "/var/lib/cassandra/hints"
  "saved_caches_directory" "/var/lib/cassandra/saved_caches"
  "cdc_raw_directory" "/var/lib/cassandra/cdc_raw"
  "commitlog_sync" .Values.settings.commitLog
  "storage_port" 7000
  "start_native_transport" true
  "native_transport_port" 9042
  "rpc_address" "0.0.0.0"
  "storage_compatibility_mode" "NONE"
-}}
{{- $window := eq .Values.settings.commitLog "group" | ternary (dict "commitlog_sync_group_window" "15ms") (dict "commitlog_sync_period" "10s") -}}
{{- /* With this network authorizer, the open connections of a closed login are refused too. */ -}}
{{- $defaults := dict
  "network_authorizer" "CassandraNetworkAuthorizer"
  "disk_failure_policy" "die"
  "commit_failure_policy" "die"
  "internode_compression" "dc"
  "materialized_views_enabled" false
  "sasi_indexes_enabled" false
-}}
{{- if include "common.hasTls" . -}}
{{- /* Cassandra looks for a renewed file every ten minutes. */ -}}
{{- $_ := set $defaults "client_encryption_options" (dict "enabled" true "optional" true "keystore" "/tls/server.pem" "ssl_context_factory" (dict "class_name" "org.apache.cassandra.security.PEMBasedSslContextFactory")) -}}
{{- end -}}
{{- toYaml (merge (dict) $own $window .Values.settings.extra $defaults) -}}
{{- end }}

{{- define "cassandra.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- $part := dict "context" . "title" "Cassandra" "replicas" .Values.replicas "most" 30 -}}
{{- $live := include "common.live" . | fromJson -}}
{{- $now := include "common.nodesWithData" $part | int -}}
{{- $wanted := int .Values.replicas -}}
{{- $name := include "common.fullname" . -}}
{{- include "common.refuseDowngrade" $part -}}
{{- include "common.refuseSkip" $part -}}
{{- include "common.refuseResize" . -}}
{{- $moving := "Each server has stored it on disk and would fail to start. Install with the other value under another name and copy the tables." -}}
{{- include "common.refuseChange" (dict "context" . "key" "racks" "value" (int .Values.racks) "path" "racks" "why" $moving) -}}
{{- include "common.refuseChange" (dict "context" . "key" "datacenter" "value" .Values.datacenter "path" "datacenter" "why" $moving) -}}
{{- include "common.refuseChange" (dict "context" . "key" "cluster-name" "value" (include "cassandra.clusterName" .) "path" "clusterName" "why" $moving) -}}
{{- include "common.refuseChange" (dict "context" . "key" "username" "value" .Values.auth.username "path" "auth.username" "why" "the previous user would remain, with all its permissions. Keep the value, and add another user to users.") -}}
{{- include "common.refuseChange" (dict "context" . "key" "keyspace" "value" .Values.keyspace "path" "keyspace" "why" "the tables would stay in the previous keyspace. Keep the value, and add another keyspace to databases.") -}}
{{- if and (gt (int .Values.racks) 1) (semverCompare "<1.35.0-0" .Capabilities.KubeVersion.Version) -}}
{{- fail (printf "\n\nracks: 3 needs Kubernetes 1.35 or later, which labels pods with their zone; this cluster has %s. Choose racks: 1.\n" .Capabilities.KubeVersion.Version) -}}
{{- end -}}
{{- if lt $wanted (int .Values.racks) -}}
{{- fail (printf "\n\nracks: 3 needs three servers or more, one in each zone. Choose replicas: 3, or racks: 1.\n") -}}
{{- end -}}
{{- if lt $wanted (min 3 $now | int) -}}
{{- fail (printf "\n\nCassandra has %d replicas of every row and cannot scale down to %d servers, which could not hold them. Keep %d servers, or install under another name and copy the tables.\n" (min 3 $now | int) $wanted (min 3 $now | int)) -}}
{{- end -}}
{{- if and (gt $now 0) (lt $now 3) (gt $wanted (add1 $now | int)) -}}
{{- fail (printf "\n\nUp to three servers, add one server at a time so that it receives its replicas: scale from %d to %d first, then run `kubectl -n %s exec %s-0 -- bash /settings/ring.sh grow %d`.\n" $now (add1 $now | int) .Release.Namespace $name (add1 $now | int)) -}}
{{- end -}}
{{- include "common.refuseShrink" (merge (dict
  "why" "The data on the removed servers would be lost."
  "way" (printf "First run `kubectl -n %s exec POD -- bash /settings/ring.sh leave %d` on each of them, the last one first; then upgrade with scaleIn.confirmed true, and delete their claims." .Release.Namespace $wanted)) $part) -}}
{{- if and (not $live) (gt $now 0) -}}
{{- if not (include "common.hasClaim" (dict "context" . "ordinal" 0)) -}}
{{- fail (printf "\n\nThe claim data-%s-0 is missing, but other servers of the ring still have theirs. Server 0 would start a second ring. Restore that claim, or install under another name.\n" $name) -}}
{{- end -}}
{{- if and (empty (dig "data" dict (include "common.kept" . | fromJson))) (empty (include "common.rotated" (dict "context" . "key" "auth.adminPassword" "password" .Values.auth.adminPassword))) -}}
{{- fail (printf "\n\nData exists under this name, but the Secret %s with its superuser password is missing. Set the password in auth.adminPassword, or delete the claims data-%s-0 … to start over.\n" (include "common.keptName" .) $name) -}}
{{- end -}}
{{- end -}}
{{- if lt (include "common.mebibytes" .Values.resources.memory | int) 640 -}}
{{- fail (printf "\n\nresources.memory is %s, and a server needs at least 640Mi.\n" .Values.resources.memory) -}}
{{- end -}}
{{- if has .Values.auth.username (list "cassandra" "admin") -}}
{{- fail (printf "\n\nauth.username is %s, a role that already exists. Choose another name.\n" .Values.auth.username) -}}
{{- end -}}
{{- range include "cassandra.users" . | fromJsonArray -}}
{{- if eq (print .name "_b") $.Values.auth.username -}}
{{- fail (printf "\n\nThe second login of the user %s would have the name of the main user. Choose another name.\n" .name) -}}
{{- end -}}
{{- end -}}
{{- if hasPrefix "system" .Values.keyspace -}}
{{- fail (printf "\n\nkeyspace is %s: names that begin with system are reserved by Cassandra. Choose another name.\n" .Values.keyspace) -}}
{{- end -}}
{{- range .Values.settings.jvmOptions -}}
{{- if regexMatch "^-Xm[sx]" . }}{{ fail (printf "\n\nsettings.jvmOptions has %s. Set the heap size in settings.heap instead.\n" .) }}{{ end -}}
{{- end -}}
{{- $heap := include "cassandra.heap" . -}}
{{- if gt (add (include "common.mebibytes" (printf "%si" $heap) | int) 256) (include "common.mebibytes" .Values.resources.memory | int) -}}
{{- fail (printf "\n\nsettings.heap is %s and resources.memory %s. A server needs at least 256Mi in addition to its heap: lower the heap, or raise the memory.\n" .Values.settings.heap .Values.resources.memory) -}}
{{- end -}}
{{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" "1Gi") -}}
{{- range $option, $_ := .Values.settings.extra -}}
{{- if or (has $option (list "cluster_name" "num_tokens" "initial_token" "partitioner" "endpoint_snitch" "authenticator" "authorizer" "role_manager" "seed_provider" "rpc_address" "listen_interface" "rpc_interface" "storage_port" "ssl_storage_port" "native_transport_port" "start_native_transport" "storage_compatibility_mode" "auto_bootstrap")) (hasPrefix "commitlog_sync" $option) (hasPrefix "allocate_tokens" $option) (hasSuffix "_directory" $option) (hasSuffix "_directories" $option) (hasSuffix "listen_address" $option) (hasPrefix "broadcast" $option) -}}
{{- fail (printf "\n\nsettings.extra must not contain %s: the chart manages it.\n" $option) -}}
{{- end -}}
{{- end -}}
{{- end }}
