"""The request to remove an environment with its services and their data."""

from __future__ import annotations

from contextlib import suppress

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations.models import Operation
from services.core.actions import service_requests
from services.core.errors import ServiceUninstalled, service_in_use
from services.core.models import Service
from services.projects.actions.parents import request_parent
from services.projects.actions.requests import lock_projects
from services.projects.models import Environment
from services.projects.selectors import project_details as projects


@transaction.atomic
def request_removal(environment: Environment, user: User | None) -> Operation:
    """Return the operation that uninstalls what is in the environment's namespace, and then deletes the environment.

    Raise ServiceInUse while a service elsewhere needs one of them, and ServiceProtected for a protected one.
    """
    lock_projects(environment.project.organization)
    services = list(projects.services_in(environment.cluster_id, environment.namespace))
    for service in services:
        if users := [other.name for other in service_requests.users_of(service) if other not in services]:
            raise service_in_use(service.name, users)
    uninstalls = []
    for service in services:
        with suppress(ServiceUninstalled):  # an earlier uninstall has ended since the list was read
            uninstalls.append(uninstall_with_data(service, user))
    write_audit(environment.project.organization, user, "environment.remove", environment.subject)
    return request_parent(environment, user, "remove_environment", "Remove with its data", uninstalls)


def uninstall_with_data(service: Service, user: User | None) -> Operation:
    """Return the uninstall that deletes a service's data, after a last backup where those are on."""
    return service_requests.request_uninstall(service, user, delete_data=True, confirm=service.name, force=True)
