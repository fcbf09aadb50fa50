#!/bin/bash
# Makes the server match the file `declarations`: declare.sh all | inside DATABASE. It drops users, and never a database or an extension.
#   database NAME OWNER | extension NAME | user NAME DATABASE main|owner|write|read|granted | login NAME USER [PASSWORD]
# A user is a role, and also its own first login. Its second login is a member of it. A login without a password is closed.
set -euo pipefail
auth=${AUTH_FOLDER:-/etc/postgresql/auth}
PGPASSWORD=$(<"$auth/admin-password")
export PGPASSWORD PGUSER=postgres PGCONNECT_TIMEOUT=5 PGAPPNAME=anywhere-declare
export PGOPTIONS="-c log_statement=none -c log_min_error_statement=panic -c log_min_duration_statement=-1 -c statement_timeout=0 -c lock_timeout=30s \
  -c pg_stat_statements.track_utility=off -c default_transaction_read_only=off -c search_path=pg_catalog -c client_min_messages=warning -c role=none"
mark='Declared in the values'

# Runs the statements of standard input in a database. They find the declarations in views.
sql() {
  { cat <<'SQL'; cat; } | DECLARATIONS=$(<"$auth/declarations") psql -XAtqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse -v "mark=$mark" -d "$1"
\getenv given DECLARATIONS
CREATE TEMP TABLE lines AS SELECT n, string_to_array(btrim(line), ' ') AS word FROM string_to_table(:'given', E'\n') WITH ORDINALITY AS t(line, n);
CREATE TEMP VIEW databases AS SELECT n, word[2] AS name, word[3] AS owner, left(word[2], 55) || '_readers' AS read, left(word[2], 55) || '_writers' AS write
  FROM lines WHERE word[1] = 'database';
CREATE TEMP VIEW users AS SELECT word[2] AS name, word[3] AS database, word[4] AS access, owner,
  CASE word[4] WHEN 'read' THEN read WHEN 'write' THEN write WHEN 'granted' THEN NULL ELSE owner END AS grouping FROM lines JOIN databases ON name = word[3] WHERE word[1] = 'user';
CREATE TEMP VIEW logins AS SELECT word[2] AS name, word[3] AS of, word[4] AS password, access, CASE access WHEN 'owner' THEN owner ELSE name END AS acts_as
  FROM lines JOIN users ON name = word[3] WHERE word[1] = 'login';
CREATE TEMP VIEW unlisted AS SELECT rolname::text AS name FROM pg_roles WHERE shobj_description(oid, 'pg_authid') = :'mark' AND rolname NOT IN (SELECT name FROM logins);
SQL
}

