#!/bin/sh
# single.sh COMMAND…: starts the single server, and has it read changed users and keys without a restart.
set -eu
mounted=/etc/seaweedfs/identities.json
folder=/tmp/identities

# SeaweedFS 4.48 keeps an identity that has left its file, so each former one stays there, without a key.
write_identities() {
  cat $mounted >$folder/seen
  names=$(grep -o '"name":"[^"]*"' $folder/seen)
  former=$(grep -o '"name":"[^"]*"' $folder/all.json | grep -vxF "$names" | sed 's/.*/,{&,"disabled":true}/')
  { sed 's/]}$//' $folder/seen; echo "$former]}"; } >$folder/new
  mv $folder/new $folder/all.json
}

rm -rf $folder
mkdir -m 700 $folder
: >$folder/all.json
write_identities
(
  set +e
  while sleep 2; do
    # A server that is still starting would ignore the signal.
    if ! cmp -s $mounted $folder/seen && curl -s -o /dev/null --max-time 5 http://127.0.0.1:8333/healthz; then
      write_identities
      kill -HUP $$
    fi
  done
) &
exec "$@"
