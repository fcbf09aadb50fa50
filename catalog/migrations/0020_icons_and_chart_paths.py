"""Icons that charts name by URL, and the path of each package of a registry."""

import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('catalog', '0019_versions_as_helm_reads_them'),
    ]

    operations = [
        migrations.CreateModel(
            name='PackageIcon',
            fields=[
                ('package', models.OneToOneField(db_constraint=False, on_delete=django.db.models.deletion.CASCADE, primary_key=True, related_name='+', serialize=False, to='catalog.package')),
                ('url', models.TextField()),
                ('drawing', models.TextField(blank=True)),
                ('due_at', models.DateTimeField(db_index=True, null=True)),
            ],
        ),
        migrations.AddField(
            model_name='provider',
            name='chart_paths',
            field=models.JSONField(blank=True, db_default={}, default=dict),
        ),
    ]
