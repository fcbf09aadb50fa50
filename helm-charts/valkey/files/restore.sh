#!/bin/sh
# Restores the snapshot from `node.sh backup`: a second server in this pod loads it and writes each key to the server that now owns it.
# Nothing is deleted; a key that exists in both gets the snapshot's value. Idempotent.
set -eu
. /settings/lib.sh
umask 077
PATIENCE=15 snapshot=/data/snapshot.rdb socket=/tmp/restore.sock
# One at a time: the lock is released with the processes that hold it, this one and the second server.
exec 9>/tmp/restore.lock
flock -n 9 || { say "A snapshot is already being restored. Run this again when that has finished."; exit 1; }
from() { valkey-cli -e --no-raw -s $socket "$@"; }

# write HOST: writes the keys of stdin, each quoted on a line, and prints a line for each: OK, NOKEY for one that has just expired, or an error.
write() {
  PASSWORD=$(cat /auth/node-password) awk -v host="$1" -v db="$database" '
    {print "MIGRATE", host, 6379, $0, db, 60000, "COPY REPLACE AUTH2 anywhere-node", ENVIRON["PASSWORD"]}' |
    valkey-cli --no-raw -s $socket -n "$database" | grep -E '^(OK|NOKEY|\(error\))' || true
}

case $TOPOLOGY in replication) to=$(primary_of $(all)) ;; *) to=127.0.0.1 ;; esac
[ -n "$to" ] || { say "No primary is known. Run this again when there is one."; exit 1; }
if [ ! -s $snapshot ]; then
  say "$HOSTNAME has no snapshot: \"Write a snapshot\" creates one."
  [ "$TOPOLOGY" = cluster ] || exit 1  # a server that came later has none
  exit 0
fi
facts=$(valkey-check-rdb $snapshot 2>&1) || { say "$snapshot is corrupt and was not read: $(printf '%s\n' "$facts" | tail -n 1)"; exit 1; }

# The second server needs memory for the whole snapshot, and the main server may grow by the same amount.
size=$(printf '%s\n' "$facts" | sed -n "s/.*used-mem = '\([0-9]*\)'.*/\1/p")
needed=$(($(ask 127.0.0.1 INFO memory | fact used_memory_rss) + 2 * ${size:-0} + 16777216))
if [ $needed -gt "$MEMORY" ]; then
  say "Loading the snapshot in addition to the current data needs $((needed / 1048576 + 1))Mi of memory, and the pod has $((MEMORY / 1048576))Mi. Set resources.memory to $((needed / 1048576 + 1))Mi or more, and run this again."
  exit 1
fi

valkey-server --port 0 --unixsocket $socket --unixsocketperm 700 --dir /data --dbfilename snapshot.rdb --save "" --appendonly no \
  --databases "$(awk '$1 == "databases" {print $2}' /settings/valkey.conf)" >/tmp/restore.log 2>&1 &
server=$!
trap 'kill -KILL $server 2>/dev/null || true; rm -f $socket /tmp/restore.[!l]*' EXIT
trap 'exit 143' TERM INT HUP
until from PING >/dev/null 2>&1; do
  kill -0 $server 2>/dev/null || { say "the snapshot could not be loaded: $(tail -n 2 /tmp/restore.log)"; exit 1; }
  sleep 0.2
done

written=0
for database in $(from INFO keyspace | sed -n 's/.*db\([0-9]*\):keys.*/\1/p'); do
  cursor=0
  while :; do
    from -n "$database" SCAN $cursor COUNT 100 >/tmp/restore.page
    cursor=$(sed -n '1s/[^"]*"\([0-9]*\)"$/\1/p' /tmp/restore.page)
    sed -n '2,$s/^[^"]*"/"/p' /tmp/restore.page >/tmp/restore.keys
    write "$to" </tmp/restore.keys >/tmp/restore.replies
    # Another server of the cluster owns the key's slot; slots may also migrate while this runs.
    rounds=0
    while :; do
      failed=
      if [ "$(wc -l </tmp/restore.replies)" != "$(wc -l </tmp/restore.keys)" ]; then failed="the second server stopped unexpectedly: $(tail -n 1 /tmp/restore.log)"; break; fi
      paste -d ' ' /tmp/restore.replies /tmp/restore.keys >/tmp/restore.each
      written=$((written + $(grep -c '^OK' /tmp/restore.replies || true)))
      failed=$(grep '^(error)' /tmp/restore.replies | grep -Ev ' MOVED [0-9]+ [^ ]+$' | head -n 1)
      [ -z "$failed" ] || break
      sed -n 's/^[^"]* MOVED [0-9]* \([^ ]*\):[0-9]* "/\1 "/p' /tmp/restore.each >/tmp/restore.moved
      [ -s /tmp/restore.moved ] || break
      rounds=$((rounds + 1))
      if [ $rounds -gt 20 ]; then failed="slots keep migrating: $(head -n 1 /tmp/restore.replies)"; break; fi
      [ $rounds = 1 ] || sleep 1
      : >/tmp/restore.replies; : >/tmp/restore.keys
      for owner in $(sed 's/ .*//' /tmp/restore.moved | sort -u); do
        sed -n "s/^$owner \"/\"/p" /tmp/restore.moved >/tmp/restore.now
        cat /tmp/restore.now >>/tmp/restore.keys
        write "$owner" </tmp/restore.now >>/tmp/restore.replies
      done
    done
    if [ -n "$failed" ]; then say "$written keys were written, then: ${failed#(error) }"; exit 1; fi
    [ "$cursor" != 0 ] || break
  done
done
echo "$written keys of the snapshot of $(date -r $snapshot -u '+%Y-%m-%d %H:%M') UTC were written"