roles() {
  sql postgres <<'SQL'
BEGIN;
SELECT format('CREATE ROLE %I', name) FROM (SELECT owner FROM databases UNION SELECT grouping FROM users UNION SELECT name FROM logins) AS roles(name)
  WHERE name NOT IN (SELECT rolname FROM pg_roles) \gexec
-- The main user is a member of the roles that an import has made.
SELECT format('DO $$BEGIN RAISE %L; END$$', format('The role %s has come with an import. It can be a user of %s with the access granted, read or write.', users.name, main.name))
  FROM users, databases main WHERE n = 1 AND access <> 'main' AND (access = 'owner' OR database <> main.name) AND pg_has_role(main.owner, users.name, 'MEMBER') \gexec
SELECT format('COMMENT ON ROLE %I IS %L', name, :'mark') FROM logins WHERE name <> of OR access <> 'main' \gexec
SELECT format('REVOKE %I FROM %I', role.rolname, name) FROM users JOIN pg_roles own ON own.rolname = name JOIN pg_auth_members ON member = own.oid
  JOIN pg_roles role ON role.oid = roleid WHERE access <> 'main' AND role.rolname IS DISTINCT FROM grouping
  AND coalesce(shobj_description(role.oid, 'pg_authid'), '') NOT LIKE 'Imported into %'
  AND (role.rolname ~ '_(owner|readers|writers)$' OR role.rolname IN (SELECT owner FROM databases)) \gexec
SELECT format('GRANT %I TO %I', grouping, name) FROM users WHERE access NOT IN ('main', 'granted') \gexec
SELECT format('GRANT %I TO %I', of, name) FROM logins WHERE name <> of \gexec
SELECT format('ALTER ROLE %I %s PASSWORD %L', name, CASE WHEN password IS NULL THEN 'NOLOGIN' ELSE 'LOGIN' END, password) FROM logins \gexec
SELECT format('ALTER ROLE %I NOLOGIN', name) FROM unlisted \gexec
-- A login acts as another role, so that what it creates outlasts it. Settings are not inherited, and no statement copies them.
DELETE FROM pg_db_role_setting WHERE setrole IN (SELECT quote_ident(name)::regrole FROM logins WHERE name <> acts_as);
INSERT INTO pg_db_role_setting SELECT setdatabase, quote_ident(name)::regrole, setconfig FROM pg_db_role_setting
  JOIN logins ON setrole = quote_ident(acts_as)::regrole WHERE name <> acts_as;
SELECT format('ALTER ROLE %I %s', name, CASE name WHEN acts_as THEN 'RESET role' ELSE format('SET role = %I', acts_as) END) FROM logins \gexec
COMMIT;
SELECT format('CREATE DATABASE %I OWNER %I', name, owner) FROM databases WHERE name NOT IN (SELECT datname FROM pg_database) \gexec
SELECT format('REVOKE ALL ON DATABASE %I FROM PUBLIC', name) FROM databases JOIN pg_database ON datname = name
  WHERE n > 1 AND datacl IS NULL AND datdba = quote_ident(owner)::regrole \gexec
SELECT format('DO $$BEGIN RAISE %L; END$$', format('The database %s was made by SQL. Roll back, or make %s the owner of it and of its tables.', name, owner))
  FROM databases JOIN pg_database ON datname = name WHERE n > 1 AND datdba <> quote_ident(owner)::regrole \gexec
SQL
}

# Takes a database: its extensions, and the rights of its readers and writers, also to what its owner creates later.
inside() {
  sql "$1" <<'SQL'
SELECT format('DO $$BEGIN RAISE %L; END$$', format('The server has no extension %s. Remove it from extensions; pgvector is called vector.', word[2]))
  FROM lines WHERE word[1] = 'extension' AND word[2] NOT IN (SELECT name FROM pg_available_extensions) \gexec
-- This pod has the image that the servers are getting.
\set shipped `ls /usr/share/postgresql/*/extension/*.control 2>/dev/null || true`
SELECT format('DO $$BEGIN RAISE %L; END$$', format('The database %s uses the extension %s. Add it to extensions again.', current_database(), extname))
  FROM pg_extension WHERE :'shipped' <> '' AND strpos(:'shipped', '/' || extname || '.control') = 0 \gexec
SELECT format('CREATE EXTENSION IF NOT EXISTS %I %s CASCADE', word[2], (SELECT 'SCHEMA public' FROM pg_available_extension_versions
  WHERE name = word[2] AND schema IS NULL LIMIT 1)) FROM lines WHERE word[1] = 'extension' ORDER BY n \gexec
SELECT format('GRANT CONNECT ON DATABASE %I TO %I', database, name) FROM users WHERE database = current_database() AND access = 'granted' \gexec
CREATE TEMP VIEW rights AS SELECT DISTINCT grouping, owner, CASE access WHEN 'read' THEN 'SELECT' ELSE 'SELECT, INSERT, UPDATE, DELETE' END AS tables,
  CASE access WHEN 'read' THEN 'SELECT' ELSE 'SELECT, USAGE, UPDATE' END AS sequences FROM users WHERE database = current_database() AND access IN ('read', 'write');
SELECT format('GRANT CONNECT ON DATABASE %I TO %I', current_database(), grouping), format('ALTER DEFAULT PRIVILEGES FOR ROLE %I GRANT USAGE ON SCHEMAS TO %I', owner, grouping),
  format('ALTER DEFAULT PRIVILEGES FOR ROLE %I GRANT %s ON TABLES TO %I', owner, tables, grouping),
  format('ALTER DEFAULT PRIVILEGES FOR ROLE %I GRANT %s ON SEQUENCES TO %I', owner, sequences, grouping) FROM rights \gexec
SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, grouping) FROM rights, pg_namespace
  WHERE nspname !~ '^(pg_|information_schema$)' AND NOT has_schema_privilege(grouping, pg_namespace.oid, 'USAGE') \gexec
