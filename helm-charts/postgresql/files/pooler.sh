#!/bin/bash
# Runs PgBouncer, and has it read a renewed certificate.
set -u
settings=/etc/postgresql/conf/pgbouncer.ini certificate=/var/run/postgresql/server.pem pooler=''
# At TERM it would wait until all clients have left; QUIT ends it with the server.
trap 'kill -QUIT "$pooler" 2>/dev/null; exit' TERM INT
while grep -q $certificate $settings && [ ! -s $certificate ]; do sleep 0.2; done
loaded=$(cksum $certificate 2>&1)
pgbouncer $settings & pooler=$!
while kill -0 $pooler 2>/dev/null; do
  sleep 5 & wait $!
  [ "$(cksum $certificate 2>&1)" = "$loaded" ] || { loaded=$(cksum $certificate); kill -HUP $pooler; }
done
exit 1
