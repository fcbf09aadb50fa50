from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [("services", "0002_stacks")]

    operations = [
        migrations.AddField(
            model_name="service",
            name="hook_seconds",
            field=models.PositiveIntegerField(blank=True, null=True),
        ),
    ]
