"""Runs a package's command in the pods of one workload. What a command prints is redacted here."""

from __future__ import annotations

from collections.abc import Callable, Collection, Generator, Sequence
from dataclasses import dataclass

from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import ExecResult, KubernetesGateway, Object
from anywhere.kubernetes.objects import is_condition_true, mappings_at, name_of, ordinal_key, text_at, value_at
from anywhere.lib import redact
from services.core.errors import CommandRefused
from services.core.models import Service
from services.core.operations.release.live_objects import find_workload
from services.core.rules.procedures.commands import CommandContext, workloads


@dataclass(frozen=True)
class CommandResult:
    """How a command ended. `answer` is for parsers only; everything else is redacted and may be shown."""

    raw: ExecResult
    secrets: Collection[str]

    @property
    def exit_code(self) -> int:
        """Return the exit code."""
        return self.raw.exit_code

    @property
    def answer(self) -> str:
        """Return the standard output as it was printed, without the warnings between its lines."""
        warnings = set(self.raw.errors.splitlines())
        return "\n".join(line for line in self.raw.output.splitlines() if line not in warnings).strip()

    @property
    def lines(self) -> list[str]:
        """Return the lines of both streams."""
        return self._redacted(self.raw.output)

    @property
    def error_lines(self) -> list[str]:
        """Return why it failed: its error stream, else all that it printed, else its exit code."""
        return self._redacted(self.raw.errors) or self.lines or [f"It ended with exit code {self.exit_code}."]

    def _redacted(self, output: str) -> list[str]:
        whole = redact.text(output, self.secrets, len(output) + 1000)  # as a whole: a secret may span several lines
        return [line.rstrip() for line in whole.splitlines() if line.strip()]


@dataclass(frozen=True)
class CommandTarget:
    """The pods of a workload. Commands run in `container`, by default in the first."""

    kubernetes: KubernetesGateway
    namespace: str
    workload: str
    container: str = ""
    secrets: Collection[str] = ()

    @classmethod
    def of(cls, kubernetes: KubernetesGateway, service: Service, component: str) -> CommandTarget:
        """Return the pods of a component that the service's package declares."""
        known = workloads(service.version.definition, service.name)
        workload = CommandContext(service.name, service.namespace, known).workload_of(component)
        return cls(kubernetes, service.namespace, workload.name, workload.container, service.secret_texts)

    def owner(self) -> Object | None:
        """Return the StatefulSet, Deployment or DaemonSet."""
        return find_workload(self.kubernetes, self.workload, self.namespace)

    def replicas(self) -> int | None:
        """Return how many pods are desired; None if the workload is missing or does not say."""
        return value_at(self.owner(), "spec", "replicas")

    def all(self) -> list[Object]:
        """Return the pods that are not terminating, by name."""
        if (owner := self.owner()) is None:
            return []
        owners = [owner, *self._owned("ReplicaSet", [owner])] if owner["kind"] == "Deployment" else [owner]
        alive = [pod for pod in self._owned("Pod", owners) if "deletionTimestamp" not in pod["metadata"]]
        return sorted(alive, key=lambda pod: ordinal_key(name_of(pod)))

    def ready(self) -> list[Object]:
        """Return the ready pods, by name. A command that needs one pod takes the first."""
        return [pod for pod in self.all() if is_condition_true(pod, "Ready")]

    def is_running(self, pod: Object) -> bool:
        """Return whether a pod's container is running; a pod that is being scaled in runs without being ready."""
        rows = mappings_at(pod, "status", "containerStatuses")
        return any(row.get("name") == self._container(pod) and "running" in (row.get("state") or {}) for row in rows)

    def run(
        self, pod: Object, command: Sequence[str], seconds: float, on_line: Callable[[str], None] | None = None
    ) -> CommandResult:
        """Run a command in a pod; raise as `KubernetesGateway.run` does. `on_line` gets lines as they were printed."""
        ran = self.kubernetes.run(
            self.namespace, name_of(pod), command, container=self._container(pod), seconds=seconds, on_line=on_line
        )
        return CommandResult(ran, self.secrets)

    def ask(self, command: Sequence[str], seconds: float, *, needs_ready: bool = True) -> str:
        """Return what a command prints in the first ready pod; raise CommandRefused with its words if it fails.

        Without `needs_ready`, a running pod will do when none is ready.
        """
        pods = self.ready() or ([] if needs_ready else list(filter(self.is_running, self.all())))
        if not pods:
            raise CommandRefused(f"No pod of {self.workload} is ready.")
        if (ran := self.run(pods[0], command, seconds)).exit_code:
            raise CommandRefused(" ".join(ran.error_lines[-3:])[:600])
        return ran.answer

    def stream(self, pod: Object, command: Sequence[str], seconds: float) -> Generator[bytes]:
        """Yield a command's standard output as it is; raise as `KubernetesGateway.stream` does."""
        try:
            yield from self.kubernetes.stream(
                self.namespace, name_of(pod), command, container=self._container(pod), seconds=seconds
            )
        except GatewayError as error:
            raise GatewayError(redact.text(error.detail, self.secrets), code=error.code) from None

    def _container(self, pod: Object) -> str | None:
        return self.container or next((text_at(one, "name") for one in mappings_at(pod, "spec", "containers")), None)

    def _owned(self, kind: str, owners: Sequence[Object]) -> list[Object]:
        uids = {owner["metadata"]["uid"] for owner in owners}
        found = self.kubernetes.list(kinds.collection(kind), self.namespace)
        return [obj for obj in found if uids & {one.get("uid") for one in obj["metadata"].get("ownerReferences") or []}]
