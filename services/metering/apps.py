"""The metering app."""

from django.apps import AppConfig


class MeteringConfig(AppConfig):
    """Configuration of the metering app."""

    name = "services.metering"
    label = api_tag = "metering"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source."""
        from services.metering import alert_source  # noqa: F401
