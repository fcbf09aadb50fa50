"""Install, change, scale, roll back, retry: all apply the desired state in the service's row."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models.functions import Greatest

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.clusters.operations import inventory
from anywhere.clusters.rules.findings import Finding
from anywhere.helm.errors import InvalidChart
from anywhere.helm.gateway import Release
from anywhere.helm.render import has_subcharts
from anywhere.kubernetes.errors import Conflict, Stopped
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import is_hook, kind_of, name_of
from anywhere.operations.errors import Cancelled, OperationFailed, WaitFor
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.core import extensions
from services.core.errors import service_uninstalled
from services.core.models import Revision, Service, ServiceState
from services.core.operations import failures
from services.core.operations.apply import guided_upgrade, pull_images, rollback_offer, stored_secrets
from services.core.operations.apply.apply_release import apply_release, helm_request, state_before_apply
from services.core.operations.checks import permissions, preflight
from services.core.operations.checks.namespaces import new_namespace
from services.core.operations.probing import probe_step
from services.core.operations.procedures import guided_scaling
from services.core.operations.readiness.broken_pods import restart_broken_pods
from services.core.operations.readiness.full_volumes import restart_when_grown
from services.core.operations.readiness.settle import TIMEOUT_SECONDS, settle
from services.core.operations.release import binding, binding_copies, desired_release, recovery
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.live_objects import read_live_objects
from services.core.operations.volumes import restoring
from services.core.rules.checks import preflight_findings
from services.core.rules.values import found_secrets
from services.core.selectors import effective_values

STEPS = (
    ("preflight", "Run preflight checks"),
    ("namespace", "Prepare the namespace"),
    ("apply", "Apply"),
    ("settle", "Wait for readiness"),
    probe_step.STEP,
    ("binding", "Publish connection details"),
)
DEADLINE_SECONDS = 30 * 60
UNUSED_OF_VERSION = ("values_yaml", "readme", "icon", "release_notes", "reach", "corrections", "corrected", "published")


def apply_desired_state(run: Run) -> None:
    """Apply the desired state of the operation's service; raise ServiceUninstalled when there is none."""
    _keep_waiting(run)
    service = _load_service(run)
    if service.state == ServiceState.UNINSTALLED:
        raise service_uninstalled(service.name)
    with recovery.requeued_after_outage(run, service.cluster):
        _apply(run, service)


for _kind in ("install", "change", "scale", "rollback", "retry"):
    handler(_kind, steps=STEPS, deadline_seconds=DEADLINE_SECONDS, verifies=True)(apply_desired_state)


def _keep_waiting(run: Run) -> None:
    """Raise WaitFor while another operation carries out a step, instead of repeating the steps before it."""
    for step in run.steps:
        if (other := step.get("operation")) and Operation.objects.filter(pk=other, state__in=ACTIVE).exists():
            raise WaitFor(UUID(other))


def _apply(run: Run, service: Service) -> None:
    if run.resumed:
        _continue(run, service)
        return
    desired_release.ensure_secrets(run, service)
    wanted = desired_release.of_service(service)
    run.secrets |= set(wanted.secret_values)
    with run.connect(access_of(service.cluster)) as gateways:
        newest = recovery.recover_release(run, gateways, service)
        run.confirm()
        run.left_behind = state_before_apply(newest)
        wanted = desired_release.after_value_steps(run, gateways, service) or wanted
        first = guided_upgrade.begin(run, gateways, service, wanted) if newest else wanted
        is_checked = _is_checked(run, newest)
        if not is_checked:
            permissions.keep_waiting(run, gateways.kubernetes)
        with binding_copies.ensured_for_preflight(run, gateways, service):
            rendered = None if is_checked else _preflight(run, service, first, gateways, newest)
        with run.step("namespace", defer_end=True):
            ensure_namespace(run, gateways, service.cluster, service.namespace)
            binding_copies.ensure(run, gateways, service, "namespace")
            restoring.put_secrets_back(gateways, service)
        pull_images.pull(run, gateways.kubernetes)
        for prepare in extensions.BEFORE_APPLY:
            prepare(run, gateways, service)
        with _recorded_stop(run, service):
            if first is not wanted:
                newest, rendered = guided_upgrade.convert(run, gateways, service, first), None
            _complete(run, gateways, service, _apply_all(run, gateways, service, wanted, newest, rendered))


