"""The alerts app."""

from django.apps import AppConfig


class AlertsConfig(AppConfig):
    """Configuration of the alerts app."""

    name = "anywhere.alerts"
    label = "alerts"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert sources that monitor the portal itself."""
        from anywhere.alerts import portal  # noqa: F401
