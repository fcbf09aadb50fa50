"""The sets app."""

from django.apps import AppConfig


class SetsConfig(AppConfig):
    """Configuration of the sets app."""

    name = "services.sets"
    label = api_tag = "sets"

    def ready(self) -> None:
        """Register the operation handler."""
        from services.sets import operations  # noqa: F401