def _continue(run: Run, service: Service) -> None:
    """Go on from the wait in which the operation was suspended; checks and preparations are not repeated."""
    run.secrets |= service.secret_texts
    with _recorded_stop(run, service):
        run.read_stop_request()  # the row that was just loaded may hold the desired state of a newer request
        run.raise_if_cancelled()
        with run.connect(access_of(service.cluster)) as gateways:
            if run.is_resumed_in("settle") or _is_resumed_after_settle(run):
                manifest = gateways.helm.manifest(service.name, service.namespace, run.checkpoint["applied_revision"])
            else:
                wanted, newest = desired_release.of_service(service), recovery.recover_release(run, gateways, service)
                run.secrets |= found_secrets.in_objects(gateways.helm.manifest(service.name, service.namespace))
                if "conversion" in run.checkpoint:
                    first = guided_upgrade.begin(run, gateways, service, wanted)
                    newest = guided_upgrade.convert(run, gateways, service, first)
                manifest = _apply_all(run, gateways, service, wanted, newest, None)
            _complete(run, gateways, service, manifest)


def _is_resumed_after_settle(run: Run) -> bool:
    names = [step["name"] for step in run.steps]
    return any(map(run.is_resumed_in, names[names.index("settle") + 1 :]))


def _apply_all(
    run: Run,
    gateways: Gateways,
    service: Service,
    wanted: DesiredRelease,
    newest: Release | None,
    rendered: list[Object] | None,
) -> list[Object]:
    """Apply the scaling rounds and then the desired release; return its manifest."""
    newest = _run_rounds_before_apply(run, service, wanted, gateways, newest, rendered)
    release = apply_release(run, service, wanted, gateways, newest, rendered)
    run.save_checkpoint_later(applied_revision=release.revision)
    restoring.finish(run, service)
    manifest = gateways.helm.manifest(service.name, service.namespace, release.revision)
    has_hooks = rendered is None or any(is_hook(obj) and kind_of(obj) == "Secret" for obj in rendered)
    hooks = gateways.helm.hooks(service.name, service.namespace) if has_hooks else []
    stored_secrets.save_rendered(service, [*manifest, *hooks])
    run.secrets |= service.secret_texts
    if updated := binding_copies.update(gateways, service):
        run.log(f"Updated its binding in {', '.join(updated)}.", step="apply")
    return manifest


def _complete(run: Run, gateways: Gateways, service: Service, manifest: list[Object]) -> None:
    """Wait until the applied release answers a client, and publish its binding."""
    revision = run.checkpoint["applied_revision"]
    if not run.is_resumed_in(probe_step.NAME):
        if not _is_resumed_after_settle(run):
            _make_ready(run, gateways, service, manifest)
        for complete in extensions.AFTER_SETTLE:
            complete(run, gateways, service, manifest)
    if run.checkpoint["applied_revision"] != revision:
        revision = run.checkpoint["applied_revision"]
        manifest = gateways.helm.manifest(service.name, service.namespace, revision)
    with run.step(probe_step.NAME, defer_end=True):
        found = binding.read(service, gateways, manifest, revision)
        if run.input.get("parent_probes"):  # this change alone does not make the service usable
            run.skip(probe_step.NAME, "The parent operation ends with it.")
        else:
            probe_step.wait(run, gateways, service, effective_values.merged_values(service), binding=found)
    with run.step("binding", defer_end=True):
        if _save_applied_state(run, service, revision, found).number > 1:
            binding_copies.delete_unused(gateways, service)
    inventory.read_soon(service.cluster_id)
    run.result = {"revision": revision, "version": service.version.version, "plan": service.plan}


