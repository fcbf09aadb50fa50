# Fails unless the volume servers that are up hold every object. A run may meet an object that is being replaced, or a lost server
# that the masters still list, so there are three.
set -eu
. /etc/anywhere/admin.sh
for try in 1 2 3; do
  found=$(shell "fs.verify /buckets" | tail -n 10)
  if ! echo "$found" | grep -q '^error' && echo "$found" | grep 'verified [0-9]* files, error 0 files'; then exit 0; fi
  sleep 10
done
echo "$found" | grep -v '^file:' || true # the names of objects stay out of the portal's log
echo "Not every object was found on the volume servers that are up. Bring the lost one back, or restore a backup." >&2
exit 1
