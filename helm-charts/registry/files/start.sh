# Runs the registry, and collects garbage at COLLECT_HOUR or when collect.sh asks for it.
set -u
repositories=/var/lib/registry/docker/registry/v2/repositories
server='' collected=''

stop() {
  [ -z "$server" ] || { kill "$server"; wait "$server"; }
}

serve() {
  stop
  registry serve "/etc/anywhere/$1.yml" &
  server=$!
}

# Never with --delete-untagged: services run and roll back by digest, so an image without a tag may be in use.
sweep() {
  registry garbage-collect "$@" /etc/anywhere/read-only.yml >/tmp/sweep.log 2>&1
}

# A layer that is pushed during a collection could be deleted before its manifest arrives, so the server only reads meanwhile.
collect() {
  [ -d "$repositories" ] || return 0
  sweep --dry-run || return
  grep -q '^blob eligible for deletion' /tmp/sweep.log || return 0
  serve read-only
  sweep
  status=$?
  serve writable
  return "$status"
}

is_due() {
  [ "$(date -u +%H)" = "$COLLECT_HOUR" ] && [ "$(date -u +%F)" != "$collected" ] &&
    [ -z "$(find "$repositories" -mmin -10 2>/dev/null | head -n 1)" ]
}

trap 'stop; exit 0' TERM
serve writable
while kill -0 "$server"; do
  if [ -e /tmp/collect ] || is_due; then
    collected=$(date -u +%F)
    : >/tmp/sweep.log
    if collect; then
      echo "Freed $(grep -c '^blob eligible for deletion' /tmp/sweep.log) blobs." >/tmp/collected
    else
      echo "The garbage collection failed: $(tail -n 1 /tmp/sweep.log)" >/tmp/collected
    fi
    cat /tmp/collected
    rm -f /tmp/collect
  fi
  sleep 5 &
  wait $!
done
exit 1
