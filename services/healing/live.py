"""A service's drift and signs as a person sees them, read from the cluster on request."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.lib import redact
from services.core.errors import service_uninstalled
from services.core.models import Service, ServiceState
from services.healing import errors
from services.healing.operations.examine import Examination, examine
from services.healing.rules import fields
from services.healing.rules.drift import Deviation

VALUE_LENGTH = 400


def read(service: Service) -> Examination:
    """Examine the service now."""
    if service.state == ServiceState.UNINSTALLED:
        raise service_uninstalled(service.name)
    with open_cluster(access_of(service.cluster)) as gateways:
        return examine(gateways, service, timezone.now())


def chosen(found: Examination, ids: Sequence[str]) -> list[Deviation]:
    """Return the differences of these ids; raise NothingToRepair when one is not there."""
    known = {one.id: one for one in found.differences}
    if unknown := next((id_ for id_ in ids if id_ not in known), ""):
        raise errors.no_difference(unknown)
    return [known[id_] for id_ in dict.fromkeys(ids)]


def shown(service: Service, found: Examination, *, with_values: bool) -> dict[str, Any]:
    """Return an examination for the API. A value typed by hand may be any password, so viewers get none."""
    secrets = service.secret_texts

    def value(one: Deviation, raw: Any) -> str | None:
        if raw is None or not with_values:
            return None
        if one.kind == "Secret" or redact.is_secret_name(fields.text(one.path)):
            return redact.MASK
        return redact.text(raw if isinstance(raw, str) else json.dumps(raw, ensure_ascii=False), secrets, VALUE_LENGTH)

    differences = [
        {
            "id": one.id, "kind": one.kind, "name": one.name, "what": one.what,
            "path": redact.text(fields.text(one.path), secrets), "live": value(one, one.live),
            "wanted": value(one, one.wanted), "manager": one.manager, "at": one.at or None, "warning": one.warning,
            "can_revert": one.can_revert, "state": found.states[one.id],
        }
        for one in found.differences
    ]  # fmt: skip
    return {"differences": differences, "signs": found.signs, "unchecked": found.unchecked}
