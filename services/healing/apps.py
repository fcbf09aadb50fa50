"""The healing app."""

from django.apps import AppConfig


class HealingConfig(AppConfig):
    """Configuration of the healing app."""

    name = "services.healing"
    label = api_tag = "healing"

    def ready(self) -> None:
        """Register its kind of policy and its operation."""
        from services.healing import policy  # noqa: F401
        from services.healing.operations import heal  # noqa: F401
