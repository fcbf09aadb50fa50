import django.db.models.deletion
from django.db import migrations, models

# A procedure may move a service's leader, so the watcher asks again after one.
TRIGGER = """
CREATE TRIGGER operations_operation_watch_procedure AFTER UPDATE OF state ON operations_operation FOR EACH ROW
  WHEN (NEW.kind = 'procedure' AND NEW.state = 'succeeded') EXECUTE FUNCTION operations_operation_watch();
"""


class Migration(migrations.Migration):
    dependencies = [("services", "0025_lineage")]

    operations = [
        migrations.CreateModel(
            name="VolumeCheck",
            fields=[
                (
                    "service",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE,
                        primary_key=True,
                        related_name="volume_check",
                        serialize=False,
                        to="services.service",
                    ),
                ),
                ("due_at", models.DateTimeField()),
                ("measured_at", models.DateTimeField(blank=True, null=True)),
                ("claim", models.CharField(blank=True, max_length=253)),
                ("percent", models.PositiveSmallIntegerField(blank=True, null=True)),
                ("shares_disk", models.BooleanField(default=False)),
                ("since", models.DateTimeField(blank=True, null=True)),
            ],
            options={
                "indexes": [
                    models.Index(condition=models.Q(since__isnull=False), fields=["since"], name="volume_almost_full")
                ]
            },
        ),
        migrations.RunSQL(TRIGGER, "DROP TRIGGER operations_operation_watch_procedure ON operations_operation;"),
    ]
