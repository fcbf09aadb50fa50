"""The state of the services that drills restore into."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('services', '0029_probe_problem'),
    ]

    operations = [
        migrations.AlterField(
            model_name='service',
            name='state',
            field=models.CharField(choices=[('planned', 'Planned'), ('present', 'Present'), ('uninstalled', 'Uninstalled'), ('scratch', 'Scratch')], default='present', max_length=12),
        ),
    ]
