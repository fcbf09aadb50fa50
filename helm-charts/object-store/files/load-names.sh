# Reads the output of save-names.sh and loads that metadata into the filer.
set -eu
. /etc/anywhere/admin.sh
file=/tmp/names-$$.meta.gz
trap 'rm -f "$file"' EXIT
cat >"$file"
[ -s "$file" ] || { echo "nothing was read" >&2; exit 1; }
shell "fs.meta.load -v=false $file"
