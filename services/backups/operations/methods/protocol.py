"""What the backup system asks of a method."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from anywhere.kubernetes.gateway import Object
from services.backups.models import RepositoryMethod, VolumeBackup
from services.backups.rules.jobs import Mount
from services.core.models import Service
from services.core.operations.release.live_objects import LiveObjects

PodOf = Callable[[str], Object]  # by the name of its Secret


@dataclass(frozen=True)
class BackupSource:
    """What one repository is filled from. Without `mount` it cannot be read now; without `pod` its CronJob stays."""

    method: RepositoryMethod
    mount: Mount | None = None
    pod: PodOf | None = None


@dataclass(frozen=True)
class BackupSources:
    """What a service has to back up, by the names of its repositories."""

    found: dict[str, BackupSource] = field(default_factory=dict)
    problem: str = ""


class BackupMethod(Protocol):
    """A module of this package."""

    def sources(
        self, service: Service, manifest: Sequence[Object], live: LiveObjects, earlier: BackupSources
    ) -> BackupSources:
        """Return the sources of the earlier methods, with its own in place of those that they stand for."""

    def reader(self, service: Service, backup: VolumeBackup, manifest: Sequence[Object]) -> tuple[PodOf, str] | None:
        """Return the pod that reads a backup without a scratch service, and the unit of its count."""
