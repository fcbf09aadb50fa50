from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("catalog", "0023_accepted_shares")]

    operations = [
        migrations.AddField(
            model_name="version",
            name="security_notice",
            field=models.CharField(max_length=500, blank=True, default="", db_default=""),
        ),
        migrations.AddField(
            model_name="version",
            name="affected_since",
            field=models.CharField(max_length=60, blank=True, default="", db_default=""),
        ),
    ]
