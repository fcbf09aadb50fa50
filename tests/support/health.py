"""Waiting for the health that the watcher writes."""

from services.core.models import Service
from tests.support.waiting import PATIENCE, wait_for


def wait_for_health(service: Service, verdict: str, code: str | None = None, seconds: float = PATIENCE) -> Service:
    """Return the service, read again, once it has the verdict and, if given, the health code."""

    def has_it() -> bool:
        service.refresh_from_db()
        return service.verdict == verdict and code in (None, service.health_code)

    wait_for(
        has_it, lambda: f"{verdict} {code}, not {service.verdict} {service.health_code}: {service.reason}", seconds
    )
    return service
