# Runs SeaweedFS shell commands, one per argument, under the cluster lock. The shell's own log lines are filtered out.
shell() { { echo lock; printf '%s\n' "$@"; echo unlock; } | weed shell -master="$MASTERS" -filer="$FILER" 2>&1 | grep -v -E '^[IW][0-9]{4} ' || true; }
