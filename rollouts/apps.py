"""The rollouts app."""

from django.apps import AppConfig


class RolloutsConfig(AppConfig):
    """Configuration of the rollouts app."""

    name = "rollouts"
    label = "rollouts"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert source for rollouts."""
        from rollouts import observations  # noqa: F401
