from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("services", "0016_visit_session_digests")]

    operations = [
        migrations.AddField(
            model_name="stack",
            name="dropped_generations",
            field=models.PositiveIntegerField(db_default=0, default=0),
        ),
    ]
