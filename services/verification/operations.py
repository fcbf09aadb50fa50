"""Verifies one package after the other, so that the cluster needs room for only one.

The operation only starts ordinary operations and waits without a worker. A failed check ends the checks of its package,
whose scratch services are then removed, as they are when the operation is cancelled.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import partial

from django.utils import timezone

from anywhere import __version__
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.models import Cluster
from anywhere.kubernetes import kinds
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.lib.errors import UserFault
from anywhere.operations import actions as operations
from anywhere.operations.errors import Cancelled, CheckAgain, NotCancellable, OperationFailed
from anywhere.operations.models import ACTIVE, Operation
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.models import Version
from services.backups import actions as backups
from services.backups import selectors as backup_selectors
from services.backups.models import Storage, VolumeRepository
from services.core.actions import service_requests
from services.core.models import Service, ServiceState, Verdict
from services.core.operations import children
from services.verification import errors, rules
from services.verification.models import PackageVerification, VerificationOutcome

DEADLINE_SECONDS = 24 * 3600  # each child has its own, and the removal has to follow the slowest
SEEN_WITHIN = timedelta(minutes=2)


@handler("verify_cluster", steps=(), deadline_seconds=DEADLINE_SECONDS, verifies=True, stops_itself=True)
def verify_cluster(run: Run) -> None:
    """Run the checks of each package and save its result; the operation's result is the whole report."""
    cluster = Cluster.objects.get(pk=str(run.operation.subject_id))
    trials = [Trial(run, cluster, **one) for one in run.input["trials"]]
    run.confirm()
    try:
        run.read_stop_request()
        run.raise_if_cancelled()
        if "environment" not in run.checkpoint:
            about = __version__, (cluster.inventory or {}).get("version", ""), _list(run, cluster, "Node")
            run.save_checkpoint(environment=rules.environment(*about, run.input["options"]))
        for trial in trials:
            trial.carry_out()
    except Cancelled:
        run.ignore_stops()
        for trial in (trial for trial in trials if trial.services()):
            trial.check("remove")
        raise Cancelled(" ".join(_problems(trials, "remove")) or errors.REMOVED) from None
    sections = [run.checkpoint["environment"], *(run.checkpoint[trial.name] for trial in trials)]
    run.result = {"report": _text(sections)}
    if problems := _problems(trials, *rules.TITLES):
        raise errors.failed(cluster.name, problems)


def _problems(trials: Iterable[Trial], *parts: str) -> list[str]:
    return [f"{one.chart.package.title}: {one.notes(part)[0]}" for one in trials for part in parts if one.failed(part)]


def _text(sections: Iterable[Iterable[str]]) -> str:
    return "\n\n".join(map("\n".join, sections))


def _list(run: Run, cluster: Cluster, kind: str, namespace: str | None = None) -> list[Object]:
    """Return objects for the report, which is also needed when the cluster does not answer."""
    with suppress(GatewayError), run.connect(access_of(cluster)) as gateways:
        return list(gateways.kubernetes.list(kinds.collection(kind), namespace))
    return []


