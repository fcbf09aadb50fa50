"""The sharing app."""

from django.apps import AppConfig


class SharingConfig(AppConfig):
    """Configuration of the sharing app."""

    name = "services.sharing"
    label = api_tag = "sharing"

    def ready(self) -> None:
        """Register the operation handlers."""
        from services.sharing.operations import handlers  # noqa: F401
