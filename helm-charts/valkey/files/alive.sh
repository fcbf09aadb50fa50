#!/bin/sh
# alive.sh PATTERN: whether the server's reply to PING matches. A server that is loading its data or running a long script also replies.
. /settings/lib.sh
PATIENCE=8 ask 127.0.0.1 PING | grep -q -E "$1"
