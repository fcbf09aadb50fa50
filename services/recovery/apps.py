"""The recovery app."""

from django.apps import AppConfig


class RecoveryConfig(AppConfig):
    """Configuration of the recovery app."""

    name = "services.recovery"
    api_tag = "backups"

    def ready(self) -> None:
        """Register the operation."""
        from services.recovery import operations  # noqa: F401
