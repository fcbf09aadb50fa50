#!/bin/bash
# shellcheck disable=SC2016  # backticks quote names in SQL
# The verbs of docs/reference/kit.md, and those that package.yaml names.
set -euo pipefail
shopt -s inherit_errexit
scratch="anywhere check"  # no declared database or user has a space in its name
own="'mysql', 'sys', 'information_schema', 'performance_schema', 'anywhere', '$scratch'"
definers="SELECT definer FROM information_schema.views UNION SELECT definer FROM information_schema.routines
  UNION SELECT definer FROM information_schema.triggers UNION SELECT definer FROM information_schema.events"
batch=(-NB --connect-timeout=3 --skip-reconnect --skip-print-query-on-error --default-character-set=utf8mb4 --max-allowed-packet=1G)
# An import may have changed the server's settings that decide how quotes, backslashes and definitions are read.
batch+=(--init-command="SET explicit_defaults_for_timestamp = ON, sql_mode = 'STRICT_TRANS_TABLES,NO_AUTO_CREATE_USER,NO_ENGINE_SUBSTITUTION'")
imported_tables="CREATE TABLE IF NOT EXISTS anywhere.events (id BINARY(32) PRIMARY KEY) ENGINE=InnoDB;
CREATE TABLE IF NOT EXISTS anywhere.settings (name VARCHAR(64) PRIMARY KEY, value TEXT NOT NULL) ENGINE=InnoDB CHARACTER SET ascii;"
login='' login_password=''

stop() { echo "$*" >&2; exit 1; }

# Each runs a client program against the Service, as the binding's user or as the superuser, in whose place $login can be.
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
  MYSQL_PWD=${login_password:-$(</auth/admin-password)} "$1" --no-defaults -h "$HOST" -u "${login:-admin}" "${tls[@]}" "${@:2}"
}
sql() { as_admin mariadb "${batch[@]}" "$@"; }

