"""The samples app."""

from django.apps import AppConfig


class SamplesConfig(AppConfig):
    """Configuration of the samples app."""

    name = "services.samples"
    label = "samples"
    api_tag = "projects"

    def ready(self) -> None:
        """Register the operation handlers."""
        from services.samples import operations  # noqa: F401
