# Asks start.sh for a garbage collection, and waits for its result.
set -eu
touch /tmp/collect
while [ -e /tmp/collect ]; do sleep 1; done
cat /tmp/collected
grep -q '^Freed' /tmp/collected
