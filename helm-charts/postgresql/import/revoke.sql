-- Closes what the source has closed of its extensions, whose objects belong to the superuser. The pattern admits one statement, and names only.
SET synchronous_commit = off;
CREATE TEMP VIEW open AS SELECT 'EXECUTE ON ROUTINE ' || objid::regprocedure AS privilege FROM pg_depend
  WHERE deptype = 'e' AND classid = 'pg_proc'::regclass AND has_function_privilege('public', objid, 'EXECUTE')
  UNION ALL SELECT 'SELECT ON ' || objid::regclass FROM pg_depend WHERE deptype = 'e' AND classid = 'pg_class'::regclass AND has_table_privilege('public', objid, 'SELECT');
CREATE TEMP TABLE was_open AS TABLE open;
DO $$
DECLARE statement text;
BEGIN
  FOR statement IN SELECT detail FROM facts WHERE kind = 'privilege' AND detail !~ 'pg_catalog|information_schema'
    AND detail ~ '^REVOKE [A-Z,]+ ON (FUNCTION|PROCEDURE|TABLE) ([A-Za-z0-9_ .,()[\]]|"[^"]*")+ FROM PUBLIC;$' LOOP
    BEGIN
      EXECUTE statement;
    EXCEPTION WHEN undefined_table OR undefined_function OR undefined_object OR invalid_schema_name THEN NULL;
    END;
    COMMIT;
  END LOOP;
END $$;
-- The service's user keeps what everybody had, and passes it on as the dump says.
SELECT format('GRANT %s TO %I WITH GRANT OPTION', privilege, :'app') FROM (TABLE was_open EXCEPT TABLE open) closed \gexec
