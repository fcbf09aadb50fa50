-- Gives the loaded objects their owners and privileges. It runs as the service's user, so a dump can give away only what it has made.
SET synchronous_commit = off;
CREATE TEMP TABLE owned AS SELECT n, role, schema, name AS type, detail FROM facts WHERE kind = 'owner'
  AND role IN (SELECT rolname FROM pg_roles WHERE shobj_description(oid, 'pg_authid') LIKE 'Imported into %' AND pg_has_role(oid, 'USAGE'));
-- A new owner must be able to create the object, for that moment. A file without entries does not tell its schema.
CREATE TEMP TABLE lent AS SELECT role, format('SCHEMA %I', nspname) AS object FROM (SELECT DISTINCT role, schema FROM owned WHERE type NOT IN ('SCHEMA', 'LARGE')) owners
  JOIN pg_namespace ON nspname = coalesce(schema, nspname) WHERE pg_has_role(nspowner, 'USAGE') AND nspname !~ '^pg_' AND NOT has_schema_privilege(role, oid, 'CREATE');
SELECT format('GRANT CREATE ON %s TO %I', object, role) FROM lent \gexec
SELECT format('%s OWNER TO %I', detail, role) FROM owned WHERE type <> 'SCHEMA' ORDER BY n \gexec
SELECT format('REVOKE CREATE ON %s FROM %I', object, role) FROM lent \gexec
SELECT format('%s OWNER TO %I', detail, role) FROM owned WHERE type = 'SCHEMA' AND detail !~ '^ALTER SCHEMA "?pg_' ORDER BY n \gexec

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