wait_for_writer() {
  local answer
  until answer=$(sql -e "SELECT @@read_only" 2>&1) && [ "$answer" = 0 ]; do
    [ $SECONDS -lt 600 ] || stop "No server accepts writes: $answer"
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

# pass_on FROM TO: prints SQL that gives one login the privileges, roles, limits and TLS requirements of another, and no others.
# A grant outlasts its table or column, but cannot be made again. Views may still run as TO, so nothing is revoked without need.
pass_on() {
  local roles
  roles=$(sql -e "SELECT role FROM mysql.roles_mapping WHERE user = '$1' AND host = '%'
    AND role NOT IN (SELECT BINARY role_name FROM information_schema.applicable_roles WHERE is_grantable = 'YES')")
  [ -z "$roles" ] || stop "admin cannot give $2 these roles of $1: ${roles//$'\n'/, }. As their creator, grant them to admin WITH ADMIN OPTION."
  { echo "SET sql_mode = ''; SET @login = '$1', @source = \"'$1'@'%'\", @target = \"'$2'@'%'\";"; cat <<'SQL'; } | sql --raw
WITH held(grantee, privilege, col, kind, db, object, is_grantable, is_stale) AS (
  SELECT grantee, privilege_type, NULL, '', NULL, NULL, is_grantable, FALSE FROM information_schema.user_privileges
  UNION ALL SELECT grantee, privilege_type, NULL, '', table_schema, NULL, is_grantable, FALSE FROM information_schema.schema_privileges
  UNION ALL SELECT grantee, privilege_type, NULL, '', table_schema, table_name, is_grantable,
    (BINARY table_schema, BINARY table_name) NOT IN (SELECT table_schema, table_name FROM information_schema.tables)
    FROM information_schema.table_privileges
  UNION ALL SELECT grantee, privilege_type, column_name, '', table_schema, table_name, is_grantable,
    (BINARY table_schema, BINARY table_name, column_name) NOT IN (SELECT table_schema, table_name, column_name FROM information_schema.columns)
    FROM information_schema.column_privileges
  UNION ALL SELECT CONCAT(QUOTE(user), '@', QUOTE(host)), REPLACE(proc_priv, 'Grant', 'Grant Option'), NULL, routine_type, db, routine_name, 'NO',
    (db, routine_name) NOT IN (SELECT db, name FROM mysql.proc WHERE type = routine_type) FROM mysql.procs_priv
), grants(grantee, text, is_stale) AS (
  SELECT BINARY grantee, BINARY CONCAT('GRANT ', privilege, IFNULL(CONCAT(' (`', REPLACE(col, '`', '``'), '`)'), ''), ' ON ', kind, ' ',
    IFNULL(CONCAT('`', REPLACE(db, '`', '``'), '`'), '*'), '.', IFNULL(CONCAT('`', REPLACE(object, '`', '``'), '`'), '*'),
    ' TO ', @target, IF(is_grantable = 'YES', ' WITH GRANT OPTION;', ';')), is_stale FROM held
  UNION ALL SELECT CONCAT(QUOTE(user), '@', QUOTE(host)),
    CONCAT('GRANT `', REPLACE(role, '`', '``'), '` TO ', @target, IF(admin_option = 'Y', ' WITH ADMIN OPTION;', ';')), FALSE FROM mysql.roles_mapping
), wanted AS (SELECT text FROM grants WHERE grantee = @source AND NOT is_stale)
SELECT text FROM (
  SELECT 1 AS step, CONCAT('REVOKE ALL, GRANT OPTION FROM ', @target, ';') AS text FROM grants WHERE grantee = @target AND text NOT IN (SELECT text FROM wanted)
  UNION SELECT 2, text FROM wanted
) AS steps ORDER BY step;
SELECT CONCAT('SET DEFAULT ROLE ', IFNULL((SELECT CONCAT('`', REPLACE(role, '`', '``'), '`') FROM mysql.roles_mapping
    WHERE user = @login AND host = '%' AND role = BINARY default_role), 'NONE'), ' FOR ', @target, '; ALTER USER ', @target, ' REQUIRE ',
  CASE ssl_type WHEN '' THEN 'NONE' WHEN 'ANY' THEN 'SSL' WHEN 'X509' THEN 'X509' ELSE CONCAT_WS(' ', CONCAT('CIPHER ', NULLIF(QUOTE(ssl_cipher), QUOTE(''))),
    CONCAT('ISSUER ', NULLIF(QUOTE(x509_issuer), QUOTE(''))), CONCAT('SUBJECT ', NULLIF(QUOTE(x509_subject), QUOTE('')))) END,
  ' WITH MAX_QUERIES_PER_HOUR ', max_questions, ' MAX_UPDATES_PER_HOUR ', max_updates, ' MAX_CONNECTIONS_PER_HOUR ', max_connections,
  ' MAX_USER_CONNECTIONS ', max_user_connections, ' MAX_STATEMENT_TIME ', max_statement_time, ';') FROM mysql.user WHERE user = @login AND host = '%';
SQL
}

# Prints SQL. Privileges are touched only when they change, so that open sessions lose none for a moment.
# anywhere.logins has the declared rights of each open login. One that opens takes over from its user's other login, if that has the same.
declarations() {
  local kind name password user other access database privileges listed=" " known
  known=$(sql -e "SELECT login, rights FROM anywhere.logins")
  while read -r kind name password user access database; do
    [ "$kind" = login ] || { echo "CREATE DATABASE IF NOT EXISTS \`$name\`;"; continue; }
    listed+="$name " password=${password//\\/\\\\} password=${password//\'/\\\'}
    echo "INSERT IGNORE INTO anywhere.logins VALUES ('$name', ''); CREATE USER IF NOT EXISTS '$name' ACCOUNT LOCK;"
    if ! grep -qxF "$name"$'\t'"$access $database" <<<"$known"; then
      case $access in
        read) privileges="SELECT, SHOW VIEW" ;;
        write) privileges="SELECT, SHOW VIEW, INSERT, UPDATE, DELETE, EXECUTE, LOCK TABLES, CREATE TEMPORARY TABLES" ;;
        owner) privileges=ALL ;;
      esac
      other=$user
      [ "$name" != "$user" ] || other=${user}_b
      if grep -qxF "$other"$'\t'"$access $database" <<<"$known"; then pass_on "$other" "$name"
      # An underscore would match any character.
      else echo "REVOKE ALL, GRANT OPTION FROM '$name'; GRANT $privileges ON \`${database//_/\\_}\`.* TO '$name';"; fi
      # An open session would keep its former privileges.
      echo "KILL USER '$name'; UPDATE anywhere.logins SET rights = '$access $database' WHERE login = '$name';"
    fi
    echo "ALTER USER '$name' IDENTIFIED BY '$password' ACCOUNT UNLOCK;"
  done </auth/declarations
  while read -r name _; do
    [[ $name && $listed != *" $name "* ]] || continue
    echo "UPDATE anywhere.logins SET rights = '' WHERE login = '$name';"
    # Views, triggers and routines run as the account that created them, so such an account stays, locked.
    if [ "$(sql -e "SELECT '$name@%' IN ($definers)")" = 1 ]; then echo "ALTER USER IF EXISTS '$name' ACCOUNT LOCK; KILL USER '$name';"
    else echo "DROP USER IF EXISTS '$name'; KILL USER '$name'; DELETE FROM anywhere.logins WHERE login = '$name';"; fi
  done <<<"$known"
}