-- Only on what the owner has: a superuser's view or foreign table may show more than this database.
SELECT format('GRANT %s ON %s TO %I', CASE relkind WHEN 'S' THEN sequences ELSE tables END, pg_class.oid::regclass, grouping) FROM rights, pg_class
  WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't' AND pg_has_role(owner, relowner, 'USAGE')
  AND NOT EXISTS (SELECT FROM aclexplode(relacl) WHERE grantee = quote_ident(grouping)::regrole) \gexec
SQL
}

# Ends the sessions of closed logins on every server, and drops the users that are no longer listed. What they own stays.
close() {
  local ending address database
  ending=$(sql postgres <<<"SELECT format('SELECT count(pg_terminate_backend(pid, 5000)) FROM pg_stat_activity WHERE usename = ANY (%L)',
    array(SELECT name FROM logins WHERE password IS NULL UNION SELECT name FROM unlisted))") || return
  psql -XAtqw -d postgres -c "$ending" >/dev/null || return
  for address in $(getent ahosts "${DOMAIN:-}" | cut -d' ' -f1 | sort -u); do
    psql -XAtqw -h "$address" -d postgres -c "$ending" >/dev/null || echo "The sessions at $address were not ended." >&2
  done
  [ -n "$(sql postgres <<<"SELECT name FROM unlisted")" ] || return 0
  while IFS= read -r database; do
    PGDATABASE=$database sql "" <<'SQL' || return
SELECT format('REASSIGN OWNED BY %I TO %I', name, coalesce((SELECT rolname FROM pg_database JOIN pg_roles ON pg_roles.oid = datdba
  WHERE datname = current_database() AND NOT rolsuper), (SELECT owner FROM databases WHERE n = 1))), format('DROP OWNED BY %I', name) FROM unlisted \gexec
SQL
  done < <(sql postgres <<<"SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2")
  sql postgres <<<"SELECT format('DROP ROLE %I', name) FROM unlisted \\gexec"
}

apply() {
  local kind database
  roles || return
  close || return
  while read -r kind database _; do [ "$kind" != database ] || inside "$database" || return; done <"$auth/declarations"
}

# A server may still restart, be a replica, or lack a new password of the superuser, which its pod is given within a minute or two.
await_primary() {
  local answer told=''
  until answer=$(psql -XAtqw -d postgres -c "SELECT pg_is_in_recovery()" 2>&1) && [ "$answer" = f ]; do
    [ "$answer" != t ] || [ -z "${PROMOTES:-}" ] || psql -XAtqw -d postgres -c "SELECT pg_promote()" >/dev/null || true
    [ "$answer" = "$told" ] || echo "Waiting for the primary: ${answer/#t/this server is a replica}" >&2
    told=$answer
    sleep 1
  done
}

all() {
  local errors failing=''
  until await_primary && errors=$(apply 2>&1); do
    [ $((SECONDS - ${failing:=$SECONDS})) -lt "${PATIENCE:-20}" ] || awaits_image "$errors" || { echo "$errors" >&2; exit 1; }
    sleep 2
  done
  echo "The users, databases and extensions are as declared."
}

# Succeeds if the missing extension is one that this pod's image has: the servers are about to restart with it.
awaits_image() {
  [[ $1 =~ has\ no\ extension\ ([a-z0-9_-]+)\. ]] && compgen -G "/usr/share/postgresql/*/extension/${BASH_REMATCH[1]}.control" >/dev/null
}

"$@"
