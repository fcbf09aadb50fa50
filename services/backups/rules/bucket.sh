#!/bin/sh
# Reaches the bucket with the variables of rules/bucket.py. After a failure, the last line says why.
#   bucket.sh trial       writes, reads and deletes one object, lists the bucket, and prints the region that it has accepted
#   bucket.sh put KEY     stores /data/content
#   bucket.sh get PREFIX  prints each object with this prefix, and a line break
#   bucket.sh wait        keeps the pod running for a get
set -u
if [ -n "${CA_CERTIFICATES:-}" ]; then
  { cat "${CURL_CA_BUNDLE:-/etc/ssl/certs/ca-certificates.crt}"; echo "$CA_CERTIFICATES"; } >/tmp/authorities
  export CURL_CA_BUNDLE=/tmp/authorities
fi

element() { tr -d '\n' </tmp/body | sed -n "s|.*<$1>\([^<]*\)</$1>.*|\1|p"; }
fail() { echo "Could not $1: $2" | cut -c-450 >&2; exit 1; }
refusal() { echo "status $code$(element Code | sed 's/^/, /')$(element Message | sed 's/^/: /')"; }
send() { curl --silent --show-error --connect-timeout 10 --speed-time 10 --retry 3 --write-out '%{http_code}' --output /tmp/body "$@" 2>/tmp/error; }
unanswered() { fail "$what" "$(grep '^curl: ' /tmp/error | tail -n 1)"; }

assume_role() {
  what="assume the role" sts=https://sts.$REGION.amazonaws.com
  case $REGION in cn-*) sts=$sts.cn ;; esac
  code=$(send --data "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleSessionName=anywhere" --data-urlencode "RoleArn=$AWS_ROLE_ARN" \
    --data-urlencode "WebIdentityToken@$AWS_WEB_IDENTITY_TOKEN_FILE" "$sts/") || unanswered
  [ "$code" = 200 ] || fail "$what" "$(refusal)"
  AWS_ACCESS_KEY_ID=$(element AccessKeyId) AWS_SECRET_ACCESS_KEY=$(element SecretAccessKey) session=$(element SessionToken)
}

# Prints options of curl.
login() {
  printf '%s:%s\n' "$AWS_ACCESS_KEY_ID" "$AWS_SECRET_ACCESS_KEY" | sed 's/[\\"]/\\&/g; s/.*/user = "&"/'
  [ -z "${session:-}" ] || echo "header = \"x-amz-security-token: $session\""
}

# Takes what it does in words, the path in the bucket, and curl's options. The keys are never an argument.
request() {
  [ -n "${AWS_ACCESS_KEY_ID:-}" ] || assume_role
  what=$1 path=$2
  shift 2
  : >/tmp/body
  code=$(login | send -K - --aws-sigv4 "aws:amz:$REGION:s3" "$@" "$ENDPOINT/$BUCKET$path") || unanswered
  case $code in 2??) return ;; esac
  if [ -z "${has_learnt:-}" ] && element Region | grep -qxE '[A-Za-z0-9-]{1,40}'; then
    REGION=$(element Region) has_learnt=yes
    request "$what" "$path" "$@"
  else
    fail "$what" "$(refusal)"
  fi
}

put() { request "write to the bucket" "/$1" --upload-file "$2" --header "Content-MD5: $(md5sum <"$2" | cut -c-32 | xxd -r -p | base64)"; }
encoded() { printf '%s' "$1" | sed 's/%/%25/g; s|/|%2F|g; s/+/%2B/g; s/=/%3D/g; s/&/%26/g'; }
list() {
  request "list the bucket" "?$1"
  grep -q '<ListBucketResult' /tmp/body || fail "list the bucket" "the response is no listing"
}

case $1 in
  trial)
    key=anywhere/trial-$(uname -n)
    echo "$key" >/tmp/object
    put "$key" /tmp/object
    request "read from the bucket" "/$key"
    cmp -s /tmp/object /tmp/body || fail "read from the bucket" "it returned something else than was written"
    request "delete from the bucket" "/$key" --request DELETE
    list "list-type=2&max-keys=1&prefix=anywhere%2F"
    echo "$REGION" ;;
  put) put "$2" /data/content ;;
  get)
    next=
    while :; do  # a page may be empty and not be the last
      list "${next:+continuation-token=$(encoded "$next")&}list-type=2&prefix=$(encoded "$2")"
      next=$(tr -d '\n' </tmp/body | sed -n 's|.*<NextContinuationToken>\([^<]*\)<.*|\1|p')
      keys=$(grep -o '<Key>[A-Za-z0-9/-]*<' /tmp/body | sed 's/^<Key>//; s/<$//')
      for key in $keys; do
        request "read from the bucket" "/$key"
        cat /tmp/body
        echo
      done
      [ -n "$next" ] || break
    done ;;
  wait) trap exit TERM; sleep 86400 & wait ;;
esac
