#!/bin/sh
# restic.sh backup PATH… | restore SNAPSHOT | drill SNAPSHOT. The volume is at /data. rules/reports.py reads the output.
set -eu -o pipefail
action=$1
shift

# restic waits a quarter of an hour for a storage that does not answer.
status=0
timeout 60 restic --no-lock cat config >/dev/null 2>/tmp/open || status=$?
case $status:$action in
  0:*) ;;
  10:backup)  # only a repository that is missing may be created, and none that had backups
    [ -n "${MAY_CREATE:-}" ] || { echo "The folder with its earlier backups is missing. Put it back, or back up by hand to start again."; exit 1; }
    restic init >/dev/null ;;
  *) echo "The backup storage could not be opened: $(grep -v '^$' /tmp/open | head -n 2 | tr '\n' ' ')"; exit 1 ;;
esac
restic -q unlock  # those of killed jobs

case $action in
  backup)
    status=0
    restic -q --retry-lock 1h backup --json --host anywhere --exclude /data/lost+found "$@" >/tmp/summary || status=$?
    if [ $status = 3 ]; then  # it has stored a snapshot without the files that it could not read
      restic -q --retry-lock 1h forget "$(jq -r 'select(.message_type == "summary").snapshot_id' /tmp/summary)"
      echo "Some files could not be read, so this backup was discarded."
    fi
    [ $status = 0 ] || exit $status
    restic -q --retry-lock 1h forget --group-by host --keep-within 2d --keep-daily 7 --keep-weekly 4 --keep-monthly 6 --prune
    restic snapshots --no-lock --json | jq -r '.[] | "snapshot \(.id) \(.time) \(.summary.total_bytes_processed // 0)"'
    ;;
  restore | drill)
    [ "$action" = restore ] || restic -q --retry-lock 1h check
    restic -q --retry-lock 1h restore "$1:/data" --target /data --verify
    ;;
esac
