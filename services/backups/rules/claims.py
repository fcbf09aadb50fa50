"""Which volumes a release will have, and which volume of another release each one stands for."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from anywhere.kubernetes.objects import is_hook, kind_of, mapping_at, mappings_at, name_of, number_at
from services.backups.rules.jobs import Object

CLAIM = "PersistentVolumeClaim"


def of_stateful_sets(objects: Sequence[Object]) -> list[Object]:
    """Return the claims that the StatefulSets among the objects would create."""
    return [
        {
            "apiVersion": "v1",
            "kind": CLAIM,
            "metadata": {
                "name": f"{name_of(template)}-{name_of(obj)}-{number_at(obj, 'spec', 'ordinals', 'start') + number}",
                "labels": {
                    **mapping_at(template, "metadata", "labels"),
                    **mapping_at(obj, "spec", "selector", "matchLabels"),
                },
                "annotations": dict(mapping_at(template, "metadata", "annotations")),
            },
            "spec": template["spec"],
        }
        for obj in objects
        if kind_of(obj) == "StatefulSet"
        for template in mappings_at(obj, "spec", "volumeClaimTemplates")
        for number in range(number_at(obj, "spec", "replicas", default=1))
    ]


def plain(objects: Sequence[Object]) -> list[Object]:
    """Return the claims that Helm itself would create."""
    return [obj for obj in objects if kind_of(obj) == CLAIM and not is_hook(obj)]


def of_release(objects: Sequence[Object]) -> list[Object]:
    """Return all claims that a release with these objects has."""
    return [*plain(objects), *of_stateful_sets(objects)]


def pairs(new: Collection[str], old: Collection[str], new_release: str, old_release: str) -> dict[str, str]:
    """Return the old claim for each new claim that has one: their names differ only by the release's name.

    A chart may also add its own name to one release and not to the other. Then a single claim stands for a single one.
    """
    paired = {}
    for name in new:
        places = [place for place in range(len(name)) if name.startswith(new_release, place)]
        renamed = [name[:place] + old_release + name[place + len(new_release) :] for place in places]
        if match := next((one for one in (*renamed, name) if one in old), None):
            paired[name] = match
    return dict(zip(new, old, strict=True)) if len(new) == len(old) == 1 else paired
