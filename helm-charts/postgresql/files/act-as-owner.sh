#!/bin/bash
# Gives the database PGDATABASE the event triggers that run a login's DDL as the role in its setting anywhere.owner, so that what it
# creates outlasts it. A whole session in that role could not see or cancel its own queries: PostgreSQL allows no circular membership.
#
# As members of the extension plpgsql they are in no dump, and pg_upgrade leaves them out too.
exec psql -XAtqw -v ON_ERROR_STOP=1 -v VERBOSITY=terse --single-transaction -f - <<'SQL'
SET search_path = pg_catalog;
CREATE OR REPLACE FUNCTION pg_catalog.anywhere_act_as_owner() RETURNS event_trigger LANGUAGE plpgsql SET search_path = pg_catalog, pg_temp AS $$
DECLARE
  owner text := current_setting('anywhere.owner', true);
  depth int := coalesce(nullif(current_setting('anywhere.depth', true), ''), '0');  -- of DDL within DDL
BEGIN
  IF coalesce(owner, '') = '' OR tg_tag ~ '^(GRANT|REVOKE)$|LARGE OBJECT|USER MAPPING' THEN
    RETURN;
  ELSIF depth > 0 THEN
    depth := depth + CASE tg_event WHEN 'ddl_command_start' THEN 1 ELSE -1 END;
    IF depth = 0 THEN PERFORM set_config('role', current_setting('anywhere.role'), true); END IF;
  ELSIF tg_event = 'ddl_command_start' AND current_user IN (session_user, regexp_replace(session_user, '_b$', '')) THEN
    BEGIN
      PERFORM set_config('anywhere.role', current_setting('role'), true), set_config('role', owner, true);
      depth := 1;
    EXCEPTION WHEN insufficient_privilege THEN  -- in a SECURITY DEFINER function
    END;
  END IF;
  PERFORM set_config('anywhere.depth', depth::text, true);
END$$;
SELECT NOT EXISTS (SELECT FROM pg_event_trigger WHERE evtname = 'anywhere_ddl_start') AS is_new \gset
\if :is_new
  CREATE EVENT TRIGGER anywhere_ddl_start ON ddl_command_start EXECUTE FUNCTION anywhere_act_as_owner();
  CREATE EVENT TRIGGER anywhere_ddl_end ON ddl_command_end EXECUTE FUNCTION anywhere_act_as_owner();
  ALTER EXTENSION plpgsql ADD FUNCTION anywhere_act_as_owner();
  ALTER EXTENSION plpgsql ADD EVENT TRIGGER anywhere_ddl_start;
  ALTER EXTENSION plpgsql ADD EVENT TRIGGER anywhere_ddl_end;
\endif
SQL
