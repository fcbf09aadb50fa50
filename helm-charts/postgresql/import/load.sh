# shellcheck shell=bash disable=SC2154  # import.sh sources it
# Loads a dump of a running source or from a file: survey, then load. Both take a command that prints the dump in SQL.
excluded='' source_owner='' encoding=UTF8 scratch=anywhere_import_check

read_dump() { EXCLUDED=$excluded SOURCE_OWNER=$source_owner OWN_OWNER=$APP_USER LC_ALL=C awk -f "$here/dump.awk" "$@"; }

# Takes a file of facts, a login, and options of psql. The statements of standard input find the facts in a table.
with_facts() {
  "$2" sql "${@:3}" -v "source_owner=$source_owner" -c "CREATE TEMP TABLE facts (kind text, schema text, role text, name text, detail text, n serial)" \
    -c "COPY facts (kind, schema, role, name, detail) FROM STDIN (FORMAT csv, DELIMITER E'\\x1f', QUOTE E'\\x1e', ENCODING '$encoding')" -f /dev/fd/3 3<&0 <"$1"
}
facts() { LC_ALL=C awk -F'\037' "$1" "$work/survey"; }

# Reads the names of the source's schemas and extensions, and decides which schemas are left out: the chosen ones, and those of its provider.
exclude_schemas() {
  local names schema provided='_heroku aws_commons aws_lambda aws_s3 rds_tools google_ml google_vacuum_mgmt'
  names=$(cat)
  # Supabase's auth and storage have the users' rows, and their tables refer to them.
  ! grep -qxE 'extension (supabase_vault|pg_graphql)|schema (graphql_public|supabase_migrations)' <<<"$names" ||
    provided+=' _analytics _realtime graphql graphql_public net pgbouncer pgsodium pgsodium_masks realtime vault'
  excluded=''
  while IFS= read -r schema; do
    if grep -qxF "schema $schema" <<<"$names"; then excluded+=${excluded:+$'\n'}$schema
    elif [[ -n $schema && " $provided " != *" $schema "* ]]; then echo "warning: The schema $schema cannot be left out, because the source has none."; fi
  done < <({ tr ' ' '\n' <<<"$provided"; echo "${EXCLUDED_SCHEMAS:-}"; } | sort -u)
  [ -z "$excluded" ] || echo "warning: These schemas are left out: ${excluded//$'\n'/, }"
}

survey() {
  "$@" --schema-only --create | source_owner='' read_dump -v surveys=1 -v "facts=$work/survey"
  # shellcheck disable=SC2016  # awk's variables
  encoding=$(facts '$1 == "encoding" {gsub(/[^A-Za-z0-9_]/, "", $5); found = $5} END {print found ? found : "UTF8"}')
}

# Takes a database. Drops it with the roles that an import has made for it.
drop_database() {
  admin sql -d postgres -v "db=$1" <<'SQL'
DROP DATABASE IF EXISTS :"db" WITH (FORCE);
SELECT format('DO %L', format('BEGIN DROP ROLE %I; EXCEPTION WHEN dependent_objects_still_exist THEN NULL; END', rolname))
  FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = 'Imported into ' || :'db' \gexec
SQL
}

# Says which entry of the dump has failed. Takes psql's error, which has the line.
explain_failure() {
  local entry='' lacking
  [[ $1 =~ \<stdin\>:([0-9]+):\ (ERROR|error):\ +(.*) ]] || stop "$1"
  local line=$((BASH_REMATCH[1] - 1)) cause=${BASH_REMATCH[3]%% at character *}
  entry=$(LC_ALL=C awk -F'\037' -v "line=$line" '$1 == "entry" && $3 <= line {entry = ", at " tolower($5) " " $4 ($2 ? " in the schema " $2 : "")} END {print entry}' "$work/loaded")
  echo "blocker: Loading has failed in line $line of the dump$entry: ${cause//$'\n'/ }."
  touch "$work/prepared"
  lacking=$(sed -n 's/^warning: The extension \(.*\) is left out.*/\1/p' "$work/prepared" | paste -sd,)
  [ -z "$lacking" ] || echo "blocker: If it needs an extension that is left out (${lacking//,/, }), add that to the service's value extensions."
  stop "blocker: Otherwise change it at the source, or leave its schema out of the import. A dump must have all schemas that it refers to."
}