def _make_ready(run: Run, gateways: Gateways, service: Service, manifest: list[Object]) -> None:
    """Wait for the workloads, and run the scaling commands that need them."""
    with run.step("settle", defer_end=True):
        if run.operation.kind == "retry" and not run.checkpoint.get("started_again"):
            run.save_checkpoint(started_again=True)
            seen = read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False)
            restart_broken_pods(run, gateways, service, seen)
        if service.version.definition.get("users", {}).get("mounted"):
            probe_step.refresh_server_mounts(gateways, service)
        restart_when_grown(run, gateways, service, manifest)
        settle(run, gateways, service, manifest, seconds=run.checkpoint.get("settle_seconds", TIMEOUT_SECONDS))
    for one in guided_scaling.rounds_after_settle(run):
        guided_scaling.run_commands_after(run, gateways, service, one)


@contextmanager
def _recorded_stop(run: Run, service: Service) -> Iterator[None]:
    """Save what a failed or cancelled operation has left applied, and offer the rollback."""
    try:
        yield
    except (OperationFailed, Cancelled, Stopped) as stop:
        run.raise_if_lost()
        has_applied = any(run.is_done(step["name"]) for step in run.steps if step["name"].endswith("apply"))
        if has_applied and not guided_upgrade.is_given_up(run):
            _save_failed_revision(run, service)
            inventory.read_soon(service.cluster_id)
            if isinstance(stop, OperationFailed):
                rollback_offer.offer_rollback(stop, service, run.operation.workloads)
        raise


def _run_rounds_before_apply(
    run: Run,
    service: Service,
    wanted: DesiredRelease,
    gateways: Gateways,
    newest: Release | None,
    rendered: list[Object] | None,
) -> Release | None:
    """Run the scaling rounds that precede the main apply; return the newest revision."""
    for one in guided_scaling.rounds_before_apply(run):
        name, step = service.namespace, f"{one.name}-settle"
        guided_scaling.run_commands_before(run, gateways, name, one)
        if one.applies and not run.is_done(f"{one.name}-apply"):
            newest = apply_release(
                run, service, guided_scaling.release_for_round(wanted, one), gateways, newest, rendered, one.name
            )
        if not run.is_done(step):
            with run.step(step):
                if one.applies:
                    revision = newest.revision if newest else None
                    settle(run, gateways, service, gateways.helm.manifest(service.name, name, revision), step)
                guided_scaling.wait_for_pods_to_leave(run, gateways, name, one)
        guided_scaling.run_commands_after(run, gateways, service, one)
    return newest


def _load_service(run: Run) -> Service:
    rows = Service.objects.select_related("cluster", "version", "package", "organization")
    service = rows.defer(*(f"version__{name}" for name in UNUSED_OF_VERSION)).get(pk=str(run.operation.subject_id))
    if service.version.package_id == service.package_id:
        service.version.package = service.package  # saves reading it again
    return service


def _is_checked(run: Run, newest: Release | None) -> bool:
    """Return whether an earlier attempt has passed preflight."""
    if recovery.is_applied(run, newest) or run.checkpoint.get("checked") or "rounds" in run.checkpoint:
        run.skip("preflight", "already done")
        return True
    return False


def _preflight(
    run: Run, service: Service, wanted: DesiredRelease, gateways: Gateways, newest: Release | None
) -> list[Object]:
    """Return the rendered objects once they pass preflight."""
    with run.step("preflight", defer_end=True):
        restoring.check(run, gateways, service)
        request, upgrade = helm_request(run, service, wanted), newest is not None
        if upgrade:
            _check_adopted_chart(run, service, wanted, gateways)
        # Helm renders as it begins. What a chart looks up may change before the apply: a restored chart's Secrets are
        # not back yet, and most upgrades may first expand volumes or scale.
        can_begin = not service.restorable_until and (not upgrade or _changes_only_variables(run, service))
        install = request if can_begin else None
        if upgrade and not can_begin:
            gateways.helm.warm_up(request)
        try:
            checked = preflight.check(
                service.cluster, gateways, wanted, upgrade=upgrade, owner=service, install=install
            )
        except InvalidChart as exc:
            refused = Finding("error", exc.code, exc.title, exc.detail)
            raise failures.preflight_failed([refused], run.operation.kind) from exc
        stored_secrets.hide_values(service, checked.objects)
        run.secrets |= service.secret_texts | found_secrets.in_objects(checked.objects)
        for finding in checked.findings:
            level = {"error": "error", "warning": "warning"}.get(finding.level, "info")
            run.log(f"{finding.title}: {finding.detail} {finding.fix}", level=level, step="preflight")
        errors = [f for f in checked.findings if f.level == "error"]
        if errors:
            permissions.wait_for(run, errors)
            raise failures.preflight_failed(errors, run.operation.kind)
        if upgrade:
            pull_images.plan(run, gateways, service, checked.objects)
        guided_scaling.plan_rounds(run, service, wanted, gateways, newest, checked.objects)
    return checked.objects


