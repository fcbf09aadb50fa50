"""Deleting a volume that outlived its service."""

from __future__ import annotations

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from services.core import errors
from services.core.models import Volume


@transaction.atomic
def request_delete(volume: Volume, user: User, *, confirm: str) -> Operation:
    """Return the operation that deletes a volume with its data; ConfirmationMissing unless its name was typed."""
    if confirm != volume.name:
        raise errors.confirmation_missing(volume.name)
    operation = operations.request(
        kind="delete_volume",
        organization=volume.organization,
        summary=f"Delete the volume {volume.name}",
        subject=("volume", volume.pk, volume.name),
        requested_by=user,
    )
    Volume.objects.filter(pk=volume.pk).update(operation=operation)
    audit_detail = {"cluster": volume.cluster.name, "namespace": volume.namespace, "service": volume.service.name}
    write_audit(volume.organization, user, "volume.delete", ("volume", volume.pk, volume.name), audit_detail)
    return operation
