"""Give each package of a registry one path, and let the next refresh read the cards and the refused entries again.

Charts of one name at several paths were one package. It stays with the path of its oldest service, else of the version
that was fetched first; the others' versions are withdrawn, so that they are no upgrade, and return as new packages.
"""

from collections import defaultdict
from urllib.parse import urlsplit

from django.db import migrations

READ_AGAIN = """
UPDATE catalog_repository SET validators = validators - 'etag' - 'last_modified' - 'digest';
UPDATE catalog_listedversion AS listed SET mark = decode(md5(listed.id::text), 'hex')
WHERE refusal = 'unreadable' OR (repository_id, name, version) IN (
    SELECT repository.id, package.name, package.newest FROM catalog_package AS package
    JOIN catalog_repository AS repository USING (provider_id));
INSERT INTO catalog_packageicon (package_id, url, drawing, due_at)
SELECT package.id, version.metadata->>'icon', '', now() FROM catalog_package AS package
JOIN catalog_version AS version ON version.id = package.latest_id
WHERE version.icon = '' AND version.metadata->>'icon' <> ''
ON CONFLICT DO NOTHING
"""


def one_path_each(apps, schema_editor):
    for repository in apps.get_model("catalog", "Repository").objects.filter(kind="oci").select_related("provider"):
        paths = defaultdict(dict)
        rows = (
            repository.versions.filter(url__startswith="oci://")
            .exclude(refusal__in=("repeated", "name"))
            .order_by("gone", "id")
        )
        for name, version, url in rows.values_list("name", "version", "url"):
            paths[name][version] = urlsplit(url).path.strip("/").partition(":")[0]
        provider = repository.provider
        provider.chart_paths = {name: _keep_one(apps, repository, name, of) for name, of in paths.items()}
        provider.save(update_fields=["chart_paths"])


def _keep_one(apps, repository, name, paths):
    """Return the path that keeps the name, given the path of each version."""
    present = set(repository.versions.filter(name=name, gone=False).values_list("version", flat=True))
    root = urlsplit(repository.mirror or repository.url).path.strip("/")
    # A version that is gone and lies elsewhere is from a former address of the repository.
    here = {version: path for version, path in paths.items() if version in present or f"{path}/".startswith(f"{root}/")}
    paths = here or paths
    package = repository.provider.packages.filter(name=name).first()
    if package is None or len(set(paths.values())) == 1:
        return next(iter(paths.values()))
    fetched = package.versions.filter(version__in=paths)
    services = apps.get_model("services", "Service").objects.filter(version__in=fetched).order_by("created_at")
    first = services.values_list("version__version", flat=True).first()
    kept = paths[first or fetched.order_by("created_at").values_list("version", flat=True).first() or next(iter(paths))]
    for row in fetched:
        if paths[row.version] != kept:
            row.state, row.state_reason = "withdrawn", f"It is another chart, {paths[row.version]}."
            row.save(update_fields=["state", "state_reason"])
    package.latest = package.versions.exclude(state="withdrawn").order_by("-position").first() or package.latest
    own = repository.versions.filter(name=name, version__in=[v for v, path in paths.items() if path == kept])
    package.newest = own.order_by("gone", "-position").first().version
    package.save(update_fields=["latest", "newest"])
    repository.versions.filter(name=name).exclude(pk__in=own).delete()
    return kept


class Migration(migrations.Migration):
    dependencies = [
        ("catalog", "0020_icons_and_chart_paths"),
        ("services", "0001_initial"),
    ]

    operations = [
        migrations.RunPython(one_path_each, migrations.RunPython.noop),
        migrations.RunSQL(READ_AGAIN, migrations.RunSQL.noop),
    ]
