"""What the suite does to a service's pods and nodes while the ledger writes."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.rules.inventory import repels_pods
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Conflict, Forbidden
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import is_condition_true, mappings_at, name_of, text_at
from anywhere.lib import node_requests
from services.alerting.selectors.rule_states import rule_states
from services.core.models import Service, Verdict
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release.live_objects import read_live_objects
from services.core.rules.observing import roles
from services.core.rules.procedures import commands
from services.core.selectors.effective_values import merged_values
from services.verification import errors
from services.verification.operations.ledger_job import ASK_SECONDS, LedgerJob
from services.verification.operations.progress import StepProgress

LEADER_SECONDS, RECOVERY_SECONDS, PERSON_SECONDS = 60, 300, 1800
QUIET_SECONDS, ALERT_SECONDS = 90, 180
MISSING_TAG = "anywhere-does-not-exist"
Victim = Sequence[str]  # the name, the uid and the node of a pod


def _victim(pod: Object) -> Victim:
    return [name_of(pod), text_at(pod, "metadata", "uid"), text_at(pod, "spec", "nodeName")]


@dataclass(frozen=True)
class Disturbances:
    """The disturbances of one check. Each can be called again, and continues where it was."""

    progress: StepProgress
    gateways: Gateways
    service: Service

    def target(self, component: str = "") -> CommandTarget:
        """Return the pods of a component, by default of the first."""
        return CommandTarget.of(self.gateways.kubernetes, self.service, component)

    def leader(self) -> Victim:
        """Return the leader; the first server if the package declares none."""
        found: Victim = self.progress.until("leader", self._leader, LEADER_SECONDS, "Looking for the leader")
        if not found:
            raise errors.no_leader(LEADER_SECONDS)
        return found

    def _leader(self) -> Victim | None:
        service = self.service
        if named := service.version.definition["conformance"].get("leader"):
            target = replace(self.target(), container=named["container"])
            names = [target.run(pod, named["command"], ASK_SECONDS).answer for pod in target.ready()[:1]]
            return next((_victim(pod) for pod in target.ready() if name_of(pod) in names), None)
        for rule in roles.declared(service.version.definition, merged_values(service), service.name):
            if leader := rule.leader:
                target = CommandTarget(self.gateways.kubernetes, service.namespace, rule.workload, leader.container)
                for pod in target.ready():
                    role = text_at(pod, "metadata", "labels", leader.label)
                    if (role if leader.label else target.run(pod, leader.command, ASK_SECONDS).answer) == leader.name:
                        return _victim(pod)
                return None
        return next(map(_victim, self.target().ready()), None)

    def everyone(self) -> list[Victim]:
        """Return all running pods of the release."""

        def running() -> list[Victim]:
            manifest = self.gateways.helm.manifest(self.service.name, self.service.namespace)
            pods = read_live_objects(self.gateways.kubernetes, manifest, self.service.namespace, events=False).pods
            return [_victim(pod) for pod in pods if text_at(pod, "status", "phase") == "Running"]

        return list(self.progress.once("everyone", running))

    def delete(self, victims: Sequence[Victim]) -> None:
        """Delete pods with the shortest grace period; never their successors."""

        def deleted() -> None:
            for name, uid, _ in victims:
                with suppress(Conflict):
                    ref = Ref.named("Pod", name, self.service.namespace)
                    self.gateways.kubernetes.delete(ref, uid=uid, grace_seconds=0)

        self.progress.once("deleted", deleted)

    def require_recovery(self) -> None:
        """Return once all declared pods are ready and the watcher sees the service as healthy."""

        def has_recovered() -> bool:
            workloads = commands.workloads(self.service.version.definition, self.service.name)
            targets = [self.target(workload.component) for workload in workloads]
            self.service.refresh_from_db(fields=["verdict", "reason"])
            are_ready = all(len(target.ready()) >= (target.replicas() or 0) for target in targets)
            return are_ready and self.service.verdict == Verdict.HEALTHY

        if not self.progress.until("recovered", has_recovered, RECOVERY_SECONDS, "Waiting until it is healthy"):
            raise errors.not_recovered(RECOVERY_SECONDS, self.service.reason)

    def why_no_node_can_be_lost(self) -> str:
        """Return why the loss of a node cannot be checked on this cluster, or ""."""
        try:
            nodes = self.gateways.kubernetes.list(kinds.collection("Node"))
        except Forbidden:
            return errors.NODES_NOT_VISIBLE
        usable = [node for node in nodes if is_condition_true(node, "Ready") and not repels_pods(node)]
        return "" if usable[1:] else errors.ONE_NODE

    def lose_node(self, node: str, ledger: LedgerJob) -> str:
        """Have a node turned off and, once writes flow without it, on again; return why it was not checked, or ""."""

        def turned(power: str) -> bool:
            def has_happened() -> bool:
                found = self.gateways.kubernetes.find(Ref.named("Node", node)) or {}
                return is_condition_true(found, "Ready") == (power == node_requests.ON)

            return bool(self.progress.until(power, has_happened, PERSON_SECONDS, node_requests.text(power, node)))

        if not turned(node_requests.OFF):
            return errors.NODE_STAYED_ON
        try:
            ledger.require_writes("while the node was off")
        except errors.CheckFailed:
            turned(node_requests.ON)  # its pods cannot be removed before that
            raise
        if not turned(node_requests.ON):
            raise errors.node_stayed_off(node)
        return ""

    def raise_alert(self) -> None:
        """Keep one server from starting until an alert rule of the package notices, and repair it."""
        progress = self.progress
        progress.until("quiet", lambda: self._active_rules("critical") == [], QUIET_SECONDS, "Waiting for the rules")
        before = progress.once("before", lambda: self._active_rules() or [])
        victim = progress.once("victim", lambda: _victim(self.target().all()[-1]))
        progress.once("broken", lambda: self._break(victim[0]))

        def new() -> list[str]:
            return [name for name in self._active_rules() or () if name not in before]

        if not (names := progress.until("noticed", new, ALERT_SECONDS, "Waiting until a rule notices")):
            raise errors.no_alert(ALERT_SECONDS, rule_states(self.service)["detail"])
        self.delete([victim])
        if not progress.until("cleared", lambda: not {*names} & {*new()}, RECOVERY_SECONDS, f"{names[0]} holds"):
            raise errors.alert_stayed(names)

    def _active_rules(self, severity: str = "") -> list[str] | None:
        found = rule_states(self.service)
        rules = (rule for rule in found["rules"] if severity in ("", rule["severity"]))
        active = [rule["name"] for rule in rules if rule["state"] in ("pending", "firing")]
        return active if found["state"] == "ready" else None

    def _break(self, name: str) -> None:
        """Give the server's container an image that does not exist. Its sidecars go on, and a new pod is whole."""
        ref = Ref.named("Pod", name, self.service.namespace)
        containers = mappings_at(self.gateways.kubernetes.get(ref), "spec", "containers")
        server = next((one for one in containers if one["name"] == self.target().container), containers[0])
        folder, slash, last = server["image"].partition("@")[0].rpartition("/")
        missing = {"name": server["name"], "image": f"{folder}{slash}{last.partition(':')[0]}:{MISSING_TAG}"}
        patch = {"spec": {"containers": [missing]}}
        self.gateways.kubernetes.patch(ref, patch, content_type="application/strategic-merge-patch+json")
