from django.db import migrations

import anywhere.lib.encryption


class Migration(migrations.Migration):
    dependencies = [("services", "0018_more_row_changes")]

    operations = [
        migrations.AddField(
            model_name="service",
            name="rendered_secrets_blob",
            field=anywhere.lib.encryption.SealedField(blank=True, null=True),
        ),
    ]
