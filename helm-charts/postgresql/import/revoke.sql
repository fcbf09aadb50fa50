-- Closes what the source has closed of its extensions, whose objects belong to the superuser. The pattern admits one statement, and names only.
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
