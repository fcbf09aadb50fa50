#!/bin/sh
# names.sh begin: creates the file that server and sentinel mount as /etc/hosts. names.sh: keeps the other pods' addresses in it current.
# Both resolve a name on every connection and block until they have the result. If DNS stops responding, as it may when a node is
# lost, a sentinel would detect the stall and start no failover for 30 seconds (TILT mode).
set -u
. /settings/lib.sh
file=/names/hosts
own() { printf '127.0.0.1 localhost\n::1 localhost\n%s %s %s\n' "$POD_IP" "$me" "$HOSTNAME"; }
asked() { getent -s dns ahosts "$1" | awk 'NR == 1 {print $1}'; }
# An address is kept while DNS does not respond. It is dropped if the lookup fails while another lookup succeeds.
found() {
  local address
  address=$(asked "$1")
  if [ -n "$address" ]; then echo "$address $1"; elif [ -z "$(asked "$me")" ]; then sed -n "/ $1 *$/p" $file; fi
}

if [ "${1:-}" = begin ]; then own >$file; exit; fi
was=
while :; do
  sleep 2 || :
  now=$(
    own
    number=0
    while [ $number -lt "$(nodes)" ]; do
      name=${HOSTNAME%-*}-$number.$DOMAIN number=$((number + 1))
      [ "$name" = "$me" ] || found "$name"
    done
  )
  # Written in place, since a replaced file would not be visible through the mount, and at a fixed length, so that no reader finds
  # it empty.
  [ "$now" = "$was" ] || printf '%-9000s\n' "$now" 1<>$file
  was=$now
done
