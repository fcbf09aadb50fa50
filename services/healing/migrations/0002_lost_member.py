"""Gives the stored healing policies a mode for the playbook lost_member."""

from typing import Any

from django.db import migrations


def add_mode(apps: Any, schema_editor: Any) -> None:
    """Let it suggest, unless all other playbooks are off."""
    policies = apps.get_model("policies", "Policy").objects.filter(kind="healing")
    for spec in list(policies.order_by().values_list("spec", flat=True).distinct()):
        mode = "off" if set(spec.values()) == {"off"} else "suggest"
        policies.filter(spec=spec).update(spec={"lost_member": mode, **spec})


class Migration(migrations.Migration):
    dependencies = [("healing", "0001_initial"), ("policies", "0001_initial")]
    operations = [migrations.RunPython(add_mode, migrations.RunPython.noop)]
