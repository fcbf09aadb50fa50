-- Creates the database, which sorts as the source's does if this server can.
SET client_min_messages = error;
SELECT format('CREATE DATABASE %I OWNER %I', :'db', :'app') AS creation \gset
CREATE TEMP VIEW locale AS SELECT found[1] AS option, coalesce(replace(found[2], '''''', ''''), found[3]) AS value
  FROM (SELECT detail FROM facts WHERE kind = 'database' LIMIT 1) database,
  regexp_matches(detail, ' (LOCALE_PROVIDER|LOCALE|LC_COLLATE|LC_CTYPE|ICU_LOCALE|ICU_RULES|BUILTIN_LOCALE) = (?:''((?:[^'']|'''')*)''|([a-z]+))', 'g') found;
SELECT coalesce(string_agg(format(' %s %L', option, value), ''), '') AS whole,
  coalesce(string_agg(format(' %s %L', option, value), '') FILTER (WHERE option !~ '^(LOCALE|LC_.*)$'), '') AS without_libc FROM locale \gset
\set ON_ERROR_STOP 0
SELECT :'creation' || ' TEMPLATE template0' || :'whole' WHERE :'whole' <> '' \gexec
SELECT :'creation' || ' TEMPLATE template0' || :'without_libc' WHERE :'without_libc' ~ 'icu|builtin' AND :'db' NOT IN (SELECT datname FROM pg_database) \gexec
\set ON_ERROR_STOP 1
SELECT format('warning: The source sorts text by the locale %s, which this server lacks. Here it is sorted by %s.', string_agg(value, ' '),
    (SELECT datcollate FROM pg_database WHERE datname = 'template1'))
  FROM locale WHERE option !~ 'RULES|CTYPE' AND :'db' NOT IN (SELECT datname FROM pg_database) HAVING count(*) > 0;
SELECT :'creation' WHERE :'db' NOT IN (SELECT datname FROM pg_database) \gexec
REVOKE CONNECT ON DATABASE :"db" FROM PUBLIC;
