"""What the apps of copies were given, and what they hold back."""

import uuid

import django.db.models.deletion
import django.db.models.functions.datetime
from django.db import migrations, models

import anywhere.lib.encryption


class Migration(migrations.Migration):
    dependencies = [
        ("projects", "0001_initial"),
        ("services", "0033_cluster_facts"),
    ]

    operations = [
        migrations.CreateModel(
            name="CopiedApp",
            fields=[
                ("id", models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                (
                    "created_at",
                    models.DateTimeField(db_default=django.db.models.functions.datetime.Now(), editable=False),
                ),
                ("given_blob", anywhere.lib.encryption.SealedField(blank=True, null=True)),
                ("credentials", models.JSONField(default=list)),
                ("held_blob", anywhere.lib.encryption.SealedField(blank=True, null=True)),
                ("checked_generation", models.PositiveIntegerField(default=0)),
                (
                    "service",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="+", to="services.service"
                    ),
                ),
            ],
            options={
                "abstract": False,
            },
        ),
    ]
