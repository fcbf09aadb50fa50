"""Which services count for a provider's figures."""

from __future__ import annotations

from django.db.models import Q

from services.core.models import ServiceState


def is_real(through: str = "") -> Q:
    """Return the condition for a service that is neither simulated nor a scratch service of `verify` or of a drill.

    `through` is the relation from the filtered table to the service, such as "service".
    """
    prefix = f"{through}__" if through else ""
    is_of_drill = Q(**{f"{prefix}state": ServiceState.SCRATCH})
    return Q(~is_of_drill, **{f"{prefix}cluster__is_practice": False, f"{prefix}is_trial": False})
