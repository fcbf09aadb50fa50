from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("clusters", "0011_share_offered_by")]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name=name,
            field=models.CharField(blank=True, db_default="", default="", max_length=length),
        )
        for name, length in (("app_domain", 180), ("app_issuer", 253))
    ]
