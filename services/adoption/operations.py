"""Adopts a Helm release that was installed outside the portal. Only the release's owner changes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.helm import storage
from anywhere.helm.found_releases import (
    FoundRelease,
    StoredChart,
    chart_of,
    list_releases,
    read_record,
    set_owner,
    values_of,
)
from anywhere.helm.gateway import DEPLOYED
from anywhere.kubernetes.gateway import Object
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from services.adoption import charts, errors, rules
from services.core.actions import service_choices
from services.core.actions.service_choices import Choice
from services.core.models import ReleaseState, Service
from services.core.operations import binding, desired_release, ownership, plan, recovery
from services.core.operations.apply_desired_state import save_revision
from services.core.selectors import effective_values, free_names

STEPS = (("read", "Read the release"), ("chart", "Find the chart"), ("own", "Adopt the release"))
NAMED = 5  # maximum number of objects named in a log message


@handler("adopt", steps=STEPS, deadline_seconds=5 * 60)
def adopt(run: Run) -> None:
    """Create a service from a release, with its chart as a version and its values as the service's."""
    cluster = Cluster.objects.select_related("organization").get(pk=run.input["cluster"])
    run.left_behind = "Nothing was changed."
    with recovery.requeued_after_outage(run, cluster), run.connect(access_of(cluster)) as gateways:
        with run.step("read"):
            release = _find(gateways, cluster, run.input["name"], run.input["namespace"], run.input["service"])
            record = read_record(gateways.kubernetes, release)
        with run.step("chart"):
            choice = _choice(run, cluster, chart_of(record), values_of(record))
        with run.step("own"):
            service = _save(run, cluster, choice, release, record, gateways)
            _log_differences(run, service, gateways)
    run.result = {"service": str(service.pk), "version": choice.version.version}


def _find(gateways: Gateways, cluster: Cluster, name: str, namespace: str, service: str) -> FoundRelease:
    """Return the release; raise ReleaseNotOwned when a portal manages it, ReleaseNotAdoptable for a broken one."""
    rows = list_releases(gateways.kubernetes, namespace)
    found = next((one for one in rows if one.name == name), None)
    if found is None:
        raise errors.release_not_there(name, namespace)
    if found.owner not in ("", service) and not ownership.unmanaged_owners([found.owner], cluster.organization_id):
        raise errors.release_of_a_portal(name, namespace)
    if found.status != DEPLOYED:
        raise errors.release_not_deployed(name, found.status)
    return found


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
    run.secrets |= {str(secret) for secret in choice.secrets.values() if secret}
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
        version=choice.version, name=release.name, namespace=release.namespace, plan=choice.plan, values=choice.values,
        requested_by=run.operation.requested_by, release=ReleaseState.MARKED, applied_generation=1,
        release_revision=release.revision,
    )  # fmt: skip
    service.secrets = choice.secrets
    service.binding = binding.read(service, gateways, storage.manifest_of(record), release.revision)
    with transaction.atomic(), run.fenced():
        free_names.lock_namespace(cluster, release.namespace)
        if taken := free_names.name_conflict(cluster, release.namespace, [release.name]):
            raise taken
        service.save(force_insert=True)
        save_revision(run, service)
        detail = {"cluster": cluster.name, "namespace": release.namespace, "operation": str(run.operation.pk)}
        write_audit(cluster.organization, run.operation.requested_by, "service.adopt", service, detail)
        set_owner(gateways.kubernetes, release, str(service.pk))
    return service


def _log_differences(run: Run, service: Service, gateways: Gateways) -> None:
    """Log the drift that the next change will revert: objects edited by hand since Helm applied them."""
    found = plan.compare(service, desired_release.of_service(service), gateways)
    names = [f"{change.kind} {change.name}" for change in found.changes]
    if names:
        more = f" and {len(names) - NAMED} more" if len(names) > NAMED else ""
        run.log(f"The next change will also change {', '.join(names[:NAMED])}{more}.", level="warning", step="own")
