"""The moves app."""

from django.apps import AppConfig


class MovesConfig(AppConfig):
    """Configuration of the moves app."""

    name = "services.moves"
    label = api_tag = "moves"

    def ready(self) -> None:
        """Register the operation handler."""
        from services.moves.operations import move  # noqa: F401
