from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('services', '0019_rendered_secrets'),
    ]

    operations = [
        migrations.AddField(
            model_name='service',
            name='suspension',
            field=models.CharField(blank=True, choices=[('', 'None'), ('suspended', 'Suspended'), ('resuming', 'Resuming')], db_default='', default='', max_length=10),
        ),
    ]
