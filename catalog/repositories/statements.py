"""The SQL of an import. All statements are set-based: row by row, 30 000 versions take minutes."""

from __future__ import annotations

from catalog.models import ListedVersion, Listing, Package, PackageIcon, Version

LISTED, PACKAGE = ListedVersion._meta.db_table, Package._meta.db_table
VERSION, ICON = Version._meta.db_table, PackageIcon._meta.db_table
MAX_ICONS = 1000  # of a repository

FRESH = """
CREATE TEMPORARY TABLE fresh (
    name text, version text, mark bytea, refusal text, app_version text, digest text, url text, created_at timestamptz,
    deprecated boolean, position text COLLATE "C", summary text, category text, keywords jsonb,
    title text, icon text
) ON COMMIT DROP
"""
COPY = r"""
COPY fresh FROM STDIN WITH (FORMAT csv, NULL '\N',
    FORCE_NOT_NULL (name, version, refusal, app_version, digest, url, position, summary, category, title, icon))
"""
# An index may repeat an entry, or a package further down.
ONCE_EACH = """
DELETE FROM fresh WHERE ctid = ANY (ARRAY(
    SELECT ctid
    FROM (SELECT ctid, row_number() OVER (PARTITION BY name, version ORDER BY ctid) AS place FROM fresh) AS numbered
    WHERE place > 1))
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

_DEFINED = (
    f"(SELECT definition->>'{{}}' FROM {VERSION} WHERE id = {PACKAGE}.latest_id AND definition->'derived' IS NULL)"
)
# Card fields come from the newest version. The title and category of a fetched package.yaml and the publisher's
# corrections are preserved, and so is the listing, which an administrator may have set.
PACKAGES = f"""
INSERT INTO {PACKAGE} (id, kind, provider_id, name, title, summary, category, keywords, search_text, listing, newest,
                       newest_app_version, deprecated, updated_at)
SELECT gen_random_uuid(), 'package', %(provider)s, newest.name, coalesce(fresh.title, newest.name),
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
    title = coalesce({PACKAGE}.corrected->>'title', {_DEFINED.format("title")},
                     CASE WHEN excluded.summary = '' THEN {PACKAGE}.title ELSE excluded.title END),
    category = coalesce({PACKAGE}.corrected->>'category', {_DEFINED.format("category")},
                        nullif(excluded.category, ''), {PACKAGE}.category),
    keywords = coalesce({PACKAGE}.corrected->'keywords',
                        CASE WHEN excluded.summary = '' THEN {PACKAGE}.keywords ELSE excluded.keywords END),
    listing = CASE WHEN {PACKAGE}.name = ANY (%(returned)s) THEN excluded.listing ELSE {PACKAGE}.listing END,
    signed = {PACKAGE}.signed AND {PACKAGE}.newest = excluded.newest,
    (newest, newest_app_version, deprecated, updated_at)
    = (excluded.newest, excluded.newest_app_version, excluded.deprecated, excluded.updated_at)
"""

_NAMED_ICONS = f"""
SELECT package.id, fresh.icon FROM {PACKAGE} AS package
JOIN fresh ON fresh.name = package.name AND fresh.version = package.newest
WHERE package.provider_id = %(provider)s AND fresh.icon <> ''
"""
CHANGED_ICONS = f"""
UPDATE {ICON} SET url = named.icon, due_at = now() FROM ({_NAMED_ICONS}) AS named
WHERE package_id = named.id AND url <> named.icon
"""
NEW_ICONS = f"""
INSERT INTO {ICON} (package_id, url, drawing, due_at)
SELECT id, icon, '', now() FROM ({_NAMED_ICONS}) AS named
LIMIT greatest(0, {MAX_ICONS} - (SELECT count(*) FROM {ICON} JOIN {PACKAGE} ON id = package_id
                                 WHERE provider_id = %(provider)s))
ON CONFLICT DO NOTHING
"""

IN_ORDER = (STORE, MARK_GONE, PACKAGES, CHANGED_ICONS, NEW_ICONS, "DROP TABLE fresh")  # what an import writes

COUNTS = f"""
SELECT count(DISTINCT name) FILTER (WHERE NOT gone AND refusal = ''), count(*) FILTER (WHERE NOT gone AND refusal = ''),
       count(*) FILTER (WHERE gone AND refusal = ''), count(*) FILTER (WHERE NOT gone AND refusal = %(library)s),
       count(*) FILTER (WHERE NOT gone AND refusal NOT IN ('', %(library)s))
FROM {LISTED} WHERE repository_id = %(repository)s
"""
