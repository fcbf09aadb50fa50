#!/bin/bash
# shellcheck disable=SC2016  # backticks quote names in SQL
# The verbs of docs/reference/kit.md, and those that package.yaml names.
set -euo pipefail
shopt -s inherit_errexit
own="'mysql', 'sys', 'information_schema', 'performance_schema', 'anywhere'"
definers="SELECT definer FROM information_schema.views UNION SELECT definer FROM information_schema.routines
  UNION SELECT definer FROM information_schema.triggers UNION SELECT definer FROM information_schema.events"
batch=(-NB --connect-timeout=3 --skip-reconnect --skip-print-query-on-error --default-character-set=utf8mb4 --max-allowed-packet=1G)
dump=(--single-transaction --routines --events --hex-blob --skip-no-autocommit --max-allowed-packet=1G)

stop() { echo "$*" >&2; exit 1; }

# Each runs a client program against the Service, as the binding's user or as the superuser.
as_user() {
  local tls=(--skip-ssl) folder
  folder=$(realpath /binding/..data 2>/dev/null || echo /binding)  # one version of a Secret that may change
  [ ! -s "$folder/ca.crt" ] || tls=(--ssl-ca="$folder/ca.crt" --ssl-verify-server-cert)
  MYSQL_PWD=$(<"$folder/password") "$1" --no-defaults -h "$(<"$folder/host")" -u "$(<"$folder/username")" "${tls[@]}" "${@:2}" "$(<"$folder/database")"
}
as_admin() {
  local tls=(--skip-ssl)
  if [ -s /auth/authority ]; then
    cut -d. -f2 /auth/authority | base64 -d >/tmp/ca.$$ && mv /tmp/ca.$$ /tmp/ca.crt
    tls=(--ssl-ca=/tmp/ca.crt --ssl-verify-server-cert)
  fi
  MYSQL_PWD=$(</auth/admin-password) "$1" --no-defaults -h "$HOST" -u admin "${tls[@]}" "${@:2}"
}
sql() { as_admin mariadb "${batch[@]}" "$@"; }

wait_for_writer() {
  local answer
  until answer=$(sql -e "SELECT @@read_only" 2>&1) && [ "$answer" = 0 ]; do
    [ $SECONDS -lt 600 ] || stop "No server takes writes: $answer"
    sleep 0.5
  done
}

probe() {
  local answer
  # With wsrep_sync_wait, a read needs the majority's answer, as a commit does.
  answer=$(as_user mariadb "${batch[@]}" -e "SET wsrep_sync_wait = 1, max_statement_time = 8; CREATE TEMPORARY TABLE anywhere_probe (n INT);
    INSERT INTO anywhere_probe VALUES (1); SELECT IF(@@read_only, 'the server is read-only', n) FROM anywhere_probe" 2>&1) || true
  [ "$answer" != 1 ] || return 0
  echo "MariaDB does not let $(</binding/username) write and read: ${answer##*$'\n'}" >&2
  [[ $answer != *"Too many connections"* ]] || exit 75
  exit 1
}

# Prints SQL. Privileges are touched only when they change, so that open sessions lose none for a moment.
declarations() {
  local kind name password access database privileges listed=" " known
  known=$(sql -e "SELECT login, rights FROM anywhere.logins")
  while read -r kind name password _ access database; do
    [ "$kind" = login ] || { echo "CREATE DATABASE IF NOT EXISTS \`$name\`;"; continue; }
    listed+="$name " password=${password//\\/\\\\} password=${password//\'/\\\'}
    echo "INSERT IGNORE INTO anywhere.logins VALUES ('$name', ''); CREATE USER IF NOT EXISTS '$name' ACCOUNT LOCK;"
    if ! grep -qxF "$name"$'\t'"$access $database" <<<"$known"; then
      case $access in
        read) privileges="SELECT, SHOW VIEW" ;;
        write) privileges="SELECT, SHOW VIEW, INSERT, UPDATE, DELETE, EXECUTE, LOCK TABLES, CREATE TEMPORARY TABLES" ;;
        owner) privileges=ALL ;;
      esac
      # An underscore would match any character. An open session would keep its former privileges.
      echo "REVOKE ALL, GRANT OPTION FROM '$name'; GRANT $privileges ON \`${database//_/\\_}\`.* TO '$name'; KILL USER '$name';"
      echo "UPDATE anywhere.logins SET rights = '$access $database' WHERE login = '$name';"
    fi
    echo "ALTER USER '$name' IDENTIFIED BY '$password' ACCOUNT UNLOCK;"
  done </auth/declarations
  while read -r name _; do
    [[ $name && $listed != *" $name "* ]] || continue
    # Views, triggers and routines run as the account that created them, so such an account stays, locked.
    if [ "$(sql -e "SELECT '$name@%' IN ($definers)")" = 1 ]; then echo "ALTER USER IF EXISTS '$name' ACCOUNT LOCK; KILL USER '$name';"
    else echo "DROP USER IF EXISTS '$name'; KILL USER '$name'; DELETE FROM anywhere.logins WHERE login = '$name';"; fi
  done <<<"$known"
}

declare_all() {
  local statements
  wait_for_writer
  statements=$(declarations)
  sql <<<"$statements"
}

