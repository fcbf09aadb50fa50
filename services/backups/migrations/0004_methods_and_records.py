"""The method of a repository, recovery records, and what drills and checks have shown of a backup."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('backups', '0003_archives'),
    ]

    operations = [
        migrations.AddField(
            model_name='backupschedule',
            name='record_digest',
            field=models.CharField(blank=True, db_default='', default='', max_length=64),
        ),
        migrations.AddField(
            model_name='backupschedule',
            name='record_problem',
            field=models.CharField(blank=True, db_default='', default='', max_length=600),
        ),
        migrations.AddField(
            model_name='volumebackup',
            name='has_gap',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='volumebackup',
            name='is_verified',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.AddField(
            model_name='volumebackup',
            name='log_until',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='volumerepository',
            name='former_folder',
            field=models.CharField(blank=True, db_default='', default='', max_length=500),
        ),
        migrations.AddField(
            model_name='volumerepository',
            name='method',
            field=models.CharField(choices=[('volumes', 'Volumes'), ('export', 'Export'), ('archive', 'Archive')], db_default='volumes', default='volumes', max_length=10),
        ),
        migrations.RunSQL(
            "UPDATE backups_volumerepository SET method = lower(volume) WHERE volume IN ('Export', 'Archive')",
            migrations.RunSQL.noop,
        ),
    ]
