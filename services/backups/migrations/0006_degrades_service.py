from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("backups", "0005_export_reports")]

    operations = [
        migrations.AddField(
            model_name="pendingrestore",
            name="degrades_service",
            field=models.BooleanField(db_default=False, default=True),
        ),
    ]
