#!/bin/bash
# Hands the writes over from a source to its standby. Each verb runs on every broker; mirror.py has the verb `replayed`.
#   on the source:  standby.sh carry | position | flush | fence | unfence
#   on the standby: standby.sh replayed unknown | promote
# The fence is an ACL that denies all writes. It holds for every user but the brokers' own.
set -euo pipefail
# shellcheck source=admin.sh
. /etc/kafka/settings/admin.sh
fence=(--deny-principal 'User:*' --topic '*' --operation Write)
exec 9>/tmp/run/probe.lock  # the broker's memory has room for one command

case ${1:-} in
  carry)
    flock 9
    topics=$(kafka topics --list --exclude-internal)
    grep -xEf /etc/kafka/settings/not-mirrored <<<"$topics" | grep -vxE "__anywhere_(probe|canary)" | sed 's/^/topic /' || true
    # These have their passwords in the values, which the standby takes over.
    kept=$(while read -r name password; do
      [ "$password" = "$(cat "/etc/kafka/auth/user-$name" 2>/dev/null)" ] || echo "user $name"
    done </etc/kafka/auth/logins)
    kafka configs --describe --entity-type users |  # without those that declare.sh has locked
      sed -nE "/ are SCRAM-SHA-512=iterations=8193$/d; s/^SCRAM credential configs for user-principal '(.*)' are .*/user \1/p" |
      { grep -vxF "$kept" || true; } ;;

  # The mirror asks the source itself how far it is.
  position) cat /etc/kafka/auth/cluster-id ;;
  flush) [ "${HOSTNAME##*-}" != 0 ] || echo "$(cat /etc/kafka/auth/cluster-id),$EPOCHSECONDS$RANDOM" ;;

  fence)
    ! grep -q '^super.users=.*;' /tmp/run/server.properties || { say "No fence stops $APP_USER unless standby.allowed is on."; exit 1; }
    flock 9
    kafka acls --add "${fence[@]}" >/dev/null
    sleep 1 ;;  # for writes that were admitted before

  unfence) flock 9; kafka acls --remove --force "${fence[@]}" >/dev/null ;;

  replayed) exit 3 ;;

  promote)
    flock 9
    kafka acls --remove --force --deny-principal 'User:*' --group '*' --operation Read >/dev/null
    kafka acls --remove --force "${fence[@]}" >/dev/null
    kafka topics --delete --if-exists --topic '__mirror-.*|mm2-offset-syncs\.anywhere\.internal|anywhere\.checkpoints\.internal' || true ;;

  *) say "standby.sh carry | position | flush | fence | unfence | replayed unknown | promote"; exit 1 ;;
esac
