"""What the suite does to a service's pods and nodes while the ledger writes."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.rules.inventory import repels_pods
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Conflict, Forbidden
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import is_condition_true, mappings_at, name_of, text_at, value_at
from anywhere.lib import node_requests
from services.alerting.selectors.rule_states import rule_states
from services.core.models import Service, Verdict
from services.core.operations import cluster_jobs
from services.core.operations.probing.probe_step import refresh_server_mounts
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
VERDICT_SECONDS, SIGN_SECONDS, LOAD_SECONDS = 90, 120, 15
MISSING_TAG = "anywhere-does-not-exist"
Victim = Sequence[str]  # the name, the uid and the node of a pod


def _victim(pod: Object) -> Victim:
    return [name_of(pod), text_at(pod, "metadata", "uid"), text_at(pod, "spec", "nodeName")]


def _is_cordoned(node: Object) -> bool:
    return bool(value_at(node, "spec", "unschedulable"))


def _write_until_back(ledger: LedgerJob, when: str, bring_back: Callable[[], bool]) -> bool:
    """Require writes without a node, and return whether it has come back afterwards."""
    try:
        ledger.require_writes(when)
    except errors.CheckFailed:
        bring_back()  # its pods cannot be removed before that
        raise
    return bring_back()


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
            return [_victim(pod) for pod in self._pods() if text_at(pod, "status", "phase") == "Running"]

        return list(self.progress.once("everyone", running))

    def _pods(self) -> list[Object]:
        manifest = self.gateways.helm.manifest(self.service.name, self.service.namespace)
        return read_live_objects(self.gateways.kubernetes, manifest, self.service.namespace, events=False).pods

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

    def require_verdict(self, verdict: Verdict, client: str) -> None:
        """Return once the watcher has this verdict; `client` says what the ledger does meanwhile."""

        def agrees() -> bool:
            self.service.refresh_from_db(fields=["verdict", "reason"])
            return self.service.verdict == verdict

        if not self.progress.until(f"verdict:{verdict}", agrees, VERDICT_SECONDS, f"Waiting until it is {verdict}"):
            raise errors.other_verdict(self.service.verdict, client, self.service.reason)

    def why_no_node_can_be_lost(self) -> str:
        """Return why the loss of a node cannot be checked on this cluster, or ""."""
        try:
            nodes = self.gateways.kubernetes.list(kinds.collection("Node"))
        except Forbidden:
            return errors.NODES_NOT_VISIBLE
        usable = [node for node in nodes if is_condition_true(node, "Ready") and not repels_pods(node)]
        return "" if usable[1:] else errors.ONE_NODE

    def why_crowded(self) -> str:
        """Return why the leader's node is one too many to lose, or ""."""
        node, service, servers = self.leader()[2], self.service, self.target()
        rules = roles.declared(service.version.definition, merged_values(service), service.name)
        for workload in {servers.workload, *(rule.workload for rule in rules)}:
            if [_victim(pod)[2] for pod in replace(servers, workload=workload).all()].count(node) > 1:
                return errors.SHARED_NODE
        return ""

    def lose_node(self, node: str, ledger: LedgerJob) -> str:
        """Have a node turned off and, once writes flow without it, on again; return why it was not checked, or ""."""
        if not self._request(node_requests.OFF, node, lambda found: not is_condition_true(found, "Ready")):
            return errors.NODE_STAYED_ON
        turn_on = partial(self._request, node_requests.ON, node, lambda found: is_condition_true(found, "Ready"))
        if not _write_until_back(ledger, "while the node was off", turn_on):
            raise errors.node_stayed_off(node)
        return ""

    def drain_node(self, node: str, ledger: LedgerJob) -> str:
        """Have a node drained and, once writes flow without it, uncordoned; return why it was not checked, or ""."""

        def is_drained(found: Object) -> bool:
            return _is_cordoned(found) and not any(_victim(pod)[2] == node for pod in self._pods())

        uncordon = partial(self._request, node_requests.UNCORDON, node, lambda found: not _is_cordoned(found))
        if not self._request(node_requests.DRAIN, node, is_drained):
            if self.progress.once("cordoned", lambda: _is_cordoned(self._node(node))):
                uncordon()
                raise errors.not_drained(node)
            return errors.NODE_NOT_DRAINED
        if not _write_until_back(ledger, "while the node was drained", uncordon):
            raise errors.node_stayed_cordoned(node)
        return ""

    def _node(self, name: str) -> Object:
        return self.gateways.kubernetes.find(Ref.named("Node", name)) or {}

    def _request(self, verb: str, node: str, has_happened: Callable[[Object], bool]) -> bool:
        """Ask a person or the command line for something; return whether it has happened in time."""
        request = node_requests.text(verb, node)
        return bool(self.progress.until(verb, lambda: has_happened(self._node(node)), PERSON_SECONDS, request))

    def await_certificate(self, host: str) -> str:
        """Wait until each server has logged a certificate for a host; return why it was not checked, or ""."""

        def has_signed(pod: Object) -> bool:
            logs = (cluster_jobs.log(self.gateways.kubernetes, pod, name, 500) for name in cluster_jobs.states(pod))
            return any(f"DNS:{host}" in line for lines in logs for line in lines)

        def have_signed() -> bool:
            return all(map(has_signed, self.target().all()))

        self.progress.once("refreshed", lambda: refresh_server_mounts(self.gateways, self.service))
        if not self.progress.until("signed", have_signed, SIGN_SECONDS, "Waiting for new certificates"):
            return errors.NOT_SIGNED
        self.progress.pause("loaded", LOAD_SECONDS, "Waiting until the servers load them")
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

        if not (names := progress.until("noticed", new, ALERT_SECONDS, "Waiting until an alert rule detects it")):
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
