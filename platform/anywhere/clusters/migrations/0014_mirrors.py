from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("clusters", "0013_sample")]

    operations = [
        migrations.AddField(
            model_name="cluster",
            name=name,
            field=models.CharField(blank=True, db_default="", default="", max_length=length),
        )
        for name, length in (("dns_domain", 180), ("image_mirror", 253), ("pypi_mirror", 300), ("maven_mirror", 300))
    ]
