"""What a document asks for once its names are resolved, and how that differs from what exists."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

ACTIONS = ("install", "change", "retry", "wait", "adopt", "prune", "release", "keep", "none")
IDLE_ACTIONS = ("keep", "none")
TITLES = {
    "wait": "Wait for {}",
    "adopt": "Add {} to the set",
    "prune": "Uninstall {} and retain its data",
    "release": "Take {} out of the set and leave it running",
}
ALONE = ""  # in the place of a member's name, for a service outside of stacks
WITHOUT_DOMAIN, GIVE_UP = "without-domain", "give-up-domain"  # the stages that come before a domain's new service


@dataclass
class ServiceSpec:
    """The desired state of a service or a stack's member. `values` have a mask for each secret."""

    values: dict[str, Any]
    secrets: dict[str, str] = field(repr=False)
    policies: list[tuple[str, dict[str, Any]]]
    labels: dict[str, str]
    deletion_protection: bool
    plan: str = ""  # a member's own, in place of that which the stack's plan gives it
    is_managed: bool | None = None  # by its provider; None leaves that as it is


@dataclass
class SetTarget:
    """A service or stack of a set, as its operation stores it. Without `specs` it has left the files."""

    kind: str
    name: str
    namespace: str
    cluster: str
    cluster_id: str
    file: str = ""
    version_id: str = ""
    is_pinned: bool = False
    plan: str = ""
    hook_seconds: int | None = None
    specs: dict[str, ServiceSpec] = field(default_factory=dict)
    needs: list[str] = field(default_factory=list)  # the keys of the targets that come first
    approved: list[dict[str, Any]] | None = None  # the changes that a second person sees, where one is needed
    stage: str = ""  # empty unless this only prepares the handover of a domain
    member: str = ""  # the one that gives up its domain

    @property
    def key(self) -> str:
        """Return what tells it from the other targets."""
        key = f"{self.kind}/{self.cluster}/{self.namespace}/{self.name}"
        return f"{key} {self.stage} {self.member}" if self.stage else key

    @property
    def has_settings(self) -> bool:
        """Return whether a new service needs more than its install."""
        return any(spec.labels or spec.policies or spec.deletion_protection for spec in self.specs.values())

    @classmethod
    def of_stored(cls, data: Mapping[str, Any]) -> SetTarget:
        """Return the target that `asdict` made this of."""
        return cls(**{**data, "specs": {member: ServiceSpec(**spec) for member, spec in data["specs"].items()}})


@dataclass
class PlannedTarget:
    """One line of a plan: an action, and the changes as {path, before, after}, without secrets."""

    target: SetTarget
    action: str
    changes: list[dict[str, Any]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)  # what it interrupts, and what does not follow the file

    @property
    def title(self) -> str:
        """Return, for example, "Install shop/orders on prod"."""
        title = TITLES.get(self.action, self.action.capitalize() + " {}")
        title = {GIVE_UP: "Take the domain from {}", WITHOUT_DOMAIN: f"{title} without its domain"}.get(
            self.target.stage, title
        )
        return title.format(f"{self.target.namespace}/{self.target.name} on {self.target.cluster}")


def path_in(member: str, path: str) -> str:
    """Return where a document has a setting of a service or a member."""
    return f"members.{member}.{path}" if member else path


def change(path: str, before: Any, after: Any) -> dict[str, Any]:
    """Return one change of a plan."""
    return {"path": path, "before": before, "after": after}
