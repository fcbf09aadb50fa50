"""The life cycle of services."""

from django.apps import AppConfig


class ServicesConfig(AppConfig):
    """Configuration of the services app."""

    name = "services.core"
    label = "services"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the operation handlers, and tell the catalogue about installs."""
        from anywhere.operations.access import PLACED_SUBJECTS
        from catalog import installs
        from services.core.models import Service, Stack
        from services.core.operations import (  # noqa: F401
            apply_desired_state,
            finish,
            plan,
            preflight,
            procedure,
            restart,
            stack,
            suspend,
            uninstall,
            upgrade_check,
            volumes,
        )
        from services.core.selectors.package_installs import ServicesAndStacks

        installs.register(ServicesAndStacks())
        PLACED_SUBJECTS.update(service=Service.objects.all(), stack=Stack.objects.all())
