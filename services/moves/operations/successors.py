"""The service that takes another's place on the target cluster, and what it inherits."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress

from django.db import transaction
from django.utils import timezone

from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.gateway import Object
from anywhere.lib.errors import ConflictFault
from anywhere.operations.models import Operation
from services.backups import actions as backups
from services.backups.models import BackupHooks, BackupSchedule, PendingRestore
from services.builds.models import PushTrigger
from services.core.actions import service_requests
from services.core.models import Service, Stack, StackState
from services.core.rules import undo
from services.moves import selectors
from services.policies.models import Policy
from services.rollouts.models import UpdateChoice
from services.standbys import actions as standbys

ADDRESS_VALUES = ("service", "fullnameOverride")  # a restore leaves them out, since it may run beside its source


def request_install(
    source: Service, user: User, target: Cluster, secrets: Sequence[Object], snapshots: Mapping[str, str]
) -> Operation:
    """Return the install that finds the source's Secrets and volumes, as if its uninstall were undone there."""
    successor, operation = service_requests.request_install(
        source.organization, user, cluster=target, version=source.version, name=source.name,
        namespace=source.namespace, plan=source.plan or None, values=selectors.values_on(source, target),
        hook_seconds=source.hook_seconds, labels=source.labels, secrets=source.secrets,
    )  # fmt: skip
    successor.kept_secrets, successor.restorable_until = secrets, timezone.now() + undo.PERIOD
    successor.save(update_fields=["kept_secrets_blob", "restorable_until"])
    if snapshots:
        PendingRestore.objects.create(service=successor, source=source, snapshots=snapshots)
    for hooks in BackupHooks.objects.filter(service=source):
        backups.save_hooks(successor, hooks.commands)
    for off in BackupSchedule.objects.filter(service=source, enabled=False).values("enabled", "cron", "saved_at"):
        BackupSchedule.objects.create(service=successor, **off)  # or it would get backups, as any new service
    return operation


def request_standby(source: Service, user: User, target: Cluster) -> Operation:
    """Return the install of a standby with the source's name."""
    operation = standbys.request_standby(source, user, cluster=target, name=source.name, namespace=source.namespace)
    successor = Service.objects.get(pk=str(operation.subject_id))
    successor.values |= {key: source.values[key] for key in ADDRESS_VALUES if key in source.values}
    successor.values = selectors.values_on(successor, target)
    successor.save(update_fields=["values"])
    return operation


@transaction.atomic
def hand_over(source: Service, successor: Service) -> None:
    """Give the successor the source's stack, settings, policies and backup schedule."""
    inherited = ("member", "channel_id", "scaled", "labels", "deletion_protection")
    fields = {name: getattr(source, name) for name in inherited}
    stack = _stack_on(source, successor.cluster)
    Service.objects.filter(pk=successor.pk).update(stack=stack, **fields)
    if mark := source.describing_set:  # its file still names the former cluster, and must not install it there
        former = {*mark.get("moved_from", ()), str(source.cluster_id)} - {str(successor.cluster_id)}
        heir = stack or successor
        type(heir).objects.filter(pk=heir.pk).update(managed_by={**mark, "moved_from": sorted(former)})
    now = timezone.now()
    for policy in source.policies.filter(is_leaving=False):
        settings = {"spec": policy.spec, "saved_at": now, "next_at": now}
        if policy.kind == "schedule":  # a run that has waited for the move is still due
            settings |= {"saved_at": policy.saved_at, "memory": policy.memory}
        Policy.objects.update_or_create(service=successor, kind=policy.kind, key=policy.key, defaults=settings)
    for polling in PushTrigger.objects.filter(service=source).values("poll", "commit"):  # a webhook has a new URL
        PushTrigger.objects.update_or_create(service=successor, defaults=polling)
    for choice in UpdateChoice.objects.filter(service=source).values("allowed_by_id", "window"):
        UpdateChoice.objects.update_or_create(service=successor, defaults=choice)
    for schedule in BackupSchedule.objects.filter(service=source, enabled=True):
        settings = {"enabled": True, "cron": schedule.cron, "saved_at": now, "next_sync_at": now}
        if not BackupSchedule.objects.update_or_create(service=successor, defaults=settings)[0].operation_id:
            with suppress(ConflictFault):
                backups.request_backup(successor, None)


def _stack_on(source: Service, cluster: Cluster) -> Stack | None:
    if (stack := source.stack) is None:
        return None
    same = ("organization_id", "package_id", "version_id", "plan", "requested_by_id")
    place = {"cluster": cluster, "namespace": stack.namespace, "name": stack.name, "state": StackState.PRESENT}
    return Stack.objects.get_or_create(**place, defaults={name: getattr(stack, name) for name in same})[0]
