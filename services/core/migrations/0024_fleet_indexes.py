"""Cheaper periodic work on many services."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("services", "0023_watcher_leases")]

    operations = [
        # The watchers set `observed_at` of every row each minute. With room for a second version of each row in its
        # page, that is a heap-only update, which writes to no index.
        migrations.RunSQL(
            "ALTER TABLE services_service SET (fillfactor = 45)", "ALTER TABLE services_service RESET (fillfactor)"
        ),
        migrations.AddIndex(
            "service",
            models.Index(fields=["verdict"], condition=~models.Q(verdict="healthy"), name="service_not_healthy"),
        ),
        migrations.AddIndex(
            "service",
            models.Index(
                fields=["state"], condition=models.Q(values__promotion__has_key="model"), name="service_gated"
            ),
        ),
    ]
