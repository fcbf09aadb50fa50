from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("services", "0031_management")]

    operations = [
        migrations.AddField(
            model_name="service", name="is_trial", field=models.BooleanField(db_default=False, default=False)
        ),
    ]
