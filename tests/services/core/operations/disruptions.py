"""Makes the growth of the package `store` from one replica a disruption."""

from catalog.models import Version

PAUSE = "Writes pause."


def declare_disruption(world, **more):
    entry = {"when": {"path": "replicas", "equals": 1}, "to": {"path": "replicas", "above": 1}, "text": PAUSE}
    world.version.definition["disruptions"] = [entry | more]
    Version.objects.filter(pk=world.version.pk).update(definition=world.version.definition)
