#!/bin/sh
# ledger.sh write|read: the client of the conformance suite.
cd /binding || exit
cli() {
  [ ! -e ca.crt ] || set -- --tls --cacert ca.crt -p 6380 "$@"
  REDISCLI_AUTH=$(cat password) valkey-cli -t 2 -h "$(cat host)" --user "$(cat username)" --no-auth-warning "$@"
}
case $1 in
write) # A write counts once a replica has it too, in a plan that has replicas.
  [ -e sentinel.nodes ] && least=1 || least=0
  answer=$(printf 'SADD ledger %s\nWAIT %s 2000\n' "$FIRST" "$least" | cli | tr '\n' ' ')
  case $answer in "1 "[$least-9]" ") echo "$FIRST" ;; *) echo "$answer" >&2; exit 1 ;; esac
  ;;
read) cli -e SMEMBERS ledger ;;
esac
