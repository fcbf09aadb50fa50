# shellcheck shell=bash disable=SC2154  # import.sh sources it
# What is read from a running source: its dump, the facts that a dump lacks, and its comparison with this service.
# The settings that change what a query answers. One that the database or the user has is carried too.
behaviour='{TimeZone,DateStyle,IntervalStyle,search_path,default_text_search_config,default_transaction_isolation,bytea_output,extra_float_digits,'
behaviour+='lc_monetary,lc_numeric,lc_time,transform_null_equals,xmloption,array_nulls,standard_conforming_strings}'

exclude_source_schemas() {
  local names
  names=$(theirs sql <<<"SELECT 'schema ' || nspname FROM pg_namespace UNION ALL SELECT 'extension ' || extname FROM pg_extension")
  exclude_schemas <<<"$names"
}

dump() {
  local schema patterns=()
  while IFS= read -r schema; do [ -z "$schema" ] || patterns+=("--exclude-schema=\"${schema//\"/\"\"}\""); done <<<"$excluded"
  theirs pg_dump --no-tablespaces --no-subscriptions --encoding=UTF8 "${patterns[@]}" "$@"
}

schema_digest() {
  dump --schema-only "$@" | source_owner='' read_dump -v "facts=$work/digest" | LC_ALL=C sed -E '/^(--|$)/d' | md5sum
  LC_ALL=C sed -nE '/^(owner|privilege|extension)/p' "$work/digest" | md5sum
}

# Takes options of pg_dump.
survey_source() {
  survey dump "$@"
  common='' theirs sql -F $'\037' -v "behaviour=$behaviour" >>"$work/survey" <<'SQL'
SELECT CASE rolname WHEN session_user THEN 'login setting' ELSE 'setting' END, NULL, nullif(rolname, session_user), name, substr(setting, length(name) + 2)
  FROM pg_catalog.pg_db_role_setting JOIN pg_catalog.pg_roles r ON r.oid = setrole LEFT JOIN pg_catalog.pg_database d ON d.oid = setdatabase,
    unnest(setconfig) setting, split_part(setting, '=', 1) name
  WHERE (setdatabase = 0 OR datname = current_database() AND rolname = session_user) AND setting !~ '[[:cntrl:]]' ORDER BY setdatabase;
SELECT 'setting', NULL, NULL, name, current_setting(name) FROM pg_catalog.pg_settings WHERE name = ANY (:'behaviour') AND source !~ 'user';
SELECT DISTINCT 'owner', NULL, pg_get_userbyid(lomowner), 'LARGE', NULL FROM pg_catalog.pg_largeobject_metadata;
SELECT DISTINCT 'role', NULL, pg_get_userbyid(grantee), NULL, NULL FROM pg_catalog.pg_largeobject_metadata, aclexplode(lomacl) WHERE grantee <> 0;
SELECT 'member', NULL, role.rolname, member.rolname, coalesce(options ->> 'inherit_option', member.rolinherit::text)
  FROM pg_catalog.pg_auth_members m JOIN pg_catalog.pg_roles role ON role.oid = roleid JOIN pg_catalog.pg_roles member ON member.oid = member, to_jsonb(m) options
  WHERE role.rolname || member.rolname !~ '[[:cntrl:]]' AND NOT member.rolsuper AND NOT options @> '{"inherit_option": false, "set_option": false}';
SQL
}

# Lists what differs between the catalogs of both ends.
compare_catalogs() {
  local variables=(-v "behaviour=$behaviour" -f "$here/describe.sql")
  variables+=(-v "has_unicode=$(theirs sql <<<"SELECT getdatabaseencoding() = 'UTF8'")")
  common='' theirs sql -v "owner=$source_owner" -v is_source=yes "${variables[@]}" | LC_ALL=C sort >"$work/their-catalog"
  common='' owner sql -v "owner=$APP_USER" -v is_source=no "${variables[@]}" | LC_ALL=C sort >"$work/own-catalog"
  LC_ALL=C comm -3 "$work/their-catalog" "$work/own-catalog" | cut -d'|' -f1,2 | tr -d '\t' | LC_ALL=C sort -u | awk -F'|' '
    {count[$1]++; if (count[$1] <= 8) list[$1] = list[$1] (count[$1] > 1 ? ", " : "") $2}
    END {
      for (topic in list) printf "warning: This service differs from the source in the %s of: %s%s\n", topic, list[topic], (count[topic] > 8 ? " and " count[topic] - 8 " more" : "")
      if (!NR) print "note: Owners, privileges, policies, settings and sort order equal those of the source."
    }'
}
