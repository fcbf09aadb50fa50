"""The soak: one service goes through a seeded sequence of transitions, each while a ledger writes.

Each step is a check of the suite. It also fails if the portal's verdict is not the client's, or a former login works.
"""

from __future__ import annotations

from base64 import b64decode, b64encode
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any
from uuid import UUID

from anywhere.clusters.connection import access_of
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import Object
from anywhere.kubernetes.objects import name_of
from anywhere.operations.errors import OperationInProgress, WaitFor
from anywhere.operations.models import ACTIVE, Operation
from catalog.models import Version
from catalog.rules.values import find
from services.backups import actions as backups
from services.core.actions import service_requests
from services.core.models import Service, Verdict
from services.core.operations import children
from services.core.selectors.effective_values import merged_values
from services.verification import errors
from services.verification.operations import inner_leftovers
from services.verification.operations.disturbances import VERDICT_SECONDS
from services.verification.operations.progress import StepProgress
from services.verification.operations.suite import RunningCheck, Suite
from services.verification.rules import soaks

FORMER_LOGINS = 2  # an engine may alternate between two logins
REMOVAL_SECONDS, SILENT_SECONDS = 120, 5
LEFTOVER_KINDS = ("Pod", "Job", "CronJob", "Secret", "ConfigMap", "Service", "PersistentVolumeClaim", "Lease")


