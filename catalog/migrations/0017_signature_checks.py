"""Versions remember the key that their signature was checked with; the next refresh checks those that are there."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ("catalog", "0016_declined"),
    ]

    operations = [
        migrations.AddField(
            model_name="version",
            name="key_digest",
            field=models.CharField(blank=True, db_default="", default="", max_length=64),
        ),
        migrations.AddField(
            model_name="version",
            name="signature_refusal",
            field=models.TextField(blank=True, db_default="", default=""),
        ),
    ]
