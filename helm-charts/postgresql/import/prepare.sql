-- Creates what takes a superuser, before anything of the source exists: extensions and roles.
DELETE FROM facts WHERE schema = ANY (:excluded_array) OR kind = 'extension' AND detail = ANY (:excluded_array);

-- A dump of some schemas has no extensions. These are the ones that Supabase keeps in its schema extensions.
INSERT INTO facts (kind, name, detail) SELECT 'extension', unnest(ARRAY['uuid-ossp', 'pgcrypto']), 'extensions'
  WHERE EXISTS (SELECT FROM facts WHERE (kind, name) = ('mark', 'extensions')) AND NOT EXISTS (SELECT FROM facts WHERE kind = 'extension' OR schema = 'extensions')
  RETURNING format('note: The dump calls functions of the schema extensions, which it lacks. The extension %s was created there.', name);
CREATE TEMP VIEW extensions AS SELECT n, facts.name, coalesce(detail, v.schema, 'public') AS schema, v.name IS NOT NULL AS is_available, trusted AND requires IS NULL AS is_trusted
  FROM facts LEFT JOIN pg_available_extensions e ON e.name = facts.name LEFT JOIN pg_available_extension_versions v ON (v.name, version) = (e.name, default_version)
  WHERE kind = 'extension';
SELECT format('warning: The extension %s is left out, because this service lacks it.%s', name,
  CASE WHEN name ~ '^(vector$|pgaudit$|postgis|address_standardizer)' THEN ' To get it, add it to the service''s value extensions.' END) FROM extensions WHERE NOT is_available;
SELECT DISTINCT format('CREATE SCHEMA %I AUTHORIZATION %I', schema, :'app') FROM extensions WHERE is_available AND schema NOT IN (SELECT nspname FROM pg_namespace) \gexec
-- An extension that the user may create belongs to the user, who can then update it.
SELECT CASE WHEN is_trusted THEN format('SET ROLE %I', :'app') END, format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I CASCADE', name, schema), 'RESET ROLE'
  FROM extensions WHERE is_available ORDER BY n \gexec
SELECT format('GRANT ALL ON %s TO %I', unnest(extconfig)::regclass, :'app') FROM pg_extension \gexec

-- Only a role that an import has made is given to the service's user, or to a member.
CREATE TEMP TABLE named AS WITH RECURSIVE named (name) AS (
  SELECT role FROM facts WHERE kind IN ('role', 'owner') AND role <> :'source_owner'
  UNION SELECT facts.name FROM named JOIN facts ON (kind, role) = ('member', named.name) WHERE facts.name <> :'source_owner'
) SELECT name FROM named WHERE name !~ '^(pg_|postgres$)';
SELECT format('CREATE ROLE %I', name), format('COMMENT ON ROLE %I IS %L', name, 'Imported into ' || :'db') FROM named WHERE name NOT IN (SELECT rolname FROM pg_roles) \gexec
CREATE TEMP VIEW imported AS SELECT name, name IN (SELECT role FROM facts WHERE kind = 'owner') AS owns
  FROM named JOIN pg_roles ON rolname = name WHERE shobj_description(oid, 'pg_authid') LIKE 'Imported into %';
SELECT current_setting('server_version_num')::int >= 160000 AS can_withhold \gset
SELECT format('GRANT %I TO %I%s', role, name, CASE WHEN detail = 'false' THEN ' WITH INHERIT FALSE' END) FROM facts
  WHERE kind = 'member' AND (detail = 'true' OR :'can_withhold') AND role IN (SELECT name FROM imported) AND name IN (SELECT name FROM named)
  AND name NOT IN (:'app', 'replicator') \gexec
-- With a role's privileges the user would also get its policies, so it inherits only from the owners.
SELECT format('GRANT %I TO %I WITH ADMIN OPTION%s', name, :'app', CASE WHEN NOT owns THEN ', INHERIT FALSE' END) FROM imported
  WHERE owns OR :'can_withhold' \gexec

SELECT format('note: The user %s takes the place of the source''s %s.', :'app', :'source_owner') WHERE :'source_owner' NOT IN ('', :'app');
SELECT 'note: These roles keep their privileges and policies, and have no login until you create a user of that name with the access granted: '
  || string_agg(name, ', ' ORDER BY name) FROM imported HAVING count(*) > 0;
SELECT format('warning: The user %s also has the rights of these owners: %s', :'app', string_agg(name, ', ' ORDER BY name)) FROM imported WHERE owns HAVING count(*) > 0;
SELECT format('warning: This service has roles of these names already. They get the privileges of the source''s roles, and what those own belongs to %s: %s',
  :'app', string_agg(name, ', ' ORDER BY name)) FROM named WHERE name NOT IN (SELECT name FROM imported) HAVING count(*) > 0;
SELECT format('warning: These roles had the rights of %s, and do not have them here. Create users with the access owner in their place: %s', :'source_owner',
  string_agg(DISTINCT name, ', ')) FROM facts WHERE (kind, role) = ('member', :'source_owner') HAVING count(*) > 0;
