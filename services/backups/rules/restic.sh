#!/bin/sh
# restic.sh backup PATH… | restore SNAPSHOT | drill SNAPSHOT | list | locks. The volume is at /data. rules/reports.py reads the output.
# restic.sh export | import SNAPSHOT | count SNAPSHOT do the same with a stream from or to hook.sh.
# shellcheck disable=SC3040  # BusyBox has pipefail
set -eu -o pipefail
action=$1
shift

# Go reads this folder besides the image's file of public authorities.
if [ -n "${CA_CERTIFICATES:-}" ]; then
  export SSL_CERT_DIR=/tmp/authorities
  mkdir -p $SSL_CERT_DIR
  echo "$CA_CERTIFICATES" >$SSL_CERT_DIR/own.pem
fi

# In the background, so that a job that is deleted releases its lock at once.
run() { restic -q --retry-lock 1h "$@" & child=$!; wait $child; }
trap 'kill ${child:-} 2>/dev/null && wait; exit 143' TERM

# When the hook fails, its output has the cause, and its container fails the job.
trap '! grep -qsvx 0 /pipe/status || exit 0' EXIT

# A server that replaces its files during the copy would leave a snapshot with some of each set. Hard links keep one set.
links=/data/.anywhere-backup
files() { find "$@" -type f -exec stat -c '%i %n' {} + 2>/dev/null | sort || true; }
if [ -n "${HARD_LINKS:-}" ]; then
  exec 4</data
  flock 4 || true  # one job at a time, where the file system can tell
  rm -rf $links    # those of a killed job
fi
link() {
  rm -rf $links
  for path; do mkdir -p "$links/${path%/*}" && cp -al "/$path" "$links/$path" || return; done
  [ "$(cd $links && files "$@")" = "$(files "$@")" ]
}

case $action in
  export)
    exec 3</pipe/stream
    action=backup
    set -- --stdin-filename export --stdin-from-command -- sh -c 'cat <&3 && grep -qsx 0 /pipe/status' ;;
  import | count) exec 3>/pipe/stream ;;
esac

# restic waits a quarter of an hour for a storage that does not answer.
status=0
timeout 60 restic --no-lock cat config >/dev/null 2>/tmp/open || status=$?
case $status:$action in
  0:*) ;;
  10:backup)  # only a repository that is missing may be created, and none that had backups
    [ -n "${MAY_CREATE:-}" ] || { echo "The folder with its earlier backups is missing. Put it back, or back up by hand to start again."; exit 1; }
    restic init >/dev/null ;;
  *)
    if [ -n "${AWS_ROLE_ARN:-}" ] && grep -q 'no credentials found' /tmp/open; then  # restic does not pass the cause on
      echo "The role $AWS_ROLE_ARN could not be assumed. Its trust policy must admit this cluster and namespace."; exit 1
    fi
    echo "The backup storage could not be opened: $(grep -v '^$' /tmp/open | head -n 2 | tr '\n' ' ')"; exit 1 ;;
esac
list() { restic snapshots --no-lock --json | jq -r '.[] | "snapshot \(.id) \(.time) \(.summary.total_bytes_processed // 0)"'; }
[ "$action" != list ] || { list; exit; }
[ "$action" != locks ] || { restic -q list locks --no-lock | sed 's/^/lock /'; exit; }
restic -q unlock  # those of killed jobs

case $action in
  backup)
    if [ -n "${HARD_LINKS:-}" ]; then
      trap 'rm -rf $links' EXIT
      cd /
      for path; do shift; set -- "$@" "${path#/}"; done  # relative paths are the same in the snapshot from either folder
      # A volume that is full or has no hard links is copied in place.
      for _ in $(seq 20); do if link "$@" 2>/dev/null; then cd $links; break; fi; done
      before=$(files "$@")
    fi
    status=0
    run backup --json --host anywhere --exclude /data/lost+found "$@" >/tmp/summary || status=$?
    [ $status != 0 ] || [ -z "${HARD_LINKS:-}" ] || [ "$before" = "$(files "$@")" ] || status=3
    [ -z "${HARD_LINKS:-}" ] || { cd /; rm -rf $links; }  # they keep replaced files on the volume
    if [ $status = 3 ]; then  # it has stored a snapshot without the files that it could not read
      run forget "$(jq -r 'select(.message_type == "summary").snapshot_id' /tmp/summary)"
      echo "Some files could not be read, so this backup was discarded."
    fi
    [ $status = 0 ] || exit $status
    # 11: a restore has a lock, or has left one, which `unlock` above removes once it is 30 minutes old. A later backup prunes.
    run forget --retry-lock 5s --group-by host --keep-within 2d --keep-daily 7 --keep-weekly 4 --keep-monthly 6 --prune || [ $? = 11 ]
    list
    jq -Rr 'fromjson? | select(.message_type == "summary") | "stored \(.snapshot_id)"' /tmp/summary
    ;;
  restore | drill)
    [ "$action" = restore ] || run check
    run restore "$1:/data" --target /data --verify
    sync -f /data  # restic syncs nothing, and a server does not sync the files that it finds
    ;;
  import | count)
    [ "$action" = import ] || run check
    run dump "$1" /export >&3
    ;;
esac
