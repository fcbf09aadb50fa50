# shellcheck shell=bash disable=SC2034  # the scripts that source it use its variables
# Sourced by the scripts that read or write a folder of backups. It is a repository of pgBackRest, with a stanza db-ID for each system
# identifier: pg_upgrade gives the database a new one. It is encrypted in the backup storage, and not in a bound object store.
settings=/etc/postgresql/conf
# shellcheck source=exchange.sh
. $settings/exchange.sh
# shellcheck source=old-format.sh
. $settings/old-format.sh
gapless=/tmp/archive-gapless  # names the base backup and the timeline between which no WAL is missing

say() { echo "backup: $*" >&2; }
stop() { say "$*"; exit 1; }
identifier() { LC_ALL=C pg_controldata -D "$1" | sed -n 's/^Database system identifier: *//p'; }

# Takes a prefix, and the file with its key if it is in the backup storage.
open_folder() { prefix=$1 key=$2; }
open_folder "$BACKUP_PREFIX" "${BACKUP_KEY:-}"

names() { pgbackrest repo-ls "$@" || { say "the object store did not list $prefix ($answer)"; return 1; }; }
remove() { for path; do pgbackrest repo-rm --recurse "$path" || say "could not delete $prefix/$path ($answer)"; done; }

# Prints a line for each complete backup, oldest first: END LABEL IDENTIFIER VERSION BYTES START-LSN full|incr|old
backups() {
  local info own old
  info=$(pgbackrest info --output=json || stop "the object store did not list $prefix ($answer)") || exit 1
  # The end is rounded up: no moment before it can be restored from that backup.
  own=$(perl -MJSON::PP -MPOSIX -0e 'for my $stanza (@{decode_json <>}) {
    $_->{status}{code} == 99 and print($_->{status}{message}), exit 1 for @{$stanza->{repo}};
    print join(" ", strftime("%FT%TZ", gmtime $_->{timestamp}{stop} + 1), $_->{label}, $stanza->{name} =~ s/^db-//r,
      $stanza->{db}[0]{version}, $_->{info}{size}, $_->{lsn}{start}, $_->{type}), "\n" for @{$stanza->{backup}};
  }' <<<"$info") || stop "the backups in $prefix could not be read ($(cause <<<"$own"))"
  old=$(old_backups) || exit 1
  printf '%s\n' "$old" "$own" | sed '/^$/d' | sort
}

# A prefix in a bound object store belongs to the first database that writes to it, and to those that pg_upgrade makes of it: another
# one would delete its backups. Takes a system identifier.
refuse_other_owner() {
  local owners
  [ -z "$key" ] || return 0
  owners=$(names archive | sed 's/^db-//' && first_database) || exit 1
  [ -z "$owners" ] || grep -qxFf <(echo "$1"; cat "$PGDATA/upgraded-from" 2>/dev/null) <<<"$owners" ||
    stop "$prefix holds the backups of another database. Set backup.prefix to another folder, or empty that one."
}

# Runs pgBackRest for this server's database. Its stanza is created at the first use.
in_stanza() {
  local identity own
  identity=$(identifier "$PGDATA") own=("--stanza=db-$identity" "--pg1-path=$PGDATA")
  pgbackrest "${own[@]}" "$@" && return
  local code=$?
  [[ $answer = *FileMissingError* || $answer = *"unable to open missing file"* || $answer = *"unable to load info file"* ]] || return $code
  refuse_other_owner "$identity"
  { flock 9; pgbackrest "${own[@]}" stanza-create --no-online; } 9>/tmp/stanza.lock && pgbackrest "${own[@]}" "$@"
}

# Takes the name of a WAL file and its path. Returns 1 when the folder has no such file, and more when that cannot be told.
get_wal() {
  local data=$PGDATA code=0
  [ ! -e global/pg_control ] || data=$PWD
  identity=$(identifier "$data")
  pgbackrest archive-get "--stanza=db-$identity" "--pg1-path=$data" "$1" "$(realpath -m "$2")" || code=$?
  if [ $code = 0 ]; then return; fi
  if [ $code != 1 ]; then
    local stanzas why=$answer
    if ! stanzas=$(patience=5 names archive 2>/dev/null) || grep -qx "db-$identity" <<<"$stanzas"; then answer=$why; return $code; fi
  fi
  old_wal "$identity" "$1" "$2"
}

# Prints the names of the WAL segments of a system identifier.
segments() {
  local log
  {
    names "archive/db-$1" --recurse || exit 1
    if has_old; then log=$(old_log "$1") && names "$log"; fi
  } | sed -nE 's|^(.*/)?([0-9A-F]{24})(-[0-9a-f]+)?\.[a-z0-9]+$|\2|; T; /^[0-9A-F]{24}$/p' | sort -u
}

segment_at() { echo $((16#${1%/*} << 8 | 16#${1#*/} >> 24)); }

# Prints the segments that a restore replays from an LSN up to a segment. One in which a timeline ends is read from the next timeline.
segments_between() {
  local at timeline fork
  at=$(segment_at "$1")
  print_before() { for ((; at < $2; at++)); do printf '%08X%08X%08X\n' "$1" $((at >> 8)) $((at & 255)); done; }
  while read -r timeline fork _; do
    print_before "$timeline" "$(segment_at "$fork")"
  done < <(grep -s '^[0-9]' "$PGDATA/pg_wal/${2:0:8}.history")
  print_before $((16#${2:0:8})) $(((16#${2:8:8} << 8 | 16#${2:16}) + 1))
}

# Succeeds when the object store has all WAL of a backup. Takes its system identifier, its start and the last segment.
has_all_wal() {
  local stored
  stored=$(segments "$1") || exit 1
  ! grep -qvxFf <(echo "$stored") <<<"$(segments_between "$2" "$3")"
}

# Prints the lines of `backups` to keep: the newest BACKUP_KEEP. In the backup storage, all since the first one of as many days, so that
# backups on demand do not shorten the time that can be restored.
kept() {
  local oldest
  if [ -z "$key" ]; then tail -n "$BACKUP_KEEP" <<<"$1"; return; fi
  oldest=$({ tail -n "$BACKUP_KEEP" <<<"$1"; uniq -w 10 <<<"$1" | tail -n "$BACKUP_KEEP"; } | sort | sed -n 1p)
  awk -v oldest="$oldest" '$0 >= oldest' <<<"$1"
}

# Deletes the backups that no kept one builds on, and their WAL. Takes the lines of `backups`.
expire() {
  local keeping identity other fulls
  keeping=$(kept "$1") identity=$(identifier "$PGDATA")
  ! grep -q ' old$' <<<"$keeping" || return 0  # their WAL continues in the stanza
  remove_old
  cut -d' ' -f3 <<<"$1" | sort -u | while read -r other; do
    # Until a major upgrade is confirmed, the former database may return to its stanza.
    [[ $keeping = *" $other "* || -n ${UPGRADE_FROM:-} ]] || remove "backup/db-$other" "archive/db-$other"
  done
  fulls=$(awk -v identity="$identity" '$3 == identity "" {print substr($2, 1, 16)}' <<<"$keeping" | sort -u | wc -l)
  pgbackrest expire "--stanza=db-$identity" "--repo1-retention-full=$fulls" || say "earlier backups could not be deleted ($answer)"
}
