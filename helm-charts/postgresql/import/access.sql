-- Gives the loaded objects their owners and privileges. It runs as the service's user, so a dump can give away only what it has made.
CREATE TEMP TABLE owned AS SELECT n, role, name AS type, detail FROM facts JOIN pg_roles ON rolname = role
  WHERE kind = 'owner' AND shobj_description(oid, 'pg_authid') LIKE 'Imported into %' AND pg_has_role(oid, 'USAGE');
-- A new owner must be able to create the object, for that moment.
CREATE TEMP TABLE lent AS SELECT DISTINCT role, format('SCHEMA %I', nspname) AS object FROM (SELECT DISTINCT role FROM owned) owners, pg_namespace
  WHERE pg_has_role(nspowner, 'USAGE') AND nspname !~ '^pg_' AND NOT has_schema_privilege(role, oid, 'CREATE');
BEGIN;
SELECT format('GRANT CREATE ON %s TO %I', object, role) FROM lent \gexec
SELECT format('%s OWNER TO %I', detail, role) FROM owned WHERE type <> 'SCHEMA' ORDER BY n \gexec
SELECT format('REVOKE CREATE ON %s FROM %I', object, role) FROM lent \gexec
SELECT format('%s OWNER TO %I', detail, role) FROM owned WHERE type = 'SCHEMA' AND detail !~ '^ALTER SCHEMA "?pg_' ORDER BY n \gexec
COMMIT;

DO $$
DECLARE statement text;
BEGIN
  FOR statement IN SELECT detail FROM facts WHERE kind = 'privilege' ORDER BY n LOOP
    BEGIN
      EXECUTE statement;
    EXCEPTION
      WHEN undefined_table OR undefined_function OR invalid_schema_name OR invalid_catalog_name THEN NULL;  -- it was left out
      WHEN undefined_object OR insufficient_privilege THEN RAISE WARNING 'not applied: %', coalesce(substring(statement FROM '(?:ON|FOR) (.*) (?:TO|FROM) '), statement);
    END;
    COMMIT;
  END LOOP;
END $$;
