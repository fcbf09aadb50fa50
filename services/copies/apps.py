"""The copies app."""

from django.apps import AppConfig


class CopiesConfig(AppConfig):
    """Configuration of the copies app."""

    name = "services.copies"
    label = api_tag = "copies"

    def ready(self) -> None:
        """Register the operation handlers."""
        from services.copies.operations import stages  # noqa: F401
