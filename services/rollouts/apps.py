"""The rollouts app."""

from django.apps import AppConfig


class RolloutsConfig(AppConfig):
    """Configuration of the rollouts app."""

    name = "services.rollouts"
    label = api_tag = "rollouts"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert sources for rollouts and versions, and the update policy."""
        from services.rollouts import observations, policy, version_alerts  # noqa: F401
