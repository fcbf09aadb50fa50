"""The check before everything that leads to a service's credentials."""

from __future__ import annotations

from django.utils import timezone

from anywhere.accounts.models import User
from services.approvals import actions, errors
from services.approvals.models import ApprovalState, HeldRequest
from services.approvals.plans import PlannedStep
from services.core.models import Service
from services.core.selectors.guarding import guard_of_credentials

COVERS = (
    "For one hour: credentials, consoles, web UIs, forwarded ports, backup hooks, and the secret of the webhook,"
    " which starts deployments. A password or secret that was seen stays valid."
)


def is_allowed(service: Service, user: User | None) -> bool:
    """Return whether the service's credentials need no approval, or the user has one."""
    granted = HeldRequest.objects.filter(state=ApprovalState.APPROVED, expires_at__gt=timezone.now())
    return not guard_of_credentials(service) or granted.filter(service=service, requested_by=user).exists()


def require(service: Service, user: User) -> None:
    """Raise ApprovalRequired unless the user has access; an API view then files the request."""
    if not is_allowed(service, user):
        guard = guard_of_credentials(service) or service.cluster
        shared = [] if guard == service.cluster else [f"It shares data or passwords with a service on {guard.name}."]
        step = PlannedStep(service.cluster.name, service.name, "Reveal credentials", [*shared, COVERS])
        raise actions.hold(service.cluster, user, [step], service=service)


def check(service: Service, user: User | None) -> None:
    """Raise ApprovalRequired unless the user has access, and file nothing: open connections ask repeatedly."""
    if not is_allowed(service, user):
        raise errors.ApprovalRequired(
            f"Ask for an hour of access to {service.name}: reveal its credentials on its Connect tab "
            f"(for an app or a model, a link on Overview leads there), or run `anywhere connect {service.name} --show`."
        )