# All databases as of one moment, after the accounts that their views, triggers and routines run as. A restore creates those locked.
export_all() {
  local names
  names=$(sql --raw -e "SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT IN ($own) ORDER BY 1")
  mapfile -t names <<<"$names"
  sql --raw -e "SELECT CONCAT('CREATE USER IF NOT EXISTS ', grantee, ' ACCOUNT LOCK; GRANT ', GROUP_CONCAT(privilege_type), ' ON \`',
      REPLACE(table_schema, '\`', '\`\`'), '\`.* TO ', grantee, ';')
    FROM information_schema.schema_privileges WHERE REPLACE(grantee, '''', '') IN ($definers) GROUP BY grantee, table_schema"
  as_admin mariadb-dump "${dump[@]}" --dump-history --add-drop-database --databases -- "${names[@]}"
}

# A dump has each row on a line of its own.
count() {
  LC_ALL=C awk '/^DELIMITER / {is_code = $2 != ";"} is_row && /^\(/ {rows++} /;$/ {is_row = 0} !is_code && /^INSERT INTO .* VALUES$/ {is_row = 1}
    !is_code && /^INSERT INTO .* VALUES \(/ {rows++; is_row = !/;$/} /^-- Dump completed/ {is_whole = 1}
    END {if (!is_whole) {print "The dump is incomplete." >"/dev/stderr"; exit 1}; printf "%.0f\n", rows}'
}

# Passes a dump on, and writes the number of its rows into FILE.
counted() {
  mkfifo "$1.copy"
  count <"$1.copy" >"$1" &
  tee "$1.copy"
  wait $!
}

# Scheduled events may delete rows as soon as they are restored.
has_events() { [ "$(sql -e "SELECT @@event_scheduler = 'ON' AND EXISTS (SELECT 1 FROM information_schema.events)")" = 1 ]; }

export_counted() {
  local rows
  rows=$(mktemp)
  export_all | counted "$rows"
  has_events || echo "Holds at least: $(<"$rows") rows" >&2
}

import_all() {
  local rows arrived
  rows=$(mktemp)
  wait_for_writer
  counted "$rows" | sql --binary-mode
  if has_events; then echo "Warning: The rows were not compared with the backup, since scheduled events may change them." >&2; return; fi
  arrived=$(export_all | count)
  [ "$arrived" -ge "$(<"$rows")" ] || stop "Only $arrived of the backup's $(<"$rows") rows have arrived."
}

report() {
  case $1 in
    databases)
      sql -e "SELECT schema_name, COUNT(table_name), IFNULL(SUM(data_length + index_length), 0) FROM information_schema.schemata
        LEFT JOIN information_schema.tables ON table_schema = schema_name AND table_type <> 'VIEW' WHERE schema_name NOT IN ($own) GROUP BY 1" ;;
    sessions)
      sql -e "SELECT query_id, LEFT(REGEXP_REPLACE(info, '[[:space:][:cntrl:]]+', ' '), 400), user, IFNULL(db, ''), state, ROUND(time_ms / 1000, 1)
        FROM information_schema.processlist WHERE info IS NOT NULL AND user NOT IN ('admin', 'root', 'system user', 'mariadb.exporter')
        ORDER BY time_ms DESC LIMIT 50" ;;
  esac
}

force() {
  grep -q ' waiting ' /tmp/state || stop "This server is not waiting for the others."
  rm -f /tmp/outcome
  [[ ${1:-0-} =~ ^[0-9a-f]+-[0-9a-f-]*$ ]] || stop "$1 is not a history."
  echo "${1:-forced}" >/tmp/forced.new && mv /tmp/forced.new /tmp/forced
  timeout 30 sh -c 'until [ -s /tmp/outcome ]; do sleep 0.5; done' || { rm -f /tmp/forced; stop "This server has not decided. See its log."; }
  [[ $(</tmp/outcome) != wait* ]] || stop "This server does not start. It has to $(</tmp/outcome)."
  echo "This server starts."
}

case ${1:-} in
  probe | count | force) "$@" ;;
  report) report "$2" ;;
  declare) declare_all ;;
  export) export_counted ;;
  import) import_all ;;
  role) tail -n 1 /tmp/state | cut -d' ' -f2 ;;
  synced) grep -q '^HTTP/1.0 200' /tmp/state || stop "$POD_NAME does not have the current data. Wait until it is ready." ;;
  download) as_user mariadb-dump "${dump[@]}" ;;
  console) MYSQL_HISTFILE=/dev/null as_user mariadb ;;
  client) as_user "${@:2}" ;;
  sessions) sql -e "SELECT COUNT(*) FROM information_schema.processlist WHERE user = '${2//[^a-z0-9_-]/}$([ "$3" = a ] || echo _b)'" ;;
  cancel) sql -e "KILL QUERY ID ${2//[^0-9]/}" 2>/dev/null || stop "That statement has ended already." ;;
  drop)
    [[ $2 =~ ^[a-zA-Z0-9_-]+$ ]] || stop "Delete a database with such a name by SQL."
    [[ $own != *"'$2'"* && $2 != "$(</binding/database)" ]] || stop "The server needs the database $2."
    sql -e "DROP DATABASE IF EXISTS \`$2\`" ;;
  write)
    { echo "CREATE TABLE IF NOT EXISTS anywhere_ledger (n BIGINT PRIMARY KEY);"
      for ((n = FIRST; ; n++)); do echo "INSERT INTO anywhere_ledger VALUES ($n); SELECT $n; DO SLEEP(0.05);"; done
    } | as_user mariadb "${batch[@]}" --unbuffered ;;
  read) as_user mariadb "${batch[@]}" -e "SELECT n FROM anywhere_ledger" ;;
  *) stop "There is no verb ${1:-}." ;;
esac
