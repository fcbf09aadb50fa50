"""The step before an apply that holds back a release command which only the image of a copied app has."""

from __future__ import annotations

from anywhere.clusters.gateways import Gateways
from anywhere.operations.run import Run
from services.core.models import Service
from services.core.operations.release import desired_release
from services.core.rules.values.edits import patched
from services.projects.models import CopiedApp
from services.projects.rules import held_work
from services.projects.selectors import copied_apps


def hold_built_release(run: Run, gateways: Gateways, service: Service) -> bool:
    """Hold back the release command that a commit or a promotion brings; return whether the values have changed."""
    apps = CopiedApp.objects.filter(service=service).exclude(credentials=[])
    if not apps.exists():
        return False
    with desired_release.locked(service):
        app = apps.first()
        if app is None or "release" in (app.held or {}):  # if that one runs, a person has started it
            return False
        is_of_image = held_work.of_values(copied_apps.whole_values(service)).get("release") == ""
        if not (is_of_image and copied_apps.unreplaced(app, copied_apps.variables_of(service))):
            return False
        service.values = patched(service.values, held_work.holding(service.values, {"release": ""}))
        desired_release.save_values(run, service)
        app.held = {**(app.held or {}), "release": ""}
        app.save()
    return True
