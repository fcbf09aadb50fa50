"""The support app."""

from django.apps import AppConfig


class SupportConfig(AppConfig):
    """Configuration of the support app."""

    name = "services.support"
    label = api_tag = "support"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source for support requests."""
        from services.support import alert_source  # noqa: F401
