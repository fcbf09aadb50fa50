"""The logins app."""

from django.apps import AppConfig


class LoginsConfig(AppConfig):
    """Configuration of the logins app."""

    name = "services.logins"
    label = api_tag = "logins"

    def ready(self) -> None:
        """Register the operations and the policy."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from services.core.models import Service
        from services.logins import policy  # noqa: F401
        from services.logins.operations import databases, rotation, topics  # noqa: F401

        PLACED_SUBJECTS["access"] = Service.objects.all()