declare_all() {
  local statements
  wait_for_writer
  statements=$(declarations)
  sql --binary-mode <<<"$statements"
}

# row_queries CLIENT CONDITION OPTION...: prints the queries for all rows of the databases that meet the condition.
row_queries() {
  "$1" mariadb "${batch[@]}" --connect-timeout=10 --init-command="SET sql_mode = ''" -e "
    SELECT HEX(table_schema), HEX(table_name), 0, table_type FROM information_schema.tables WHERE $2 AND table_type <> 'VIEW';
    SELECT HEX(table_schema), HEX(table_name), ordinal_position, data_type, HEX(column_name), IFNULL(character_set_name, ''),
      IF(extra REGEXP 'VIRTUAL|STORED|PERSISTENT',
        COALESCE(/*M!100304 IF(generation_expression IN ('ROW START', 'ROW END'), generation_expression, NULL), */ 'yes'), '')
    FROM information_schema.columns WHERE $2" | perl /settings/verbs.rows.pl queries "${@:3}"
}

# Prints a checksum of definitions, without what changes as rows are written.
definitions_checksum() { LC_ALL=C sed -E '/^(-- Dump completed|(DO|SELECT) SETVAL\()/d; /^\) ENGINE=/s/ AUTO_INCREMENT=[0-9]+//' | sha256sum; }

# exact_dump CLIENT CONDITION OPTION...: mariadb-dump writes the definitions, and between them come the rows of one moment.
# All definitions are read before that moment, and must be the same after it. A variable holds no zero bytes, hence base64.
# CLIENT is a function like as_user. With --no-data there are no rows.
exact_dump() {
  local definitions=("$1" mariadb-dump --single-transaction --no-data --no-tablespaces --skip-no-autocommit) schema triggers queries line checksum
  schema=$("${definitions[@]}" --routines --skip-triggers "${@:3}" | base64)
  triggers=$("${definitions[@]}" --no-create-info --no-create-db --events "${@:3}" | base64)
  base64 -d <<<"$schema" | sed '/^-- Dump completed/d'
  if [ "${3:-}" != --no-data ]; then
    queries=$(row_queries "$@")
    "$1" mariadb "${batch[@]}" --connect-timeout=10 --init-command="SET sql_mode = ''" --quick --unbuffered --binary-mode --show-warnings <<<"$queries" | {
      until [ "${line:-}" = begun ]; do read -r line || exit; done
      checksum=$("${definitions[@]}" --routines --skip-triggers "${@:3}" | definitions_checksum)
      [ "$checksum" = "$(base64 -d <<<"$schema" | definitions_checksum)" ] || stop "The schema changed while the dump began. Try again."
      perl /settings/verbs.rows.pl inserts "${@:3}"
    }
  fi
  base64 -d <<<"$triggers" | sed '1{/sandbox/d}; /^\/\*!40000 DROP DATABASE IF EXISTS /d'
}