# Runs a dump as the application's user, and then gives its objects their owners and privileges.
# It may not use the commands of psql, which could read the superuser's password.
restore() {
  local configured path
  configured=$(admin sql <<<"SELECT nspname || '.' || relname FROM pg_extension, unnest(extconfig) id JOIN pg_class c ON c.oid = id JOIN pg_namespace n ON n.oid = relnamespace")
  path=$(admin sql <<<"SELECT replace(replace(string_agg(DISTINCT extnamespace::regnamespace::text, ','), '\\', '\\\\'), ' ', '\\ ') FROM pg_extension WHERE extnamespace <> 11")
  { printf '\\restrict %s\n' "$(od -An -N16 -tx1 /dev/urandom | tr -d ' ')"; CONFIGURED=$configured read_dump -v "facts=$work/loaded"; } |
    options="${options:-} -c search_path=public${path:+,$path}" owner psql -Xqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse -f - >/dev/null 2>"$work/errors" ||
    explain_failure "$(grep -av ' WARNING: ' "$work/errors")"
  with_facts "$work/loaded" admin <"$here/revoke.sql"
  options="-c search_path=pg_catalog" with_facts "$work/loaded" owner <"$here/access.sql" 2>"$work/errors" || stop "$(<"$work/errors")"
  # PostgreSQL only warns who grants or revokes on what is not theirs.
  LC_ALL=C sed -nE 's/.* WARNING: +(no privileges (were granted|could be revoked) for|not applied:) //p' "$work/errors" | sort -u | paste -sd, | cut -c-300 |
    sed -n 's/,/, /g; s/^./warning: These privileges are not imported, since they are on objects of the server, of an extension or of another role: &/p'
}

# Makes APP_DATABASE, which does not exist, from the dump that was surveyed.
load() {
  # The role whose tables the application uses most likely.
  source_owner=$(with_facts "$work/survey" admin -d postgres <<<"SELECT role FROM facts WHERE kind = 'owner' AND role !~ '^pg_' AND coalesce(schema, '') <> ALL ($excluded_array)
    GROUP BY role ORDER BY count(*) FILTER (WHERE (name, schema) = ('TABLE', 'public')) DESC, count(*) FILTER (WHERE name = 'TABLE') DESC, count(*) DESC, role LIMIT 1")
  common='' with_facts "$work/survey" admin -d postgres <"$here/database.sql"
  with_facts "$work/survey" admin <"$here/prepare.sql" | tee "$work/prepared"
  # Rows are written past the policies of their tables.
  [ "$APP_DATABASE" = $scratch ] || admin sql <<<"SELECT format('ALTER ROLE %I BYPASSRLS', rolname) FROM pg_roles
    WHERE pg_has_role(:'app', oid, 'USAGE') AND (rolname = :'app' OR shobj_description(oid, 'pg_authid') = 'Imported into ' || :'db') \\gexec"
  "$@" | options="-c synchronous_commit=off" restore
  with_facts "$work/survey" owner <<<"SELECT format('%s ON DATABASE %I %s', name, :'db', detail) FROM facts WHERE kind = 'database privilege' ORDER BY n \\gexec
    REVOKE CONNECT ON DATABASE :\"db\" FROM PUBLIC; GRANT ALL ON DATABASE :\"db\" TO :\"app\""
  common='' with_facts "$work/survey" admin -d postgres <"$here/settings.sql"
  with_facts "$work/survey" admin <"$here/warnings.sql"
}
