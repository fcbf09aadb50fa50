# Prints the address of a filer that works.
filer() {
  for address in $(echo "$FILER" | tr , ' '); do
    if curl -sf -o /dev/null --max-time 3 "http://$address/healthz"; then break; fi
  done
  echo "$address"
}

# Runs SeaweedFS shell commands, one per argument, under the cluster lock. The shell's own log lines are filtered out.
shell() { { echo lock; printf '%s\n' "$@"; echo unlock; } | weed shell -master="$MASTERS" -filer="$(filer)" 2>&1 | grep -v -E '^[IW][0-9]{4} ' || true; }
