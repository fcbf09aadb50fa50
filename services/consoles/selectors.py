"""The consoles that a service offers."""

from __future__ import annotations

from services.consoles.rules import Console
from services.consoles.rules import consoles as consoles_of
from services.core.models import Service
from services.core.selectors.effective_values import merged_values
from services.core.selectors.service_details import definition_with


def consoles(service: Service) -> list[Console]:
    """Return the consoles of a service."""
    return consoles_of(definition_with(service, "consoles"), merged_values(service), service.name)
