"""Scaling by load, within bounds.

Interchangeable pods that are scaled by CPU or memory get an autoscaler in the cluster, which works while the portal is
away. Everything else is measured here and scaled by operations, which run the package's commands that move data.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, replace
from datetime import timedelta
from typing import Any

from rest_framework import serializers

from anywhere.kubernetes import kinds
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.health import policies as health
from anywhere.kubernetes.objects import number_at
from anywhere.lib.api.serializers import In
from anywhere.operations.models import Operation
from services.core.actions.service_requests import start_operation
from services.core.models import Service, Verdict
from services.core.operations.release.external_scaling import AUTOSCALER_KINDS
from services.metrics.selectors.monitoring import endpoint_of
from services.policies import errors, selectors
from services.policies.actions.overrides import request_override
from services.policies.kinds import components, signals
from services.policies.kinds.components import WAIT, Component
from services.policies.registry import YIELDING, Decision, PolicyKind, Situation, Spec, register
from services.policies.rules import autoscalers, load

MEASURE_EVERY = timedelta(minutes=1)
CHECK_SECONDS = 900  # an autoscaler that works
UP_AFTER, UP_AFTER_WITH_DATA = 60.0, 300.0
IN_CLUSTER = "An autoscaler in the cluster scales it."
OWN_AUTOSCALER = "The service's values switch on an autoscaler of its chart. Use that one, or switch it off."


class LoadIn(In):
    """The spec of scaling by load."""

    component = serializers.CharField(max_length=60, allow_blank=True, default="")
    minimum = serializers.IntegerField(min_value=1, max_value=1000)
    maximum = serializers.IntegerField(min_value=1, max_value=1000)
    metric = serializers.CharField(max_length=100, default="cpu")
    target = serializers.FloatField(min_value=0.001, max_value=1e12, default=70)
    down_after_minutes = serializers.IntegerField(min_value=1, max_value=60, default=10)


@register
class Load(PolicyKind):
    """Keeps the load of each replica near a target."""

    name, title, spec = "load", "Autoscaling", LoadIn
    acts_in_cluster = True

    def describe(self, service: Service, spec: Spec) -> str:
        """Return, for example, "Scale workers between 1 and 4, for 70 % CPU each"."""
        what = f"{components.title_of(service, spec['component'])} between {spec['minimum']} and {spec['maximum']}"
        return f"Scale {what}, for {signals.amount(service, spec['metric'], spec['target'])} each"

    def check(self, service: Service, spec: Spec) -> Spec:
        """Return the spec with the name of its component."""
        component = components.get_component(service, spec["component"])
        components.check_not_scaled_by(service, component, "schedule")
        if spec["maximum"] <= spec["minimum"]:
            raise errors.no_range()
        for bound in ("minimum", "maximum"):
            components.check_replicas(service, {**component, "in": "free"}, bound, spec[bound])
        if _has_own_autoscaler(service):
            raise errors.invalid("component", OWN_AUTOSCALER)
        if spec["metric"] not in (known := signals.metrics(service)):
            raise errors.unknown_metric(known)
        if spec["metric"] not in signals.RESOURCES:
            if endpoint_of(service.cluster) is None:
                raise errors.no_monitoring(service.cluster.name)
        elif (service.cluster.inventory or {}).get("metrics_api") is False:
            raise errors.no_resource_metrics(service.cluster.name)
        elif spec["target"] < 1 or spec["target"] > 1000 or spec["target"] % 1:
            raise errors.no_percentage()
        return {**spec, "component": component["component"]}

    def key(self, spec: Spec) -> str:
        """Return the component."""
        return str(spec["component"])

    def options(self, service: Service) -> Mapping[str, Any] | None:
        """Return the components that can grow, and the metrics."""
        parts = [
            {"component": name, "is_interchangeable": components.is_interchangeable(service, entry)}
            for name, entry in components.components(service).items()
            if entry.get("maximum", 2) > 1 and entry.get("out") != "refused"
        ]
        metrics = [{"id": name, "title": title} for name, title in signals.metrics(service).items()]
        return {"components": parts, "metrics": metrics} if parts else None

    def decide(self, situation: Situation) -> Decision:
        """Return the change of size, or of the autoscaler, that is due."""
        policy, service, now = situation.policy, situation.service, situation.now
        if waiting := components.why_wait(service):
            return Decision(now + WAIT, waiting)
        is_touched = not situation.is_idle_for(components.HOLD)
        if is_touched and (cancelled := selectors.cancelled_at(policy)) and now < cancelled + components.HOLD:
            return Decision(cancelled + components.HOLD, YIELDING)
        component = components.components(service).get(policy.spec["component"])
        chosen = is_touched and component and components.chosen_at(policy, component)
        if component is None or _has_own_autoscaler(service):
            note = OWN_AUTOSCALER if component else components.NOT_SCALABLE
            resting = Decision(situation.next_tick(CHECK_SECONDS), note)
        elif chosen and now < chosen + components.HOLD:
            resting = Decision(chosen + components.HOLD, YIELDING)
        elif situation.is_paused:
            return Decision(now + MEASURE_EVERY, policy.note if policy.note == IN_CLUSTER else "")
        elif not components.is_interchangeable(service, component):
            return _measure_and_scale(situation, component)
        elif policy.spec["metric"] in signals.RESOURCES:
            return _keep_autoscalers(situation, component)
        else:
            return self.withdraw(situation) or _measure_and_scale(situation, component)
        if not _autoscalers(situation):
            return resting
        return replace(resting, reason=resting.note, request=lambda locked: _request(situation, locked, None))

    def withdraw(self, situation: Situation) -> Decision | None:
        """Return how to delete the autoscalers; the service then keeps the number that they chose last."""
        policy, now = situation.policy, situation.now
        if not (own := _autoscalers(situation)):
            return None
        if waiting := components.why_wait(situation.service):
            return Decision(now + WAIT, waiting)
        name = policy.spec["component"]
        replicas = max(number_at(one, "status", "desiredReplicas") for one in own)

        def request(service: Service) -> Operation:
            component = components.components(service).get(name)
            if component is None or not replicas:
                return _request(situation, service, None)
            summary = f"Keep {components.title_of(service, name)} at {replicas} without an autoscaler"
            body, given = {"component": name, "replicas": replicas}, {"policy": str(policy.pk), "spec": None}
            return request_override(service, policy, component["path"], body, "autoscale", summary, given)

        return Decision(now, reason="The policy was removed or changed.", request=request, memory={})


def _has_own_autoscaler(service: Service) -> bool:
    others = (service.objects_seen or {}).get("others") or []
    return any(one["kind"] in AUTOSCALER_KINDS for one in others)


def _autoscalers(situation: Situation) -> list[Object]:
    selector = f"{autoscalers.LABEL}={situation.policy.pk}"
    resource = kinds.collection("HorizontalPodAutoscaler")
    return situation.connect().kubernetes.list(resource, situation.service.namespace, label_selector=selector)


def _request(situation: Situation, service: Service, component: Component | None) -> Operation:
    """Return the operation that gives the component autoscalers; without a component, that deletes them."""
    policy = situation.policy
    title = components.title_of(service, policy.spec["component"])
    summary = f"Scale {title} by an autoscaler" if component else f"Scale {title} without an autoscaler"
    wanted = {"spec": policy.spec, "path": component["path"]} if component else {"spec": None}
    return start_operation(service, None, "autoscale", summary, {"policy": str(policy.pk), **wanted})


def _keep_autoscalers(situation: Situation, component: Component) -> Decision:
    policy, now, own = situation.policy, situation.now, _autoscalers(situation)
    memory = {"workloads": sorted(one["name"] for one in components.seen_workloads(situation.service))}
    if not own or not all(autoscalers.is_current(one, policy.spec) for one in own):
        reason = "The autoscaler differs from the policy." if own else "It has no autoscaler."
    elif policy.memory != memory:
        reason = "Its workloads have changed."
    elif trouble := next(filter(None, (health.autoscaler(one, now).reason for one in own)), ""):
        return Decision(now + MEASURE_EVERY, trouble)
    else:
        return Decision(situation.next_tick(CHECK_SECONDS), IN_CLUSTER)
    return Decision(now, "", reason, lambda service: _request(situation, service, component), memory=memory)


def _measure_and_scale(situation: Situation, component: Component) -> Decision:
    policy, service, now, spec = situation.policy, situation.service, situation.now, situation.policy.spec
    later, replicas = now + MEASURE_EVERY, components.replicas_of(service, component)
    if service.applied_generation < service.generation:  # a policy's own edit: see `why_wait`
        request = components.scale(policy, spec["component"], replicas)
        return Decision(later, "", "The last change of size is not finished.", request, memory={})
    has_data = not components.is_interchangeable(service, component)
    if has_data and service.verdict != Verdict.HEALTHY:
        return Decision(later, "Waiting until the service is healthy.", memory={})
    each = signals.load_of_each(situation, component, spec["metric"], replicas) if replicas else None
    if each is None:
        return Decision(later, signals.NO_DATA, memory={})
    least = max(spec["minimum"], replicas if component.get("in") == "refused" else 0)
    sizes = [n for n in range(least, spec["maximum"] + 1) if n in (component.get("allowed") or [n])] or [replicas]
    bounds = load.Bounds(sizes, UP_AFTER_WITH_DATA if has_data else UP_AFTER, 60 * spec["down_after_minutes"], has_data)
    trend = load.Trend(**policy.memory["trend"]) if "trend" in policy.memory else None
    goal, trend = load.advance(bounds, trend, replicas, each * replicas / spec["target"], now.timestamp())
    note = f"Each of {replicas} has {signals.amount(service, spec['metric'], each)}."
    if goal == replicas:
        return Decision(later, note, memory={"trend": asdict(trend)} if trend else {})
    return Decision(later, note, note, components.scale(policy, spec["component"], goal), memory={})
