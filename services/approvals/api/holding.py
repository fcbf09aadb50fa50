"""Holds back the API calls that change something on a cluster that needs a second person."""

from __future__ import annotations

from collections.abc import Callable

from django.db import transaction
from rest_framework.response import Response

from anywhere.accounts.models import User
from anywhere.clusters.models import Cluster
from anywhere.lib.api.views import ApiView
from services.approvals import actions, calls, plans

GUARDED_PACKAGES = ("services.", "anywhere.clusters.")


def hold_back(view: ApiView, handle: Callable[[], Response]) -> Response:
    """Return the call's response, or roll it back and raise ApprovalRequired."""
    user = view.request.user
    if not isinstance(user, User) or not view.__module__.startswith(GUARDED_PACKAGES):
        return handle()
    if "grant" in view.kwargs:  # a provider acts on its customer's service
        rows = Cluster.objects.filter(needs_approval=True, organization__grants=view.kwargs["grant"])
    else:
        rows = Cluster.objects.filter(needs_approval=True, organization__memberships__user=user)
    if not (guarded := set(rows.values_list("pk", flat=True))):
        return handle()
    with transaction.atomic(), plans.recording() as record:
        call = calls.call_of(view.request)  # first, since a view may alter the body
        response = handle()
        steps = plans.steps_of(record, calls.options_of(call))
        if cluster := next((cluster for cluster, _ in steps if cluster.pk in guarded), None):
            raise actions.hold(cluster, user, [step for _, step in steps], call=call, topic=record.topic)
        actions.outdate(user, record.topic)
        return response
