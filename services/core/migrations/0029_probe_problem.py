from django.db import migrations, models

# The watcher reads a cluster's services again when a probe finds a problem, or no longer does.
TRIGGER = """
CREATE TRIGGER services_service_watch_probe AFTER UPDATE OF probe_verdict, probe_reason ON services_service FOR EACH ROW
  WHEN ((OLD.probe_verdict, OLD.probe_reason) IS DISTINCT FROM (NEW.probe_verdict, NEW.probe_reason))
  EXECUTE FUNCTION services_service_watch();
"""


class Migration(migrations.Migration):
    dependencies = [("services", "0028_deferred_change")]

    operations = [
        migrations.AddField(
            model_name="service",
            name="probe_verdict",
            field=models.CharField(blank=True, db_default="", default="", max_length=12),
        ),
        migrations.AddField(
            model_name="service",
            name="probe_reason",
            field=models.CharField(blank=True, db_default="", default="", max_length=500),
        ),
        migrations.AddField(model_name="service", name="probe_due_at", field=models.DateTimeField(blank=True, null=True)),
        migrations.AddIndex(
            model_name="service",
            index=models.Index(
                condition=models.Q(("probe_due_at__isnull", False)), fields=["probe_due_at"], name="service_probe_due"
            ),
        ),
        migrations.RunSQL(TRIGGER, "DROP TRIGGER services_service_watch_probe ON services_service;"),
    ]
