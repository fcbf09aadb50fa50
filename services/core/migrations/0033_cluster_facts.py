from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("services", "0032_trial_services")]

    operations = [
        migrations.AddField(
            model_name=model,
            name="cluster_facts",
            field=models.JSONField(blank=True, db_default=models.Value({}, models.JSONField()), default=dict),
        )
        for model in ("service", "revision")
    ]
