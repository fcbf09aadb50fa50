#!/bin/bash
# Backups in an object store: periodic base backups and continuous WAL archiving.
#   backup.sh archive PATH NAME | run | list | unused | serve    in BACKUP_PREFIX
#   backup.sh fetch|follow NAME PATH | restore FOLDER            from RESTORE_PREFIX
set -euo pipefail
umask 077
# shellcheck source=folder.sh
. /etc/postgresql/conf/folder.sh
processes=--process-max=${BACKUP_PROCESSES:-2} compression=(--compress-type=zst --compress-level=1)

# Whether WAL that waits for the object store is about to fill the volume, which would stop the database.
is_filling_up() {
  [ "$(df --output=pcent "$PGDATA" | tr -dc 0-9)" -ge 90 ] && [ -n "$(find "$PGDATA/pg_wal/archive_status" -name "$1.ready" -mmin +5)" ]
}

# After the loss of its volume, a service would write over its own WAL, and its backups would expire the real ones. Takes those.
refuse_second_history() {
  [ -z "$1" ] || stop "this service has lost its data, and has backups of its own in $prefix. Restore those as a new service."
}

case ${1:-} in
  # Exits with 0 when the object store has the file. The backup storage is on by default, so its outage must not stop the database:
  # as a last resort a segment is dropped, and `archive.sh check` asks for a new base backup.
  archive)
    patience=10  # PostgreSQL tries again by itself, and waits for this when it shuts down
    # Servers that stop together may still fail over. The standby that takes over must not meet that timeline, of which it has no WAL.
    [[ $3 != *.history || ! -s $VOLUME/fence.conf ]] || stop "$3 is not archived while the writes are handed over to a standby"
    code=0
    in_stanza archive-push "${compression[@]}" "$(realpath "$2")" || code=$?
    # After a failover, the former primary may have archived the same records with other padding.
    if [[ $code = 45 && $(find "$PGDATA/pg_wal" -name '*.history' -printf '%.8f\n' | sort | tail -n 1) > ${3:0:8} ]]; then code=0; fi
    if [ $code = 0 ]; then rm -f /tmp/archive-status; exit 0; fi
    echo "$answer" >/tmp/archive-status
    { [[ -n $key && $3 != *.history ]] && is_filling_up "$3"; } || stop "the object store did not accept $3 ($answer). This will be retried."
    rm -f $gapless
    say "dropped $3, because the object store did not accept it ($answer) and the volume is almost full"
    ;;

  # Exits with 1 only when the object store has no such file: any other failure must not look like the end of the WAL.
  fetch)
    open_folder "$RESTORE_PREFIX" "${RESTORE_KEY:-}"
    code=200
    trap 'exit $code' EXIT
    for _ in 1 2; do
      if get_wal "$2" "$3"; then code=0; exit; elif [ $? != 1 ]; then continue; fi
      if [[ $2 =~ ^[0-9A-F]{24}$ ]]; then
        # A segment that a replica recycled before the primary archived it is a gap, not the end of the WAL.
        later=$(segments "$identity")
        later=$(awk -v it="$2" 'index($0, substr(it, 1, 8)) == 1 && ($0 "") >= (it "") {print; exit}' <<<"$later")
        [ "$later" != "$2" ] || continue  # it has just arrived
        [ -z "$later" ] || stop "the WAL archive has a gap: $2 is missing and $later exists. Restore to a time before the gap."
      fi
      code=1
      exit
    done
    stop "the object store did not return $2 ($answer)"
    ;;

  # The fetch of a standby, which asks again by itself and must outlast the object store. A silent one is left alone for a while: a
  # start or a promotion asks for many files, and would wait for each.
  follow)
    [ "$(cat /tmp/silent-until 2>/dev/null || echo 0)" -le $EPOCHSECONDS ] || exit 1
    open_folder "$RESTORE_PREFIX" "${RESTORE_KEY:-}"
    patience=5
    get_wal "$2" "$3" || { [ $? = 1 ] || echo $((EPOCHSECONDS + 10)) >/tmp/silent-until; exit 1; }
    # A promotion skips a timeline that it finds in the archive without keeping its history, for which the replicas then ask.
    if [[ $2 == *.history && ! -e $PGDATA/pg_wal/$2 ]]; then
      cp "$3" "$PGDATA/pg_wal/$2.part"
      sync "$PGDATA/pg_wal/$2.part"
      mv "$PGDATA/pg_wal/$2.part" "$PGDATA/pg_wal/$2"
    fi
    ;;

  # Asks the primary for a base backup, from any pod, and prints its report. pgBackRest has to run beside the data. The request is a
  # temporary replication slot that holds no WAL: `serve` sees its folder, and PostgreSQL removes that when this session ends.
  run)
    folder=$(mktemp -d) slot=anywhere_backup_$RANDOM$RANDOM
    trap 'rm -rf "$folder"' EXIT
    export PGPASSFILE=$folder/login
    echo "*:*:*:replicator:$(sed 's/[\\:]/\\&/g' /etc/postgresql/auth/replication-password)" >"$PGPASSFILE"
    login="host=$SERVICE port=5432 user=replicator dbname=postgres application_name=backup connect_timeout=10"
    # For a moment after a start or a switchover the Service has no ready primary.
    for _ in 1 2 3 4 5 6 7 8 9 10; do ! pg_isready -q -d "$login" || break; sleep 3; done
    say "asking the primary for a backup to $BACKUP_PREFIX"
    # shellcheck disable=SC2094  # it asks until the report has come
    {
      echo "SELECT FROM pg_create_physical_replication_slot('$slot', false, true);"
      until [ -s "$folder/report" ]; do
        echo "SELECT convert_from(report, 'UTF8') FROM pg_read_binary_file('pg_replslot/$slot/report', 0, 1e7::int, true) AS report WHERE report IS NOT NULL;"
        sleep 0.5
      done
    } | psql -XAtq -v ON_ERROR_STOP=1 "$login" >"$folder/report" || [ -s "$folder/report" ] || stop "the primary does not respond"
    awk '/^exit / {exit $2} NF' "$folder/report"
    ;;

  serve)
    while sleep 0.5; do
      if [[ -e $exchange/tunnel && -z ${tunnel:-} ]]; then perl $settings/tunnel.pl $exchange/tunnel & tunnel=$!; fi
      for slot in "$PGDATA"/pg_replslot/anywhere_backup_*[0-9]; do
        [[ -d $slot && ! -e $slot/report ]] || continue
        { bash $settings/backup.sh take 2>&1 && echo "exit 0" || echo "exit 1"; } >/tmp/backup-report
        { cp /tmp/backup-report "$slot/new" && mv "$slot/new" "$slot/report"; } 2>/dev/null || true
      done
    done
    ;;

  # On the primary. In the backup storage a backup has only the blocks that have changed, except for a full one each week. If that is
  # interrupted, the next resumes it.
  take)
    all=$(backups) type=incr
    last_full=$(awk -v identity="$(identifier "$PGDATA")" '$3 == identity "" && $7 == "full" {end = $1} END {print end}' <<<"$all")
    [[ -n $key && $last_full > $(date -u -d '-164 hours' +%FT%TZ) ]] || type=full
    in_stanza backup --type=$type "$processes" "${compression[@]}" --repo1-bundle --repo1-block --start-fast --no-expire-auto \
      --archive-timeout=600 --pg1-user=postgres --pg1-socket-path=/var/run/postgresql || stop "the backup did not complete ($answer)"
    sleep 1  # a restore to the backup's end stops at the next commit
    PGOPTIONS="-c synchronous_commit=local" psql -XAtq -h /var/run/postgresql -U postgres -c "SELECT pg_current_xact_id()" >/dev/null || true
    all=$(backups)
    expire "$all"
    backups | awk '{print "snapshot", $2, $1, $5} END {print "backup: the backup", $2, "is complete"}'
    ;;

  list)
    patience=5
    all=$(backups)
    [ -n "$all" ] || { echo "there is no complete backup in $BACKUP_PREFIX yet"; exit 0; }
    awk '{printf "%s  PostgreSQL %s  %.0f MiB\n", $1, $4, $5 / 2^20}' <<<"$all"
    echo "restore.prefix: $BACKUP_PREFIX, WAL up to $(segments "$(tail -n 1 <<<"$all" | cut -d' ' -f3)" | tail -n 1)"
    ;;

  # Fills FOLDER from the latest backup that completed before RESTORE_TIME, or the latest one if that is not set.
  restore)
    [ -z "$key" ] || all=$(backups)
    refuse_second_history "${all:-}"
    open_folder "$RESTORE_PREFIX" "${RESTORE_KEY:-}"
    all=$(backups) limit=9999
    [ -z "$RESTORE_TIME" ] || limit=$(date -u -d "$RESTORE_TIME" +%FT%TZ)
    read -r _ label identity version _ _ type < <(awk -v limit="$limit" 'NF && $1 <= limit "" {line = $0} END {print line}' <<<"$all")
    [ -n "$label" ] || stop "the object store has no backup under $RESTORE_PREFIX that completed before ${RESTORE_TIME:-now}"
    [ "${version%%.*}" = "$PG_MAJOR_WANTED" ] || stop "the backup $label is from PostgreSQL $version. Restore it with that major version."
    say "restoring the backup $label from $RESTORE_PREFIX"
    if [ "$type" = old ]; then old_extract "$label" "$2"; exit; fi
    pgbackrest restore "--stanza=db-$identity" "--pg1-path=$2" "--set=$label" --type=none "$processes" ||
      stop "the backup $label could not be restored ($answer)"
    ;;

  # Before a new database is created. A storage that is away holds up only a service that may have backups.
  unused)
    patience=10
    if [ -s /etc/postgresql/archive/is-new ]; then
      all=$(patience=3 backups) || true
    else
      all=$(backups 2>&1) || stop "no database is created until it is known that $prefix has no backups: $all"
    fi
    refuse_second_history "$all"
    ;;

  *) stop "backup.sh archive PATH NAME | fetch NAME PATH | run | list | restore FOLDER | unused" ;;
esac
