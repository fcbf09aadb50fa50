"""The policies app."""

from django.apps import AppConfig


class PoliciesConfig(AppConfig):
    """Configuration of the policies app."""

    name = "services.policies"
    label = api_tag = "policies"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the alert sources and this app's own kinds of policy and of operation."""
        from services.policies import observations  # noqa: F401
        from services.policies.kinds import disk, idle, load, schedule, upkeep  # noqa: F401
        from services.policies.operations import autoscale  # noqa: F401
