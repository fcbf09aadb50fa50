#!/bin/bash
# Before a worker stops, SIGPWR decommissions it: it accepts no more work, and its executors migrate their blocks and then exit.
#
#   leave.sh SECONDS      maximum time to wait
kill -s PWR 1
sleep 2
for _ in $(seq "$1"); do
  grep -lsz CoarseGrainedExecutorBackend /proc/[0-9]*/cmdline >/dev/null || exit 0
  sleep 1
done
