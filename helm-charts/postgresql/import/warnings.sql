-- Names what the loaded database lacks, and who gets more than at the source unless a person acts.
SELECT 'warning: These are not imported: ' || string_agg(lower(detail) || ' ' || name, ', ') FROM facts WHERE kind = 'entry'
  AND detail IN ('PUBLICATION', 'SUBSCRIPTION', 'EVENT TRIGGER', 'SECURITY LABEL') AND name <> :'name' AND coalesce(schema, '') <> ALL (:excluded_array) HAVING count(*) > 0;
SELECT format('warning: The user %s and bound apps own the tables, so row-level security does not limit them. Give an app that relies on it a user '
  || 'with the access granted, named like its role at the source. The tables are: %s', :'app', string_agg(oid::regclass::text, ', '))
  FROM pg_class WHERE relrowsecurity AND NOT relforcerowsecurity HAVING count(*) > 0;
SELECT 'warning: The dump has no privileges, so every user of the database may run these functions with their owner''s rights: ' || string_agg(oid::regprocedure::text, ', ')
  FROM pg_proc WHERE prosecdef AND oid >= 16384 AND prorettype NOT IN ('trigger'::regtype, 'event_trigger'::regtype)
  AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_proc.oid AND deptype = 'e')
  AND NOT EXISTS (SELECT FROM facts WHERE kind IN ('privilege', 'setting')) HAVING count(*) > 0;
SELECT format('warning: A file lacks the memberships of roles and the settings of the source''s server. Here the time zone is %s%s. Change it with ALTER DATABASE.',
  coalesce((SELECT substr(setting, 10) FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) setting
    WHERE datname = current_database() AND setting ILIKE 'timezone=%' ORDER BY setrole DESC LIMIT 1), 'that of the service, by default UTC'),
  CASE WHEN NOT EXISTS (SELECT FROM facts WHERE kind = 'database') THEN '; with pg_dump --create the file would have the database''s settings and locale' END)
  WHERE NOT EXISTS (SELECT FROM facts WHERE kind = 'setting');
SELECT 'warning: These policies restrict only the members of certain roles. Grant those roles again before their members get a login: '
  || string_agg(format('%I on %s', polname, polrelid::regclass), ', ') FROM pg_policy WHERE NOT polpermissive AND polroles <> '{0}'
  AND NOT EXISTS (SELECT FROM facts WHERE kind = 'setting') HAVING count(*) > 0;
SELECT format('warning: The dump has privileges but no owners, so these now act with the rights of %s, which may be more than their owners had: %s', :'app', string_agg(title, ', ')) FROM (
  SELECT tableoid, oid, oid::regclass::text AS title FROM pg_class WHERE relkind IN ('v', 'm') UNION ALL SELECT tableoid, oid, oid::regprocedure::text FROM pg_proc WHERE prosecdef
) acting WHERE oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (acting.tableoid, acting.oid, 'e'))
  AND EXISTS (SELECT FROM facts WHERE kind = 'privilege') AND NOT EXISTS (SELECT FROM facts WHERE kind = 'owner') HAVING count(*) > 0;
