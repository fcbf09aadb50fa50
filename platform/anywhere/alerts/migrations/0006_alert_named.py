from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("alerts", "0005_quiet_for")]

    operations = [
        migrations.AddField(
            model_name="alert",
            name="named",
            field=models.JSONField(blank=True, db_default=models.Value({}, models.JSONField()), default=dict),
        ),
    ]
