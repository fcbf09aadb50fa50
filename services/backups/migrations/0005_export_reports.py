from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("backups", "0004_methods_and_records")]

    operations = [
        migrations.AddField(
            model_name="volumebackup", name="holds", field=models.JSONField(blank=True, db_default={}, default=dict)
        ),
        migrations.AddField(
            model_name="volumebackup", name="warnings", field=models.JSONField(blank=True, db_default=[], default=list)
        ),
    ]
