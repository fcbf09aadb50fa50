"""The imports app."""

from django.apps import AppConfig


class ImportsConfig(AppConfig):
    """Configuration of the imports app."""

    name = "services.imports"
    label = api_tag = "imports"

    def ready(self) -> None:
        """Register the alert source and the operations."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from services.core.models import Service
        from services.imports import observations  # noqa: F401
        from services.imports.operations import handlers  # noqa: F401

        PLACED_SUBJECTS["import"] = Service.objects.all()