# Runs SQL in an empty database, as a login that can reach nothing else. Both are deleted afterwards.
in_scratch() {
  local password=$SRANDOM-$SRANDOM-$SRANDOM-$SRANDOM-Aa code=0 drop="DROP DATABASE IF EXISTS \`$scratch\`; DROP USER IF EXISTS '$scratch';"
  sql <<<"$drop CREATE DATABASE \`$scratch\`; CREATE USER '$scratch' IDENTIFIED BY '$password'; GRANT ALL ON \`$scratch\`.* TO '$scratch'"
  login=$scratch login_password=$password as_admin mariadb "$@" "$scratch" || code=$?
  sql -e "$drop"
  return $code
}

# Prints the settings that an import has left, as NAME and VALUE.
imported_settings() {
  [ "$(sql -e "SHOW TABLES FROM anywhere LIKE 'settings'")" ] || return 0
  sql -e "SELECT name, value FROM anywhere.settings"
}

# Turns such lines into SQL that stores them. Each server applies them by itself, also after a restart.
settings_statements() {
  local name value
  echo "$imported_tables BEGIN; DELETE FROM anywhere.settings;"
  while read -r name value; do [ -z "$name" ] || echo "REPLACE INTO anywhere.settings VALUES ('$name', '$value');"; done
  echo "COMMIT;"
}

# Passes on those of such lines that this server accepts, and warns of the others.
accepted_settings() {
  local name value literal
  while read -r name value; do
    literal="'$value'"
    [[ ! $value =~ ^[0-9]+$ ]] || literal=$value
    if grep -qE "^(loose_)?(default_)?$name =" /settings/my.cnf; then echo "warning: settings.extra decides $name, which is '$value' at the source." >&2
    elif [[ $name$value =~ ^[[:alnum:]_,:=/+-]+$ ]] && { [ "$name" = event_scheduler ] || sql -e "SET $name = $literal" 2>/dev/null; }; then
      echo "$name $value"
    else echo "warning: MariaDB does not accept the source's $name, '$value'. Choose a value in settings.extra." >&2; fi
  done
}

# All databases as of one moment, after the accounts that their views, triggers and routines run as. A restore creates those locked.
export_all() {
  local databases names settings
  databases=$(sql --raw -e "SELECT QUOTE(HEX(schema_name)), schema_name FROM information_schema.schemata WHERE BINARY schema_name NOT IN ($own) ORDER BY 2")
  mapfile -t names < <(cut -f2- <<<"$databases")
  sql --raw -e "SELECT CONCAT('CREATE USER IF NOT EXISTS ', grantee, ' ACCOUNT LOCK; GRANT ', GROUP_CONCAT(privilege_type), ' ON \`',
      REPLACE(table_schema, '\`', '\`\`'), '\`.* TO ', grantee, ';')
    FROM information_schema.schema_privileges WHERE REPLACE(grantee, '''', '') IN ($definers) AND table_schema <> '$scratch'
    GROUP BY grantee, table_schema"
  settings=$(imported_settings)
  [ -z "$settings" ] || settings_statements <<<"$settings"
  exact_dump as_admin "HEX(table_schema) IN ($(cut -f1 <<<"$databases" | paste -sd,))" --dump-history --add-drop-database --databases -- "${names[@]}"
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
has_events() {
  [[ $(sql -e "SELECT @@event_scheduler") = ON || $(imported_settings) = *event_scheduler* ]] &&
    [ "$(sql -e "SELECT EXISTS (SELECT 1 FROM information_schema.events)")" = 1 ]
}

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
  download) exact_dump as_user "table_schema = DATABASE()" ;;
  dump) exact_dump "$2" "table_schema = DATABASE()" "${@:3}" ;;
  scratch) in_scratch "${@:2}" ;;
  accepted-settings) accepted_settings ;;
  store-settings) settings_statements | sql ;;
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
