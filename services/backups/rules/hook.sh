#!/bin/sh
# shellcheck disable=SC2086  # the options are several words
# hook.sh export|import|ask COMMAND. Runs in the service's image, with restic.sh at the other end of the pipe, except for ask.
# The pipe stays open until the status is written, so the other end can tell a whole export from one that broke off.
shell=$(command -v bash) || shell="sh"
options=-e
! "$shell" -o pipefail -c : 2>/dev/null || options="-e -o pipefail"
[ "$1" != ask ] || exec "$shell" $options -c "$2"
if [ "$1" = export ]; then exec >/pipe/stream; else exec </pipe/stream; fi
"$shell" $options -c "$2"
status=$?
[ "$1" != import ] || cat >/dev/null  # also after a failure: a broken pipe would kill restic before it releases its lock
echo $status >/pipe/status
exit $status
