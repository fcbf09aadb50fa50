"""The support app."""

from importlib import import_module

from django.apps import AppConfig


class SupportConfig(AppConfig):
    """Configuration of the support app."""

    name = "support"
    label = "support"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source for support requests."""
        import_module("support.alert_source")
