-- What the source says about an import, without a change to it. check.sh gives the variables.
SELECT current_setting('server_version_num')::int / 10000 AS major, pg_database_size(current_database()) AS size \gset
SELECT format('note: The source is PostgreSQL %s, and its database has %s.', :'major'::int, pg_size_pretty(:'size'::bigint));
SELECT :'major'::int < 12 OR :'major'::int > :own_major AS is_unfit \gset
\if :is_unfit
  SELECT 'blocker: ' || CASE WHEN :'major'::int < 12 THEN 'A source before PostgreSQL 12 is imported from a dump file only.'
    ELSE format('This service runs PostgreSQL %s. Install one that is not older than the source.', :own_major) END;
  \quit
\endif

SELECT 'blocker: The source is a replica. Use the address of its primary.' WHERE pg_is_in_recovery();
SELECT format('blocker: The volume of %s is too small for the data and its WAL. Raise persistence.size.', pg_size_pretty(:disk::bigint))
  WHERE :disk > 0 AND :'size'::bigint * 1.1 + least(:'size'::bigint, 2 ^ 30) > :disk;
:tables SELECT 'blocker: This user cannot read all rows of these tables. Use their owner, or a user with BYPASSRLS: ' || string_agg(title, ', ')
  FROM tables WHERE NOT has_table_privilege(oid, 'SELECT') OR row_security_active(oid) HAVING count(*) > 0;
SELECT 'blocker: This user cannot read these sequences. Use their owner: ' || string_agg(seqrelid::regclass::text, ', ') FROM pg_sequence
  JOIN pg_class c ON c.oid = seqrelid JOIN pg_namespace n ON n.oid = relnamespace WHERE relpersistence <> 't' AND nspname <> ALL (:excluded_array)
  AND NOT has_sequence_privilege(seqrelid, 'SELECT') AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = seqrelid AND deptype = 'e') HAVING count(*) > 0;
SELECT 'note: Extensions: ' || string_agg(extname, ', ') FROM pg_extension WHERE extname = ANY (:'available'::name[]) AND extname <> 'plpgsql' HAVING count(*) > 0;

SELECT format('note: It becomes the database %s on PostgreSQL %s.', :'db', :own_major);
SELECT 'warning: The connection to the source is not encrypted.' FROM pg_stat_ssl WHERE pid = pg_backend_pid() AND NOT ssl;
SELECT 'warning: These subscriptions are not imported: ' || string_agg(subname, ', ')
  FROM pg_subscription JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database() HAVING count(*) > 0;
:tables SELECT format('warning: This user bypasses row-level security, and %s will not. The policies of these tables bind their owner too: %s', :'app', string_agg(title, ', '))
  FROM tables WHERE relrowsecurity AND relforcerowsecurity AND NOT row_security_active(oid) HAVING count(*) > 0;
SELECT 'blocker: Only a superuser may create these. Drop them, or import a dump file without them: ' || string_agg('foreign server ' || srvname, ', ')
  FROM pg_foreign_server s WHERE NOT EXISTS (SELECT FROM pg_depend WHERE objid = s.oid AND deptype IN ('e', 'i')) HAVING count(*) > 0;
SELECT 'warning: This user does not own the database, so it cannot make it read-only. Stop all its clients yourself before you finish.'
  FROM pg_database WHERE datname = current_database() AND NOT pg_has_role(datdba, 'USAGE');

-- Why it cannot be followed. Creating a slot takes a second one for a moment.
SELECT concat_ws(' ',
  CASE WHEN current_setting('wal_level') <> 'logical' THEN CASE
    WHEN EXISTS (SELECT FROM pg_roles WHERE rolname = 'rds_superuser') THEN 'Set rds.logical_replication to 1 in its parameter group, and reboot it.'
    WHEN EXISTS (SELECT FROM pg_roles WHERE rolname = 'cloudsqlsuperuser') THEN 'Turn on its flag cloudsql.logical_decoding.'
    WHEN EXISTS (SELECT FROM pg_roles WHERE rolname = 'neon_superuser') THEN 'Enable logical replication in the settings of its project.'
    ELSE 'Set its wal_level to logical and restart it, if its provider allows that.' END END,
  CASE WHEN NOT :replicates THEN 'Its user may not replicate. ' || CASE WHEN EXISTS (SELECT FROM pg_roles WHERE rolname = 'rds_replication')
    THEN format('Run GRANT rds_replication TO %I.', session_user) ELSE format('Run ALTER ROLE %I REPLICATION.', session_user) END END,
  CASE WHEN NOT has_database_privilege(current_database(), 'CREATE') THEN 'Its user needs the privilege CREATE on the database.' END,
  CASE WHEN (SELECT count(*) + 2 FROM pg_replication_slots WHERE slot_name <> :'name') > current_setting('max_replication_slots')::int
    THEN 'It needs two free replication slots.' END
) AS obstacle \gset
SELECT :'obstacle' = '' AS follows \gset
\if :follows
  \echo follows: yes
  :tables SELECT 'warning: These tables are copied again while writes pause, because they have no key, are unlogged or belong to another user. '
      || 'With a primary key a table can be followed: ' || string_agg(title, ', ')
    FROM tables WHERE NOT is_followed HAVING count(*) > 0;
\else
  SELECT 'warning: The source cannot be followed, so writes pause for a whole copy. ' || :'obstacle';
\endif
-- At 20 MB per second, and a request for each sequence.
:tables SELECT 'pause: ' || 3 + ((coalesce(sum(pg_total_relation_size(oid)), 0) + pg_table_size('pg_largeobject')) / 2e7)::int
    + (SELECT count(*) / 50 FROM pg_sequence)
  FROM tables WHERE NOT (:'follows' AND is_followed);
