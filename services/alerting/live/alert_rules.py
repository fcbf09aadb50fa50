"""Evaluates the alert rules of all services on a cluster with a few queries to its Prometheus.

The portal queries the expressions instead of installing them as Prometheus rules, because
- a pre-existing Prometheus accepts no rules from us, or only rules with labels that we do not know,
- each expression is validated first, and its result belongs to the service it was run for: no organization can see
  another one's alert, whatever the labels of the series say, and
- Prometheus resolves an alert whose data disappears. Here the alert stays open and says that its state is unknown.
The load on Prometheus is the same; a cluster with 200 services needs five or six requests per round.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Q

from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden, GatewayError
from anywhere.kubernetes.gateway import KubernetesGateway, Objects
from anywhere.kubernetes.objects import mapping_at, name_of, namespace_of, text_at
from catalog.rules import promql
from services.alerting.live.alert_queries import Answer, QueryBatcher
from services.alerting.models import ActiveRule, RuleRound
from services.alerting.rules import firing, memory_limits
from services.alerting.rules.alert_rules import Rule
from services.alerting.rules.firing import Active
from services.alerting.rules.wording import describe
from services.alerting.selectors.alert_rules import offers_metrics, others_by_namespace, rules_of, watched
from services.core.models import Service, Verdict
from services.metrics.rules import scoping, shared_disks
from services.metrics.rules.members import members_of
from services.metrics.selectors.monitoring import Endpoint, endpoint_of

TOTAL_SECONDS = 25.0
INTERVAL = timedelta(seconds=10)  # well below beat's interval, so that a late round does not cancel the next
PAUSE = timedelta(minutes=3)  # after a longer gap in evaluation, results look worse than they are
START = timedelta(minutes=2)  # so no new alert fires for this long after such a gap
OBJECTS_EVERY = timedelta(minutes=5)
FORGOTTEN = timedelta(minutes=15)  # an alert without data ends after this long if the service is healthy
KIND = "monitoring.coreos.com/v1/prometheusrules"
NO_PERMISSION = "The portal may not query Prometheus for alerts. Replace the credential on the cluster's page."
CLAIM = "persistentvolumeclaim"
SIZES = 'max by (persistentvolumeclaim) (kubelet_volume_stats_capacity_bytes{{namespace="{}"}})'
Key = tuple[Service, Rule]


def evaluate(cluster: Cluster, now: datetime) -> None:
    """Evaluate the rules of the cluster's services, unless that was done a moment ago."""
    endpoint = None if cluster.is_practice else endpoint_of(cluster)  # simulated series would make false alerts
    if endpoint is None:
        ActiveRule.objects.filter(service__cluster=cluster).delete()
        RuleRound.objects.filter(cluster=cluster).delete()
        return
    row, is_new = RuleRound.objects.get_or_create(cluster=cluster, defaults={"began_at": now})
    due = RuleRound.objects.filter(cluster=cluster, began_at__lte=now - INTERVAL)
    if not is_new and not due.update(began_at=now):
        return
    ends = time.monotonic() + TOTAL_SECONDS
    try:
        with open_cluster(access_of(cluster), cancelled=lambda: time.monotonic() > ends) as gateways:
            _Round(cluster, row, endpoint, gateways.kubernetes, now, ends).run()
    except (GatewayError, ClusterNotReady) as error:
        row.problem = NO_PERMISSION if isinstance(error, Forbidden) else error.detail[:500]
        row.save(update_fields=["problem"])


