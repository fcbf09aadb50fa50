"""Crashes the containers of pods: SIGKILL, without a preStop hook or a stop signal. The kubelet restarts them.

Deleting a pod cannot do that. Even without a grace period, the kubelet runs the hook and sends the signal.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from importlib.resources import files
from typing import Any

from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object, Ref
from anywhere.kubernetes.objects import mapping_at, mappings_at, text_at
from services.core.operations.procedures.pods import CommandResult, CommandTarget
from services.core.rules.procedures import commands
from services.verification import errors
from services.verification.operations.disturbances import Disturbances, Victim
from services.verification.operations.ledger_job import ASK_SECONDS

SCRIPT = files("services.verification.rules").joinpath("crash.sh").read_text()
END_SECONDS = 60
Container = dict[str, Any]  # pod, uid, name, restarts, is_server, is_first


def _statuses(pod: Object) -> list[Any]:
    return [*mappings_at(pod, "status", "containerStatuses"), *mappings_at(pod, "status", "initContainerStatuses")]


@dataclass(frozen=True)
class Crash:
    """The crash of some pods. Their servers have to end; another container is left out if it cannot be killed."""

    check: Disturbances
    victims: Sequence[Victim]

    def why_not(self) -> str:
        """Find the containers to kill; return why a server cannot be killed, or ""."""
        return str(self.check.progress.once("killable", self._prepare))

    def carry_out(self) -> str:
        """Kill them, and return once they have ended; return why that cannot be shown, or ""."""
        progress = self.check.progress
        containers: list[Container] = progress.get("containers")
        progress.once("killed", lambda: self._kill(containers))
        awaited = [one for one in containers if one["is_server"] or one["is_first"]]
        progress.until("ended", lambda: all(map(self._end_of, awaited)), END_SECONDS, "Waiting for the crash")
        ends = progress.once("ends", lambda: [self._end_of(one) for one in awaited])
        alive = [one for one, end in zip(awaited, ends, strict=True) if not end]
        self.check.delete([(one["pod"], one["uid"], "") for one in alive])  # or they would end in a later check
        if server := next((one for one in alive if one["is_server"]), None):
            return errors.not_killed(server["name"], "It kept running.")
        for one, end in zip(awaited, ends, strict=True):
            if one["is_server"] and one["is_first"] and end.get("exitCode") == 0:
                return errors.not_killed(one["name"], "It shut down cleanly.")
        codes = [
            str(end.get("exitCode", "unknown")) for one, end in zip(awaited, ends, strict=True) if one["is_server"]
        ]
        progress.save("remark", f"exit codes of the servers: {', '.join(codes)}")
        return ""

    def _prepare(self) -> str:
        check, containers = self.check, []
        workloads = commands.workloads(check.service.version.definition, check.service.name)
        targets = [check.target(workload.component) for workload in workloads]
        servers = {pod["metadata"]["name"]: target.container for target in targets for pod in target.all()}
        began = check.progress.run.clock.now()
        for name, uid, _ in self.victims:
            pod = check.gateways.kubernetes.get(Ref.named("Pod", name, check.service.namespace))
            if pod["spec"].get("hostPID"):
                return errors.SEES_NODE
            server = (servers[name] or pod["spec"]["containers"][0]["name"]) if name in servers else ""
            running = {one["name"]: one for one in _statuses(pod) if "running" in mapping_at(one, "state")}
            if server and server not in running:
                return errors.not_killed(server, "It is not running.")
            for container, status in running.items():
                one = {"pod": name, "uid": uid, "name": container, "restarts": status.get("restartCount", 0)}
                result = self._run(one, "check")
                if result and not result.exit_code:
                    containers.append(one | {"is_server": container == server, "is_first": result.answer == "first"})
                elif container == server:
                    return errors.not_killed(server, result.error_lines[-1] if result else "Its image has no sh.")
        check.progress.save("seconds", check.progress.run.clock.now() - began)
        check.progress.save("containers", containers)
        return "" if any(one["is_server"] for one in containers) else errors.NO_SERVER

    def _kill(self, containers: Sequence[Container]) -> None:
        """Schedule SIGKILL in every container for the same time, late enough for all commands to have started."""
        clock = self.check.progress.run.clock
        alive = [one for one in containers if not self._end_of(one)]  # a lost worker may have killed some
        moment = clock.now() + 1.5 * self.check.progress.get("seconds") + 1
        for one in alive:
            self._run(one, "kill", f"{max(moment - clock.now(), 0.1):.1f}")

    def _end_of(self, container: Container) -> Object:
        """Return the state with which a container has ended; empty while it runs."""
        pod = self.check.gateways.kubernetes.find(Ref.named("Pod", container["pod"], self.check.service.namespace))
        if not pod or text_at(pod, "metadata", "uid") != container["uid"]:
            return {"reason": "Replaced"}
        status: Object = next((one for one in _statuses(pod) if one["name"] == container["name"]), {})
        if "running" in mapping_at(status, "state") and status.get("restartCount", 0) == container["restarts"]:
            return {}
        ended = mapping_at(status, "state", "terminated") or mapping_at(status, "lastState", "terminated")
        return {"exitCode": ended.get("exitCode", "unknown")}

    def _run(self, container: Container, *arguments: str) -> CommandResult | None:
        """Run crash.sh; None if the container has no shell."""
        service = self.check.service
        target = CommandTarget(
            self.check.gateways.kubernetes, service.namespace, "", container["name"], service.secret_texts
        )
        pod = {"metadata": {"name": container["pod"]}}
        try:
            return target.run(pod, ["sh", "-c", SCRIPT, "crash.sh", *arguments], ASK_SECONDS)
        except GatewayError as error:
            if error.code != "command.not_started":
                raise
            return None
