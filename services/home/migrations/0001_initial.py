"""Dismissed items."""

import uuid

from django.db import migrations, models
from django.db.models.functions import Now


class Migration(migrations.Migration):
    initial = True
    dependencies = [("services", "0024_fleet_indexes")]

    operations = [
        migrations.CreateModel(
            name="Dismissal",
            fields=[
                ("id", models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ("created_at", models.DateTimeField(db_default=Now(), editable=False)),
                ("what", models.CharField(max_length=36)),
                ("service", models.ForeignKey(on_delete=models.CASCADE, related_name="+", to="services.service")),
            ],
            options={"constraints": [models.UniqueConstraint(fields=("service", "what"), name="dismissal_once")]},
        ),
    ]
