"""The badge "signed" no longer comes from what an index claims; refreshes give it to what a key verifies."""

from django.db import migrations


class Migration(migrations.Migration):

    dependencies = [
        ("catalog", "0017_signature_checks"),
    ]

    operations = [
        # A portal of the version before still writes the column while this one comes, so it stays, with a default.
        migrations.SeparateDatabaseAndState(
            state_operations=[migrations.RemoveField(model_name="listedversion", name="signed")],
            database_operations=[
                migrations.RunSQL(
                    "ALTER TABLE catalog_listedversion ALTER COLUMN signed SET DEFAULT false", migrations.RunSQL.noop
                ),
            ],
        ),
        migrations.RunSQL("UPDATE catalog_package SET signed = false WHERE signed", migrations.RunSQL.noop),
    ]
