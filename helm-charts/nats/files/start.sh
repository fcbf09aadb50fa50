#!/bin/sh
# Starts the server, and has it load its users and its certificate again whenever they change.
loaded() { cat /auth/users.conf /tls/server.pem 2>/dev/null | md5sum; }
before=$(loaded)
while sleep 2; do
  now=$(loaded)
  [ "$now" = "$before" ] || { kill -HUP $$ && before=$now; }
done &
exec nats-server --config /settings/nats.conf
