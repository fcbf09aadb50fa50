"""Requests for users, databases and rotations. The simple ones are changes of the service."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.db.models import Q, TextField
from django.db.models.functions import Cast

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.lib.errors import UserFault
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation, State
from catalog.rules import validation
from services.backups.operations.before_changes import is_backed_up
from services.core import errors as core_errors
from services.core.access import check_reach
from services.core.actions import service_requests
from services.core.models import Service, ServiceState
from services.core.operations.release.desired_release import make_secret
from services.core.rules.values import logins
from services.core.selectors import bindings
from services.core.selectors.effective_values import merged_values
from services.logins import errors, rules, selectors


def new_password() -> str:
    """Return a random password."""
    return make_secret("password")


def passwords(service: Service) -> dict[str, str]:
    """Return the passwords that the portal has set."""
    return rules.passwords_of(service.secrets or {})


def _checked(service: Service, part: str = "users") -> Service:
    row = service_requests.lock_present(service)
    if reason := selectors.why_not(row, part):
        raise errors.AccessRefused(reason)
    return row


def _check_storage(service: Service, names: list[str]) -> None:
    if held := sorted(selectors.storage_users(service).intersection(names)):
        raise errors.AccessRefused(errors.HELD_BY_STORAGE.format(" or ".join(held)))


def _request_entry(service: Service, user: User, summary: str, patch: Mapping[str, Any]) -> Operation:
    try:
        return service_requests.request_patch(service, user, summary, lambda _: patch)
    except core_errors.InvalidValues as error:
        raise errors.NameRefused.of_field("name", error.detail.partition(": ")[2]) from None


def _parse_options(service: Service, texts: Mapping[str, str]) -> dict[str, Any]:
    offered, parsed = selectors.options(service), {}
    for key, text in texts.items():
        if key not in offered:
            way = f"Choose among {', '.join(offered)}." if offered else "Leave it out."
            raise errors.OptionRefused.of_field("options", f"The users of {service.name} have no option {key}. {way}")
        parsed[key] = rules.parse_option(text, offered[key])
        if problems := validation.problems({"properties": offered}, {key: parsed[key]}):
            raise errors.OptionRefused.of_field(f"options.{key}", validation.described(problems))
    return parsed


@transaction.atomic
def request_user(
    service: Service,
    user: User,
    *,
    name: str,
    access: str,
    database: str = "",
    options: Mapping[str, str] | None = None,
) -> Operation:
    """Return the change that creates a user."""
    row = _checked(service)
    levels, known = selectors.declared(row)["access"], selectors.databases(row)
    if taken := next((one for one in selectors.users(row) if one.replace("_", "-") == name.replace("_", "-")), ""):
        alike = "" if taken == name else " Hyphens and underscores count as the same."
        raise errors.NameRefused.of_field("name", f"{row.name} already has the user {taken}.{alike}")
    if access not in levels:
        raise errors.NameRefused.of_field("access", f"Choose one of {', '.join(levels)}.")
    if database and database not in known:
        way = f"Choose one of {', '.join(known)}, or create it first." if known else "Leave it out."
        raise errors.NameRefused.of_field("database", f"{row.name} has no database {database}. {way}")
    entry = {
        "name": name,
        **levels[access],
        **_parse_options(row, options or {}),
        **({"database": database} if database else {}),
    }
    listed = [*merged_values(row).get("users", ()), entry]
    patch = rules.created(passwords(row), name, new_password()) | {"users": listed}
    return _request_entry(row, user, f"Create the user {name}", patch)


@transaction.atomic
def request_user_deletion(service: Service, user: User, *, name: str) -> Operation:
    """Return the change that deletes a user, unless a service is bound by it."""
    row = _checked(service)
    apps = selectors.apps_by_user(row)
    if name not in apps:
        raise core_errors.unknown_user(row.name, name)
    if name == next(iter(apps)):
        raise errors.AccessRefused(f"{name} is the main user and cannot be deleted. Rotate its password instead.")
    if apps[name]:
        raise errors.in_use(f"The user {name}", (app.name for app in apps[name]), "Remove that binding first.")
    _check_storage(row, [name])
    left = [one for one in merged_values(row).get("users", ()) if one["name"] != name]
    # A file or a rollback may list it again, and must not bring a password of before back.
    unknown = rules.created(passwords(row), name, new_password())
    patch = rules.deleted(passwords(row), [name]) | unknown | {"users": left or None}
    return _request_entry(row, user, f"Delete the user {name}", patch)


@transaction.atomic
def request_database(service: Service, user: User, *, name: str, app: str = "") -> Operation:
    """Return the change that creates a database; `app` gets it when it is bound."""
    row = _checked(service, "databases")
    if name in selectors.databases(row):
        raise errors.NameRefused.of_field("name", f"{row.name} has a database of this name.")
    listed = [*merged_values(row).get("databases", ()), {"name": name} | ({"app": app} if app else {})]
    return _request_entry(row, user, f"Create the database {name}", {"databases": listed})


@transaction.atomic
def request_database_deletion(service: Service, user: User, *, name: str, confirm: str, skip_backup: bool) -> Operation:
    """Return the operation that takes a backup and deletes a database."""
    row = _checked(service, "databases")
    check_deletable(row, name)
    if confirm != name:
        raise core_errors.confirmation_missing(name)
    if not skip_backup and not is_backed_up(row):
        raise errors.AccessRefused(errors.NO_BACKUP)
    summary = f"Delete the database {name}" + (", without a backup" if skip_backup else "")
    return start_access_operation(row, user, "delete_database", summary, {"name": name, "skip_backup": skip_backup})


def check_deletable(service: Service, database: str) -> None:
    """Raise AccessRefused for the main database, one that has users, and any of a protected service."""
    if service.deletion_protection:
        raise errors.AccessRefused(f"{service.name} is protected from deletion, and so are its databases.")
    if database == selectors.databases(service)[0]:
        raise errors.AccessRefused(f"{database} is the main database, and is deleted only with the service.")
    if names := [name for name, own in selectors.users(service).items() if own == database]:
        raise errors.in_use(f"The database {database}", names, "Delete these users first.")


@transaction.atomic
def request_rotation(
    service: Service, user: User | None, *, name: str = "", everything: bool = False, overlap_minutes: int = 0
) -> Operation:
    """Return the operation that rotates one user, by default the main one, or everything after a leak."""
    row = _checked(service)
    known = list(selectors.users(row))
    if name and (everything or name not in known):
        both = errors.NameRefused.of_field("name", "Name a user, or rotate everything.")
        raise both if everything else core_errors.unknown_user(row.name, name)
    chosen = known if everything else [name or known[0]]
    _check_storage(row, chosen)
    summary = "Rotate all passwords after a leak" if everything else f"Rotate the password of {chosen[0]}"
    return start_access_operation(
        row, user, "rotate", summary, {"users": chosen, "is_leak": everything, "overlap": overlap_minutes}
    )


def unattended_users(service: Service) -> list[str]:
    """Return the users that a schedule rotates: those that services are bound by, since those get the new password."""
    held = selectors.storage_users(service)
    return [name for name, apps in selectors.apps_by_user(service).items() if apps and name not in held]


def request_scheduled_rotation(service: Service) -> Operation:
    """Return the operation that a schedule starts."""
    given = {"users": unattended_users(_checked(service)), "is_leak": False, "overlap": 0}
    return start_access_operation(service, None, "rotate", "Rotate the passwords of bound services", given)


def start_access_operation(
    service: Service, user: User | None, kind: str, summary: str, given: Mapping[str, Any]
) -> Operation:
    """Return an audited operation that runs beside the service's own; only one of these runs at a time."""
    check_reach(user, service)
    operation = operations.request(
        kind=kind, organization=service.organization, summary=summary, requested_by=user, input=given,
        subject=("access", service.pk, service.name), supersede=False,
    )  # fmt: skip
    detail = {"summary": summary, "cluster": service.cluster.name, "operation": str(operation.pk)}
    write_audit(service.organization, user, f"service.{kind}", service, detail)
    return operation


