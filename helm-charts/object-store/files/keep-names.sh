# shellcheck shell=sh
# Saves the filer metadata (all object names) on this volume server's disk, or loads it back into the filer: keep-names.sh save | load
set -eu
kept=/data/names.gz
case $1 in
  save)
    sh /etc/anywhere/save-names.sh >$kept.part
    sync $kept.part
    mv $kept.part $kept
    sync /data
    echo "$POD_NAME saved the filer metadata as of $(date -u '+%F %T') UTC"
    ;;
  load)
    [ -s $kept ] || { echo "$POD_NAME has no saved filer metadata. Another volume server may have it: run \`sh /etc/anywhere/keep-names.sh load\` in its pod." >&2; exit 1; }
    sh /etc/anywhere/load-names.sh <$kept
    echo "the filer loaded the metadata saved at $(date -u -r $kept '+%F %T') UTC"
    ;;
esac
