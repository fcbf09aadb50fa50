import anywhere.lib.encryption
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('services', '0020_suspension'),
    ]

    operations = [
        migrations.AddField(
            model_name='service',
            name='delete_data_at',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='service',
            name='deletion_protection',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='service',
            name='kept_secrets_blob',
            field=anywhere.lib.encryption.SealedField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='service',
            name='restorable_until',
            field=models.DateTimeField(blank=True, null=True),
        ),
    ]