def remove_unused_logins() -> None:
    """Request the deletion of the users whose binding is gone. A busy service has its turn at a later call."""
    rows = Service.objects.filter(state=ServiceState.PRESENT, suspension="", values__has_key=logins.LOGINS)
    rows = rows.filter(operation__state=State.SUCCEEDED).exclude(operation__parent__state__in=ACTIVE)
    rows = rows.alias(text=Cast(f"values__{logins.LOGINS}", TextField()))
    for service in rows.filter(text__contains='"app": "').select_related("version", "cluster").iterator(100):
        if not selectors.why_not(service) and (unused := _unused(service)):
            with suppress(UserFault):
                summary = f"Delete the {'users' if unused[1:] else 'user'} {', '.join(unused)}: the binding is gone"
                service_requests.request_patch(service, None, summary, _deletion_of(unused))


def _deletion_of(unused: list[str]) -> Callable[[Service], rules.Patch]:
    return lambda row: rules.deleted(passwords(row), [name for name in _unused(row) if name in unused])


def _unused(service: Service) -> list[str]:
    """Return the users of bindings that no pod can have any more: a failed change may have left the former pods."""
    own = {entry["app"]: name for name, entry in logins.entries(service.values).items() if "app" in entry}
    places = Q(pk=None)
    for place in own:
        namespace, _, name = place.partition("/")
        places |= Q(namespace=namespace, name=name)
    apps = Service.objects.filter(places, cluster=service.cluster_id, state=ServiceState.PRESENT)
    for app in apps.select_related("version", "operation"):
        is_settled = app.applied_generation >= app.generation and not (app.operation and app.operation.state in ACTIVE)
        if not is_settled or bindings.secrets_used(app, service):
            own.pop(f"{app.namespace}/{app.name}", None)
    return sorted(own.values())
