"""The first step of a move: whether the services can be taken along whole, and fit the other cluster."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import facts_of
from anywhere.kubernetes.gateway import Ref
from anywhere.kubernetes.objects import name_of
from anywhere.operations.errors import OperationFailed
from anywhere.operations.run import Run
from catalog.rules.values import conditions
from services.backups.rules import claims
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.checks import carry_check, preflight
from services.core.operations.release import desired_release, live_objects, ownership
from services.core.rules.network.binding_names import qualified
from services.core.selectors import bindings, effective_values
from services.moves import errors, rules, selectors
from services.standbys.operations.servers import servers_of


def check_volumes(run: Run, service: Service, method: rules.Method, target: Cluster) -> None:
    """Raise CannotMove when data would stay behind, or would meet other data on the target."""
    with run.connect(access_of(service.cluster)) as gateways:
        if not ownership.check_owner(gateways.helm, service):
            raise errors.refused(service.name, errors.NOT_RUNNING)
        manifest = gateways.helm.manifest(service.name, service.namespace)
        live = live_objects.read_live_objects(gateways.kubernetes, manifest, service.namespace, events=False)
        if objects := rules.unmovable(manifest):
            raise errors.refused(service.name, errors.not_stopped(objects))
        if lost := carry_check.name_losses(run, gateways.kubernetes, service, rules.transfer(method), "check", "move"):
            needed = conditions(effective_values.declared_mirror(service).get("when"))
            switch = needed[0]["path"] if needed else "backups"
            raise errors.refused(service.name, errors.would_lose(lost, switch if method == "standby" else ""))
    if method == "standby":
        try:
            with servers_of(service, run.connect, needs_all=True) as servers:
                # All servers must answer. A package without `carry` says by `check` what a standby would lack.
                servers.run("position" if "carry" in service.version.definition else "check")
        except OperationFailed as failure:
            raise errors.refused(service.name, failure.detail) from failure
    created = set(map(name_of, claims.of_release(manifest)))
    used = {*live_objects.template_claim_names(manifest), *map(name_of, claims.of_stateful_sets(live.objects))}
    if left := used | created if method == "install" else used - created:
        raise errors.refused(service.name, errors.not_copied(left))
    with run.connect(access_of(target)) as gateways:
        if any(gateways.kubernetes.find(Ref.named(claims.CLAIM, name, service.namespace)) for name in created):
            raise errors.refused(service.name, errors.data_there(service.name, target.name))


def check_fit(run: Run, services: Sequence[Service], target: Cluster) -> None:
    """Run the preflight checks of the services of each namespace together, and raise the first error."""
    promised = {qualified(bindings.secret_of(one), one.namespace) for one in services}
    with run.connect(access_of(target)) as gateways:
        for namespace in sorted({one.namespace for one in services}):
            parts = [(one.name, _release_on(one, target)) for one in services if one.namespace == namespace]
            rendered = preflight.render_parts(target, gateways, parts, promised)
            findings = preflight.findings_for_stack(target, gateways, rendered, promised)
            if found := [finding for finding in findings if finding.level == "error"]:
                raise failures.findings_failure(found, "", [])


def _release_on(service: Service, target: Cluster) -> desired_release.DesiredRelease:
    return desired_release.build(
        name=service.name, namespace=service.namespace, version=service.version, plan=service.plan,
        values=selectors.values_on(service, target), secrets=service.secrets or {}, facts=facts_of(target),
    )  # fmt: skip
