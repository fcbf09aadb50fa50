#!/bin/sh
# s3.sh COMMAND…: starts an S3 server once two of the three filers work. SeaweedFS 4.48 replaces its list of filers with those that
# run at its start, and asks again only every five minutes: a server that found one filer would fail with that filer's node.
set -eu
trap 'exit 143' TERM

working() {
  for address in $(echo "$FILER" | tr , ' '); do
    if curl -sf -o /dev/null --max-time 3 "http://$address/healthz"; then echo "$address"; fi
  done
}

echo "waiting for two filers"
until [ "$(working | wc -l)" -ge 2 ]; do sleep 2; done
exec "$@"
