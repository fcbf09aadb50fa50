#!/bin/sh
# Readiness: the server responds, reaches the others in cluster mode, and is in sync if it is a replica. Also reloads a changed ACL
# file, which the kubelet delivers about a minute after the change, and a renewed certificate.
set -eu
. /settings/lib.sh
now=$(sha256sum </auth/users.acl)
if [ "$now" != "$(cat /tmp/users.loaded 2>/dev/null)" ]; then
  ask 127.0.0.1 ACL LOAD >/dev/null
  echo "$now" >/tmp/users.loaded
fi
if [ -e /tls/server.pem ] && [ "$(cksum </tls/server.pem)" != "$(cat /tmp/certificate.loaded 2>/dev/null)" ]; then
  now=$(cksum </tls/server.pem)
  ! ask 127.0.0.1 CONFIG SET tls-cert-file /tls/server.pem >/dev/null || echo "$now" >/tmp/certificate.loaded
fi
[ "$(ask 127.0.0.1 PING)" = PONG ]
[ "$TOPOLOGY" != cluster ] || [ "$(ask 127.0.0.1 CLUSTER INFO | fact cluster_state)" = ok ]
facts=$(ask 127.0.0.1 INFO replication)
[ "$(printf '%s\n' "$facts" | fact role)" = master ] || [ "$(printf '%s\n' "$facts" | fact master_link_status)" = up ]
