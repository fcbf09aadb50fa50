from django.db import migrations


class Migration(migrations.Migration):
    """Rename the model in Django's state only: the table keeps its name."""

    dependencies = [("operations", "0006_beacon_version")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel(old_name="Beacon", new_name="ProcessHeartbeat"),
                migrations.AlterModelTable(name="processheartbeat", table="operations_beacon"),
            ],
        ),
    ]
