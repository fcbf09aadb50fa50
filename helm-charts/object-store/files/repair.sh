# Recreates missing replicas. Safe to repeat; each run adds one replica of each under-replicated object.
set -eu
. /etc/anywhere/admin.sh
shell "volume.fix.replication -apply"
