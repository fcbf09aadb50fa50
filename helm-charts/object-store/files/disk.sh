# shellcheck shell=sh
# disk.sh start COMMAND…: prepares the $FOLDERS on the volume, and runs the server. disk.sh gather and disk.sh link are parts of that.
#
# SeaweedFS can sync only the content of uploaded objects: not its index, copied objects, or a single filer's metadata. With the
# attribute S, which new files inherit from their folder on ext4 and XFS, the file system syncs every write. Only the owner of a folder
# may set it, and /data belongs to root. So the volume files are in /data/volumes.
set -eu
cd /data

# Charts before 2.7.0 keep the volume files in /data itself, and after a rollback they follow these links.
link() {
  for file in *.dat *.idx *.vif; do
    [ ! -L "$file" ] || [ -e "$file" ] || rm "$file"
  done
  for file in volumes/*.dat volumes/*.idx volumes/*.vif; do
    [ ! -f "$file" ] || [ -e "${file#*/}" ] || ln -s "$file" .
  done
}

# Takes over the files that such a chart has written.
gather() {
  mkdir -p volumes
  for file in *.dat *.idx *.vif *.sdx *.cp[cdx] *.note *.ec*; do
    if [ -L "$file" ]; then rm "$file"; elif [ -f "$file" ]; then mv -f "$file" volumes/; fi
  done
}

case $1 in
  link) link ;;
  gather) gather ;;
  start)
    shift
    case $FOLDERS in *volumes*) gather; link ;; esac
    for folder in $FOLDERS; do
      [ -e "$folder" ] || mkdir "$folder"
      if [ "$SYNC" = false ]; then
        chattr -R -S "$folder" 2>/dev/null || true
      elif ! problems=$(chattr -R +S "$folder" 2>&1) || [ -n "$problems" ]; then  # BusyBox's exits with 0 when it fails
        echo "Writes to /data/$folder are not synced, so a power cut can lose the latest objects. Use a volume with ext4 or XFS." >&2
      fi
      sync "$folder" .
    done
    exec "$@"
    ;;
esac
