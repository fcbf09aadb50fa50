"""Adoption of Helm releases that were installed outside the portal."""

from django.apps import AppConfig


class AdoptionConfig(AppConfig):
    """Configuration of the adoption app."""

    name = "services.adoption"

    def ready(self) -> None:
        """Register the operation handler."""
        from services.adoption import operations  # noqa: F401
