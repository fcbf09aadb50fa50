"""The services app."""

from django.apps import AppConfig


class ServicesConfig(AppConfig):
    """Registers what workers do with services."""

    name = "services"
    label = "services"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the handlers, and what alerts hear of services."""
        from services.operations import (  # noqa: F401
            adopt,
            apply_desired_state,
            finish,
            plan,
            preflight,
            procedure,
            restart,
            stack,
            uninstall,
            volumes,
        )
        from services.selectors import health_observations, received_alerts, rule_observations  # noqa: F401
