#!/bin/bash
# The commands that the portal runs (`backups.archive` of package.yaml): archive.sh backup | check
set -euo pipefail
umask 077
exec 2>&1
# shellcheck source=folder.sh
. /etc/postgresql/conf/folder.sh

sql() {
  PGOPTIONS="-c synchronous_commit=local -c statement_timeout=0 -c search_path=pg_catalog" \
    psql -XAtq -v ON_ERROR_STOP=1 -h /var/run/postgresql -U postgres "$@"
}
export PGDATABASE=postgres

case ${1:-} in
  backup) bash $settings/backup.sh run ;;

  # Archives all WAL. Exits with 3 on a server that does not archive, and with 4 when no base backup leads to this WAL.
  check)
    patience=10 waiting=$PGDATA/pg_wal/archive_status
    [ -n "$key" ] && [ "$(sql -c "SELECT NOT pg_is_in_recovery()")" = t ] || exit 3
    not_archived() { echo "The WAL does not reach the backup storage$(sed 's/.*/ (&)/' /tmp/archive-status 2>/dev/null)."; exit 1; }
    [ -z "$(find "$waiting" -name '*.ready' -mmin +5)" ] || not_archived
    # A restore to a time stops at the first commit after it, so there has to be one.
    segment=$(sql -c "SELECT pg_current_xact_id()" -c "SELECT pg_walfile_name(pg_switch_wal() - 1)" | tail -1)
    while [ -e "$waiting/$segment.ready" ]; do
      [ $SECONDS -lt 45 ] || not_archived
      sleep 0.2
    done
    [ ! -e /tmp/archive-status ] || not_archived
    all=$(backups)
    read -r _ newest identity _ _ start _ < <(tail -n 1 <<<"$all")
    [ "$identity" = "$(identifier "$PGDATA")" ] || exit 4
    # WAL is lost when it is dropped, and when a primary fails before it has archived what its successor received.
    [ "$(cat $gapless 2>/dev/null)" = "$newest ${segment:0:8}" ] || has_all_wal "$identity" "$start" "$segment" || exit 4
    echo "$newest ${segment:0:8}" >$gapless
    ;;

  *) stop "archive.sh backup | check" ;;
esac
