"""Adopts a Helm release that was installed outside the portal. Only the release's owner changes."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from itertools import islice
from typing import Any

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.actions import write_audit
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import facts_of
from anywhere.helm import storage
from anywhere.helm.errors import InvalidChart
from anywhere.helm.found_releases import (
    CONFIG_MAP,
    FoundRelease,
    StoredChart,
    chart_of,
    list_releases,
    read_record,
    set_owner,
    status_of,
    values_of,
)
from anywhere.helm.gateway import DEPLOYED
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import mappings_at, name_of
from anywhere.lib.ids import uuid_of
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.values import insert_secrets, put
from services.adoption import charts, errors, rules
from services.backups import actions as backups
from services.backups import selectors as backup_selectors
from services.backups.models import BackupSchedule
from services.backups.rules import archives, jobs
from services.core import extensions
from services.core.actions import service_choices
from services.core.actions.service_choices import Choice
from services.core.errors import InvalidValues
from services.core.models import NEVER_APPLIED, ReleaseState, Service, ServiceState
from services.core.operations.apply.apply_desired_state import save_revision
from services.core.operations.checks import plan
from services.core.operations.release import binding, desired_release, ownership, recovery, rendering
from services.core.operations.release.live_objects import read_live_objects
from services.core.rules.values import cluster_layer, found_secrets
from services.core.selectors import effective_values, free_names
from services.policies.kinds import upkeep

STEPS = (("read", "Read the release"), ("chart", "Find the chart"), ("own", "Adopt the release"))
MAX_TRIALS = 20  # renderings to find out how large integers were given


@handler("adopt", steps=STEPS, deadline_seconds=5 * 60)
def adopt(run: Run) -> None:
    """Create a service from a release, with its chart as a version and its values as the service's."""
    cluster = Cluster.objects.select_related("organization").get(pk=run.input["cluster"])
    run.left_behind = "Nothing was changed."
    with recovery.requeued_after_outage(run, cluster), run.connect(access_of(cluster)) as gateways:
        with run.step("read"):
            release = _find(gateways, cluster, run.input)
            record = read_record(gateways.kubernetes, release)
            if status_of(record) != DEPLOYED:
                raise errors.release_not_deployed(release.name, status_of(record))
            if refusal := refusal_of(release, record):
                raise refusal
            stored = storage.manifest_of(record)
        with run.step("chart"):
            choice = _choice(run, cluster, chart_of(record), values_of(record))
            choice = _reproducing(cluster, gateways, release, choice, stored)
        with run.step("own"):
            service = _save(run, cluster, choice, release, record, gateways)
            if release.owner not in ("", str(service.pk)):
                _end_former_schedules(run, gateways, service, stored)
            _log_differences(run, service, gateways)
            seen = read_live_objects(gateways.kubernetes, stored, release.namespace, events=False)
            if tool := rules.other_manager([*stored, *seen.objects]):
                run.log(errors.managed_by(tool), level="warning", step="own")
    run.result = {"service": str(service.pk), "version": choice.version.version}


def _find(gateways: Gateways, cluster: Cluster, given: Mapping[str, Any]) -> FoundRelease:
    """Return the release; raise ReleaseNotOwned when a portal manages it, unless it is to be taken from another one."""
    name, namespace = given["name"], given["namespace"]
    rows = list_releases(gateways.kubernetes, namespace)
    found = next((one for one in rows if one.name == name), None)
    if found is None:
        raise errors.release_not_there(name, namespace)
    free = {"", given["service"], *ownership.unmanaged_owners([found.owner], cluster.organization_id)}
    if found.owner not in free | (of_other_portals([found.owner], cluster) if given.get("take_over") else set()):
        raise errors.release_of_a_portal(name, namespace)
    return found


def of_other_portals(owners: Collection[str], cluster: Cluster) -> set[str]:
    """Return the release owners that this portal does not know, or only from the organization's recovered backups."""
    known = Service.objects.filter(pk__in=filter(None, map(uuid_of, owners))).exclude(
        NEVER_APPLIED, organization=cluster.organization_id, state=ServiceState.UNINSTALLED
    )
    return set(owners) - {"", *map(str, known.values_list("pk", flat=True))}


def refusal_of(release: FoundRelease, record: Object) -> errors.ReleaseNotAdoptable | None:
    """Return why the portal cannot manage a release that is named or stored in this way."""
    if release.stored_in == CONFIG_MAP:
        return errors.stored_in_config_maps()
    if (namespace := record.get("namespace")) and namespace != release.namespace:
        return errors.stored_elsewhere(str(namespace))
    return errors.name_with_dots() if "." in release.name else None


def _choice(run: Run, cluster: Cluster, chart: StoredChart, values: Mapping[str, Any]) -> Choice:
    """Return the version, plan and values that reproduce the running release."""
    version = charts.version_of(
        cluster.organization,
        run.operation.requested_by,
        chart.name,
        chart.version,
        chart.files,
        chart.subcharts,
        values,
    )
    chosen = service_choices.plan_name(version, None)
    layer = effective_values.plan_values(version, chosen)
    choice = service_choices.validated_choice(
        version, chosen, rules.with_defaults_over_plan(values, layer, version.values)
    )
    run.secrets |= found_secrets.texts_of(choice.secrets.values())
    return choice


