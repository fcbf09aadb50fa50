from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("catalog", "0021_read_again")]

    operations = [migrations.AddField(model_name="version", name="conformance", field=models.JSONField(null=True))]
