-- Gives the database the source's settings where they differ from this server's, and the service's user those of the source's owner and login.
-- A value may be a secret, so none is printed.
CREATE TEMP TABLE wanted AS SELECT DISTINCT ON (lower(name), is_own) name, is_own, CASE kind WHEN 'dumped setting' THEN (
    SELECT string_agg(CASE name WHEN 'search_path' THEN quote_ident(item) ELSE item END, ', ')
    FROM regexp_matches(detail, '''((?:[^'']|'''')*)''', 'g') found, replace(found[1], '''''', '''') item) ELSE coalesce(detail, '') END AS value, NULL::bool AS is_set
  FROM facts, LATERAL (SELECT kind = 'login setting' OR role IS NOT NULL AS is_own) level
  WHERE kind LIKE '%setting' AND coalesce(role, :'source_owner') = :'source_owner'
  ORDER BY lower(name), is_own, kind = 'login setting' DESC, kind = 'dumped setting' DESC, n DESC;
DELETE FROM wanted WHERE name = 'default_transaction_read_only' OR NOT is_own
  AND value = CASE name WHEN 'search_path' THEN (SELECT boot_val FROM pg_settings WHERE name = 'search_path') ELSE current_setting(name, true) END;
-- For the service's user, "$user" has another meaning here.
WITH path AS (SELECT coalesce((SELECT value FROM wanted WHERE name = 'search_path' ORDER BY is_own DESC LIMIT 1), boot_val) AS value FROM pg_settings
  WHERE name = 'search_path' AND :'source_owner' <> :'app' AND EXISTS (SELECT FROM facts WHERE (kind, detail, name) = ('entry', 'SCHEMA', :'source_owner'))),
former AS (DELETE FROM wanted WHERE name = 'search_path' AND is_own AND EXISTS (TABLE path))
INSERT INTO wanted SELECT 'search_path', true, replace(value, '"$user"', '"$user", ' || quote_ident(:'source_owner')) FROM path;

-- A setting is carried if any user may make it, or if it is the application's own. Those of a library that is not loaded look the same, and may be a superuser's.
UPDATE wanted SET is_set = false WHERE value IS NULL OR NOT coalesce(
  (SELECT context = 'user' FROM pg_settings s WHERE lower(s.name) = lower(wanted.name)),
  name ~ '\.' AND lower(split_part(name, '.', 1)) NOT IN (SELECT name FROM pg_available_extensions)
    AND name !~* '^(anywhere|auth_delay|auto_explain|basebackup_to_shell|basic_archive|passwordcheck|pgaudit|plperl|pltcl|postgis|sepgsql)\.')
  OR name ~* '^(array_nulls|client_encoding|default_tablespace|local_preload_libraries|standard_conforming_strings|temp_tablespaces|transaction_.*)$';
-- Logins that act as the service's user do not inherit its settings.
CREATE TEMP TABLE targets AS SELECT false AS is_own, format('DATABASE %I', :'db') AS target
  UNION SELECT true, format('ROLE %I IN DATABASE %I', rolname, :'db') FROM pg_roles WHERE rolname = :'app' OR 'role=' || :'app' = ANY (rolconfig);
DO $$
DECLARE setting record;
BEGIN
  FOR setting IN SELECT name, is_own, value, target FROM wanted JOIN targets USING (is_own) WHERE is_set IS NULL LOOP
    BEGIN
      IF setting.name = 'search_path' THEN  -- a list, which only this form keeps
        PERFORM set_config('search_path', setting.value, true);
        EXECUTE pg_catalog.format('ALTER %s SET search_path FROM CURRENT', setting.target);
        SET LOCAL search_path = pg_catalog;
      ELSE
        EXECUTE format('ALTER %s SET %I = %L', setting.target, setting.name, setting.value);
      END IF;
      UPDATE wanted SET is_set = true WHERE (name, is_own) = (setting.name, setting.is_own);
    EXCEPTION WHEN invalid_parameter_value OR invalid_name OR undefined_object OR feature_not_supported THEN NULL;
    END;
  END LOOP;
END $$;
SELECT 'note: These settings of the source are carried: ' || string_agg(DISTINCT name, ', ') FROM wanted WHERE is_set HAVING count(*) > 0;
SELECT 'warning: These settings are not imported: ' || string_agg(name, ', ' ORDER BY name) FROM (
  SELECT name FROM wanted WHERE is_set IS NOT TRUE
  UNION SELECT name || ' of ' || role FROM facts WHERE kind LIKE '%setting' AND role <> :'source_owner' AND role IN (SELECT rolname FROM pg_roles)
) left_out HAVING count(*) > 0;
