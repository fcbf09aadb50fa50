"""The steps that an apply gains when it converts the data for another major version, or goes back.

1. Check. 2. Apply the new version with the package's values for the conversion, which the chart does in the cluster.
3. Go on with the usual apply. If 1 or 2 fails, the last working revision serves again and is the desired state again.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NoReturn

from anywhere.clusters.gateways import Gateways
from anywhere.helm.gateway import DEPLOYED, Release
from anywhere.lib import redact
from anywhere.operations.errors import OperationFailed
from anywhere.operations.run import Run
from catalog.rules.values import find
from services.core.actions.service_choices import Choice, choice_after_change
from services.core.actions.service_requests import save_choice
from services.core.models import Service
from services.core.operations import failures
from services.core.operations.apply.apply_release import apply_release
from services.core.operations.checks import upgrade_check
from services.core.operations.readiness.settle import settle
from services.core.operations.release import desired_release
from services.core.operations.release.desired_release import DesiredRelease
from services.core.rules.apply import upgrades
from services.core.rules.apply.upgrades import Conversion, with_values
from services.core.selectors import effective_values, major_upgrades

CONVERSION_SECONDS = 24 * 3600  # all data is copied: by the conversion, and then by the replicas


def begin(run: Run, gateways: Gateways, service: Service, wanted: DesiredRelease) -> DesiredRelease:
    """Add the steps of a conversion that is due and run its check; return the release that is applied first."""
    if is_given_up(run):
        raise OperationFailed(**run.checkpoint["given_up"])
    conversion = _planned(run) or _due(gateways, service, wanted)
    if conversion is None:
        return wanted
    run.save_checkpoint(conversion=conversion.as_dict(), settle_seconds=CONVERSION_SECONDS)
    run.extend_deadline(2 * CONVERSION_SECONDS, "conversion")
    run.insert_steps([("check", "Check the data")], before="preflight")
    waiting = "Start with the retained data" if conversion.is_back else "Convert the data"
    run.insert_steps([("convert-apply", f"Change to {conversion.target}"), ("convert-settle", waiting)], before="apply")
    if not run.is_done("check"):
        _check(run, gateways, service, wanted, conversion)
    return upgrade_check.release_during(wanted, conversion)


def is_given_up(run: Run) -> bool:
    """Return whether the operation has ended with the former version in place."""
    return "given_up" in run.checkpoint


def _planned(run: Run) -> Conversion | None:
    return Conversion(**run.checkpoint["conversion"]) if "conversion" in run.checkpoint else None


def _due(gateways: Gateways, service: Service, wanted: DesiredRelease) -> Conversion | None:
    """Return the conversion from what the cluster has, so that a retry continues a cancelled upgrade."""
    entries = wanted.version.definition.get("upgrades") or []
    if not service.is_installed or not (conversion := upgrades.last_conversion(entries, wanted.merged)):
        return None
    deployed = [one for one in gateways.helm.history(service.name, service.namespace) if one.status == DEPLOYED]
    if not deployed:
        return None
    given = gateways.helm.values(service.name, service.namespace, deployed[-1].revision)
    live = effective_values.merged(wanted.version, "", given)
    return conversion if str(find(live, conversion.path)) == conversion.source else None


def _check(run: Run, gateways: Gateways, service: Service, wanted: DesiredRelease, conversion: Conversion) -> None:
    last = service.revisions.order_by("-number").first()
    if last and last.status == "failed" and last.values == service.values:
        run.skip("check", "passed before the last attempt")  # which may have left no server to ask
        return
    with run.step("check"):
        for warning in major_upgrades.warnings(service):
            run.log(warning, level="warning", step="check")
        if blockers := upgrade_check.blockers(run, gateways, service, wanted, conversion):
            _give_up(run, service, conversion, failures.upgrade_blocked(blockers))


def convert(run: Run, gateways: Gateways, service: Service, first: DesiredRelease) -> Release | None:
    """Apply the conversion and return the newest revision; after a failure, bring the former version back."""
    conversion = Conversion(**run.checkpoint["conversion"])
    if "failure" not in run.checkpoint:
        try:
            _apply_part(run, gateways, service, first, "convert")
            return gateways.helm.status(service.name, service.namespace)
        except OperationFailed as failure:
            run.save_checkpoint(failure=redact.data(failure.as_error(), run.secrets))
    former = _former_choice(run, service, conversion)
    if former is None:
        raise OperationFailed(**run.checkpoint["failure"])
    _undo(run, gateways, service, conversion, former)
    _give_up(run, service, conversion, failures.conversion_undone(run.checkpoint["failure"], conversion.source))


def _apply_part(run: Run, gateways: Gateways, service: Service, wanted: DesiredRelease, part: str) -> None:
    name, namespace, step = service.name, service.namespace, f"{part}-settle"
    if not run.is_done(f"{part}-apply"):
        apply_release(run, service, wanted, gateways, gateways.helm.status(name, namespace), None, part)
    if not run.is_done(step):
        run.left_behind = failures.CONVERSION_BEGUN
        with run.step(step):
            settle(run, gateways, service, gateways.helm.manifest(name, namespace), step, seconds=CONVERSION_SECONDS)


def _former_choice(run: Run, service: Service, conversion: Conversion) -> Choice | None:
    """Return the last working revision, if it has the version that the conversion began with."""
    last = service.revisions.exclude(status="failed").order_by("-number").first()
    if last is None or str(find(effective_values.last_working_values(service), conversion.path)) != conversion.source:
        return None
    choice = choice_after_change(service, {"revision": last.number})
    if not run.is_done("convert-apply"):
        return choice
    values = with_values(choice.values, conversion.guide.get("set", {}))
    if not conversion.is_back:  # a value from an earlier way back would let the chart discard the converted data
        values = with_values(values, {conversion.guide["previous"]: ""})
    return replace(choice, values=values)


def _undo(run: Run, gateways: Gateways, service: Service, conversion: Conversion, former: Choice) -> None:
    whole = desired_release.build(
        name=service.name, namespace=service.namespace, version=former.version, plan=former.plan,
        values=former.values, secrets=former.secrets, facts=former.facts_for(service), owner=str(service.pk),
    )  # fmt: skip
    parts = [("undo", f"Roll back to {conversion.source}", whole)]
    if run.is_done("convert-apply") and with_values(whole.merged, conversion.during) != whole.merged:
        reduced = replace(whole, values=with_values(whole.values, conversion.during))
        parts = [("undo", parts[0][1], reduced), ("resize", "Return to the previous size", whole)]
    for part, title, release in parts:
        run.insert_steps([(f"{part}-apply", title), (f"{part}-settle", "Wait for readiness")], before="apply")
        _apply_part(run, gateways, service, release, part)
    if newest := gateways.helm.status(service.name, service.namespace):
        service.release_revision = newest.revision


def _give_up(run: Run, service: Service, conversion: Conversion, failure: OperationFailed) -> NoReturn:
    """Make what runs the desired state again, unless a newer request has changed that, and raise the failure."""
    former = _former_choice(run, service, conversion)
    with desired_release.locked(service), run.fenced():
        if former and Service.objects.filter(pk=service.pk, generation=service.generation).exists():
            save_choice(service, former)
            if run.is_done("undo-settle") or service.revisions.filter(status="current").exists():
                service.applied_generation = service.generation
            service.save(update_fields=["applied_generation", "release_revision"])
        run.save_checkpoint(given_up=redact.data(failure.as_error(), run.secrets))
    raise failure
