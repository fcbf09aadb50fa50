"""Requests for imports. Each one writes its row, operation and audit entry in one transaction."""

from __future__ import annotations

from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import actions as operations
from anywhere.operations.errors import operation_in_progress
from anywhere.operations.models import Operation, State
from services.core.access import check_reach
from services.core.actions import service_requests
from services.core.models import Service
from services.imports import errors, rules, selectors
from services.imports.models import BEGUN, ENDED, ImportStage, ServiceImport


@transaction.atomic
def request_import(
    service: Service,
    user: User,
    *,
    uri: str = "",
    file_bytes: int = 0,
    check_only: bool = False,
    excluded_schemas: list[str] | None = None,
) -> Operation:
    """Return the operation that checks a source and copies it. Without a source, the one that is known is used."""
    service = service_requests.lock_present(service)
    if reason := selectors.why_no_import(service):
        raise errors.NoImport(reason)
    declared, row = selectors.declared(service), selectors.rows().filter(service=service).first()
    if row and row.operation and row.is_busy:
        raise operation_in_progress(row.operation.kind, row.operation.pk)
    if row is None or row.stage in ENDED:
        ServiceImport.objects.filter(service=service).delete()
        row = ServiceImport(service=service)
    if file_bytes and not declared.get("takesFiles"):
        raise errors.InvalidSource.of_field("file_bytes", errors.NO_FILES)
    if excluded_schemas and not declared.get("excludesSchemas"):
        raise errors.InvalidSource.of_field("excluded_schemas", errors.NO_SCHEMAS)
    if (file_bytes and (uri or check_only)) or not (uri or file_bytes or row.login):
        raise errors.InvalidSource.of_field("uri", errors.NO_SOURCE)
    try:
        login = rules.source_of(uri, declared["schemes"]) if uri else None if file_bytes else row.login
    except ValueError as error:
        raise errors.InvalidSource.of_field("uri", str(error)) from None
    source = rules.address(login) if login else ""
    if row.stage in BEGUN and (source != row.source or check_only):
        raise errors.unfinished(service.name)
    if excluded_schemas is not None or source != row.source:
        row.excluded_schemas = sorted(set(excluded_schemas or ()))
    row.login, row.source, row.file_bytes, row.received_bytes = login, source, file_bytes, None
    row.stage = row.stage if row.stage in BEGUN else ImportStage.NEW
    row.save()
    summary = f"{'Check' if check_only else 'Import'} {source or 'a dump file'}"
    return _request(row, user, "check_import" if check_only else "import", summary)


@transaction.atomic
def request_finish(service: Service, user: User) -> Operation:
    """Return the operation that stops the source's writes, copies the rest and compares."""
    service = service_requests.lock_present(service)
    if not (row := selectors.rows().filter(service=service, stage=ImportStage.COPIED).first()):
        raise errors.NoImport(f"{service.name} has no complete copy that is ready for the cut-over.")
    return _request(row, user, "finish_import", f"Cut over from {row.source}")


@transaction.atomic
def request_cancel(service: Service, user: User, *, source_is_gone: bool = False) -> Operation:
    """Return the operation that ends an import and cleans the source up, unless that is gone. The copy stays."""
    service = service_requests.lock_present(service)
    if not (row := selectors.rows().filter(service=service).exclude(stage__in=ENDED).first()):
        raise errors.NoImport(f"{service.name} has no import in progress.")
    if source_is_gone:
        if not _has_failed_to_cancel(row):
            raise errors.NoImport("Cancel with the source first: it may have to be cleaned up.")
        ServiceImport.objects.filter(pk=row.pk).update(login_blob=None)
    return _request(row, user, "cancel_import", "Cancel the import", supersede=True)


def check_operation(service: Service, kind: str, parent: Operation | None) -> None:
    """Refuse to disturb a finish, and to stop a service during its import unless cancelling has been tried."""
    if kind == "install":
        return
    for row in ServiceImport.objects.filter(service=service, stage__in=BEGUN).select_related("operation"):
        if row.operation and row.operation.kind == "finish_import" and row.is_busy:
            raise operation_in_progress(row.operation.kind, row.operation.pk)
        if kind in ("suspend", "uninstall") and not _has_failed_to_cancel(row):
            raise errors.unfinished(service.name)


def _has_failed_to_cancel(row: ServiceImport) -> bool:
    return row.operation is not None and (row.operation.kind, row.operation.state) == ("cancel_import", State.FAILED)


def _request(row: ServiceImport, user: User, kind: str, summary: str, **options: Any) -> Operation:
    service = row.service
    check_reach(user, service)
    operation = operations.request(
        kind=kind, organization=service.organization, summary=summary, requested_by=user,
        subject=("import", service.pk, service.name), **{"supersede": False, **options},
    )  # fmt: skip
    ServiceImport.objects.filter(pk=row.pk).update(operation=operation)
    detail = {"source": row.source, "cluster": service.cluster.name, "operation": str(operation.pk)}
    write_audit(service.organization, user, f"service.{kind}", service, detail)
    return operation
