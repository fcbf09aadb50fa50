"""The step before an apply that gives a service the image of its source, as the values `built`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes.objects import mapping_at, text_at
from anywhere.operations.run import Run
from catalog.rules.values import find
from services.builds import selectors
from services.builds.models import Build
from services.builds.operations import images, registries
from services.builds.rules.recipes import Recipe, given_image
from services.builds.rules.registries import ImageRegistry, auths_to_pull
from services.core.models import Service
from services.core.operations.apply.apply_desired_state import ensure_namespace
from services.core.operations.release import desired_release, recovery
from services.core.selectors.effective_values import masked_merged

STEP = "build"
SCALING_KINDS = ("scale", "autoscale")


def build_first_image(run: Run, gateways: Gateways, service: Service) -> bool:
    """Build a new app while its databases are still being installed, unless the build needs their credentials."""
    is_early = not service.applied_generation and not find(service.values, "source.buildSecrets")
    return is_early and bool(find(service.values, "source")) and ensure_built(run, gateways, service)


def ensure_built(run: Run, gateways: Gateways, service: Service) -> bool:
    """Build if that was requested or the source is another; return whether the values have changed."""
    if "build" not in service.version.definition:
        return False
    recipe = selectors.recipe_of(service)
    if recipe is None:
        return _save_values(run, service, _login_of_given_image(run, gateways, service))
    registry = registries.find(gateways.kubernetes, service)
    build = _requested(run, service) or _needed(run, service, recipe, registry)
    if build.operation_id == run.operation.pk and build.trigger != "promotion" and not run.is_done(STEP):
        run.insert_steps([(STEP, "Build the image")], before="preflight")
        with run.step(STEP):
            if not build.built:
                images.build_image(run, gateways, build, recipe, STEP)
    elif registry:
        ensure_namespace(run, gateways, service.cluster, service.namespace)
        registries.save_pull_secret(gateways.kubernetes, service, registry.auths)
    return _save_values(run, service, build.built)


def _login_of_given_image(run: Run, gateways: Gateways, service: Service) -> dict[str, str]:
    """Write the pull Secret of an image that is not built here, if the organization has a login; return its values."""
    built = mapping_at(service.values, "built")
    if run.operation.kind in SCALING_KINDS and built.keys() <= {"pullSecret"}:  # a change would replace every pod
        return dict(built)
    image, own = given_image(masked_merged(service)), selectors.settings_of(service.organization_id)
    auths = auths_to_pull(image, registries.find(gateways.kubernetes, service), own.logins or {})
    if not auths:
        return {}
    ensure_namespace(run, gateways, service.cluster, service.namespace)
    registries.save_pull_secret(gateways.kubernetes, service, auths)
    return {"pullSecret": registries.pull_secret(service).name}


def _requested(run: Run, service: Service) -> Build | None:
    """Return this operation's build; a new one if it retries or supersedes an operation that did not finish its own."""
    builds, operation = selectors.builds(service), run.operation
    if own := builds.filter(operation=operation).first():
        return own
    earlier = recovery.operations_on_subject(run).filter(created_at__lt=operation.created_at)
    previous = earlier.order_by("-created_at").first()
    if previous is None or operation.kind == "rollback":
        return None
    unfinished = builds.filter(operation=previous, built={}).first()
    if unfinished and (operation.kind == "retry" or previous.superseded_by):
        is_requested = unfinished.trigger not in ("install", "change")  # those follow from the values
        return images.new_build(run, service, unfinished.trigger) if is_requested else None
    return None


def _needed(run: Run, service: Service, recipe: Recipe, registry: ImageRegistry | None) -> Build:
    """Return an earlier build whose image is still there, else a new one: of the same commit, for the same source."""
    kind, built = run.operation.kind, mapping_at(service.values, "built")
    if earlier := _earlier(service, recipe, kind):
        is_lost = earlier.is_expired or (registry is not None and registry.identity != earlier.registry)
        if not is_lost or kind in SCALING_KINDS:
            return earlier
        built = earlier.built
    # Neither a move nor an update of the base image brings new code.
    commit = text_at(built, "commit")[:64] if text_at(built, "key").startswith(recipe.source_key) else ""
    return images.new_build(run, service, "install" if kind == "install" else "change", commit)


def _earlier(service: Service, recipe: Recipe, kind: str) -> Build | None:
    """Return the build of this source that the values name, else the live one."""
    builds = selectors.builds(service).exclude(built={})
    if kind not in (*SCALING_KINDS, "rollback"):
        builds = builds.filter(key=recipe.key)
    named = builds.filter(built__id=text_at(service.values, "built", "id")).first()
    live = builds.filter(built__id=next(iter(selectors.working_revisions(service)), "")).first()
    if kind == "change" and named and live and named.number < live.number:  # values from a file of last week
        return live
    return named or live


def _save_values(run: Run, service: Service, built: Mapping[str, Any]) -> bool:
    if mapping_at(service.values, "built") == built:
        return False
    service.values = {
        key: value for key, value in {**service.values, "built": built}.items() if built or key != "built"
    }
    service.secrets = {path: text for path, text in (service.secrets or {}).items() if not path.startswith("built.")}
    desired_release.save_values(run, service)
    return True
