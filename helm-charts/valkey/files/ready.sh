#!/bin/sh
# Readiness: the server responds, reaches the others in cluster mode, and is in sync if it is a replica. Also reloads a changed ACL
# file, which the kubelet delivers about a minute after the change.
set -eu
. /settings/lib.sh
now=$(sha256sum </auth/users.acl)
if [ "$now" != "$(cat /tmp/users.loaded 2>/dev/null)" ]; then
  ask 127.0.0.1 ACL LOAD >/dev/null
  echo "$now" >/tmp/users.loaded
fi
[ "$(ask 127.0.0.1 PING)" = PONG ]
[ "$TOPOLOGY" != cluster ] || [ "$(ask 127.0.0.1 CLUSTER INFO | fact cluster_state)" = ok ]
facts=$(ask 127.0.0.1 INFO replication)
[ "$(printf '%s\n' "$facts" | fact role)" = master ] || [ "$(printf '%s\n' "$facts" | fact master_link_status)" = up ]
