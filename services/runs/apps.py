"""The runs app."""

from django.apps import AppConfig


class RunsConfig(AppConfig):
    """Configuration of the runs app."""

    name = "services.runs"
    label = api_tag = "runs"

    def ready(self) -> None:
        """Register the operation handlers."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from services.core.models import Service
        from services.runs.operations import handlers  # noqa: F401

        PLACED_SUBJECTS["runs"] = Service.objects.all()
