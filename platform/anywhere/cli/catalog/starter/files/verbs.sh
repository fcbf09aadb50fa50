#!/bin/sh
# verbs.sh VERB: what the portal and the conformance suite ask of the server. /binding has its address and a login.
set -eu

ask() {
  REDISCLI_AUTH=$(cat /binding/password) timeout 5 valkey-cli -e -h "$(cat /binding/host)" -p "$(cat /binding/port)" \
    --user "$(cat /binding/username)" "$@"
}

case $1 in
  probe)
    ask set "anywhere:probe:$$" written ex 60 >/dev/null
    [ "$(ask getdel "anywhere:probe:$$")" = written ] || { echo "The server does not return what was written." >&2; exit 1; }
    ;;
  write)
    number=$FIRST
    while ask sadd anywhere:ledger "$number" >/dev/null; do
      echo "$number"
      number=$((number + 1))
      sleep 0.1
    done
    exit 1
    ;;
  read) ask smembers anywhere:ledger ;;
  *) echo "There is no verb $1." >&2; exit 2 ;;
esac
