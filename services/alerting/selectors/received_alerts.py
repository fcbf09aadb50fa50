"""Alert observations from an organization's Alertmanagers, each matched to the service that its labels name."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from anywhere.alerts.models import ReceivedAlert
from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.alerts.received import ALERTMANAGER, STALE_AFTER
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.kubernetes.kinds import ROLLED_OUT
from services.alerting.rules.alert_rules import is_signal, severity_of
from services.core.models import Service, ServiceState
from services.metrics.rules.members import members_of

PREFIX = "alertmanager:"
WORKLOAD_LABELS = tuple(kind.lower() for kind in ROLLED_OUT)  # as kube-state-metrics names them
LONGEST_POD = 253
Row = Mapping[str, Any]


@source
def received_alerts(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield an observation for each firing Alertmanager alert, and a recovery for known alerts that stopped firing."""
    firing: dict[UUID, list[ReceivedAlert]] = defaultdict(list)
    for row in ReceivedAlert.objects.filter(heard_at__gte=now - STALE_AFTER):
        if not is_signal(row.labels.get("alertname", ""), row.labels):
            firing[row.organization_id].append(row)
    there = set()
    for organization, rows in firing.items():
        places = _LabelTargets(organization, [row.labels for row in rows])
        for row in rows:
            key = f"{PREFIX}{row.fingerprint}"
            there.add((organization, key))
            yield _observation(row, key, places)
    for organization, key in known:
        if key.startswith(PREFIX) and (organization, key) not in there:
            yield Observation(organization, key, is_failing=False)


def _observation(row: ReceivedAlert, key: str, places: _LabelTargets) -> Observation:
    service = places.service(row.labels)
    cluster = Subject(service["cluster_id"], service["cluster__name"]) if service else places.cluster(row.labels)
    return Observation(
        row.organization_id,
        key,
        since=row.started_at,
        severity=severity_of(row.labels),
        source=ALERTMANAGER,
        code=row.labels.get("alertname", ""),
        title=row.title,
        detail=row.detail,
        cluster=cluster,
        service=Subject(service["id"], service["name"]) if service else None,
        package=service["package__name"] if service else "",
        labels={**(service["labels"] if service else {}), **row.labels},
        link=row.link,
    )


class _LabelTargets:
    """The clusters and services of an organization that labels can name."""

    def __init__(self, organization: UUID, labels: Sequence[Mapping[str, str]]) -> None:
        """Load the clusters and services that these labels may refer to."""
        clusters = Cluster.objects.filter(organization=organization, state=ClusterState.REGISTERED)
        self._clusters = {name: Subject(id_, name) for id_, name in clusters.values_list("pk", "name")}
        namespaces = {one["namespace"] for one in labels if "namespace" in one}
        names = {one["service"] for one in labels if "service" in one}
        present = Service.objects.filter(organization=organization, state=ServiceState.PRESENT)
        columns = ("id", "name", "namespace", "cluster_id", "cluster__name", "package__name", "labels")
        self._named: dict[str, list[Row]] = defaultdict(list)
        for named in present.filter(name__in=names).values(*columns):
            self._named[named["name"]].append(named)
        # Indexed by namespace, object kind and object name, since an organization may have thousands of services.
        self._owners: dict[tuple[str, str, str], list[Row]] = defaultdict(list)
        for row in present.filter(namespace__in=namespaces).values(*columns, "objects_seen"):
            seen = row.pop("objects_seen")
            members = members_of(seen)
            workloads = seen.get("workloads") or []
            pods = {str(pod["name"]) for one in workloads for pod in one.get("pods") or []}
            things = {("claim", name) for name in members.claims} | {("pod", name) for name in pods}
            things |= {("workload", str(one["name"])) for one in workloads}
            for thing in things:
                self._owners[row["namespace"], *thing].append(row | {"members": members})

    def cluster(self, labels: Mapping[str, str]) -> Subject | None:
        """Return the cluster that the labels name."""
        return self._clusters.get(labels.get("cluster", ""))

    def service(self, labels: Mapping[str, str]) -> Row | None:
        """Return the one service that the labels name; None when there is none, or several."""
        found = {row["id"]: row for row in self._matching_services(labels)}
        if "cluster" in labels:
            found = {id_: row for id_, row in found.items() if row["cluster__name"] == labels["cluster"]}
        return next(iter(found.values())) if len(found) == 1 else None

    def _matching_services(self, labels: Mapping[str, str]) -> list[Row]:
        """Return the services that own the labelled pod, volume claim or workload, else those with the labelled name.

        The label `service` comes last: next to a `pod` label it often names the exporter that measured the pod.
        """
        namespace = labels.get("namespace")
        if namespace is not None and "pod" in labels:
            return self._with_pod(namespace, labels["pod"])
        if namespace is not None and "persistentvolumeclaim" in labels:
            return self._owners.get((namespace, "claim", labels["persistentvolumeclaim"]), [])
        if namespace is not None and (
            workload := next((labels[kind] for kind in WORKLOAD_LABELS if kind in labels), "")
        ):
            return self._owners.get((namespace, "workload", workload), [])
        named = self._named.get(labels.get("service", ""), [])
        return [row for row in named if namespace in (None, row["namespace"])]

    def _with_pod(self, namespace: str, pod: str) -> list[Row]:
        """Return the services that own the pod, even a deleted pod: its name starts with its workload's name."""
        parts = pod[:LONGEST_POD].split("-")
        found = list(self._owners.get((namespace, "pod", pod), []))
        for length in range(1, len(parts)):
            rows = self._owners.get((namespace, "workload", "-".join(parts[:length])), [])
            found += [row for row in rows if row["members"].has_pod(pod)]
        return found
