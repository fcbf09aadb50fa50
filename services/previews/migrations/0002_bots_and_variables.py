"""Bots, the variables of previews and of forks, renamed repositories, and statuses that have yet to end."""

from django.db import migrations, models
from django.db.models.functions import Now

import anywhere.lib.encryption


def update_existing(apps, schema_editor):
    """Keep the workers of existing previews running, have those of forks made anew, and note the open statuses."""
    for row in apps.get_model("previews", "PreviewSettings").objects.filter(enabled=True):
        row.options["accept_credentials"] = True
        row.save(update_fields=["options"])
    previews = apps.get_model("previews", "Preview").objects
    for preview in previews.filter(reported__regex=" (needs_permission|waiting|deploying)$"):
        previews.filter(pk=preview.pk).update(unfinished_commit=preview.reported.partition(" ")[0])
    previews.update(due_at=Now())


class Migration(migrations.Migration):
    dependencies = [
        ("previews", "0001_initial"),
    ]

    operations = [
        migrations.AddField(
            model_name="preview",
            name="is_bot",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="preview",
            name="unfinished_commit",
            field=models.CharField(blank=True, max_length=64),
        ),
        migrations.AddField(
            model_name="previewsettings",
            name="fork_variables",
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name="previewsettings",
            name="repositories",
            field=models.JSONField(default=dict),
        ),
        migrations.AddField(
            model_name="previewsettings",
            name="variables_blob",
            field=anywhere.lib.encryption.SealedField(blank=True, null=True),
        ),
        migrations.RunPython(update_existing, migrations.RunPython.noop),
    ]
