"""The interface to Helm for one cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Protocol

from anywhere.kubernetes.gateway import Object

DEPLOYED = "deployed"
FAILED = "failed"
SUPERSEDED = "superseded"
UNINSTALLED = "uninstalled"
UNINSTALLING = "uninstalling"
PENDING = ("pending-install", "pending-upgrade", "pending-rollback")
OWNER_LABEL = "anywhere/service"  # on Helm's record of a revision: the id of the service it belongs to


def never() -> bool:
    """Return False; the default for `should_abort`."""
    return False


@dataclass(frozen=True)
class ReleaseRequest:
    """The desired state of one release. `secrets` are redacted from all Helm output.

    Helm stores `description` with the revision: the operation id and epoch, so that a later worker knows who made it.
    `force_conflicts` reverts fields that another manager changed (Helm 4's server-side apply only). `take_ownership`
    adopts existing objects that belong to no release. `no_hooks` skips the chart's hooks. `timeout_seconds` is the
    timeout for each hook. `unset_replicas` names the workloads, as (kind, name), whose replica count is managed
    externally: `replicas` is omitted when they are applied.
    Helm stores `owner` as a label on its record, across upgrades.
    """

    release: str
    namespace: str
    chart: Path
    values: Mapping[str, Any] = field(default_factory=dict, repr=False)
    secrets: tuple[str, ...] = field(default=(), repr=False)
    description: str | None = None
    timeout_seconds: int = 120
    force_conflicts: bool = False
    take_ownership: bool = False
    no_hooks: bool = False
    unset_replicas: frozenset[tuple[str, str]] = frozenset()
    owner: str = ""


@dataclass(frozen=True)
class Release:
    """One revision of a release as Helm's storage has it. `chart` is "name-version", `owner` as it was requested."""

    name: str
    namespace: str
    revision: int
    status: str
    chart: str
    app_version: str
    updated: str
    description: str
    owner: str = ""

    @property
    def is_pending(self) -> bool:
        """Return whether Helm believes an operation on this revision is still running."""
        return self.status in PENDING or self.status == UNINSTALLING


@dataclass(frozen=True)
class Explanation:
    """A release's usage information: the objects of the chart itself and of its subcharts, and its NOTES.txt.

    Notes may hold passwords: they are read by rules, and never stored or shown.
    """

    own: Sequence[Object]
    of_subcharts: Sequence[Object] = ()
    notes: str = field(default="", repr=False)


class HelmGateway(Protocol):
    """Helm for one cluster. Every verb may raise the errors of `helm.errors` and `kubernetes.errors`."""

    def template(
        self,
        request: ReleaseRequest,
        kube_version: str | None = None,
        api_versions: Sequence[str] = (),
        *,
        include_crds: bool = False,
        is_upgrade: bool = False,
        server: bool = False,
    ) -> list[Object]:
        """Return the rendered objects, hooks too, without any contact with a cluster; InvalidChart when it fails.

        With `server`, the cluster gives its version, its kinds and what `lookup` finds, as when the chart is applied.
        Then Forbidden means that the chart looks up what the credential may not read.
        """
        ...

    def explain(self, request: ReleaseRequest, kube_version: str | None = None) -> Explanation:
        """Return a chart's usage information before it is installed, without its notes; InvalidChart when it fails."""
        ...

    def begin_install(self, request: ReleaseRequest) -> list[Object] | None:
        """Return the same objects as `template` with `server`, and pause Helm until the same install is requested.

        Nothing is changed before that. Return None when the chart has to be rendered separately; `template` then
        reports any error.
        """
        ...

    def warm_up(self, request: ReleaseRequest) -> None:
        """Prestart Helm without blocking, so that the same request, with any values, later runs faster."""
        ...

    def install_or_upgrade(self, request: ReleaseRequest, should_abort: Callable[[], bool] = never) -> Release:
        """Return the new revision. Helm applies the objects and waits for hooks, but not for workloads.

        `should_abort` is polled during the call and aborts it with Stopped. Raise ReleaseBusy when a revision is
        pending. After an error with `outcome_unknown`, check `history`.
        """
        ...

    def rollback(self, name: str, namespace: str, revision: int, *, timeout_seconds: int = 120) -> Release:
        """Return the new revision, a copy of an older one."""
        ...

    def uninstall(
        self,
        name: str,
        namespace: str,
        *,
        keep_history: bool = False,
        no_hooks: bool = False,
        timeout_seconds: int = 120,
    ) -> bool:
        """Return True when the release is being removed, False when there was none."""
        ...

    def test(self, name: str, namespace: str, timeout_seconds: int, should_abort: Callable[[], bool] = never) -> None:
        """Run the release's test hooks, each for at most `timeout_seconds`; a release without any passes.

        Raise HelmFailed when a test fails, TimedOut when one takes too long, and Stopped after `should_abort`.
        """
        ...

    def status(self, name: str, namespace: str) -> Release | None:
        """Return the newest revision, or None when there is no such release."""
        ...

    def owner(self, name: str, namespace: str) -> str | None:
        """Return the recorded owner of a release, "" when it has none, None when there is no such release."""
        ...

    def history(self, name: str, namespace: str) -> list[Release]:
        """Return the kept revisions, oldest first; empty when there is no such release."""
        ...

    def manifest(self, name: str, namespace: str, revision: int | None = None) -> list[Object]:
        """Return the objects of a revision (by default the newest) without hooks; NotFound when there is none."""
        ...

    def explanation(self, name: str, namespace: str, revision: int | None = None) -> Explanation:
        """Return the usage information of a revision (by default the newest); NotFound when there is none."""
        ...

    def hooks(self, name: str, namespace: str) -> list[Object]:
        """Return the hook objects of the newest revision."""
        ...

    def values(self, name: str, namespace: str, revision: int | None = None) -> Object:
        """Return the values given with a revision, secrets included: they stay in the worker."""
        ...

    def keep_claims(self, name: str, namespace: str) -> None:
        """Mark the volume claims in the newest revision's manifest so that `uninstall` leaves them in the cluster."""
        ...

    def delete_record(self, name: str, namespace: str, revision: int) -> None:
        """Delete Helm's record of a revision; no object is touched."""
        ...

    def mark_failed(self, name: str, namespace: str, revision: int, why: str) -> Release:
        """Mark a pending revision as `failed` in Helm's storage, so that the next upgrade can run, and return it.

        Raise Conflict on a concurrent change; a revision that is not pending is returned unchanged.
        """
        ...