@dataclass
class Soak(Suite):
    """The soak of one package. Its result is only the operation's."""

    seed: int

    def title(self, part: str) -> str:
        """Return the title of a step."""
        return soaks.title_of(part)

    def perform(self, part: str, step: str) -> str:
        """Make a step, after an operation that the portal has started by itself."""
        try:
            return super().perform(part, step)
        except OperationInProgress as busy:
            raise WaitFor(UUID(str(busy.extra["operation"]))) from None

    def problems(self) -> list[str]:
        """Return the failures, followed by the seed and the steps that have led to them."""
        made = [part for part in self.parts if self.state(part) in ("done", "failed")]
        return [*found, soaks.recipe(self.seed, made)] if (found := super().problems()) else []

    def heading(self) -> str:
        """Return the first line of the report."""
        return f"{super().heading()}, soak test with seed {self.seed}"

    def conclude(self, lines: list[str]) -> None:
        """Save the steps for the operation."""
        steps = [self._result(part) | {"name": soaks.transition_of(part)} for part in self.parts]
        result = {"package": self.chart.package.name, "version": self.chart.version, "seed": self.seed, "steps": steps}
        self.run.save_checkpoint(soak=[*self.run.checkpoint.get("soak", ()), result])

    def _method(self, part: str) -> Callable[[str], str]:
        own = {
            "switch": self._switch, "renew": self._renew, "restart": self._restart, "suspend": self._suspend,
            "drain": self._drain, "inside": self._inside, "leftovers": self._leftovers,
        }  # fmt: skip
        return own.get(name := soaks.transition_of(part)) or super()._method(name)

    def _service(self, suffix: str = "") -> Service:
        """Return the newest service: a restored copy takes the place of its original."""
        return self.services()[0]

    def _of_step(self, step: str) -> dict[str, Any]:
        """Leave out the operations of earlier steps, which can be of the same kind."""

        def newest() -> str:
            child = children.find(self.run)
            return child.created_at.isoformat() if child else ""

        return {"created_at__gt": after} if (after := StepProgress(self.run, step).once("after", newest)) else {}

    def _begun(self, transition: str) -> list[str]:
        return [
            part for part in self.parts if soaks.transition_of(part) == transition and self.state(part) != "pending"
        ]

    def _kept_parts(self) -> list[str]:
        restores = [part for part in self._begun("restore") if not self.notes(part)]
        is_emptied = restores and not self.declared.get("backedUp", True)
        return self.parts[self.parts.index(restores[-1]) :] if is_emptied else self.parts

    # After each step

    def _confirm(self, check: RunningCheck, pause: float) -> None:
        changes = check.service.sightings.filter(kind="health", at__gte=self._began(check.progress.step))
        if pause > VERDICT_SECONDS and not changes.exclude(reason=Verdict.HEALTHY).exists():
            raise errors.other_verdict(Verdict.HEALTHY, f"could not write for {pause:.0f} seconds")
        check.require_verdict(Verdict.HEALTHY, "writes and reads")
        rotations = [login for part in self.parts if (login := self.run.input.get(f"{self.name}-{part}:former"))]
        formers = [replace(check.ledger, purpose=f"former-{n}") for n, _ in enumerate(rotations[-FORMER_LOGINS:])]
        for former, login in zip(formers, rotations[-FORMER_LOGINS:], strict=True):
            former.start(None, entries=_readdressed(login["entries"], login["service"], check.service.name))
        for former in formers:
            self._require_refusal(check, former)

    def _began(self, step: str) -> str:
        return str(next(one["started_at"] for one in self.run.steps if one["name"] == step))

    # The steps

    def _install(self, step: str) -> str:
        chart = self.chart if "upgrade" in self.unchecked else Version.objects.get(pk=self.previous)
        self._install_plan(step, self.name, chart)
        with self._at(step) as check:
            check.progress.once("foreign", self._foreign)
            return self._measure(check)

    def _operate(self, step: str, kind: str, request: Callable[..., Operation], *arguments: object) -> str:
        with self._at(step) as check:
            requested = partial(request, check.service, self.user, *arguments)
            return self._measure(check, lambda: self._delegate(step, requested, kind, check.service.name))

    def _upgrade(self, step: str) -> str:
        change = {"version": self.chart, "values": self.values, "merge": True}
        return self._operate(step, "change", service_requests.request_change, change)

    def _switch(self, step: str) -> str:
        service = self._service()
        name = soaks.switch_of(service.version.definition, merged_values(service))
        return self._operate(step, "procedure", service_requests.request_procedure, name)

    def _restart(self, step: str) -> str:
        return self._operate(step, "restart", service_requests.request_restart)

    def _renew(self, step: str) -> str:
        """Change the names in the certificates, for which the servers need new ones as they do before an expiry."""
        host = f"{step}.invalid"
        with self._at(step) as check:

            def renewed() -> str:
                if not check.progress.once("had-tls", lambda: find(merged_values(check.service), "tls.enabled")):
                    self._change_tls(check, "enabled", value=True)  # an upgrade does not turn it on
                self._change_tls(check, "hosts", value=[host])
                return check.await_certificate(host)

            return self._measure(check, renewed)

    def _change_tls(self, check: RunningCheck, key: str, *, value: object) -> None:
        service, change = check.service, {"values": {"tls": {key: value}}, "merge": True}
        before = check.progress.once(f"{key}:generation", lambda: service.generation)
        request = partial(service_requests.request_change, service, self.user, change)
        match = {"kind": "change", "subject_id": service.pk, "generation__gt": before}
        children.delegate(self.run, check.progress.step, request, **match)

    def _suspend(self, step: str) -> str:
        with self._at(step) as check:
            progress, service = check.progress, check.service

            def suspended() -> None:
                self._delegate(
                    step, partial(service_requests.request_suspend, service, self.user), "suspend", service.name
                )
                check.require_verdict(Verdict.SUSPENDED, "should get no answer")
                before = progress.once("count", check.ledger.count)
                progress.pause("silent", SILENT_SECONDS, "It is suspended")
                if check.ledger.count() > before:
                    raise errors.other_verdict(Verdict.SUSPENDED, "writes")

            def resumed() -> None:
                progress.once("suspended", suspended)
                self._delegate(
                    step, partial(service_requests.request_resume, service, self.user), "resume", service.name
                )

            return self._measure(check, resumed)

    def _rotate(self, step: str) -> str:
        """Rotate, and remember the entries of the binding that have changed. The input is sealed."""
        with self._at(step) as check:
            if f"{step}:binding" not in self.run.input:
                self.run.add_to_input(**{f"{step}:binding": check.ledger.binding()})
            if reason := super()._rotate(step):
                return reason
            now, before = check.ledger.binding(), self.run.input[f"{step}:binding"]
            entries = {key: value for key, value in before.items() if now.get(key) != value}
            self.run.add_to_input(**{f"{step}:former": {"service": check.service.name, "entries": entries}})
        return ""

    def _in(self, step: str) -> str:
        return self._scale_back(step, self._begun("out")[-1])

    def _restore(self, step: str) -> str:
        """Take a backup while nobody writes, and replace the service by its restored copy."""
        progress = StepProgress(self.run, step)
        name = progress.once("source", lambda: self._service().name)
        source = next(service for service in self.services() if service.name == name)
        if reason := progress.once("backed-up", lambda: self._back_up_at_rest(step, source)):
            return str(reason)

        def replaced() -> None:
            if len(self._begun("out")) > len(self._begun("in")):  # a cluster need not have room for two of that size
                self._delegate(step, partial(service_requests.request_suspend, source, self.user), "suspend", name)
            self.restore_copy(step, source, f"{self.name}-r{len(self._begun('restore'))}")
            with self._at(step) as check:
                if locks := progress.once("locks", lambda: inner_leftovers.in_storage(replace(check, service=source))):
                    raise errors.left_over(locks)
            self.uninstall(step, source)

        progress.once("replaced", replaced)
        with self._at(step) as check:
            counted = progress.get("counted")
            if counted and (found := progress.once("restored", lambda: self._count(check, "count-copy"))) != counted:
                raise errors.other_count(counted, found)
            return self._measure(check)

    def _back_up_at_rest(self, step: str, source: Service) -> str:
        if reason := self._why_no_backup(source):
            return reason
        if not self.declared.get("backedUp", True):
            with self._at(step) as check:
                if not check.progress.once("counted", lambda: self._count(check)):
                    return errors.NO_COUNT
        self._delegate(step, partial(backups.request_backup, source, self.user), "back_up", source.name)
        return ""

    def _node(self, step: str) -> str:
        return self._without_node(step, lambda check, node: check.lose_node(node, check.ledger))

    def _drain(self, step: str) -> str:
        return self._without_node(step, lambda check, node: check.drain_node(node, check.ledger))

    def _without_node(self, step: str, take_away: Callable[[RunningCheck, str], str]) -> str:
        with self._at(step) as check:
            if reason := check.progress.once("nodes", lambda: check.why_no_node_can_be_lost() or check.why_crowded()):
                return str(reason)
            node = check.leader()[2]
            return self._measure(check, lambda: take_away(check, node), not_on=node)

    def _inside(self, step: str) -> str:
        with self._at(step) as check:
            if names := [*inner_leftovers.in_servers(check), *inner_leftovers.in_storage(check)]:
                raise errors.left_over(names)
        return ""

    def _leftovers(self, step: str) -> str:
        """Fail if the namespace has anything of the soak, or an operation still locks one of its services.

        Where others use the namespace too, only what names the soak counts.
        """
        foreign = set(self._progress("install").get("foreign"))
        is_shared = self.cluster.access_mode == "namespace"

        def left() -> list[str]:
            new = [obj for obj in self._objects() if obj["metadata"]["uid"] not in foreign]
            names = [f"{obj['kind']} {name_of(obj)}" for obj in new if not is_shared or self._is_named_in(obj)]
            locks = Operation.objects.filter(subject_id__in=[service.pk for service in self.services()])
            return [*names, *(f"Operation {operation}" for operation in locks.filter(state__in=ACTIVE))]

        is_clean = StepProgress(self.run, step).until(
            "gone", lambda: not left(), REMOVAL_SECONDS, "Waiting for the removal"
        )
        if not is_clean and (names := left()):
            raise errors.left_over(names)
        return ""

    def _foreign(self) -> list[str]:
        return [obj["metadata"]["uid"] for obj in self._objects() if not self._is_named_in(obj)]

    def _is_named_in(self, obj: Object) -> bool:
        marks = [self.name, str(self.run.operation.pk), *(str(service.pk) for service in self.services())]
        return any(mark in str(obj["metadata"]) for mark in marks)

    def _objects(self) -> list[Object]:
        objects = []
        with self.run.connect(access_of(self.cluster)) as gateways:
            for kind in LEFTOVER_KINDS:
                with suppress(Forbidden):
                    objects += gateways.kubernetes.list(kinds.collection(kind), self.run.input["namespace"])
        return objects


def _readdressed(entries: Mapping[str, str], former: str, name: str) -> dict[str, str]:
    """Return entries of a binding with the address of another service."""
    return {
        key: b64encode(b64decode(value).replace(former.encode(), name.encode())).decode()
        for key, value in entries.items()
    }
