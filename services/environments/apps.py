"""The environments app."""

from django.apps import AppConfig


class EnvironmentsConfig(AppConfig):
    """Configuration of the environments app."""

    name = "services.environments"
    label = api_tag = "environments"

    def ready(self) -> None:
        """Register the operation handlers."""
        from services.environments.operations import handlers  # noqa: F401
