"""The standbys app."""

from django.apps import AppConfig


class StandbysConfig(AppConfig):
    """Configuration of the standbys app."""

    name = "services.standbys"
    label = api_tag = "standbys"

    def ready(self) -> None:
        """Register the alert source and the operations."""
        from services.standbys import observations  # noqa: F401
        from services.standbys.operations import promotion  # noqa: F401
