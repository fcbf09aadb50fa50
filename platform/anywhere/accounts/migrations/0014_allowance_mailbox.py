from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("accounts", "0013_sign_up")]

    operations = [
        migrations.AddField(
            model_name="allowance",
            name="mailbox",
            field=models.CharField(blank=True, max_length=254, null=True, unique=True),
        ),
    ]
