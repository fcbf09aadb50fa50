"""The methods, in the order in which they find their sources."""

from __future__ import annotations

from services.backups.models import Method
from services.backups.operations.methods import archive, export, volumes
from services.backups.operations.methods.protocol import BackupMethod

METHODS: dict[str, BackupMethod] = {Method.VOLUMES: volumes, Method.EXPORT: export, Method.ARCHIVE: archive}
