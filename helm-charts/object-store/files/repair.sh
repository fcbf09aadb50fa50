# Recreates missing replicas, and the last writes that a replica lost with its power. Safe to repeat; fails while a replica is missing.
set -eu
. /etc/anywhere/admin.sh
shell "volume.fix.replication -apply" "volume.check.disk -apply -resurrectMissingNeedles -nonRepairThreshold=1"
left=$(shell "volume.fix.replication -verbose")
case $left in *"under replicated"*) ;; *"collected topology"*) exit 0 ;; esac
echo "$left" | tail -n 10
echo "Copies are still missing. Check that all volume servers are up and have space, then repair again." >&2
exit 1
