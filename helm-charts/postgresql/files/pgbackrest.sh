#!/bin/bash
# shellcheck disable=SC2155,SC2094  # a missing entry shows in the error of pgBackRest; a pipe is opened for both directions
# The sidecar that runs pgBackRest for the server's container, whose image has none. exchange.sh is the other end.
# A request is a line with its ID in the pipe /exchange/requests, and a file ID.ask with a line for the key and for each argument.
# The key names an entry of the Secret of the backup storage; without one, the request is for the bound object store.
set -u
umask 007
trap 'exit 0' TERM INT
exchange=/exchange
# No other option is taken: one could name another repository, or a program to run with the keys.
options='repo1-(path|bundle|block|retention-full)|pg1-(path|user|socket-path)|compress-(type|level)|(io|archive)-timeout|stanza|type|set'
options+='|process-max|start-fast|no-expire-auto|no-online|recurse|raw|ignore-missing|output'

# The keys are read for each request, so that they can be rotated. They are never an argument.
configure() {
  local login=/bindings/object-store endpoint host sts=
  if [ -n "$1" ]; then
    login=/archive
    export PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc PGBACKREST_REPO1_CIPHER_PASS=$(<"$login/$1")
  fi
  endpoint=$(<$login/endpoint) endpoint=${endpoint%/} host=${endpoint#*://}
  export PGBACKREST_REPO1_TYPE=s3 PGBACKREST_REPO1_S3_ENDPOINT=$endpoint PGBACKREST_REPO1_S3_BUCKET=$(<$login/bucket) \
    PGBACKREST_REPO1_S3_REGION=$(<$login/region)
  if [ -s $login/role ]; then
    sts=sts.$PGBACKREST_REPO1_S3_REGION.amazonaws.com
    [[ $sts != sts.cn-* ]] || sts+=.cn
    export PGBACKREST_REPO1_S3_KEY_TYPE=web-id PGBACKREST_REPO1_S3_STS_HOST=$sts AWS_ROLE_ARN=$(<$login/role) AWS_WEB_IDENTITY_TOKEN_FILE=/identity/token
  else
    export PGBACKREST_REPO1_S3_KEY=$(<$login/access-key-id) PGBACKREST_REPO1_S3_KEY_SECRET=$(<$login/secret-access-key)
  fi
  grep -qsx false $login/path-style || export PGBACKREST_REPO1_S3_URI_STYLE=path
  if [ -s $login/ca.crt ]; then
    cat /etc/pki/tls/certs/ca-bundle.crt $login/ca.crt >"$id.ca"
    export PGBACKREST_REPO1_STORAGE_CA_FILE=$id.ca
  fi
  # pgBackRest cannot use a proxy, so the bucket's name leads to tunnel.pl. TLS still ends at the bucket.
  if [[ -s $login/proxy && $endpoint = https://* ]]; then
    [[ $host = *:* ]] || host+=:443
    printf '%s\n' "$(<$login/proxy)" "$host" "$sts:443" >"$id.tunnel"
    mv "$id.tunnel" $exchange/tunnel
    echo "127.0.0.1 ${host%:*} $sts" >"$id.hosts"
    [ -z "$sts" ] || PGBACKREST_REPO1_S3_STS_HOST=$sts:3129
    export LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_HOSTS=$id.hosts PGBACKREST_REPO1_STORAGE_PORT=3128
  fi
}

# Writes "started" and then the exit code to the pipe ID.done. The pipe ID.alive closes when nobody waits for the result any longer.
serve() {
  local request command
  mapfile -t request <"$id.doing"
  exec 4<>"$id.done" 5<>"$id.alive" 6<"$id.alive" 5>&-
  echo started >&4
  if grep -E '^-' "$id.doing" | grep -qvE "^--($options)(=|$)" || [[ ! ${request[0]} =~ ^(key|restore-key)?$ ]]; then
    echo "the sidecar does not take this request" >"$id.error"
    echo 125 >&4
    return
  fi
  configure "${request[0]}"
  pgbackrest --no-config --log-level-console=off --log-level-stderr=error --log-level-file=off "${request[@]:1}" >"$id.out" 2>"$id.error" 4>&- &
  command=$!
  { read -r -u 6; kill $command; rm -f "$id".*; } 2>/dev/null 4>&- &
  wait $command
  echo $? >&4
}

export PGBACKREST_LOCK_PATH=$exchange/locks PGOPTIONS="-c statement_timeout=0 -c idle_session_timeout=0"
[ -p $exchange/requests ] || mkfifo $exchange/requests
exec 3<>$exchange/requests
while read -r -u 3 name; do
  id=$exchange/$name
  ! mv "$id.ask" "$id.doing" 2>/dev/null || serve 3>&- &
done
