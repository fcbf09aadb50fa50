"""Reads imports, and what packages declare about them."""

from __future__ import annotations

from typing import Any

from django.db.models import Q, QuerySet

from anywhere.accounts.models import Organization
from catalog.access import packages_of
from services.core.models import Service, ServiceState
from services.core.rules.values.conditions import in_force
from services.core.selectors import effective_values, service_details
from services.imports import errors, rules
from services.imports.models import ImportStage, ServiceImport

FOLLOWING = Q(stage=ImportStage.COPIED, follows=True, service__state=ServiceState.PRESENT)


def rows() -> QuerySet[ServiceImport]:
    """Return all imports."""
    return ServiceImport.objects.select_related("service__cluster", "service__version", "service__package", "operation")


def declared(service: Service) -> rules.Declared:
    """Return the entry of the package's `import` that applies; empty without one."""
    entries = service_details.definition_with(service, "import").get("import")
    return next(iter(in_force(entries, effective_values.merged_values(service))), {}) if entries else {}


def why_no_import(service: Service) -> str:
    """Return why a service takes no import; "" if it does."""
    reasons = {
        errors.NOT_DECLARED: not declared(service),
        errors.PRACTICE: service.cluster.is_practice,
        errors.IS_STANDBY: effective_values.is_standby(service),
        errors.NOT_RUNNING: service.state != ServiceState.PRESENT or service.suspension,
    }
    return next((reason for reason, applies in reasons.items() if applies), "")


def importing_packages(organization: Organization) -> list[dict[str, Any]]:
    """Return the packages that import databases, with what each one reads. Bundled ones, the defaults, are first."""
    found = packages_of(organization).filter(latest__definition__has_key="import").select_related("latest", "provider")
    return [
        {"package": one.reference, "title": one.title, **sources_of(one.latest.definition["import"][0])}
        for one in found.order_by("-weight", "latest__definition__rank", "name")[:100]
        if one.latest
    ]


def sources_of(entry: rules.Declared) -> dict[str, Any]:
    """Return what an entry of `import` reads."""
    return {
        "schemes": entry.get("schemes", []),
        "takes_files": entry.get("takesFiles", False),
        "excludes_schemas": entry.get("excludesSchemas", False),
    }
