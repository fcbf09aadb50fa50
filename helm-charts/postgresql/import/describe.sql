-- What decides a query's answer besides the rows, as the catalog of either end has it: a line with topic, object and checksum for each fact.
-- `owner` is the role that both ends call by different names. The session has no settings of the import.
-- Here a role bypasses row-level security only until the cut-over.
SELECT 'settings', name, pg_catalog.md5(setting) FROM pg_catalog.pg_settings WHERE name = ANY (:'behaviour') AND name <> 'search_path';
SELECT 'settings', 'search_path', pg_catalog.md5(array(SELECT name FROM pg_catalog.unnest(pg_catalog.current_schemas(false)) name WHERE name <> ALL (:excluded_array))::text);
SET search_path = pg_catalog; SET statement_timeout = 0; SET timezone = UTC; SET datestyle = ISO; SET intervalstyle = postgres; SET transform_null_equals = off;

WITH RECURSIVE schemas AS (SELECT * FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)' AND nspname <> ALL (:excluded_array)),
labels AS (SELECT oid, CASE WHEN rolname IN (:'owner', 'postgres', 'pg_database_owner') THEN '' ELSE rolname END AS label FROM pg_roles UNION SELECT 0, 'PUBLIC'),
objects AS (SELECT * FROM (
    SELECT tableoid, oid, oid::regclass::text AS title, relnamespace AS schema, relowner AS owner, coalesce(relacl, acldefault('r', relowner)) AS acl
      FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S')
    UNION ALL SELECT c.tableoid, c.oid, format('%s.%I', c.oid::regclass, attname), relnamespace, relowner, attacl
      FROM pg_attribute JOIN pg_class c ON c.oid = attrelid WHERE cardinality(attacl) > 0 AND NOT attisdropped
    UNION ALL SELECT tableoid, oid, oid::regprocedure::text, pronamespace, proowner, coalesce(proacl, acldefault('f', proowner)) FROM pg_proc
    UNION ALL SELECT tableoid, oid, oid::regtype::text, typnamespace, typowner, coalesce(typacl, acldefault('T', typowner)) FROM pg_type WHERE typtype IN ('d', 'e', 'r')
    UNION ALL SELECT tableoid, oid, 'schema ' || nspname, oid, nspowner, coalesce(nspacl, acldefault('n', nspowner)) FROM pg_namespace
  ) every WHERE schema IN (SELECT oid FROM schemas) AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = (every.tableoid, every.oid)
    AND (deptype = 'e' OR deptype = 'i' AND classid = 'pg_proc'::regclass))),
privileges AS (SELECT title, grantee, privilege_type || is_grantable AS privilege FROM objects, aclexplode(acl) WHERE grantee <> owner
  UNION ALL SELECT 'the database', grantee, privilege_type FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba)))
    WHERE datname = current_database() AND grantee <> datdba AND privilege_type <> 'CONNECT'
  UNION ALL SELECT concat_ws(' ', 'new objects', 'of ' || nullif(label, ''), 'in ' || nspname), grantee, defaclobjtype::text || privilege_type || is_grantable
    FROM pg_default_acl JOIN labels ON labels.oid = defaclrole LEFT JOIN schemas ON schemas.oid = defaclnamespace, aclexplode(defaclacl)
    WHERE defaclnamespace = 0 OR nspname IS NOT NULL),
policies AS (SELECT title, pg_policy.* FROM pg_policy JOIN objects ON title = polrelid::regclass::text),
roles AS (SELECT oid FROM labels WHERE label <> '' AND oid IN (SELECT grantee FROM privileges UNION SELECT unnest(polroles) FROM policies UNION SELECT owner FROM objects)
  UNION SELECT member FROM roles JOIN pg_auth_members ON roleid = roles.oid JOIN labels ON labels.oid = member
    WHERE label <> '' AND label <> pg_get_userbyid(roleid) || '_b' AND pg_get_userbyid(roleid) !~ '^pg_'),
facts (topic, object, fact) AS (
  SELECT 'privileges', title, label || ' ' || privilege FROM privileges JOIN labels ON oid = grantee WHERE label <> '' AND privilege !~ 'MAINTAIN'
  UNION SELECT 'owners', title, label FROM objects JOIN labels ON labels.oid = owner WHERE label <> ''
  UNION SELECT 'policies', title, relforcerowsecurity::text FROM objects JOIN pg_class c ON (c.tableoid, c.oid) = (objects.tableoid, objects.oid) WHERE relrowsecurity
  -- An expression that is read back may have other casts and parentheses.
  UNION SELECT 'policies', title, concat_ws(' ', polname, polcmd, polpermissive, array(SELECT label FROM labels WHERE oid = ANY (polroles) ORDER BY label COLLATE "C"),
    regexp_replace(concat(pg_get_expr(polqual, polrelid), '/', pg_get_expr(polwithcheck, polrelid)), '::(text|character varying)(\[\])?|[()\s]', '', 'g')) FROM policies
  UNION SELECT 'roles', rolname, concat_ws(' ', rolsuper, rolbypassrls AND :'is_source',
    array(SELECT label || pg_has_role(member, roleid, 'USAGE') FROM pg_auth_members JOIN labels ON labels.oid = roleid WHERE member = pg_roles.oid
      AND (roleid IN (SELECT oid FROM roles) OR label ~ '^(pg_|$)') GROUP BY label, member, roleid ORDER BY label COLLATE "C")) FROM pg_roles WHERE oid IN (SELECT oid FROM roles))
SELECT topic, translate(object, E'|\n', '  '), md5(convert_to(fact, 'UTF8')) FROM facts;

-- A collation is judged by what it does. Its name says little across systems.
\set letters '{}'
\if :has_unicode
  \set letters '{ä,Ä,é,ñ,ø,ß,ı,я}'
\endif
SELECT format($$SELECT 'sort order', %L, md5(convert_to(string_agg(sample || upper(sample COLLATE %2$s), ' ' ORDER BY sample COLLATE %2$s, sample COLLATE "C"), 'UTF8'))
    FROM unnest(ARRAY['a', 'A', 'b', 'B', 'a0', 'a10', 'a2', '_x', '-y', 'a b', 'ab', 'a-c', 'aa', 'ch', 'd', 'i', 'I', 'z', '1'] || %3$L::text[]) sample$$,
    'the collation ' || collname, format('%s.%I', collnamespace::regnamespace, collname), :'letters')
  FROM pg_collation WHERE collname = 'default' OR oid IN (SELECT attcollation FROM pg_attribute JOIN pg_class c ON c.oid = attrelid
    JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind = 'r' AND nspname !~ '^(pg_|information_schema$)' AND nspname <> ALL (:excluded_array)
    AND attcollation NOT IN (950, 951)) \gexec
