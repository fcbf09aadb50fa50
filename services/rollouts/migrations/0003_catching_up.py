from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("rollouts", "0002_update")]

    operations = [
        migrations.AddField(
            model_name="rollout",
            name="broken_first",
            field=models.BooleanField(default=False, db_default=False),
        ),
        migrations.AddField(
            model_name="rollout",
            name="is_catching_up",
            field=models.BooleanField(default=False, db_default=False),
        ),
    ]
