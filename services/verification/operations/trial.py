"""The checks of one package on a cluster. A failed check ends them, and the scratch services are removed."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from typing import Any

from django.utils import timezone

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
from anywhere.operations.run import Run
from catalog.models import Version
from services.backups import actions as backups
from services.backups import selectors as backup_selectors
from services.backups.models import Storage, VolumeRepository
from services.backups.operations import recording
from services.backups.rules import jobs
from services.core.actions import service_requests
from services.core.models import Service, ServiceState, Verdict
from services.core.operations import children, cluster_jobs
from services.verification import errors
from services.verification.models import PackageVerification, VerificationOutcome
from services.verification.rules import trials

SEEN_WITHIN = timedelta(minutes=2)


def joined(sections: Iterable[Iterable[str]]) -> str:
    """Return a report from the lines of its sections."""
    return "\n\n".join(map("\n".join, sections))


def listed(run: Run, cluster: Cluster, kind: str, namespace: str | None = None) -> list[Object]:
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

    titles = trials.TITLES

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
        checks = [(self.title(part), self.outcome(part), self.notes(part) + self.findings(part)) for part in self.parts]
        lines = trials.package_report(self.heading(), checks, self.notes("images"))
        with self.run.fenced():
            self.conclude(lines)
            self.run.save_checkpoint(**{self.name: lines})

    def title(self, part: str) -> str:
        """Return the title of a check."""
        return self.titles[part]

    def heading(self) -> str:
        """Return the first line of the report."""
        return f"{self.chart.package.reference} {self.chart.version}"

    def findings(self, part: str) -> list[str]:
        """Return what a check has measured."""
        return []

    def problem(self, part: str) -> str:
        """Return the first line about a failed check."""
        return f"{self.chart.package.title}: {self.notes(part)[0]}"

    def problems(self) -> list[str]:
        """Return the first line about each failed check."""
        return [self.problem(part) for part in self.parts if self.failed(part)]

    def conclude(self, lines: list[str]) -> None:
        """Save the result, with these lines of the report, as the package's latest on the cluster."""
        chart, states = self.chart, set(map(self.outcome, self.parts))
        partly = VerificationOutcome.PARTIAL if "skipped" in states else VerificationOutcome.PASSED
        PackageVerification.objects.filter(cluster=self.cluster, version__package=chart.package).delete()
        PackageVerification.objects.create(
            cluster=self.cluster, version=chart, report=joined([self.run.checkpoint["environment"], lines]),
            outcome=VerificationOutcome.FAILED if "failed" in states else partly,
        )  # fmt: skip

    def outcome(self, part: str) -> str:
        """Return how a check has ended, as a key of `trials.WORDS`."""
        if part in ("backup", "restore") and self.notes("stateless"):
            return "needless"
        return "skipped" if self.state(part) == "done" and self.notes(part) else self.state(part)

    def check(self, part: str) -> None:
        """Run a part's step, unless it has ended. A failure ends only the step."""
        step = f"{self.name}-{part}"
        if self.state(part) in ("done", "skipped", "failed"):
            return
        self.run.raise_if_cancelled()
        with suppress(OperationFailed), self.run.step(step):
            try:
                unchecked = self.perform(part, step)
            except (OperationFailed, UserFault) as error:
                failure = children.as_failure(error)
                self.run.save_checkpoint(**{step: trials.failure_lines(failure.as_error())})
                raise failure from None
            if unchecked:
                self.run.save_checkpoint(**{step: [unchecked]})
                self.run.detail(step, f"{trials.WARNING}It was not checked. {unchecked}")

    def perform(self, part: str, step: str) -> str:
        """Make a check; return why it could not be made, or ""."""
        methods = {
            "registry": self._registry, "app": self._install, "install": self._install, "backup": self._backup,
            "restore": self._restore, "remove": self._remove,
        }  # fmt: skip
        return methods[part](step)

    def _delegate(self, step: str, request: Callable[[], Operation], kind: str, name: str) -> Operation:
        def request_and_mark() -> Operation:
            operation = request()
            if kind == "install":
                Service.objects.filter(pk=str(operation.subject_id)).update(is_trial=True)
            return operation

        child = children.delegate(self.run, step, request_and_mark, kind=kind, subject_name=name, **self._of_step(step))
        assert child is not None
        return child

    def _of_step(self, step: str) -> dict[str, Any]:
        """Return what tells a step's operations from others of the same kind and service."""
        return {}

    def _install_as(self, step: str, name: str, chart: Version) -> str:
        def request() -> Operation:
            return service_requests.request_install(
                self.cluster.organization, self.user, cluster=self.cluster, version=chart, name=name,
                namespace=self.run.input["namespace"],
                values=trials.values(chart.definition, chart.values, self.run.input["options"]),
            )[1]  # fmt: skip

        return trials.why_not_probed(self._delegate(step, request, "install", name).steps)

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
        return trials.why_not_probed(self.restore_copy(step, self._source()).steps)

    def restore_copy(self, step: str, source: Service, name: str = "") -> Operation:
        """Return the install of a second service from the newest backup, once it has succeeded."""
        name = name or f"{self.name}-copy"

        def request() -> Operation:
            install = backups.request_restore(
                source, self.user, name=name, namespace=source.namespace, cluster=self.cluster, at=None
            )
            return self.unscheduled(install)

        return self._delegate(step, request, "install", name)

    def unscheduled(self, install: Operation) -> Operation:
        """Keep a new scratch service from taking a backup of its own accord, and return its install."""
        service = Service.objects.get(pk=str(install.subject_id))
        if not backup_selectors.declared_archive(service.version):  # an archive is backed up only while it is on
            backups.set_schedule(service, self.user, enabled=False)
        return install

    def _remove(self, step: str) -> str:
        if f"{self.name}-images" not in self.run.checkpoint:
            pods = listed(self.run, self.cluster, "Pod", self.run.input["namespace"])
            self.run.save_checkpoint(**{f"{self.name}-images": trials.images(pods, self.name)})
        left = []
        for service in self.services():
            try:
                self.uninstall(step, service)
            except (OperationFailed, UserFault) as error:
                left.append(f"{service.name} is left in {service.namespace}: {error.title}. {error.detail}")
        if left:
            raise errors.not_removed(left)
        return ""

    def uninstall(self, step: str, service: Service) -> None:
        """Remove a scratch service with its data.

        This runs again when the uninstall has ended, and so also removes a backup that has begun meanwhile.
        """
        others = Operation.objects.filter(subject_type__in=("backups", "access"), subject_id=service.pk)
        for other in others.filter(state__in=ACTIVE):
            with suppress(NotCancellable):  # it has ended just now
                operations.cancel(other)
        with suppress(GatewayError), self.run.connect(access_of(self.cluster)) as gateways:
            for repository in service.backup_repositories.all():  # the pods of a cancelled backup hold its volumes
                cluster_jobs.delete(gateways.kubernetes, service.namespace, f"{jobs.LABEL}={repository.pk}")
        if service.state == ServiceState.PRESENT:
            # In nobody's name, so that it also happens when the requester has lost their role.
            options = {"delete_data": True, "skip_backup": True}
            request = partial(service_requests.request_uninstall, service, None, confirm=service.name, **options)
            self._delegate(step, request, "uninstall", service.name)
        with suppress(GatewayError), self.run.connect(access_of(self.cluster)) as gateways:
            cluster_jobs.delete(gateways.kubernetes, service.namespace, f"{recording.LABEL}={service.pk}")
        with self.run.fenced():
            VolumeRepository.objects.filter(service=service).delete()  # nobody is to be offered these backups
