#!/bin/sh
# ledger.sh write|read: the client of the conformance suite. Each number is the name and the content of an object.
set -e
cd /binding
echo "user = \"$(cat access-key-id):$(cat secret-access-key)\"" >"/tmp/$1"
login=/tmp/$1 bucket=$(cat tls-endpoint 2>/dev/null || cat endpoint)/$(cat bucket)
[ ! -e ca.crt ] || echo "cacert = /binding/ca.crt" >>"$login"
s3() { curl -fsS --fail-early -K "$login" --aws-sigv4 aws:amz:us-east-1:s3 -H "x-amz-content-sha256: UNSIGNED-PAYLOAD" --connect-timeout 2 "$@"; }
case $1 in
write)
  echo "$FIRST" >/tmp/number
  s3 -T /tmp/number "$bucket/$FIRST"
  cat /tmp/number
  ;;
read)
  while s3 -o /tmp/page "$bucket?list-type=2&start-after=${last:-0}"; do
    keys=$(grep -o '<Key>[0-9][0-9]*' /tmp/page | cut -c 6-) && [ "$keys" ] || exit 0
    last=$(echo "$keys" | tail -n 1)
    echo "$keys" | sed "s|.*|url = $bucket/&|" | s3 -K -
  done
  exit 1
  ;;
esac
