"""The conformance suite: the checks of a package's replicated plan, each while a ledger writes.

It knows a package only by what that declares. A check passes if no acknowledged number is missing, of this check or an
earlier one, none is read that nobody wrote, and writes flow again.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.objects import name_of
from anywhere.lib.times import format_time
from anywhere.operations.errors import CheckAgain, WaitFor
from anywhere.operations.models import Operation
from catalog.models import Version
from catalog.publishing import conformance as publishing
from catalog.rules import conformance
from services.alerting.selectors.alert_rules import offers_metrics, rules_of
from services.backups import actions as backups
from services.backups import scratch_services
from services.backups import selectors as backup_selectors
from services.backups.rules import hooks, jobs, reports
from services.core.actions import service_requests
from services.core.actions.service_choices import scaling_refusal
from services.core.models import Service
from services.core.operations import children, cluster_jobs
from services.core.operations.probing.probe_step import refresh_mounts
from services.core.operations.release.live_objects import read_live_objects
from services.core.selectors import service_details
from services.logins import actions as logins
from services.logins import selectors as login_selectors
from services.metrics.selectors.monitoring import endpoint_of
from services.verification import errors
from services.verification.operations import ledger_job
from services.verification.operations.crashes import Crash
from services.verification.operations.disturbances import Disturbances
from services.verification.operations.ledger_job import LedgerJob
from services.verification.operations.progress import LOOK_SECONDS, StepProgress
from services.verification.operations.trial import Trial
from services.verification.operations.volume_job import VolumeJob
from services.verification.rules import ledger
from services.verification.rules.trials import SUITE_TITLES, without_new

READABLE_SECONDS, REFUSAL_SECONDS = 60, 120
NO_FIGURES = dict.fromkeys(("acknowledged", "lost", "pause_seconds"))


@dataclass(frozen=True)
class RunningCheck(Disturbances):
    """A check at work on a service."""

    ledger: LedgerJob


@dataclass
class Suite(Trial):
    """The conformance suite of one package."""

    values: dict[str, Any]
    previous: str  # the version from which it is upgraded
    unchecked: dict[str, str]  # why a check cannot be made, as far as that was known at the request
    publish: bool

    titles = SUITE_TITLES

    @property
    def declared(self) -> dict[str, Any]:
        """Return the package's `conformance`."""
        return dict(self.chart.definition["conformance"])

    def perform(self, part: str, step: str) -> str:
        """Make a check. What the cluster refuses fails it, so that the scratch services are still removed."""
        try:
            why_not = self.unchecked.get(part) or self._method(part)(step)
        except GatewayError as error:
            self.run.raise_if_cancelled()
            if error.retryable or error.outcome_unknown:
                raise
            raise children.as_failure(error) from None
        self.run.end_wait()
        self.run.detail(step, "".join(self.findings(part)))
        return why_not

    def _method(self, part: str) -> Callable[[str], str]:
        methods = {
            "install": self._install, "backup": self._backup, "restore": self._restore, "rotate": self._rotate,
            "pod": self._pod, "all": self._all, "node": self._node, "out": self._out, "in": self._in,
            "alert": self._alert, "upgrade": self._upgrade, "grow": self._grow, "remove": self._remove,
            "full": self._full, "group": self._group,
        }  # fmt: skip
        return methods[part]

    def findings(self, part: str) -> list[str]:
        """Return the figures of a check as a line."""
        found, remark = self._progress(part).get("figures"), self._progress(part).get("remark")
        return ["; ".join(filter(None, (ledger.described(found), remark)))] if found else []

    def conclude(self, lines: list[str]) -> None:
        """Save the result for the operation too, and publish it with the version if that was requested."""
        super().conclude(lines)
        chart, plan = self.chart, self.declared["plan"]
        result = {
            "package": chart.package.name, "version": chart.version, "content": publishing.content_of(chart),
            "plan": plan, "plan_title": next(one["title"] for one in chart.plans if one["name"] == plan),
            "tested_at": format_time(timezone.now()), "kubernetes": (self.cluster.inventory or {}).get("version", ""),
            "left_out": self._progress("backup").get("left_out") or "",
            "checks": [self._result(part) for part in self.parts if part in conformance.CHECKS],
        }  # fmt: skip
        self.run.save_checkpoint(conformance=[*self.run.checkpoint.get("conformance", ()), result])
        if self.publish:
            publishing.publish_result(chart, self.run.operation.requested_by, result)

    def _result(self, part: str) -> dict[str, Any]:
        """Return a check for everybody to see: of a failure only the title, since its detail is of this cluster."""
        outcomes = {"done": conformance.PASSED, "failed": conformance.FAILED}
        outcome = outcomes.get(self.outcome(part), conformance.NOT_CHECKED)
        title = next(step["detail"] for step in self.run.steps if step["name"] == f"{self.name}-{part}")
        details = {conformance.PASSED: "", conformance.FAILED: f"{title}."}
        detail = details.get(outcome, "".join(self.notes(part)) or errors.AFTER_FAILURE)
        figures = self._progress(part).get("figures") if outcome != conformance.NOT_CHECKED else None
        return {"name": part, "outcome": outcome, "detail": detail} | (figures or NO_FIGURES)

    # The ledger

    def _progress(self, part: str) -> StepProgress:
        return StepProgress(self.run, f"{self.name}-{part}")

    def _service(self, suffix: str = "") -> Service:
        return next(one for one in self.services() if one.name == self.name + suffix)

    @contextmanager
    def _at(self, step: str, suffix: str = "") -> Iterator[RunningCheck]:
        service, progress = self._service(suffix), StepProgress(self.run, step)
        self.run.secrets |= service.secret_texts
        with self.run.connect(access_of(self.cluster)) as gateways:
            job = LedgerJob(progress, gateways.kubernetes, service, self.declared["ledger"])
            yield RunningCheck(progress, gateways, service, job)

    def _measure(
        self,
        check: RunningCheck,
        disturb: Callable[[], object] = str,
        earlier: set[int] | None = None,
        not_on: str = "",
    ) -> str:
        """Write while `disturb` runs and until the service has recovered, and fail if a number is missing.

        `earlier` are the numbers that it must have besides; by default all that were written to the first service.
        A text that `disturb` returns says why the check was not made, and is returned.
        """
        progress, job = check.progress, check.ledger
        if not progress.get("figures"):
            spans = self._spans()
            highest = max((last for _, last in spans), default=0)
            first = progress.once("first", lambda: highest + secrets.choice(ledger.gaps(len(self.parts))))
            job.start(first, not_on)
            job.require_writes("at the start")
            progress.once("disturbed", lambda: why_not if isinstance(why_not := disturb(), str) else "")
            check.require_recovery()
            job.require_writes("afterwards")
            if earlier is None:
                earlier = self._acknowledged(self._kept_parts())
            record, problems = job.stop(), [""]
            spans.append((first, max((number for _, number in record), default=first)))

            def compared() -> dict[str, Any] | None:
                stored, problems[0] = job.read()
                progress.save("unwritten", ledger.count_unwritten(stored, spans))
                return None if problems[0] else ledger.figures(record, earlier, stored)

            if not (found := progress.until("read", compared, READABLE_SECONDS, "Reading the test client's data")):
                raise errors.not_read(problems[0])
            if not found["lost"]:
                self._confirm(check, found["pause_seconds"])
            self.run.add_to_input(**{progress.step: ledger.as_ranges(number for _, number in record)})
            progress.save("figures", found)
        job.delete()
        if unwritten := progress.get("unwritten"):
            raise errors.never_written(unwritten)
        if (found := progress.get("figures"))["lost"]:
            raise errors.writes_lost(found["lost"])
        return str(progress.get("disturbed") or "")

    def _kept_parts(self) -> list[str]:
        """Return the checks whose numbers the service must have."""
        return [part for part in self.parts if part not in ("restore", "upgrade")]

    def _confirm(self, check: RunningCheck, pause: float) -> None:
        """Check what else must hold once the ledger was read; `pause` is its longest, in seconds."""

    def _spans(self) -> list[tuple[int, int]]:
        """Return the first and the last acknowledged number of each check that has ended."""
        written = {part: numbers for part in self.parts if (numbers := self._acknowledged([part]))}
        return [(self._progress(part).get("first") or 0, max(numbers)) for part, numbers in written.items()]

    def _acknowledged(self, parts: list[str]) -> set[int]:
        return ledger.of_ranges(one for part in parts for one in self.run.input.get(f"{self.name}-{part}", ()))

    # The checks

    def _install_plan(self, step: str, name: str, chart: Version, plan: str = "") -> None:
        def request() -> Operation:
            _, operation = service_requests.request_install(
                self.cluster.organization, self.user, cluster=self.cluster, version=chart, name=name,
                namespace=self.run.input["namespace"], plan=plan or self.declared["plan"],
                values=without_new(self.values, self.chart.values, chart.values),
            )  # fmt: skip
            return self.unscheduled(operation)

        self._delegate(step, request, "install", name)

    def _install(self, step: str) -> str:
        self._install_plan(step, self.name, self.chart)
        with self._at(step) as check:
            self._measure(check)
        return ""

    def _backup(self, step: str) -> str:
        with self._at(step) as check:
            service = check.service
            if reason := self._why_no_backup(service):
                return reason
            is_backed_up = self.declared.get("backedUp", True)
            note = backup_selectors.declared(service).get("note", "" if is_backed_up else errors.DATA_LEFT_OUT)
            check.progress.once("left_out", lambda: note)
            if not is_backed_up:
                check.progress.once("counted", lambda: self._count(check))
            request = partial(backups.request_backup, service, self.user)
            self._measure(check, lambda: self._delegate(step, request, "back_up", service.name))
        return ""

    def _why_no_backup(self, service: Service) -> str:
        return (
            backup_selectors.why_unsupported(service) if backup_selectors.find_storage(service) else errors.NO_STORAGE
        )

    def _restore(self, step: str) -> str:
        if self.notes("backup"):
            return errors.NO_BACKUP
        is_backed_up, counted = self.declared.get("backedUp", True), self._progress("backup").get("counted")
        if not is_backed_up and (counted or "0 ").startswith("0 "):
            return errors.NO_COUNT
        if not self._progress("restore").get("figures"):
            self.restore_copy(step, self._service())
        with self._at(step, "-copy") as check:
            if not is_backed_up and (found := check.progress.once("counted", lambda: self._count(check))) != counted:
                raise errors.other_count(counted, found)
            self._measure(check, earlier=self._acknowledged(["install"] if is_backed_up else []))
        self.uninstall(step, check.service)
        return ""

    def _count(self, check: RunningCheck, purpose: str = "count") -> str:
        """Return what the package's `count` finds in a service, as a drill asks it; "" if it has none."""
        service, kubernetes = check.service, check.gateways.kubernetes
        drill, commands = scratch_services.declared(service) or {}, backup_selectors.hooks_of(service)
        if "count" not in {*drill, *commands}:
            return ""
        commands = hooks.for_count(drill, commands)
        manifest = check.gateways.helm.manifest(service.name, service.namespace)
        pods = read_live_objects(kubernetes, manifest, service.namespace, events=False).pods
        if (client := hooks.client_of(commands, manifest, pods)) is None:
            raise errors.not_counted([hooks.NO_CLIENT], ())
        job = ledger_job.job_of(check.progress, service, purpose)
        pod = jobs.mirrored(
            hooks.count_pod(job.name, commands, client), client.mount, backup_selectors.mirror_of(service)
        )
        ledger_job.start_job(check.progress, kubernetes, job, {**pod, "activeDeadlineSeconds": ledger_job.READ_SECONDS})
        cluster_jobs.JobWait(self.run, kubernetes, job).until(cluster_jobs.is_done, check.progress.step)
        ended = cluster_jobs.last_pod(kubernetes, job)
        lines = cluster_jobs.log(kubernetes, ended, pod["containers"][0]["name"], 10) if ended else []
        if not (cluster_jobs.is_done({}, ended) and (counted := reports.counted(lines, commands["unit"]))):
            raise errors.not_counted(lines, self.run.secrets)
        return counted

    def _rotate(self, step: str) -> str:
        with self._at(step) as check:
            if reason := login_selectors.why_not(check.service):
                return reason
            former = LedgerJob(check.progress, check.ledger.kubernetes, check.service, check.ledger.declared, "former")

            def rotated() -> None:
                former.start(None)
                if not check.progress.once("former-works", lambda: bool(former.read()[0])):
                    raise errors.not_read(former.read()[1])
                try:
                    self._delegate(
                        step, partial(logins.request_rotation, check.service, self.user), "rotate", check.service.name
                    )
                except WaitFor:  # a rotation restarts bound services; the ledger gets the new binding in place
                    refresh_mounts(check.gateways, check.service, name_of(check.ledger.pod()))
                    raise CheckAgain(LOOK_SECONDS) from None
                self._require_refusal(check, former)

            self._measure(check, rotated)
        return ""

    def _require_refusal(self, check: RunningCheck, former: LedgerJob) -> None:
        def is_refused() -> bool:
            """Return whether two reads fail while the new password works: one may fail in an outage."""
            return not former.read()[0] and bool(check.ledger.read()[0]) and not former.read()[0]

        if not check.progress.until(f"{former.purpose}:refused", is_refused, REFUSAL_SECONDS, errors.STILL_OPEN):
            raise errors.former_password_works()
        former.delete()

    def _pod(self, step: str) -> str:
        with self._at(step) as check:
            crash = Crash(check, [check.leader()])
            return crash.why_not() or self._measure(check, crash.carry_out)

    def _all(self, step: str) -> str:
        with self._at(step) as check:
            crash = Crash(check, check.everyone())
            return crash.why_not() or self._measure(check, crash.carry_out)

    def _node(self, step: str) -> str:
        with self._at(step) as check:
            if reason := check.progress.once("nodes", check.why_no_node_can_be_lost):
                return str(reason)
            node = check.leader()[2]
            return self._measure(check, lambda: check.lose_node(node, check.ledger), not_on=node)

    def _full(self, step: str) -> str:
        with self._at(step) as check:
            volume = VolumeJob(check.progress, check.gateways.kubernetes, check.service, check.leader()[0])
            if reason := volume.start() or volume.why_not_filled():
                volume.delete()
                return reason
            return self._measure(check, volume.fill_and_free)

    def _group(self, step: str) -> str:
        with self._at(step) as check:
            volume = VolumeJob(check.progress, check.gateways.kubernetes, check.service, check.leader()[0])

            def restarted() -> str:
                if not (reason := volume.make_group_writable()):
                    check.delete(check.everyone())
                return reason

            return volume.start() or self._measure(check, restarted)

    def _out(self, step: str) -> str:
        rule = StepProgress(self.run, step).once(
            "rule", lambda: next(iter(service_details.scaling(self._service())), None)
        )
        if rule is None:
            return errors.NO_SCALING
        now = rule["replicas"]
        more = min((number for number in rule["allowed"] or () if number > now), default=now + 1)
        return self._scale(step, rule, now, more)

    def _in(self, step: str) -> str:
        return self._scale_back(step, "out")

    def _scale_back(self, step: str, part: str) -> str:
        if self.notes(part):
            return errors.NOT_SCALED_OUT
        out = self._progress(part)
        return self._scale(step, out.get("rule"), out.get("replicas"), out.get("rule")["replicas"])

    def _scale(self, step: str, rule: dict[str, Any], now: int, replicas: int) -> str:
        if refusal := scaling_refusal(rule, now, replicas):
            return refusal.detail
        with self._at(step) as check:
            check.progress.once("replicas", lambda: replicas)
            before = check.progress.once("generation", lambda: check.service.generation)
            request = partial(service_requests.request_scale, check.service, self.user, rule["component"], replicas)
            match = {"kind": "scale", "subject_id": check.service.pk, "generation__gt": before}
            self._measure(check, lambda: children.delegate(self.run, step, request, **match))
        return ""

    def _alert(self, step: str) -> str:
        with self._at(step) as check:
            if not rules_of(check.service, (), ()):
                return errors.NO_RULES
            if not (endpoint_of(self.cluster) and offers_metrics(check.service)):
                return errors.NO_MONITORING
            self._measure(check, check.raise_alert)
        return ""

    def _upgrade(self, step: str) -> str:
        change = {"version": self.chart, "values": self.values, "merge": True}
        return self._change_another(step, "-old", Version.objects.get(pk=self.previous), "", change)

    def _grow(self, step: str) -> str:
        smallest = self.chart.plans[0]["name"]
        return self._change_another(step, "-grow", self.chart, smallest, {"plan": self.declared["plan"]})

    def _change_another(self, step: str, suffix: str, chart: Version, plan: str, change: dict[str, Any]) -> str:
        """Install a service in place of the earlier ones, and change it while the ledger writes."""
        name = self.name + suffix
        StepProgress(self.run, step).once("room", lambda: self.uninstall(step, self._last_installed()))
        self._install_plan(step, name, chart, plan)
        with self._at(step, suffix) as check:
            request = partial(service_requests.request_change, check.service, self.user, change)
            self._measure(check, lambda: self._delegate(step, request, "change", name), earlier=set())
        return ""

    def _last_installed(self) -> Service:
        return next(one for one in self.services() if one.name != f"{self.name}-copy")

    def _remove(self, step: str) -> str:
        try:
            with self.run.connect(access_of(self.cluster)) as gateways:
                selector = f"{ledger.LABEL}={self.run.operation.pk}"
                cluster_jobs.delete(gateways.kubernetes, self.run.input["namespace"], selector)
        except GatewayError as error:
            self.run.log(f"The test client's jobs were not deleted. {error.detail}", level="warning", step=step)
        return super()._remove(step)
