"""The methods, in the order in which they find their sources."""

from __future__ import annotations

from services.backups.models import RepositoryMethod
from services.backups.operations.methods import archive, export, volumes
from services.backups.operations.methods.protocol import BackupMethod

METHODS: dict[str, BackupMethod] = {
    RepositoryMethod.VOLUMES: volumes,
    RepositoryMethod.EXPORT: export,
    RepositoryMethod.ARCHIVE: archive,
}
