"""Hands a number of replicas over to autoscalers in the cluster, or takes it back.

The autoscalers come or go first. The apply that follows then leaves the number out of the release, or sets it again
(`core/operations/release/external_scaling.py`).
"""

from __future__ import annotations

from dataclasses import replace

from anywhere.clusters.gateways import Gateways
from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import name_of
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.rules.values import find, put
from services.core.models import Service
from services.core.operations.apply import apply_desired_state
from services.core.operations.release import desired_release, ownership
from services.core.operations.release.opened_release import opened_release
from services.core.operations.release.rendering import template
from services.policies.operations import failures
from services.policies.rules import autoscalers

STEPS = (("autoscaler", "Update the autoscaler"), *apply_desired_state.STEPS)


@handler("autoscale", steps=STEPS, deadline_seconds=apply_desired_state.DEADLINE_SECONDS, verifies=True)
def autoscale(run: Run) -> None:
    """Give each Deployment that follows the input's `path` an autoscaler with its `spec`; without one, none."""
    if not run.is_done("autoscaler"):
        with opened_release(run) as (service, gateways, _), run.step("autoscaler"):
            _update_autoscalers(run, gateways, service)
    apply_desired_state.apply_desired_state(run)


def _update_autoscalers(run: Run, gateways: Gateways, service: Service) -> None:
    policy, spec = run.input["policy"], run.input["spec"]
    existing = gateways.kubernetes.list(kinds.collection("HorizontalPodAutoscaler"), service.namespace)
    own = [one for one in existing if autoscalers.is_of(one, policy)]
    others = {autoscalers.target_of(one): name_of(one) for one in existing if one not in own}
    workloads = _workloads(run, gateways, service) if spec else []
    for live in workloads:
        if other := others.get(name_of(live)):
            raise failures.other_autoscaler(name_of(live), other)
        if obstacle := autoscalers.obstacle(live, spec["metric"]):
            raise failures.cannot_autoscale(obstacle)
    for live in workloads:
        gateways.kubernetes.apply(autoscalers.autoscaler_for(live, policy, spec), force=True)
        run.log(f"An autoscaler scales {name_of(live)}.", step="autoscaler")
    for one in own:
        if autoscalers.target_of(one) not in map(name_of, workloads):
            gateways.kubernetes.delete(Ref.of(one), uid=one["metadata"]["uid"])
            run.log(f"Deleted the autoscaler {name_of(one)}.", step="autoscaler")


def _workloads(run: Run, gateways: Gateways, service: Service) -> list[Object]:
    """Return the live workloads whose replicas the value sets, as found by rendering the chart with another number."""
    path, spec, wanted = run.input["path"], run.input["spec"], desired_release.of_service(service)
    other = spec["minimum"] if find(wanted.merged, path) == spec["maximum"] else spec["maximum"]
    changed = replace(wanted, values=put(wanted.values, path, other))
    before, after = (template(service.cluster, gateways, one.request()) for one in (wanted, changed))
    workloads = [
        gateways.kubernetes.get(Ref.of(obj, service.namespace)) for obj in autoscalers.followers(before, after)
    ]
    if not workloads:
        raise failures.nothing_follows(path)
    for live in workloads:
        ownership.check_object(gateways, service, live, run.operation.kind)
    return workloads
