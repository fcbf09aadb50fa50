"""Requests that make a service public or private."""

from __future__ import annotations

from collections.abc import Sequence
from ipaddress import ip_network
from typing import Any

from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation
from catalog.rules.values import find, put
from services.core.access import check_reach
from services.core.actions import service_requests
from services.core.models import Service
from services.exposure import errors, selectors


@transaction.atomic
def request_public(service: Service, user: User, allowed: Sequence[str]) -> Operation:
    """Return the operation that requires TLS, and opens a load balancer to these addresses."""
    service, ranges = service_requests.lock_present(service), list(dict.fromkeys(map(_range, allowed)))
    if reason := selectors.why_not(service):
        raise errors.NotPublishable(reason)
    check_reach(user, service)
    operation = operations.request(
        kind="make_public", organization=service.organization, summary="Make public", requested_by=user,
        input={"allowed": ranges}, subject=("access", service.pk, service.name), supersede=False,
    )  # fmt: skip
    detail = {"allowed": ranges, "cluster": service.cluster.name, "operation": str(operation.pk)}
    write_audit(service.organization, user, "service.make_public", service, detail)
    return operation


def _range(text: str) -> str:
    try:
        return str(ip_network(text, strict=False))
    except ValueError:
        detail = f"{text} is neither an IP address nor a range, such as 203.0.113.7 or 203.0.113.0/24."
        raise errors.InvalidAddress.of_field("allowed", detail) from None


def request_private(service: Service, user: User) -> Operation:
    """Return the change that removes the service's node port or load balancer. TLS stays as it is."""

    def patch(row: Service) -> dict[str, Any]:
        if not selectors.is_outside(row):
            raise errors.NotPublishable(f"{row.name} is not public.")
        if not selectors.has_outside_service(row):
            raise errors.NotPublishable(f"{row.name} is public by one of its own settings. Turn that off.")
        history = [row.values, *row.revisions.order_by("-number").values_list("values", flat=True)]
        clients = (find(values, "networkPolicy.clients") for values in history)
        before = next((one for one in clients if one != "anywhere"), None)
        closed = {
            "service": dict.fromkeys(("type", "nodePort", "allowedAddresses")),
            "networkPolicy": {"clients": before},
        }
        path = selectors.declared(row).get("addresses")
        return put(closed, path, None) if path else closed

    return service_requests.request_patch(service, user, "Make private", patch)
