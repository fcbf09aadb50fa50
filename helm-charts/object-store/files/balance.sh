# Moves objects from full volume servers to emptier ones. Idempotent; servers that are nearly empty are left alone.
set -eu
. /etc/anywhere/admin.sh
shell "volume.balance -apply"
