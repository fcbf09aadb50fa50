# shellcheck shell=bash disable=SC2034,SC2154  # import.sh sources it
# The three logins of an import: at the source, and here as the superuser and as the application's user.
name=anywhere_import_$IMPORT_ID auth=${AUTH_FOLDER:-/etc/postgresql/auth}
export PGAPPNAME=$name PGCONNECT_TIMEOUT=15 PGCLIENTENCODING=UTF8
# Both sides print values alike, and a row that a policy would hide is an error. Without `common`, a session is as a client's.
common=$(printf -- '-c %s ' statement_timeout=0 lock_timeout=0 idle_in_transaction_session_timeout=0 default_transaction_read_only=off \
  timezone=UTC datestyle=ISO intervalstyle=postgres extra_float_digits=3 bytea_output=hex lc_monetary=C row_security=off client_min_messages=warning)
# No statement is logged here: one has the source's password.
unlogged=$(printf -- '-c %s ' log_statement=none log_min_error_statement=panic log_min_duration_statement=-1 pg_stat_statements.track_utility=off)

stop() { echo "$*" >&2; exit 1; }
theirs() {
  PGHOST=$SOURCE_HOST PGPORT=${SOURCE_PORT:-5432} PGUSER=$SOURCE_USER PGPASSWORD=$SOURCE_PASSWORD PGDATABASE=${SOURCE_DATABASE:-$SOURCE_USER} \
    PGSSLMODE=${SOURCE_SSLMODE:-prefer} PGOPTIONS=${common:+$common -c search_path=pg_catalog} "$@"
}
admin() {
  PGHOST=$HOST PGUSER=postgres PGPASSWORD=$(<"$auth/admin-password") PGDATABASE=$APP_DATABASE \
    PGOPTIONS="$common $unlogged -c search_path=pg_catalog" "$@"
}
# Whatever the source has defined runs with these rights only.
own_login=$(cat "$auth/username" 2>/dev/null || echo "$APP_USER")
owner() { PGHOST=$HOST PGUSER=${login:-$own_login} PGPASSWORD=$(<"$auth/password") PGDATABASE=$APP_DATABASE PGOPTIONS="$common ${options:-}" "$@"; }

excluded_array="string_to_array(:'excluded', E'\\n')"
# Runs the statements of standard input. Terse errors quote no row.
sql() { psql -XAtqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse -v "name=$name" -v "app=$APP_USER" -v "db=$APP_DATABASE" \
  -v "excluded=$excluded" -v "excluded_array=$excluded_array" "$@"; }

# Takes statements and a command. Keeps its session open until this script ends, and sets $held to the first line of its answer.
hold() {
  local answer
  exec {answer}< <("${@:2}" < <(echo "$1"; while [ -d "$work" ]; do sleep 0.2; done))
  read -r -u "$answer" held
}

# What the import knows of itself is kept where only the superuser can change it, and where it outlasts the database.
#   copy: partial, whole, or live from the cut-over on, after which nothing is copied any more.   fence: up while it has made the source read-only.
#   operation: the one that has made the copy.   owner: the source's role that the service's user replaces.
mark() { admin sql -d postgres -v "value=$name $2" <<<"ALTER ROLE postgres IN DATABASE postgres SET anywhere.$1 = :'value'"; }
marking() { echo "ALTER ROLE postgres IN DATABASE postgres SET anywhere.$1 = '$name $2';"; }
marked() { admin sql -d postgres <<<"SELECT substring(current_setting('anywhere.$1', true) FROM '^$name (.*)')"; }

# The tables that hold the users' rows. One is followed if it may be published, the source still takes its UPDATEs then, and the
# subscriber can find their rows: by a key, or by columns that can be compared.
tables="WITH tables AS (SELECT c.*, c.oid::regclass::text AS title, relpersistence = 'p' AND pg_has_role(relowner, 'USAGE') AND coalesce((
    SELECT bool_and(attgenerated = '' AND (relreplident <> 'f' OR typcategory IN ('B', 'D', 'E', 'I', 'N', 'R', 'S', 'T', 'V')
      OR typname IN ('uuid', 'bytea', 'jsonb', '_text', '_int4', '_int8') OR EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND indimmediate)))
    FROM pg_attribute JOIN pg_type t ON t.oid = atttypid WHERE attrelid = c.oid AND attnum > 0 AND (relreplident = 'f' OR EXISTS (
      SELECT FROM pg_index WHERE indrelid = c.oid AND attnum = ANY (indkey) AND indimmediate AND indisvalid
        AND (relreplident = 'd' AND indisprimary OR relreplident = 'i' AND indisreplident)))), false) AS is_followed
  FROM pg_class c WHERE relkind = 'r' AND relpersistence <> 't' AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema')
    AND relnamespace NOT IN (SELECT oid FROM pg_namespace WHERE nspname = ANY ($excluded_array))
    AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e'))"
# The other sessions of the source's database, and whether this login can keep them from writing.
others="WITH others AS (SELECT pid, rolname, rolsuper, pg_has_role((SELECT datdba FROM pg_database WHERE oid = datid), 'USAGE') AND (
    current_setting('is_superuser')::bool OR NOT rolsuper AND (pg_has_role(usesysid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE'))) AS can_end
  FROM pg_stat_activity JOIN pg_roles ON pg_roles.oid = usesysid WHERE datname = current_database() AND application_name NOT LIKE 'anywhere\\_import\\_%'
    AND coalesce(backend_type, 'client backend') = 'client backend' AND pid NOT IN (SELECT active_pid FROM pg_replication_slots WHERE active))"
