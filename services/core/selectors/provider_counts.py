"""Which services say something about a version: neither other organizations' simulated ones, nor scratch services."""

from __future__ import annotations

from django.db.models import F, Q


def is_real_or_own(prefix: str = "") -> Q:
    """Return the filter of services and stacks that run on a real cluster, or in their provider's own organization."""
    is_own = Q(**{f"{prefix}organization": F(f"{prefix}package__provider__organization")})
    return Q(**{f"{prefix}cluster__is_practice": False}) | is_own


def is_counted(prefix: str = "") -> Q:
    """Return the filter of the services that count for their version; `prefix` leads to them, as in "service__"."""
    return is_real_or_own(prefix) & Q(**{f"{prefix}is_trial": False})
