#!/bin/bash
# Prepares ExtendDB's databases for this pod. Leaves /tmp/new if they have to be created.
set -euo pipefail
export PGPASSWORD PGCONNECT_TIMEOUT=5 PGOPTIONS="-c client_min_messages=warning"
PGPASSWORD=$(</bindings/postgresql/password)
uri=$(</bindings/postgresql/uri)
catalog=${DATABASE}_catalog

sql() { psql -XAtq -v ON_ERROR_STOP=1 -v VERBOSITY=terse -d "$1" <<<"$2"; }
stop() { echo "$1" | tee /dev/termination-log >&2; exit 1; }

until pg_isready; do sleep 1; done
found=$(sql postgres "SELECT datname FROM pg_database WHERE datname IN ('$DATABASE', '$catalog') ORDER BY 1")
[ "$found" != "$DATABASE" ] || stop "The database $DATABASE exists and is not a table store's. Set the value database to another name."

if [ -n "$found" ]; then
  other=$(sql postgres "SELECT DISTINCT owner FROM pg_stat_activity, shobj_description(datid, 'pg_database') AS owner
    WHERE datname = '$catalog' AND usename = current_user AND owner <> '$OWNER'")
  [ -z "$other" ] || stop "The table store $other uses the database $DATABASE. Set the value database to another name."
  admins=$(sql "$catalog" "SELECT 'SELECT 1 FROM admin_users LIMIT 1' WHERE to_regclass('admin_users') IS NOT NULL \gexec")
  if [ -z "$admins" ]; then
    foreign=$(sql "$catalog" "SELECT 1 FROM pg_stat_user_tables WHERE to_regclass('admin_users') IS NULL LIMIT 1")
    [ -z "$foreign" ] || stop "The database $catalog exists and is not a table store's. Set the value database to another name."
    echo "An earlier start was interrupted while it created the databases: setting them aside."
    for name in $found; do sql postgres "ALTER DATABASE \"$name\" RENAME TO ${name}_unfinished_$EPOCHSECONDS"; done
    found=
  fi
fi

if [ -z "$found" ]; then
  allowed=$(sql postgres "SELECT rolcreatedb OR rolsuper FROM pg_roles WHERE rolname = current_user")
  [ "$allowed" = t ] || stop "The user $PGUSER may not create databases. Set auth.createDatabases=true on the bound PostgreSQL, then retry."
  needed=$((3 * POOL_SIZE + 10)) limit=$(sql postgres "SHOW max_connections")
  [ "$limit" -ge $needed ] || stop "PostgreSQL allows $limit connections. Set settings.maxConnections to $needed or more there, then retry."
  touch /tmp/new
  exit
fi

# The catalog stores the address of the items. After a restore, that is the PostgreSQL that the backup came from.
# Secrets are parameters, which the log of a failed statement leaves out.
ITEMS=${uri%/*}/$DATABASE ADMIN=$(</auth/admin-password) sql "$catalog" "
  \getenv items ITEMS
  \getenv admin ADMIN
  BEGIN;
  COMMENT ON DATABASE $catalog IS '$OWNER';
  INSERT INTO settings (key, value) VALUES ('data_database_connection_string', \$1), ('allow_credential_import', 'true')
    ON CONFLICT (key) DO UPDATE SET value = excluded.value \bind :items \g
  CREATE EXTENSION IF NOT EXISTS pgcrypto;
  UPDATE admin_users SET password_hash = crypt(\$1, gen_salt('bf', 10)) WHERE admin_name = 'admin' \bind :admin \g
  COMMIT;"
rm -f /tmp/new