def _reproducing(
    cluster: Cluster, gateways: Gateways, release: FoundRelease, choice: Choice, stored: Sequence[Object]
) -> Choice:
    """Return the choice that renders most like the stored objects; raise ReleaseNotAdoptable if it loses any.

    Helm's record does not say whether a number came from `--set`, as an integer, or from a file, as a float. The portal
    passes a file, in which only text keeps the digits of a large integer.
    """

    def render(one: Choice) -> list[Object]:
        wanted = desired_release.build(
            name=release.name, namespace=release.namespace, version=one.version, plan=one.plan, values=one.values,
            secrets=one.secrets, facts={},
        )  # fmt: skip
        found = rendering.render_with_permissions(cluster, gateways, wanted, upgrade=True, is_new=False)
        if found.denied and not found.objects:
            found = rendering.render(cluster, gateways, wanted, upgrade=True)  # raises with the missing permission
        return found.objects

    rendered = render(choice)
    for path, number in list(islice(rules.large_integers(choice.values), MAX_TRIALS)):
        try:
            values = put(insert_secrets(choice.values, choice.secrets), path, str(number))
            trial = service_choices.validated_choice(choice.version, choice.plan, values)
            objects = render(trial)
        except InvalidValues, InvalidChart:
            continue
        if rules.is_closer(stored, objects, rendered, release.namespace):
            choice, rendered = trial, objects
    if lost := rules.lost_objects(stored, rendered, release.namespace):
        raise errors.objects_would_be_deleted(lost)
    return choice


def _save(
    run: Run, cluster: Cluster, choice: Choice, release: FoundRelease, record: Object, gateways: Gateways
) -> Service:
    """Save and return the new service. The release is labelled in the same transaction: both happen or neither."""
    existing = Service.objects.filter(pk=run.input["service"]).first()
    if existing is not None:
        return existing
    service = Service(
        id=run.input["service"], organization=cluster.organization, cluster=cluster, package=choice.version.package,
        version=choice.version, name=release.name, namespace=release.namespace, plan=choice.plan,
        requested_by=run.operation.requested_by, release=ReleaseState.MARKED, applied_generation=1,
        release_revision=release.revision,
    )  # fmt: skip
    objects = [*storage.manifest_of(record), *storage.hooks_of(record)]
    found = effective_values.secrets_among(choice.version, choice.values, objects)
    service.values, service.secrets = found_secrets.moved(choice.values, choice.secrets, found)
    archive = backup_selectors.declared_archive(choice.version)
    if release.owner and archive and not effective_values.is_standby(service):  # its portal had added these values
        service.values = archives.without_added(archive, service.values)
    service.cluster_facts, service.values = cluster_layer.separated(
        facts_of(cluster), choice.version.values, choice.version.schema,
        effective_values.plan_values(choice.version, choice.plan), service.values,
    )  # fmt: skip
    service.rendered_secrets = sorted(found_secrets.in_objects(objects))
    run.secrets |= service.secret_texts
    service.binding = binding.read(service, gateways, storage.manifest_of(record), release.revision)
    with transaction.atomic(), run.fenced():
        free_names.lock_namespace(cluster, release.namespace)
        if taken := free_names.name_conflict(cluster, release.namespace, [release.name]):
            raise taken
        for find in extensions.INSTALL_REFUSALS:
            if refusal := find(cluster, [service.package], [service.name]):
                raise refusal
        service.save(force_insert=True)
        former = cluster.organization.services.filter(pk__in=filter(None, [uuid_of(release.owner)])).first()
        if former and former.package.name == service.package.name and backup_selectors.backups_of(former).exists():
            backups.take_over(former, service, choice.values)
            if not former.was_ever_applied:  # it only stood for these backups
                former.delete()
        save_revision(run, service)
        upkeep.follow_package(run, gateways, service)
        detail = {"cluster": cluster.name, "namespace": release.namespace, "operation": str(run.operation.pk)}
        write_audit(cluster.organization, run.operation.requested_by, "service.adopt", service, detail)
        set_owner(gateways.kubernetes, release, str(service.pk))
    return service


def _end_former_schedules(run: Run, gateways: Gateways, service: Service, manifest: Sequence[Object]) -> None:
    """Delete the backup CronJobs that the release's former owner has made; this portal makes its own."""
    workloads, has_ended = set(map(name_of, manifest)), False
    for cron_job in gateways.kubernetes.list(kinds.collection("CronJob"), service.namespace, label_selector=jobs.LABEL):
        if workloads & {one["name"] for one in mappings_at(cron_job, "metadata", "ownerReferences")}:
            has_ended = True
            for kind in ("CronJob", "Secret"):
                gateways.kubernetes.delete(Ref.named(kind, name_of(cron_job), service.namespace))
    BackupSchedule.objects.filter(service=service).update(next_sync_at=timezone.now())
    if has_ended and not service.backup_repositories.exists():
        run.log(errors.backups_left_behind(service.name), level="warning", step="own")


def _log_differences(run: Run, service: Service, gateways: Gateways) -> None:
    """Log the drift that the next change will revert: objects edited by hand since Helm applied them."""
    found = plan.compare(service, desired_release.of_service(service), gateways)
    for action in dict.fromkeys(change.action for change in found.changes):
        names = [f"{change.kind} {change.name}" for change in found.changes if change.action == action]
        run.log(f"The next change will also {action} {errors.listed(names)}.", level="warning", step="own")
