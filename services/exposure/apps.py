"""The exposure app."""

from django.apps import AppConfig


class ExposureConfig(AppConfig):
    """Configuration of the exposure app."""

    name = "services.exposure"
    label = api_tag = "exposure"

    def ready(self) -> None:
        """Register the operation."""
        from services.exposure import operations  # noqa: F401
