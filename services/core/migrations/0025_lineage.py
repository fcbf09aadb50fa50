from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("services", "0024_fleet_indexes"),
    ]

    operations = [
        migrations.AddField(
            model_name="service",
            name="lineage",
            field=models.UUIDField(blank=True, null=True),
        ),
    ]
