"""A suspended service can have a change that waits for its resumption."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("services", "0027_twins")]

    operations = [
        migrations.AddField("service", "has_deferred_change", models.BooleanField(default=False, db_default=False)),
        migrations.AddIndex(
            "service",
            models.Index(fields=["suspension"], condition=models.Q(has_deferred_change=True), name="service_deferred"),
        ),
    ]