@dataclass
class Trial:
    """The checks of one package. The method of each part returns why it could not check, or ""."""

    run: Run
    cluster: Cluster
    name: str  # of the scratch service
    version: str
    parts: list[str]
    registry: str  # the version of the registry that a build needs

    @property
    def chart(self) -> Version:
        """Return the version that is verified."""
        return Version.objects.select_related("package__provider").get(pk=self.version)

    @property
    def user(self) -> User:
        """Return the requester, in whose name the scratch services are installed."""
        if self.run.operation.requested_by is None:
            raise Cancelled
        return self.run.operation.requested_by

    def state(self, part: str) -> str:
        """Return the state of a part's step; "" if the package has no such part."""
        return next((str(step["state"]) for step in self.run.steps if step["name"] == f"{self.name}-{part}"), "")

    def failed(self, part: str) -> bool:
        """Return whether a check has failed."""
        return self.state(part) == "failed"

    def notes(self, part: str) -> list[str]:
        """Return why a check failed or was not made."""
        return list(self.run.checkpoint.get(f"{self.name}-{part}", []))

    def services(self) -> list[Service]:
        """Return the scratch services, newest first. They are found by their installs, never by name."""
        installs = Operation.objects.filter(parent=self.run.operation, kind="install")
        ids = installs.filter(subject_name__startswith=self.name).values("subject_id")
        return list(Service.objects.filter(pk__in=ids).order_by("-created_at"))

    def carry_out(self) -> None:
        """Make the checks that are left, and save the result."""
        if self.name in self.run.checkpoint:
            return
        for part in self.parts:
            if part != "remove" and self.state(part) == "pending" and any(map(self.failed, self.parts)):
                self.run.skip(f"{self.name}-{part}", "an earlier check failed")
            self.check(part)
        chart = self.chart
        checks = [(part, self._outcome(part), self.notes(part)) for part in self.parts]
        lines = rules.package_report(f"{chart.package.reference} {chart.version}", checks, self.notes("images"))
        states = {state for _, state, _ in checks}
        partly = VerificationOutcome.PARTIAL if "skipped" in states else VerificationOutcome.PASSED
        with self.run.fenced():
            PackageVerification.objects.filter(cluster=self.cluster, version__package=chart.package).delete()
            PackageVerification.objects.create(
                cluster=self.cluster, version=chart, report=_text([self.run.checkpoint["environment"], lines]),
                outcome=VerificationOutcome.FAILED if "failed" in states else partly,
            )  # fmt: skip
            self.run.save_checkpoint(**{self.name: lines})

    def _outcome(self, part: str) -> str:
        if part in ("backup", "restore") and self.notes("stateless"):
            return "needless"
        return "skipped" if self.state(part) == "done" and self.notes(part) else self.state(part)

    def check(self, part: str) -> None:
        """Run a part's step, unless it has ended. A failure ends only the step."""
        step = f"{self.name}-{part}"
        if self.state(part) in ("done", "skipped", "failed"):
            return
        self.run.raise_if_cancelled()
        methods = {
            "registry": self._registry, "app": self._install, "install": self._install, "backup": self._backup,
            "restore": self._restore, "remove": self._remove,
        }  # fmt: skip
        with suppress(OperationFailed), self.run.step(step):
            try:
                unchecked = methods[part](step)
            except (OperationFailed, UserFault) as error:
                failure = children.as_failure(error)
                self.run.save_checkpoint(**{step: rules.failure_lines(failure.as_error())})
                raise failure from None
            if unchecked:
                self.run.save_checkpoint(**{step: [unchecked]})
                self.run.detail(step, f"{rules.WARNING}It was not checked. {unchecked}")

    def _delegate(self, step: str, request: Callable[[], Operation], kind: str, name: str) -> Operation:
        child = children.delegate(self.run, step, request, kind=kind, subject_name=name)
        assert child is not None
        return child

    def _install_as(self, step: str, name: str, chart: Version) -> str:
        def request() -> Operation:
            return service_requests.request_install(
                self.cluster.organization, self.user, cluster=self.cluster, version=chart, name=name,
                namespace=self.run.input["namespace"],
                values=rules.values(chart.definition, chart.values, self.run.input["options"]),
            )[1]  # fmt: skip

        return rules.why_not_probed(self._delegate(step, request, "install", name).steps)

    def _registry(self, step: str) -> str:
        return self._install_as(step, f"{self.name}-images", Version.objects.get(pk=self.registry))

    def _install(self, step: str) -> str:
        return self._install_as(step, self.name, self.chart)

    def _source(self) -> Service:
        """Return the scratch service once the watcher has seen it, and so its volumes."""
        service = next(one for one in self.services() if one.name == self.name)
        if service.verdict == Verdict.HEALTHY or children.find(self.run, subject_id=service.pk, kind="back_up"):
            return service
        install = children.find(self.run, subject_id=service.pk, kind="install")
        if install and install.finished_at and timezone.now() < install.finished_at + SEEN_WITHIN:
            raise CheckAgain(1)
        raise errors.not_seen_healthy(service.reason)

    def _backup(self, step: str) -> str:
        service = self._source()
        if backup_selectors.why_unsupported(service) == backup_selectors.NO_VOLUMES:
            self.run.save_checkpoint(**{f"{self.name}-stateless": [backup_selectors.NO_VOLUMES]})
            self.run.detail(step, "it has no volumes")
            return ""
        if not Storage.objects.filter(organization=service.organization_id).exists():
            return errors.NO_STORAGE
        if reason := backup_selectors.why_unsupported(service):
            return reason
        self._delegate(step, partial(backups.request_backup, service, self.user), "back_up", self.name)
        return ""

    def _restore(self, step: str) -> str:
        if not children.find(self.run, subject_name=self.name, kind="back_up"):
            self.run.detail(step, "nothing to restore")
            return errors.NO_BACKUP if self.notes("backup") else ""
        source, name = self._source(), f"{self.name}-copy"
        request = partial(
            backups.request_restore, source, self.user, name=name, namespace=source.namespace, cluster=self.cluster,
            at=None,
        )  # fmt: skip
        return rules.why_not_probed(self._delegate(step, request, "install", name).steps)

    def _remove(self, step: str) -> str:
        if f"{self.name}-images" not in self.run.checkpoint:
            pods = _list(self.run, self.cluster, "Pod", self.run.input["namespace"])
            self.run.save_checkpoint(**{f"{self.name}-images": rules.images(pods, self.name)})
        left = []
        for service in self.services():
            try:
                self._uninstall(step, service)
            except (OperationFailed, UserFault) as error:
                left.append(f"{service.name} is left in {service.namespace}: {error.title}. {error.detail}")
        if left:
            raise errors.not_removed(left)
        return ""

    def _uninstall(self, step: str, service: Service) -> None:
        for backup in Operation.objects.filter(subject_type="backups", subject_id=service.pk, state__in=ACTIVE):
            with suppress(NotCancellable):  # it has ended just now
                operations.cancel(backup)
        if service.state == ServiceState.PRESENT:
            # In nobody's name, so that it also happens when the requester has lost their role.
            options = {"delete_data": True, "skip_backup": True}
            request = partial(service_requests.request_uninstall, service, None, confirm=service.name, **options)
            self._delegate(step, request, "uninstall", service.name)
        with self.run.fenced():
            VolumeRepository.objects.filter(service=service).delete()  # nobody is to be offered these backups
