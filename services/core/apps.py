"""The life cycle of services."""

from django.apps import AppConfig


class ServicesConfig(AppConfig):
    """Configuration of the services app."""

    name = "services.core"
    label = "services"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Register the operation handlers, and plug into the catalogue and the platform."""
        from anywhere.lib.api import views
        from anywhere.operations.access import GRANTS, PLACED_SUBJECTS
        from catalog import installs
        from services.core import extensions
        from services.core.models import Service, Stack
        from services.core.operations import restart, stack, suspend, uninstall  # noqa: F401
        from services.core.operations.apply import apply_desired_state, finish  # noqa: F401
        from services.core.operations.checks import plan, preflight, upgrade_check  # noqa: F401
        from services.core.operations.probing import on_request  # noqa: F401
        from services.core.operations.procedures import procedure  # noqa: F401
        from services.core.operations.volumes import volumes  # noqa: F401
        from services.core.selectors.grants import allows_operation
        from services.core.selectors.package_installs import ServicesAndStacks

        installs.register(ServicesAndStacks())
        GRANTS.append(allows_operation)
        views.AROUND_WRITES = extensions.AROUND_WRITES
        PLACED_SUBJECTS.update(service=Service.objects.all(), upkeep=Service.objects.all(), stack=Stack.objects.all())
