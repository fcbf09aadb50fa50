# shellcheck shell=bash disable=SC2154  # folder.sh sources it
# Reads the backups of the chart's versions before 2.0.0:
#   base/LABEL/part-N       a base backup: the pieces of a tar.gz
#   base/LABEL/manifest     written last
#   log-ID/NAME.gz          the WAL of the database with this system identifier
#   database, log/NAME.gz   in a bound object store: the identifier of the folder's first database, and its WAL
# In the backup storage, parts and WAL are OpenPGP messages.

entry() { sed -n "s/^$2=//p" <<<"$1"; }
old_object() { pgbackrest repo-get --raw --ignore-missing "$1"; }

# Succeeds when the folder has such backups; ends the script when that cannot be told. A standby asks every second.
has_old() {
  local known=/tmp/folder-${prefix//\//+}
  if [ -z "$(find "$known" -mmin -5 2>/dev/null)" ]; then
    names >"$known.$BASHPID" || exit 1
    mv "$known.$BASHPID" "$known"
  fi
  grep -qx base "$known"
}

# Prints the identifier of the folder's first database, if it is recorded.
first_database() { [ -n "$key" ] || old_object database || [ $? = 1 ] || stop "the object store did not return the owner of $prefix ($answer)"; }

# Prints the WAL folder of a system identifier.
old_log() {
  local first
  first=$(first_database) || exit 1
  if [[ -z $key && ${first:-$1} = "$1" ]]; then echo log; else echo "log-$1"; fi
}

# Prints lines as `backups` does.
old_backups() {
  local labels label manifest log bytes
  has_old || return 0
  labels=$(names base --recurse | sed -n 's|/manifest$||p') || exit 1
  for label in $labels; do
    manifest=$(old_object "base/$label/manifest") || stop "the object store did not return the manifest of $label"
    log=$(entry "$manifest" log)
    [[ $log = log-* ]] || log=log-$(first_database) || exit 1
    [ "$log" != log- ] || log="log-unknown"
    bytes=$(entry "$manifest" bytes)
    echo "$(entry "$manifest" finished) $label ${log#log-} $(entry "$manifest" version) ${bytes:-0} $(entry "$manifest" start) old"
  done
}

# Writes the plain content of a file to standard output. gpg also succeeds on a message that is not encrypted at all, so its status decides.
decrypted() {
  [ -n "$key" ] || { cat "$1"; return; }
  gpg --batch --quiet --no-options --no-keyring --no-autostart --no-symkey-cache --no-random-seed-file --lock-never --trust-model always \
    --homedir /tmp --no-permission-warning --pinentry-mode loopback --passphrase-file "$key" --status-file "$1.status" --decrypt <"$1" 2>/dev/null &&
    grep -qx '.GNUPG:. DECRYPTION_OKAY' "$1.status"
}

# Takes a system identifier, the name of a WAL file and its path. Returns 1 when the folder has no such file.
old_wal() {
  local log file=$exchange/old-$BASHPID
  has_old || return 1
  log=$(old_log "$1") || exit 1
  old_object "$log/$2.gz" >"$file" || { set -- $?; rm -f "$file"; return "$1"; }
  decrypted "$file" | gunzip >"$3.part" || stop "$2 is damaged, or has another key"
  rm -f "$file" "$file.status"
  mv "$3.part" "$3"
}

# Extracts and verifies a backup. Takes its label and a directory.
old_extract() {
  local manifest number file=$exchange/old-$BASHPID
  manifest=$(old_object "base/$1/manifest") || stop "the object store did not return the manifest of $1"
  for number in $(seq "$(entry "$manifest" parts)"); do
    old_object "$(printf 'base/%s/part-%05d' "$1" $((number - 1)))" >"$file" || stop "the object store did not return part $number of $1 ($answer)"
    decrypted "$file" || stop "part $number of $1 is damaged, or has another key"
  done | gunzip 2>/dev/null | tar -x -C "$2" 2>/tmp/tar || stop "the backup $1 could not be extracted: $(head -1 /tmp/tar)"
  rm -f "$file" "$file.status"
  pg_verifybackup --quiet --no-parse-wal "$2" || stop "the backup $1 failed verification"
}

remove_old() {
  local folders
  has_old || return 0
  folders=$(names | grep -E '^log(-[0-9]+)?$') || true
  # shellcheck disable=SC2086  # names without spaces
  remove base $folders
  rm -f "/tmp/folder-${prefix//\//+}"
}
