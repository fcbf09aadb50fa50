"""Events are deleted by their age: an index that is small, and made without keeping others from writing."""

from django.contrib.postgres.indexes import BrinIndex
from django.contrib.postgres.operations import AddIndexConcurrently
from django.db import migrations


class Migration(migrations.Migration):
    atomic = False
    dependencies = [("services", "0006_releases_and_volumes")]

    operations = [
        AddIndexConcurrently(model_name="sighting", index=BrinIndex(fields=["at"], name="sighting_at")),
    ]