class _Round:
    """One evaluation of all rules of a cluster."""

    def __init__(
        self, cluster: Cluster, row: RuleRound, endpoint: Endpoint, kubernetes: KubernetesGateway, now: datetime,
        ends: float,
    ) -> None:  # fmt: skip
        self.cluster, self.row, self.now = cluster, row, now
        self.kubernetes = kubernetes
        self.batcher = QueryBatcher(kubernetes, endpoint, ends, row.longest)
        self.others = others_by_namespace(cluster)
        last = row.evaluated_at
        self.unseen = (now - last).total_seconds() if last and now - last > PAUSE else 0.0
        if last is None or self.unseen:
            row.resumed_at = now

    def run(self) -> None:
        """Evaluate the expressions and store the active alerts."""
        services = watched(self.cluster)
        objects = self._objects(services)
        requested = [
            (service, rule)
            for service in services
            for rule in rules_of(service, self.others.get(service.namespace, ()), objects.get(str(service.pk), []))
            if not rule.problem and (rule.is_of_cluster or offers_metrics(service))
        ]
        answers = self.batcher.ask(self._with_limits(requested))
        before = {(row.service_id, row.rule): row for row in ActiveRule.objects.filter(service__cluster=self.cluster)}
        states = self._states(requested, answers, before)
        refused: dict[str, dict[str, str]] = {}
        for (service, rule), answer in zip(requested, answers, strict=True):
            if isinstance(answer, str):
                refused.setdefault(str(service.pk), {})[rule.name] = answer
        self.row.refused, self.row.longest = refused, self.batcher.longest
        self.row.evaluated_at, self.row.problem = self.now, ""
        self._write(states, self._sharing_disks({service.pk for service, rule, _ in states if _is_of_volumes(rule)}))

    def _sharing_disks(self, ids: Collection[UUID]) -> set[UUID]:
        """Return those of the services whose volumes all share a node's disk."""
        rows = Service.objects.filter(pk__in=ids).values_list("pk", "namespace", "objects_seen")
        claims = [(id_, space, own) for id_, space, seen in rows if (own := (seen or {}).get("claims"))]
        try:
            answers = self.batcher.ask([SIZES.format(space) for _, space, _ in claims])
        except GatewayError:  # the sizes only choose words, and must not cost the round its alerts
            answers = [[] for _ in claims]
        found = set()
        for (id_, _, own), answer in zip(claims, answers, strict=True):
            sizes = {} if isinstance(answer, str) else {labels.get(CLAIM, ""): size for labels, size in answer}
            if len(shared_disks.shared(own, sizes, self.cluster.inventory)) == len(own):
                found.add(id_)
        return found

    def _with_limits(self, requested: Sequence[Key]) -> list[str]:
        """Return the expressions, with the pods' container limits filled into those that read limits."""
        reading = {service.pk: service for service, rule in requested if memory_limits.METRIC in rule.expression}
        pods = {namespace: self._pods(namespace) for namespace in {one.namespace for one in reading.values()}}
        limits = {}
        for id_, seen in Service.objects.filter(pk__in=reading).values_list("pk", "objects_seen"):
            members = members_of(seen or {})
            own = [pod for pod in pods[reading[id_].namespace] if members.has_pod(name_of(pod))]
            limits[id_] = memory_limits.limits_of(own)
        return [memory_limits.fill_in(rule.expression, limits.get(service.pk, [])) for service, rule in requested]

    def _pods(self, namespace: str) -> Objects:
        try:
            return self.kubernetes.list(kinds.collection("Pod"), namespace)
        except GatewayError:  # fall back to the limits that Prometheus has
            return []

    def _objects(self, services: Sequence[Service]) -> Mapping[str, Any]:
        """Return the PrometheusRule objects of the services' releases; none if they cannot be listed."""
        row = self.row
        if row.objects_at and self.now - row.objects_at < OBJECTS_EVERY:
            return row.objects_of
        by_release = {(service.namespace, service.name): str(service.pk) for service in services}
        found: dict[str, list[Any]] = {}
        try:
            for one in self.kubernetes.list(KIND, self.cluster.namespace or None, maximum=2000):
                release = text_at(one, "metadata", "annotations", "meta.helm.sh/release-name")
                if service := by_release.get((namespace_of(one), release)):
                    found.setdefault(service, []).append({"spec": mapping_at(one, "spec")})
        except GatewayError:  # most clusters do not know this kind
            found = {}
        row.objects_of, row.objects_at = found, self.now
        return found

    def _states(
        self, requested: Sequence[Key], answers: Sequence[Answer], before: Mapping[Any, ActiveRule]
    ) -> list[tuple[Service, Rule, Active]]:
        """Return the alerts whose expression is true, and those whose state is unknown.

        An expression that Prometheus rejects or that times out gives no information, so its alert does not end.
        """
        states, silent = [], []
        may_fire = self.row.resumed_at is None or self.now - self.row.resumed_at >= START
        for (service, rule), answer in zip(requested, answers, strict=True):
            known = before.get((service.pk, rule.name))
            old = _active(known) if known else None
            if isinstance(answer, list) and answer:
                unseen = max(self.unseen, self._missing(old) if old else 0.0)
                new = firing.holds(old, answer, rule.seconds, self.now.timestamp(), unseen)
                if new.fires and not may_fire and not (old and old.fires):
                    new = Active(new.series)
                states.append((service, rule, new))
            elif old and isinstance(answer, str):
                new = firing.is_missing(old, self.now.timestamp())
                if not self._is_forgotten(service, new):
                    states.append((service, rule, new))
            elif old and old.fires:
                silent.append((service, rule, old))
        return states + self._without_data(silent)

    def _without_data(self, silent: Sequence[tuple[Service, Rule, Active]]) -> list[tuple[Service, Rule, Active]]:
        """Return the alerts whose expression is empty because none of the series it reads exists."""
        questions = [self._presence(service, rule) for service, rule, _ in silent]
        answers = self.batcher.ask(questions) if questions else []
        missing = []
        for (service, rule, old), answer in zip(silent, answers, strict=True):
            new = firing.is_missing(old, self.now.timestamp())
            if not answer and not self._is_forgotten(service, new):
                missing.append((service, rule, new))
        return missing

    def _missing(self, state: Active) -> float:
        """Return for how many seconds an alert's data has been missing."""
        return self.now.timestamp() - state.missing_since if state.missing_since is not None else 0.0

    def _is_forgotten(self, service: Service, state: Active) -> bool:
        """Return whether an alert with missing data has expired; an alert that is not firing yet expires sooner."""
        if not state.fires:
            return self._missing(state) > PAUSE.total_seconds()
        return service.verdict == Verdict.HEALTHY and self._missing(state) > FORGOTTEN.total_seconds()

    def _presence(self, service: Service, rule: Rule) -> str:
        """Return an expression that has a result if any series that the rule reads exists."""
        text = f"count({' or '.join(promql.sources(rule.expression))})"
        try:
            scoping.check(text, service.namespace, service.name, self.others.get(service.namespace, ()))
        except promql.ExpressionRefused:  # too long to query: assume that the series exist
            return "vector(1)"
        return text

    @transaction.atomic
    def _write(self, states: Sequence[tuple[Service, Rule, Active]], sharing: Collection[UUID]) -> None:
        self.row.save()
        rows = [_row(service, rule, state, service.pk in sharing) for service, rule, state in states]
        kept = Q(pk__in=[])
        for row in rows:
            kept |= Q(service=row.service_id, rule=row.rule)
        ActiveRule.objects.filter(service__cluster=self.cluster).exclude(kept).delete()
        columns = ["fires", "since", "missing_since", "series", "severity", "title", "detail", "next"]
        ActiveRule.objects.bulk_create(
            rows, batch_size=500, update_conflicts=True, unique_fields=["service", "rule"], update_fields=columns
        )


def _active(row: ActiveRule) -> Active:
    return Active(tuple(row.series), row.fires, row.missing_since.timestamp() if row.missing_since else None)


def _is_of_volumes(rule: Rule) -> bool:
    return "kubelet_volume_stats_" in rule.expression


def _row(service: Service, rule: Rule, state: Active, shares_disk: bool) -> ActiveRule:
    title, detail, next_ = describe(service.name, rule, state, shares_disk=shares_disk and _is_of_volumes(rule))
    return ActiveRule(
        service=service, rule=rule.name, fires=state.fires, since=datetime.fromtimestamp(state.since, UTC),
        missing_since=datetime.fromtimestamp(state.missing_since, UTC) if state.missing_since else None,
        series=list(state.series), severity=rule.severity, title=title[:200], detail=detail[:1000], next=next_[:500],
    )  # fmt: skip
