#!/bin/sh
# Applies the ACL users to the running servers. A starting server reads them from the file. Idempotent.
set -eu
. /settings/lib.sh
umask 077

# as USER FILE-OF-ITS-PASSWORD …: runs a command as the user.
as() { local user=$1 password=$2; shift 2; REDISCLI_AUTH=$(cat "/auth/$password") timeout 10 valkey-cli -e -h "$server" --user "$user" --no-auth-warning "$@" 2>/dev/null | tr -d '\r'; }

# Finds a login: the internal user or, if a server does not have it yet, the application user.
enter() {
  for login in "anywhere-node node-password" "$APP_USER password"; do
    # shellcheck disable=SC2086
    [ "$(as $login PING)" != PONG ] || return 0
  done
  return 1
}

names=$(awk '{print $2}' /auth/users.acl)
sed 's/^user \([^ ]*\) /ACL SETUSER \1 reset /' /auth/users.acl >/tmp/set
number=0
while [ $number -lt "$(nodes)" ]; do
  server=$NAME-$number.$DOMAIN
  until enter; do sleep 2; done
  # shellcheck disable=SC2086
  as $login ACL USERS | grep -vxF "$names" | sed 's/^/ACL DELUSER /' >/tmp/delete || true
  cat /tmp/set /tmp/delete >/tmp/commands
  # shellcheck disable=SC2086
  as $login </tmp/commands >/tmp/replies || true
  # One reply per command: a broken connection yields fewer.
  if [ "$(grep -cxE 'OK|[01]' /tmp/replies)" != "$(wc -l </tmp/commands)" ]; then say "$server did not accept the complete user list"; exit 1; fi
  say "$server has loaded the users"
  number=$((number + 1))
done
