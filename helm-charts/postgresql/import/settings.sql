-- Gives the database the settings that the source's owner had, where they differ from this server's. A value may be a secret, so none is printed.
CREATE TEMP TABLE wanted AS SELECT DISTINCT ON (lower(name)) name, CASE kind WHEN 'setting' THEN coalesce(detail, '') ELSE (
    SELECT string_agg(CASE name WHEN 'search_path' THEN quote_ident(item) ELSE item END, ', ')
    FROM regexp_matches(detail, '''((?:[^'']|'''')*)''', 'g') found, replace(found[1], '''''', '''') item) END AS value, NULL::bool AS is_set
  FROM facts WHERE kind IN ('setting', 'dumped setting') AND coalesce(role, :'source_owner') = :'source_owner'
  ORDER BY lower(name), kind = 'setting' DESC, role NULLS LAST, n DESC;
INSERT INTO wanted SELECT name, boot_val FROM pg_settings WHERE name = 'search_path' AND name NOT IN (SELECT name FROM wanted);
-- "$user" has another meaning here.
UPDATE wanted SET value = replace(value, '"$user"', '"$user", ' || quote_ident(:'source_owner')) WHERE name = 'search_path' AND :'source_owner' <> :'app'
  AND EXISTS (SELECT FROM facts WHERE (kind, detail, name) = ('entry', 'SCHEMA', :'source_owner'));
DELETE FROM wanted WHERE name = 'default_transaction_read_only'
  OR value = CASE name WHEN 'search_path' THEN (SELECT boot_val FROM pg_settings WHERE name = 'search_path') ELSE current_setting(name, true) END;

-- A setting is carried if any user may make it, or if it is the application's own. Those of a library that is not loaded look the same, and may be a superuser's.
UPDATE wanted SET is_set = false WHERE value IS NULL OR NOT coalesce(
  (SELECT context = 'user' FROM pg_settings s WHERE lower(s.name) = lower(wanted.name)),
  name ~ '\.' AND lower(split_part(name, '.', 1)) NOT IN (SELECT name FROM pg_available_extensions)
    AND name !~* '^(anywhere|auth_delay|auto_explain|basebackup_to_shell|basic_archive|passwordcheck|pgaudit|plperl|pltcl|postgis|sepgsql)\.')
  OR name ~* '^(array_nulls|client_encoding|default_tablespace|local_preload_libraries|standard_conforming_strings|temp_tablespaces|transaction_.*)$';
SELECT set_config('anywhere.database', :'db', false) \gset
DO $$
DECLARE setting record;
BEGIN
  FOR setting IN SELECT name, value FROM wanted WHERE is_set IS NULL LOOP
    BEGIN
      IF setting.name = 'search_path' THEN  -- a list, which only this form keeps
        PERFORM set_config('search_path', setting.value, true);
        EXECUTE pg_catalog.format('ALTER DATABASE %I SET search_path FROM CURRENT', pg_catalog.current_setting('anywhere.database'));
        SET LOCAL search_path = pg_catalog;
      ELSE
        EXECUTE format('ALTER DATABASE %I SET %I = %L', current_setting('anywhere.database'), setting.name, setting.value);
      END IF;
      UPDATE wanted SET is_set = true WHERE name = setting.name;
    EXCEPTION WHEN invalid_parameter_value OR invalid_name OR undefined_object OR feature_not_supported THEN NULL;
    END;
  END LOOP;
END $$;
SELECT 'note: The database has these settings of the source: ' || string_agg(name, ', ' ORDER BY name) FROM wanted WHERE is_set HAVING count(*) > 0;
SELECT 'warning: These settings are not imported: ' || string_agg(name, ', ' ORDER BY name) FROM (
  SELECT name FROM wanted WHERE is_set IS NOT TRUE
  UNION SELECT name || ' of ' || role FROM facts WHERE kind IN ('setting', 'dumped setting') AND role <> :'source_owner' AND role IN (SELECT rolname FROM pg_roles)
) left_out HAVING count(*) > 0;
