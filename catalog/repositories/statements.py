"""The SQL of an import. All statements are set-based: row by row, 30 000 versions take minutes."""

from __future__ import annotations

from catalog.models import ListedVersion, Listing, Package

LISTED, PACKAGE = ListedVersion._meta.db_table, Package._meta.db_table

FRESH = """
CREATE TEMPORARY TABLE fresh (
    name text, version text, mark bytea, refusal text, app_version text, digest text, url text, created_at timestamptz,
    deprecated boolean, position text COLLATE "C", summary text, category text, keywords jsonb
) ON COMMIT DROP
"""
COPY = r"""
COPY fresh FROM STDIN WITH (FORMAT csv, NULL '\N',
    FORCE_NOT_NULL (name, version, refusal, app_version, digest, url, position, summary, category))
"""

# (number of known packages, number of those no longer in the repository)
VANISHED = f"""
SELECT count(*), count(*) FILTER (WHERE NOT stays AND name NOT IN (SELECT name FROM fresh WHERE refusal = ''))
FROM (SELECT name, bool_or(id <> ALL (%(missing)s::bigint[])) AS stays FROM {LISTED}
      WHERE repository_id = %(repository)s AND NOT gone AND refusal = '' GROUP BY name) AS known
"""

# (number of versions whose digest changed, number of new versions)
CHANGED = f"""
SELECT count(*) FILTER (WHERE known.digest <> '' AND fresh.digest <> '' AND known.digest <> fresh.digest),
       count(*) FILTER (WHERE known.id IS NULL)
FROM fresh LEFT JOIN {LISTED} AS known
  ON known.repository_id = %(repository)s AND known.name = fresh.name AND known.version = fresh.version
WHERE fresh.refusal = ''
"""

# Names of packages that returned to the repository; they were unlisted when all their versions disappeared.
RETURNED = f"""
SELECT coalesce(array_agg(name), '{{}}') FROM {PACKAGE}
WHERE provider_id = %(provider)s AND name IN (SELECT name FROM fresh WHERE refusal = '')
  AND name NOT IN (SELECT name FROM {LISTED} WHERE repository_id = %(repository)s AND NOT gone AND refusal = '')
"""

STORE = f"""
INSERT INTO {LISTED} (repository_id, name, version, mark, refusal, app_version, digest, url, created_at, deprecated,
                      position, gone)
SELECT %(repository)s, fresh.name, fresh.version, fresh.mark, fresh.refusal, fresh.app_version, fresh.digest, fresh.url,
       coalesce(fresh.created_at, known.created_at, now()), fresh.deprecated, fresh.position, false
FROM fresh LEFT JOIN {LISTED} AS known
  ON known.repository_id = %(repository)s AND known.name = fresh.name AND known.version = fresh.version
ON CONFLICT (repository_id, name, version) DO UPDATE SET
    (mark, refusal, app_version, digest, url, created_at, deprecated, position, gone)
    = (excluded.mark, excluded.refusal, excluded.app_version, excluded.digest, excluded.url, excluded.created_at,
       excluded.deprecated, excluded.position, false)
"""

MARK_GONE = f"""
UPDATE {LISTED} AS known SET gone = true
WHERE id = ANY (%(missing)s::bigint[])
  AND NOT EXISTS (SELECT FROM fresh WHERE fresh.name = known.name AND fresh.version = known.version)
"""

# Card fields come from the newest version. A fetched chart keeps its own title. The publisher's corrections
# are preserved, and so is the listing, which an administrator may have set.
PACKAGES = f"""
INSERT INTO {PACKAGE} (id, kind, provider_id, name, title, summary, category, keywords, search_text, listing, newest,
                       newest_app_version, deprecated, updated_at)
SELECT gen_random_uuid(), 'package', %(provider)s, newest.name, initcap(replace(newest.name, '-', ' ')),
       coalesce(fresh.summary, ''), coalesce(fresh.category, ''), coalesce(fresh.keywords, '[]'), '',
       CASE WHEN newest.name = ANY (%(declined)s::text[]) THEN '{Listing.ORGANIZATION.value}' ELSE %(listing)s END,
       newest.version, newest.app_version, newest.deprecated, newest.created_at
FROM (SELECT DISTINCT ON (name) * FROM {LISTED}
      WHERE repository_id = %(repository)s AND NOT gone AND refusal = ''
        AND name IN (SELECT name FROM fresh UNION SELECT name FROM {LISTED} WHERE id = ANY (%(missing)s::bigint[]))
      ORDER BY name, position DESC, id) AS newest
LEFT JOIN fresh ON fresh.name = newest.name AND fresh.version = newest.version
ON CONFLICT (provider_id, name) DO UPDATE SET
    summary = coalesce({PACKAGE}.corrected->>'summary', nullif(excluded.summary, ''), {PACKAGE}.summary),
    category = coalesce({PACKAGE}.corrected->>'category', nullif(excluded.category, ''), {PACKAGE}.category),
    keywords = coalesce({PACKAGE}.corrected->'keywords',
                        CASE WHEN excluded.summary = '' THEN {PACKAGE}.keywords ELSE excluded.keywords END),
    listing = CASE WHEN {PACKAGE}.name = ANY (%(returned)s) THEN excluded.listing ELSE {PACKAGE}.listing END,
    signed = {PACKAGE}.signed AND {PACKAGE}.newest = excluded.newest,
    (newest, newest_app_version, deprecated, updated_at)
    = (excluded.newest, excluded.newest_app_version, excluded.deprecated, excluded.updated_at)
"""

IN_ORDER = (STORE, MARK_GONE, PACKAGES, "DROP TABLE fresh")  # what an import writes

COUNTS = f"""
SELECT count(DISTINCT name) FILTER (WHERE NOT gone AND refusal = ''), count(*) FILTER (WHERE NOT gone AND refusal = ''),
       count(*) FILTER (WHERE gone AND refusal = ''), count(*) FILTER (WHERE NOT gone AND refusal = %(library)s),
       count(*) FILTER (WHERE NOT gone AND refusal NOT IN ('', %(library)s))
FROM {LISTED} WHERE repository_id = %(repository)s
"""