def _changes_only_variables(run: Run, service: Service) -> bool:
    """Return whether only an app's variables differ from what was last applied."""
    changed = {str(one.get("path")).partition(".")[0] for one in run.operation.changes or ()}
    is_next = service.generation == service.applied_generation + 1
    return "build" in service.version.definition and is_next and bool(changed) and changed <= {"env", "secrets"}


def _check_adopted_chart(run: Run, service: Service, wanted: DesiredRelease, gateways: Gateways) -> None:
    """Refuse the first change of a release that an earlier portal adopted without its subcharts."""
    adopted = service.revisions.filter(kind="adopt", status="current", version=service.version)
    if service.applied_generation != 1 or has_subcharts(wanted.chart) or not adopted.exists():
        return
    if lost := gateways.helm.explanation(service.name, service.namespace, service.release_revision).of_subcharts:
        names = [f"{kind_of(obj)} {name_of(obj)}" for obj in lost]
        raise failures.preflight_failed([preflight_findings.subcharts_missing(names)], run.operation.kind)


def ensure_namespace(run: Run, gateways: Gateways, cluster: Cluster, namespace: str) -> None:
    """Create the namespace if it is missing; wait while it is terminating."""
    if cluster.access_mode == "namespace" and cluster.namespace == namespace:
        return  # our account lives in it, and may not read it
    found = gateways.kubernetes.find(Ref.named("Namespace", namespace))
    if found is None:
        try:
            gateways.kubernetes.create(new_namespace(namespace))
        except Conflict:
            return  # created by another client meanwhile
        run.log(f"Created the namespace {namespace}.", step="namespace", defer=True)
    elif (found.get("metadata") or {}).get("deletionTimestamp"):
        raise failures.namespace_terminating(namespace)


def _save_applied_state(run: Run, service: Service, revision: int, found: Mapping[str, Any]) -> Revision:
    """Save binding, revision and applied generation in one fenced transaction; idempotent."""
    with transaction.atomic():  # the update locks the service's row before the fence locks the operation's
        Service.objects.filter(pk=service.pk).update(
            binding=dict(found),
            applied_generation=Greatest("applied_generation", service.generation),
            release_revision=revision,
        )
        with run.fenced():
            return save_revision(run, service)


def _save_failed_revision(run: Run, service: Service) -> None:
    """Save what was applied by a failed operation as a failed revision, unless a newer request superseded it."""
    if not recovery.operations_on_subject(run).filter(pk=run.operation.pk, superseded_by__isnull=False).exists():
        with desired_release.locked(service), run.fenced():
            save_revision(run, service, status="failed")


def save_revision(run: Run, service: Service, status: str = "current") -> Revision:
    """Save and return this operation's revision, current or failed; the previous current revision is superseded."""
    last = Revision.objects.filter(service=service).order_by("-number").values_list("number", flat=True).first()
    existing = Revision.objects.filter(service=service, operation=run.operation).first() if last else None
    if existing:
        existing.status = status
        existing.save(update_fields=["status"])
        return existing
    if last:
        Revision.objects.filter(service=service, status="current").update(status="superseded")
    revision = Revision(
        service=service,
        number=(last or 0) + 1,
        operation=run.operation,
        version=service.version,
        plan=service.plan,
        values=service.values,
        cluster_facts=service.cluster_facts,
        scaled=service.scaled,
        status=status,
        kind=run.operation.kind,
        summary=run.operation.summary,
        requested_by_id=run.operation.requested_by_id,
    )
    revision.secrets = service.secrets
    revision.save(force_insert=True)
    return revision
