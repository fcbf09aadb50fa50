"""The step before an apply that gives a service the image of its source, as the values `built`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.objects import mapping_at, text_at
from anywhere.operations.errors import Cancelled
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from services.builds import selectors
from services.builds.models import Build
from services.builds.operations import images, registries
from services.builds.rules.recipes import Recipe
from services.core.models import Service
from services.core.operations import desired_release, recovery
from services.core.operations.apply_desired_state import ensure_namespace

STEP = "build"
BUILDING_KINDS = ("install", "change", "retry")


def ensure_built(run: Run, gateways: Gateways, service: Service) -> bool:
    """Build if that was requested or the source is another; return whether the values have changed."""
    if "build" not in service.version.definition:
        return False
    recipe = selectors.recipe_of(service)
    if recipe is None:
        return _save_values(run, service, {})
    build = _requested(run, service) or _reusable(run, service, recipe)
    build = build or images.new_build(run, service, "install" if run.operation.kind == "install" else "change")
    if build.operation_id == run.operation.pk and not run.is_done(STEP):
        run.insert_steps([(STEP, "Build the image")], before="preflight")
        with run.step(STEP):
            if not build.built:
                images.build_image(run, gateways, build, recipe, STEP, _inherited_commit(service, build, recipe))
    elif registry := registries.find(gateways.kubernetes, service):
        ensure_namespace(run, gateways, service.cluster, service.namespace)
        registries.save_pull_secret(gateways.kubernetes, service, registry)
    return _save_values(run, service, build.built)


def _requested(run: Run, service: Service) -> Build | None:
    """Return this operation's build; a new one if it retries or supersedes an operation that did not finish its own."""
    builds, operation = selectors.builds(service), run.operation
    if own := builds.filter(operation=operation).first():
        return own
    earlier = recovery.operations_on_subject(run).filter(created_at__lt=operation.created_at)
    previous = earlier.order_by("-created_at").first()
    if previous is None or operation.kind not in BUILDING_KINDS:
        return None
    unfinished = builds.filter(operation=previous, built={}).first()
    if unfinished and (operation.kind == "retry" or previous.superseded_by):
        return images.new_build(run, service, unfinished.trigger)
    return None


def _reusable(run: Run, service: Service, recipe: Recipe) -> Build | None:
    """Return the build that the values name, or the live one if they were replaced, unless the source has changed."""
    builds = selectors.builds(service).exclude(built={})
    if run.operation.kind in BUILDING_KINDS:
        builds = builds.filter(key=recipe.key)
    named = builds.filter(built__id=text_at(service.values, "built", "id")).first()
    build = named or builds.filter(built__id=next(iter(selectors.working_revisions(service)), "")).first()
    return None if build and build.is_expired else build


def _inherited_commit(service: Service, build: Build, recipe: Recipe) -> str:
    """Return the commit that the values name: a move, or a rollback to an expired image, gets the same code."""
    built = mapping_at(service.values, "built")
    return text_at(built, "commit") if build.trigger in ("install", "change") and built.get("key") == recipe.key else ""


def _save_values(run: Run, service: Service, built: Mapping[str, Any]) -> bool:
    if mapping_at(service.values, "built") == built:
        return False
    service.values = {
        key: value for key, value in {**service.values, "built": built}.items() if built or key != "built"
    }
    service.secrets = {path: text for path, text in (service.secrets or {}).items() if not path.startswith("built.")}
    with desired_release.locked(service), run.fenced():
        unchanged = Service.objects.filter(pk=service.pk, generation=service.generation)
        run.operation.generation = service.generation = service.generation + 1
        if not unchanged.update(
            values=service.values, secrets_blob=service.secrets_blob, generation=service.generation
        ):
            raise Cancelled  # by the newer request
        Operation.objects.filter(pk=run.operation.pk).update(generation=service.generation)
    return True
