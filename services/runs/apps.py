"""The runs app."""

from django.apps import AppConfig


class RunsConfig(AppConfig):
    """Configuration of the runs app."""

    name = "services.runs"
    label = api_tag = "runs"

    def ready(self) -> None:
        """Register its operations, and save runs before an apply replaces their Jobs."""
        from services.core.operations.volumes import restoring
        from services.runs.operations import handlers

        restoring.BEFORE_APPLY.append(handlers.save_before_apply)
