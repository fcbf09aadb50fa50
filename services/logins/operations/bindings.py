"""The step before an apply that gives each new binding a user of its own."""

from __future__ import annotations

from functools import partial

from anywhere.clusters.gateways import Gateways
from anywhere.lib.errors import UserFault
from anywhere.operations.errors import OperationFailed, OperationInProgress, operation_in_progress
from anywhere.operations.models import ACTIVE, Operation, State
from anywhere.operations.run import Run
from services.core.actions.service_requests import request_patch
from services.core.models import Service, ServiceState
from services.core.operations import children
from services.core.selectors import bindings, effective_values
from services.logins import actions, errors, rules, selectors


def ensure_own_logins(run: Run, gateways: Gateways, service: Service) -> bool:
    """Create the missing users, and return whether the service has any: `selectors.own_bindings` then names them."""
    if not service.version.definition.get("ownLogins"):
        return False
    values = effective_values.merged_values(service)
    sources = selectors.main_bindings(service, values) if any(values["bindings"].values()) else {}
    offering = {key: source for key, source in sources.items() if selectors.declared(source).get("forBindings")}
    before = _earlier_bindings(service) if offering else {}
    for key, source in offering.items():
        step = f"login-{source.pk.hex[-12:]}"
        has_begun = any(one["name"] == step for one in run.steps)
        if has_begun or (before.get(key) != values["bindings"][key] and not _has_login(service, source)):
            title = f"Create its own login at {source.name}"
            if "databases" in source.version.definition:
                title += f", for {_database(service, source) or 'the main database'}"
            run.insert_steps([(step, title)], before="preflight")
            summary = f"Create a user for {service.namespace}/{service.name}"
            request = partial(_request, run, step, service, source, summary)
            children.delegate_in_turn(run, step, request, subject_id=source.pk, summary=summary)
    return bool(offering)


def _earlier_bindings(service: Service) -> dict[str, str]:
    """Return the bindings that keep their user. A moved service keeps the main user where its original has that."""
    if values := effective_values.last_working_values(service):
        return dict(values.get("bindings", {}))
    relatives = Service.objects.filter(family=service.family, namespace=service.namespace, name=service.name)
    original = relatives.filter(state=ServiceState.PRESENT).exclude(pk=service.pk).order_by("created_at").last()
    if original is None:
        return {}
    values = effective_values.last_working_values(original)
    sources = selectors.main_bindings(original, values)
    return {key: values["bindings"][key] for key in sources if not bindings.own_secret(original, sources[key])}


def _database(service: Service, source: Service) -> str:
    values = effective_values.merged_values(source)
    return rules.database_of_app(values, source.namespace, service.namespace, service.name)


def _has_login(service: Service, source: Service) -> bool:
    """Return whether the user is there and applied; a cancelled install may have left it in the values only."""
    return bool(bindings.own_secret(service, source)) and source.applied_generation >= source.generation


def _request(run: Run, step: str, service: Service, source: Service, summary: str) -> Operation | None:
    """Return the change of the source. If it takes none, the main user will do, unless the database is another."""
    has_user = bool(bindings.own_secret(service, source))
    database = _database(service, source)

    def patch(row: Service) -> rules.Patch:
        if bindings.own_secret(service, row):
            return {}
        name = rules.binding_user(service.namespace, service.name, selectors.users(row))
        entry = {"app": f"{service.namespace}/{service.name}"} | ({"database": database} if database else {})
        return rules.created(actions.passwords(row), name, actions.new_password(), entry)

    try:
        if not has_user and (reason := _why_not(source)):
            raise errors.AccessRefused(reason)
        return request_patch(source, None, summary, patch)
    except OperationInProgress:
        raise
    except UserFault as refusal:
        why = f"{source.name} cannot be changed now. {refusal.detail}"
        if database and not has_user:
            raise OperationFailed(why, code=refusal.code, title="It cannot get a login for its database") from refusal
        if not has_user:
            run.log(f"It shares the main user, because {why}", level="warning", step=step)
        run.skip(step, why)
        return None


def _why_not(source: Service) -> str:
    last = source.operation
    if last and last.state in ACTIVE:
        raise operation_in_progress(last.kind, last.pk)
    is_behind = source.applied_generation < source.generation and last and last.state != State.SUCCEEDED
    return selectors.why_not(source) or ("Its last change was not applied." if is_behind else "")
