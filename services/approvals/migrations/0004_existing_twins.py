"""Records the twins that were restored or copied before services had `family` and `origins`."""

import json
from contextlib import suppress
from datetime import timedelta

from django.db import migrations

from anywhere.lib.encryption import CannotDecrypt, unseal


def record_twins(apps, schema_editor):
    services = apps.get_model("services", "Service").objects
    pairs = set()
    for model in ("ServiceArchive", "PendingRestore"):
        pairs.update(apps.get_model("backups", model).objects.exclude(source=None).values_list("source", "service"))
    # A restore of volumes leaves only its audit entry, from the same transaction as the new service.
    for entry in apps.get_model("accounts", "AuditEntry").objects.filter(action="service.restore_backup"):
        restored = services.filter(
            organization=entry.organization_id, name=entry.detail.get("name", ""),
            created_at__range=(entry.created_at - timedelta(minutes=1), entry.created_at),
        ).order_by("-created_at")  # fmt: skip
        pairs.update((entry.subject_id, pk) for pk in restored.values_list("pk", flat=True)[:1])
    # Copies are namesakes with the same secrets.
    first = {}
    rows = services.filter(state="present").exclude(secrets_blob=None).order_by("created_at")
    for pk, blob, *name in rows.values_list("pk", "secrets_blob", "organization", "package", "namespace", "name"):
        with suppress(CannotDecrypt):
            if secrets := unseal(bytes(blob), f"services.service:{pk}:secrets_blob"):
                pairs.add((first.setdefault((*name, json.dumps(secrets, sort_keys=True)), pk), pk))
    sources = {twin: source for source, twin in pairs if source != twin}
    for twin in services.filter(pk__in=sources).order_by("created_at"):
        if source := services.filter(pk=sources[twin.pk]).first():
            is_moved = source.state == "uninstalled" and (source.namespace, source.name) == (twin.namespace, twin.name)
            origins = source.origins if is_moved else sorted({*source.origins, str(source.cluster_id)})
            services.filter(pk=twin.pk).update(family=source.family, origins=origins)


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0011_suspension"),
        ("approvals", "0003_topic"),
        ("backups", "0003_archives"),
        ("services", "0027_twins"),
    ]

    operations = [migrations.RunPython(record_twins, migrations.RunPython.noop)]
