"""The service that takes another's place on the target cluster."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from django.utils import timezone

from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.gateway import Object
from anywhere.lib.inheritance import Occasion
from anywhere.operations.models import Operation
from services.backups.models import PendingRestore
from services.backups.rules import copies
from services.core.actions import service_requests, succession
from services.core.models import Service
from services.core.rules import undo
from services.core.rules.values.edits import patched
from services.moves import selectors
from services.standbys import actions as standbys
from services.standbys.selectors import following_values

ADDRESS_VALUES = ("service", "fullnameOverride")  # a package may name them in `backups.restore.without`


def request_install(
    source: Service, user: User, target: Cluster, secrets: Sequence[Object], snapshots: Mapping[str, str]
) -> Operation:
    """Return the install that finds the source's Secrets and volumes, as if its uninstall were undone there."""
    successor, operation = service_requests.request_install(
        source.organization, user, cluster=target, version=source.version, name=source.name,
        namespace=source.namespace, plan=source.plan or None, values=selectors.values_on(source, target),
        hook_seconds=source.hook_seconds, labels=source.labels, secrets=source.secrets, is_copy=True,
    )  # fmt: skip
    successor.kept_secrets, successor.restorable_until = secrets, timezone.now() + undo.PERIOD
    successor.save(update_fields=["kept_secrets_blob", "restorable_until"])
    if snapshots:
        PendingRestore.objects.create(service=successor, source=source, snapshots=snapshots)
    succession.inherit(source, successor, Occasion.MOVE_INSTALL)
    return operation


def request_standby(source: Service, user: User, target: Cluster) -> Operation:
    """Return the install of a standby with the source's name."""
    operation = standbys.request_standby(source, user, cluster=target, name=source.name, namespace=source.namespace)
    successor = Service.objects.get(pk=str(operation.subject_id))
    backups = successor.version.definition.get("backups", {})
    # A restore leaves out the addresses, since it may run beside its source. A move keeps them.
    kept = copies.applied(selectors.values_on(source, target), copies.of_backups(backups, source.values))
    successor.values = patched(kept, following_values(source)) | {
        key: source.values[key] for key in ADDRESS_VALUES if key in source.values
    }
    successor.save(update_fields=["values"])
    return operation
