"""Remember which values Scale has set; for services that were scaled before, read it from their revisions."""

from __future__ import annotations

from typing import Any

from django.db import migrations, models


def _find(values: Any, path: str) -> Any:
    for key in path.split("."):
        if not isinstance(values, dict) or key not in values:
            return None
        values = values[key]
    return values


def mark_scaled(apps: Any, schema_editor: Any) -> None:
    """Mark each size that is still the one a scale has set."""
    services = apps.get_model("services", "Service").objects.filter(state="present", revisions__kind="scale")
    for service in services.distinct().iterator():
        scaled: set[str] = set()
        before: dict[str, Any] = {}
        for revision in service.revisions.select_related("version").order_by("number"):
            paths = {rule["path"] for rule in revision.version.definition.get("scaling") or []}
            if revision.kind == "scale":
                scaled |= {path for path in paths if _find(revision.values, path) != _find(before, path)}
            scaled = {path for path in scaled if _find(revision.values, path) is not None}
            if scaled:
                revision.scaled = sorted(scaled)
                revision.save(update_fields=["scaled"])
            before = revision.values
        service.scaled = sorted(path for path in scaled if _find(service.values, path) == _find(before, path))
        service.save(update_fields=["scaled"])


class Migration(migrations.Migration):
    dependencies = [("services", "0004_row_changes")]

    operations = [
        migrations.AddField("service", "scaled", models.JSONField(blank=True, default=list, null=True)),
        migrations.AddField("revision", "scaled", models.JSONField(blank=True, default=list, null=True)),
        migrations.RunPython(mark_scaled, migrations.RunPython.noop),
    ]
