from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("clusters", "0008_credential_rights")]

    operations = [
        migrations.AddField(
            model_name="credential",
            name="account_uid",
            field=models.CharField(blank=True, db_default="", default="", max_length=64),
        ),
    ]
