"""The services app."""

from django.apps import AppConfig


class ServicesConfig(AppConfig):
    """Configuration of the services app."""

    name = "services"
    label = "services"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the operation handlers and the sources of alerts about services."""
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
