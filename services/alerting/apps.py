"""Alerts about services."""

from django.apps import AppConfig


class AlertingConfig(AppConfig):
    """Configuration of the alerting app."""

    name = "services.alerting"

    def ready(self) -> None:
        """Register the sources of alerts."""
        from services.alerting.selectors import sources  # noqa: F401
