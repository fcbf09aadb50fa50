"""Applying a release with Helm, and the remedies when the cluster rejects it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.helm.errors import InvalidChart, ReleaseBusy
from anywhere.helm.gateway import Release, ReleaseRequest
from anywhere.kubernetes.errors import Forbidden, GatewayError, Stopped
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.operations.errors import OperationFailed, RetryLater
from anywhere.operations.run import Run
from services.core.models import Service, Volume
from services.core.operations import failures
from services.core.operations.readiness import hooks
from services.core.operations.release import definitions, desired_release, external_scaling, ownership, recovery
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.rendering import template
from services.core.operations.release.uninstall_scope import applied_objects
from services.core.operations.volumes import volume_expansion, volumes
from services.core.rules.apply.refused_apply import ADOPT, RECREATE_JOBS, SKIP_HOOKS, explain


def apply_release(
    run: Run,
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    newest: Release | None,
    rendered: list[Object] | None,
    part: str = "",
) -> Release:
    """Apply the desired release and return its revision, or the one from an earlier attempt of this operation."""
    step = f"{part}-apply" if part else "apply"
    if newest is not None and recovery.is_applied(run, newest, part):
        run.left_behind = failures.revision_applied(newest.revision, service.namespace)
        run.skip(step, f"revision {newest.revision} was already applied")
        return newest
    with run.step(step, defer_end=True):
        if rendered is None:
            rendered = _render(run, service, wanted, gateways)
        request = _prepare_request(run, service, helm_request(run, service, wanted, part), gateways, newest, rendered)
        run.left_behind = failures.apply_started(service.namespace, is_install=newest is None)
        dropped = volumes.retain_dropped_claims(gateways, service, rendered) if newest else []
        volumes.cancel_deletions(service, rendered)
        release = _run_helm(run, service, request, gateways, newest, rendered, step)
        run.left_behind = failures.revision_applied(release.revision, service.namespace)
        run.log(f"Applied as revision {release.revision}.", step=step, defer=True)
        if dropped or Volume.objects.filter(service=service).exists():
            with desired_release.locked(service), run.fenced():
                volumes.remove_reused(service, rendered)
                volumes.save(service, dropped)
        if dropped:
            run.log(f"Retained, but no longer used: {', '.join(one.name for one in dropped)}.", step=step)
        return release


def helm_request(run: Run, service: Service, wanted: DesiredRelease, part: str = "") -> ReleaseRequest:
    """Return the Helm request with the retry options that the user enabled."""
    allowed = set(run.input.get("ways") or [])
    return replace(
        wanted.request(recovery.revision_description(run, part), hooks.timeout_for(service)),
        take_ownership=ADOPT in allowed,
        no_hooks=SKIP_HOOKS in allowed,
    )


def _render(run: Run, service: Service, wanted: DesiredRelease, gateways: Gateways) -> list[Object]:
    try:
        return template(service.cluster, gateways, wanted.request())
    except InvalidChart as exc:
        raise _refused(run, exc) from exc


def _prepare_request(
    run: Run,
    service: Service,
    request: ReleaseRequest,
    gateways: Gateways,
    newest: Release | None,
    rendered: list[Object],
) -> ReleaseRequest:
    """Make the changes that must precede Helm's apply, and return the request."""
    allowed = set(run.input.get("ways") or [])
    unset: frozenset[tuple[str, str]] = frozenset()
    if newest is not None:
        definitions.update_definitions(run, service, gateways, request)
        check = partial(ownership.check_object, gateways, service, operation_kind=run.operation.kind)
        volume_expansion.expand_volumes(run, gateways, access_of(service.cluster), rendered, service.namespace, check)
        before = applied_objects(gateways, newest.name, newest.namespace, newest.revision)
        unset = external_scaling.externally_scaled_workloads(run, gateways, service, rendered, before)
        volumes.mark_claims_of_dropped_sets(run, gateways, service, before, rendered)
    if ADOPT in allowed:
        _check_ownership(run, gateways, service, rendered)
    if RECREATE_JOBS in allowed:
        _delete_finished_jobs(run, gateways, service, rendered)
    run.extend_deadline(request.timeout_seconds * len(hooks.awaited_hooks(rendered)), "hooks")
    return replace(request, unset_replicas=unset)


def _run_helm(
    run: Run,
    service: Service,
    request: ReleaseRequest,
    gateways: Gateways,
    newest: Release | None,
    rendered: Sequence[Object],
    step: str,
) -> Release:
    with hooks.watched(run, gateways, rendered, request.namespace) as watch:

        def should_abort() -> bool:
            run.detail(step, watch.doing)
            return watch.hopeless is not None

        try:
            with recovery.recorded_revision(run, gateways, service, newest):
                return gateways.helm.install_or_upgrade(request, should_abort)
        except ReleaseBusy as exc:  # another client started just before us
            raise RetryLater(exc.detail, 5) from exc
        except GatewayError as exc:
            if run.should_stop():
                raise
            if exc.code == "helm.hook_failed" or (isinstance(exc, Stopped) and watch.hopeless):
                raise hooks.failure(run, watch, exc.detail) or _refused(run, exc) from exc
            if exc.retryable or exc.outcome_unknown:
                raise
            raise _refused(run, exc) from exc


def _refused(run: Run, exc: GatewayError) -> OperationFailed:
    refusal = explain(exc.code, exc.title, exc.detail)
    return OperationFailed(
        refusal.detail,
        code=exc.code,
        title=refusal.title,
        whose=exc.whose,
        kept=failures.KEEP_APPLIED,
        next=failures.next_actions(run.operation.kind, refusal.actions),
    )


def _check_ownership(run: Run, gateways: Gateways, service: Service, rendered: Sequence[Object]) -> None:
    """Raise when an existing object belongs to another release, since Helm must not adopt it."""
    for obj in rendered:
        try:
            live = gateways.kubernetes.find(Ref.of(obj, service.namespace))
        except Forbidden:
            continue
        if owner := ownership.other_release(live, service):
            name = f"{obj.get('kind')} {obj['metadata']['name']}"
            raise failures.object_of_other_release(name, owner, run.operation.kind)


def _delete_finished_jobs(run: Run, gateways: Gateways, service: Service, rendered: Sequence[Object]) -> None:
    """Delete the jobs of the release that have ended, so that Helm recreates them; running ones are kept."""
    hooked = {id(obj) for obj in hooks.awaited_hooks(rendered)}
    for obj in rendered:
        if obj.get("kind") != "Job" or id(obj) in hooked:
            continue
        ref = Ref.of(obj, service.namespace)
        live = gateways.kubernetes.find(ref)
        conditions = ((live or {}).get("status") or {}).get("conditions") or []
        if live is None or not any(
            c.get("type") in ("Complete", "Failed") and c.get("status") == "True" for c in conditions
        ):
            continue
        ownership.check_object(gateways, service, live, run.operation.kind)
        gateways.kubernetes.delete(ref, uid=live["metadata"]["uid"])
        run.log(f"Deleted the finished job {ref.name} so that it can be recreated.", step="apply")
        while (there := gateways.kubernetes.find(ref)) and there["metadata"]["uid"] == live["metadata"]["uid"]:
            run.sleep(0.2)


def state_before_apply(newest: Release | None) -> str:
    """Return the message that describes what is left if the operation is cancelled before the apply."""
    if newest is None:
        return failures.NOTHING_APPLIED
    return failures.revision_kept(newest.revision, newest.status)
