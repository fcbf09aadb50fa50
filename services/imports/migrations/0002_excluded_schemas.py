from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("imports", "0001_initial"),
    ]

    operations = [
        migrations.AddField(
            model_name="serviceimport",
            name="excluded_schemas",
            field=models.JSONField(blank=True, default=list),
        ),
    ]
