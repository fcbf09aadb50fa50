#!/bin/bash
# Raises the metadata version and the other features to the series of serverVersion. An earlier series cannot run afterwards.
set -euo pipefail
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh
exec 9>/tmp/run/probe.lock
flock 9  # the broker's memory has room for one command

series=$(cat /etc/kafka/settings/series)
now=$(kafka features describe | sed -nE 's/^Feature: metadata.version.*FinalizedVersionLevel: *([0-9]+\.[0-9]+).*/\1/p')
if [ "$now" != "$series" ]; then kafka features upgrade --release-version "$series"; fi
echo "The metadata version is $series."
